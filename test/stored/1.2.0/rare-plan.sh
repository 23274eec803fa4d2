#!/usr/bin/env bash
# swarmlab run FILE runs this.

# swarmlab: line-by-line
# swarmlab: seed format 2
lab cluster --managers 3 --workers 1 --seed 8

lab wait to 3.11866s
docker service create -q --name web --replicas 2 nginx

lab wait to 10.772115s
lab property 'has quorum within 23s'
lab crash manager1
