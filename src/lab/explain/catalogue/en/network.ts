// English messages for requests, DNS and network faults.

import { networkLabels } from '../../../observe/catalogue/en/network.ts';
import { hopText } from '../../../observe/hops.ts';
import type { RequestTrace } from '../../../observe/view-model/network/network-view.ts';
import { pathRows } from '../../../observe/view-model/network/text-picture.ts';

export const network = {
  pathPicture: (trace: RequestTrace) => pathRows(trace, true, networkLabels).join('\n'),
  notOnNetwork: (client: string, network: string) => `${client} is not on the network ${network}`,
  ruleOverlayAddress: () =>
    "The machines' network does not know the addresses of an overlay. Only containers on that overlay reach them.",
  noOverlayNetwork: () => 'no overlay network',
  noSharedNetwork: (task: string, networks: string, service: string, serviceNetworks: string) =>
    `${task} is on ${networks}, and ${service} is on ${serviceNetworks}: they share no network.`,
  waitsForPeers: (task: string) =>
    `${task} waits for its own peers: DNS lists only healthy tasks, and none of them listens yet.`,
  waitsForDependency: (task: string, address: string) =>
    `${task} does not listen yet: its program waits for ${address}.`,
  ruleNameResolution: () => 'A service name resolves only on networks that the client and the service share.',
  engineBug: (what: 'ports' | 'aliases', service: string, hosts: string) =>
    `A bug in Docker Engine 28 keeps the old ${what} of ${service} on ${hosts}.`,
  loadBalancerStale: (host: string, what: 'ports' | 'aliases', service: string) =>
    `The load balancer of ${host} has not applied the new ${what} of ${service}.`,
  waitsForBulkSync: (task: string, node: string, overlay: string, peer: string) =>
    `${task} is still preparing: ${node} is joining ${overlay}, and waits up to 30s for a reply from ${peer}.`,
  ruleUnheardName: () =>
    'A restarted engine has a new name in the gossip. A peer that has not heard it does not reply.',
  ruleSyncCollision: () =>
    'A node that joins several overlays at once can miss a reply. Docker Engine 29.6.0 fixes this.',
  ruleStalePorts: () =>
    'Published ports that change on a running service may stay closed. Docker Engine 29.7.0 fixes this.',
  ruleStaleAliases: () =>
    'A node keeps the aliases of the first task that it learned of. Docker Engine 29.5.0 fixes this.',
  portClosed: (port: string, hosts: string) => `${port} is closed on ${hosts}`,
  portWasClosed: (port: string, hosts: string) => `${port} was closed on ${hosts}`,
  espDropped: (hosts: string) => `the firewall drops encrypted traffic (ESP) on ${hosts}`,
  espWasDropped: (hosts: string) => `the firewall dropped encrypted traffic (ESP) on ${hosts}`,
  ruleEsp: () => 'An encrypted overlay network sends its VXLAN packets inside the IP protocol ESP.',
  ruleGossipPort: () =>
    'Nodes gossip about containers on port 7946, and drop peers that do not respond there.',
  ruleVxlanPort: () =>
    'Overlay traffic between machines is sent in VXLAN packets to port 4789/udp by default.',
  largeResponsesLost: (bytes: number, hosts: string) =>
    `responses over ${bytes} bytes are lost between ${hosts}`,
  largeResponsesWereLost: (bytes: number, hosts: string) =>
    `responses over ${bytes} bytes were lost between ${hosts}`,
  ruleMtu: () =>
    'Overlay packets have up to 1,500 bytes, unless the network sets com.docker.network.driver.mtu.',
  servedLocally: (task: string, host: string) =>
    `${task} responds: it runs on ${host}, which received the request.`,
  servedRemotely: (task: string, host: string, entry: string) =>
    `${task} on ${host} responds, although ${entry} received the request.`,
  ruleRoutingMesh: () =>
    'The routing mesh accepts requests at a published port on every node, and balances them over the tasks.',
  requestReceived: (host: string, port: number) => `${host} receives the request on port ${port}.`,
  requestForwarded: (from: string, task: string, to: string) =>
    `${from} forwards it to ${task} on ${to}, inside a VXLAN packet.`,
  taskResponds: (task: string) => `${task} responds.`,
  responseForwarded: (host: string) => `${host} forwards the response.`,
  requestTimedOut: () => 'timed out',
  requestUnanswered: () => 'has had no response',
  requestUnroutable: () => 'found no route out of its container',
  nothingHasName: () => 'no service or container has that name',
  targetDoesNotRun: (name: string) => `${name} does not run`,
  shareNoNamedNetwork: () => 'the two share no user-defined network',
  hostsEntry: (name: string, address: string) => `/etc/hosts gives ${name} the address ${address}`,
  requestRefused: () => 'was refused',
  requestAborted: () => 'was aborted when its container exited',
  requestUnresolved: () => 'failed on name resolution',
  requestAnswered: (task: string, status: number) => `was answered by ${task} with status ${status}`,
  idleConnection: (address: string, minutes: number) =>
    `The request to ${address} timed out: its connection had been idle for ${minutes} minutes.`,
  ruleIdleConnection: () => 'A connection to a virtual IP is dropped silently after 900 s without a packet.',
  requestEnded: (address: string, outcome: string, elapsed: string) =>
    `The request to ${address} ${outcome} after ${elapsed}.`,
  requestOutcome: (address: string, outcome: string) => `The request to ${address} ${outcome}`,
  shareNoNetwork: () => 'the two services share no network',
  imageIsFaulty: () => 'its image fails requests',
  imageFailsRequests: (name: string, image: string, percent: number) =>
    `${name} runs image ${image}, which answers ${percent} % of requests with an error.`,
  hopUnanswered: (from: string, service: string) => hopText({ from, service, problem: 'no answer' }),
  hopTooFew: (from: string, service: string) => hopText({ from, service, problem: 'too few members' }),
  hopStale: (from: string, service: string) => hopText({ from, service, problem: 'stale address' }),
  hopOtherNetwork: (from: string, service: string) => hopText({ from, service, problem: 'other network' }),
  hopNoRoute: (from: string, service: string) => hopText({ from, service, problem: 'no route' }),
  hopNoManager: (from: string, service: string) => hopText({ from, service, problem: 'no manager' }),
  proxyOnWorker: () => 'It runs on a worker, and only the engine of a manager lists the services.',
  ruleProxyPolls: () =>
    'A proxy sends requests to the task addresses that it found in its last poll of a manager.',
  ruleErrorsAreNotSeen: () =>
    'A load balancer passes requests to all running tasks in turn, whatever they answer.',
  noTaskInHostMode: (host: string) => `the port is in host mode, and ${host} has no task`,
  ruleHostMode: () => 'A port in host mode is open only on the nodes that run a task of the service.',
  wouldSucceedNow: (outcome: string) => `${outcome}; it would succeed now.`,
  wouldFailAgain: (outcome: string) => `${outcome}, and would fail again.`,
  succeedsNow: () => 'That has changed since, and the request would succeed now.',
  failsForOtherReason: () => 'That has changed since, but the request would still fail.',
  networkUnused: (network: string) => `${network} is set up on no node: no container uses it.`,
  networkSetUpOn: (network: string, nodes: string, isIngress: boolean) =>
    `${network} is set up on ${nodes}, ${isIngress ? 'for the routing mesh' : 'where containers use it'}.`,
  networkSetUpFor: (node: string, network: string, task: string) =>
    `The agent of ${node} has set up ${network}, because ${task} needs it.`,
  ruleNetworkOnDemand: () =>
    'A node has an overlay network only while a container there uses it. Every node has the ingress network.',
  causedBy: (outcome: string, isFault: boolean, what: string, isOver: boolean) =>
    `${outcome} because of a ${isFault ? 'fault' : 'command'} (${what})${isOver ? '; it would succeed now' : ''}.`,
  causedBySeveral: (outcome: string, causes: string, isOver: boolean) =>
    `${outcome} because of ${causes}${isOver ? '; it would succeed now' : ''}.`,
  succeedsWithout: (times: string) => `Without what was done at ${times}, the request succeeds in a replay.`,
  alsoWithout: (times: string) => `It also does without what was done at ${times}.`,
  replayLimit: (untried: number, all: number) =>
    `The limit on replays was reached: of ${all} faults and commands before the request, ${untried} went untried.`,
  ruleLeftoverVxlan: () =>
    'A leftover VXLAN device blocks its overlay until ip link del or a reboot, not an engine restart.',
  requestCutOff: (reason: string) => `The request was aborted: ${reason}.`,
  daemonSignals: (host: string, name: string) => `The daemon of ${host} sends ${name} its stop signal.`,
  killedAfterGrace: (name: string, grace: string) => `${name} is killed after its grace period of ${grace}`,
  exitsAfterSignal: (name: string, time: string) =>
    `${name} exits ${time} into its grace period, before it has responded`,
  ruleGracePeriod: () =>
    'A container gets SIGTERM, and SIGKILL after its stop grace period. Docker does not wait for open requests.',
  nameResolves: (name: string, network: string, services: string) =>
    `DNS resolves ${name} on the network ${network} to ${services}.`,
  nameResolvesTo: (name: string, address: string) => `DNS resolves ${name} to ${address}.`,
  nameShared: (services: string, name: string, network: string) =>
    `${services} share the name ${name} on ${network}`,
  respondsOn: (task: string, host: string) => `${task} on ${host} responds`,
  ruleSharedName: () =>
    'A name that several services share on a network resolves to all of them, in any order.',
  ruleDiscovery: () =>
    "Inside a network, Docker's DNS server resolves the names of services and containers. No port has to be published.",
  publishesPort: (service: string, port: string, target: number, isHostMode: boolean) =>
    `${service} publishes ${port} for its port ${target}, ${isHostMode ? 'only on the machines of its tasks' : 'on every node'}`,
  notPublished: (port: string, wasOnce: boolean) =>
    `no service publishes ${port}${wasOnce ? ' any more' : ''}`,
  publishesOthers: (port: string, service: string, ports: string) =>
    `no service publishes ${port}, and ${service} only ${ports}`,
};
