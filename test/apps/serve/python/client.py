"""What a program for operators does with Docker's own library for Python. Prints one JSON object: what it has seen."""

import json
import sys
import urllib.request

import docker

address = sys.argv[1]
client = docker.DockerClient(base_url=f"tcp://{address}", version="auto")
seen = {}


def lab(line):
    with urllib.request.urlopen(f"http://{address}/lab/command", data=line.encode()) as answer:
        return answer.read().decode()


seen["version"] = client.version()["ApiVersion"]
seen["nodes"] = sorted(node.attrs["Description"]["Hostname"] for node in client.nodes.list())

followed = client.events(decode=True, filters={"type": ["service"]})
web = client.services.create("nginx:1.27", name="web", mode=docker.types.ServiceMode("replicated", replicas=2))
lab("wait converged web")
event = next(followed)
seen["event"] = [event["Action"], event["Actor"]["Attributes"]["name"]]

web.reload()
web.update(image="nginx:1.28")
lab("wait update web completed")
web.reload()
seen["image"] = web.attrs["Spec"]["TaskTemplate"]["ContainerSpec"]["Image"]
seen["states"] = sorted({task["Status"]["State"] for task in web.tasks({"desired-state": "running"})})

image = client.images.pull("redis", tag="7")
image.tag("mine", tag="1")
image.reload()
seen["tags"] = image.tags
client.volumes.create("spare", labels={"a": "b"})
client.networks.create("alone")
seen["volumes"] = [volume.name for volume in client.volumes.list(filters={"label": "a=b"})]
seen["networks"] = [network.name for network in client.networks.list(names=["^alone$"])]

seen["pruned"] = {
    "containers": client.containers.prune()["ContainersDeleted"],
    "networks": client.networks.prune()["NetworksDeleted"],
    "volumes": client.volumes.prune(filters={"all": True})["VolumesDeleted"],
    "images": [record.get("Untagged") for record in client.images.prune(filters={"dangling": False})["ImagesDeleted"]],
}
seen["left"] = {kind: len(things) for kind, things in client.df().items() if isinstance(things, list)}

web.remove()
try:
    client.images.get("redis:7")
except docker.errors.ImageNotFound as error:
    seen["missing"] = error.explanation

print(json.dumps(seen))
