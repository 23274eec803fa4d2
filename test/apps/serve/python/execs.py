"""Runs execs one after another, and prints how many of them gave their output."""

import sys

import docker

client = docker.DockerClient(base_url=sys.argv[1], version="auto")
box = client.containers.run("alpine", "sleep 1000d", detach=True)
print(sum(box.exec_run(f"echo {i}").output == f"{i}\n".encode() for i in range(int(sys.argv[2]))))
