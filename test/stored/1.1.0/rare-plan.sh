#!/usr/bin/env bash
# swarmlab run FILE runs this.

# swarmlab: line-by-line
lab cluster --managers 3 --workers 1 --seed 47

lab wait to 2.113894s
docker service create -q --name web --replicas 2 nginx

lab wait to 10.567234s
lab property 'has quorum within 23s'
lab crash manager1
