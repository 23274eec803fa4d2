// English messages for advice on findings without a verified fix.

import { refusalTexts } from '../../../../simulation/model/images/refusal-text.ts';

export type Store = 'volume' | 'directory';

export const advice = {
  shortenDelay: (canOverlap: boolean) =>
    `shorten the delay in restart_policy${canOverlap ? ', or run another replica' : ''}`,
  correctTest: () =>
    'correct the test. It runs inside the container, so it needs the target port, not the published one',
  testForms: () => 'write the test as ["CMD", "PROGRAM", "ARGUMENT"], or as ["CMD-SHELL", "COMMAND LINE"]',
  howPortOpens: refusalTexts.howPortOpens,
  howImageStarts: refusalTexts.howImageStarts,
  useFullName: (host: string, fullName: string) =>
    `connect to ${fullName} instead of ${host}, or give the service a name that no other stack uses`,
  useServiceName: (host: string, name: string) =>
    `connect to ${name} instead of ${host}, or add ${host} to its aliases on a network that both are on`,
  makeRoom: () =>
    'make room for one more task, or set order: stop-first, with which each replica is down while it is replaced',
  replicate: () =>
    'run one replica, or set up replication and let the clients find the member that they need',
  pinEachReplica: () =>
    'run each replica as its own service, pinned to the machine that has its files, or take the identity from {{.Node.Hostname}}',
  removeConstraint: () => 'remove the constraint if nothing needs that machine. Fixes never remove one',
  fixHostname: (name: string, hasSeveral: boolean) =>
    `back up the data, and ${hasSeveral ? 'run each replica as its own service with' : `give ${name}`} a fixed hostname, pinned to the machine that has its files`,
  theDataDirectory: () => 'the data directory',
  ownVolumes: (paths: string) =>
    `back up the data, and run each replica as its own service, with its own machine and its own volume at ${paths}`,
  mountVolume: (hasSeveral: boolean, paths: string, name: string) =>
    `back up the data, ${hasSeveral ? 'run one replica, ' : ''}and mount a volume at ${paths}, on a machine that ${name} is pinned to. Restore the data into it. Fixes never move a volume`,
  separateMembers: () =>
    "give each member its own files: set max_replicas_per_node: 1 for local storage, or put {{.Task.Slot}} in the name of the volume and copy each member's data there",
  oneContainer: () => 'run one container per data directory. Fixes never lower replicas or move a volume',
  restartAlways: (name: string) =>
    `set condition: any. If ${name} is meant to run only once, give it the role job in swarmlab.yml`,
  pinToManager: () => 'pin it to one manager, and move its local files to that machine first',
  constrainToManagers: (name: string) => `give ${name} the constraint node.role == manager`,
  largerIngress: () =>
    'publish fewer services, or recreate the ingress network with a larger subnet and set ingress in swarmlab.yml',
  largerNetwork: () => 'give the network a larger subnet, or divide the services among several networks',
  checkLabels: () =>
    'check that the proxy reads swarm services, and put its labels under deploy: correctly spelled, with the port of the container, and with one of the prefixes traefik.docker and traefik.swarm',
  joinProxyNetwork: () =>
    'attach it to a network of the proxy, and give the full name of that network in its labels',
  correctSettings: (path: string) =>
    `correct the file at ${path}, and deploy it under a new name if it is a config`,
  matchVersions: () =>
    'give Traefik the tag of the version that its options and labels are written for, or convert them',
  reachEngine: () => 'give the proxy the Docker socket of a manager, and a version that this engine accepts',
  correctLabel: () => 'correct that label, and deploy the stack again',
  renamePool: () => 'give the backend of each service a name of its own',
  checkRoute: (hasLabels: boolean) =>
    `check that ${hasLabels ? 'the proxy runs on a manager, that no two services define a router of one name, and that ' : ''}each service shares a network with what it needs`,
  keepServing: (image: string) =>
    `let the program keep serving after its stop signal, with a stop_grace_period beyond the next poll. State that in swarmlab.yml: images: { ${image}: { stops_in: ignores } }`,
  nameVirtualIp: () => 'give the service endpoint_mode: vip, and name it in the proxy without "tasks."',
  raiseLimit: () => 'raise the memory limit, or make the program use less, as with a smaller heap',
  reserveMemory: () =>
    'set resources.reservations.memory of each service to what it uses, so that a task goes only where it fits',
  addMachine: () =>
    'add a machine, or lower the reservations or placement limits if they are higher than needed',
  shareNetwork: () => 'attach both services to one network, if they are meant to reach each other',
  deliverFile: () => 'deliver the file as a config or a secret, or copy it to every machine',
  copyFiles: () => 'put the files into the image or on shared storage, or copy them to every machine',
  shareDirectory: () =>
    'move the directory with its files to shared storage. If nothing writes to it, it can also be part of the image',
  pinEachMember: (what: Store) =>
    `run each member as its own service, pinned to the machine that has its ${what}`,
  pinOneReplica: () =>
    'run one replica, pinned to the machine that has the right data, or set up replication. These replicas must not share their files',
  shareOrPin: (what: Store, needsOrder: boolean) =>
    `copy the data to shared storage, or pin every user of the ${what} to the machine that has the right data${needsOrder ? '. Either needs order: stop-first' : ''}`,
  oneMemberAtATime: () =>
    'update one member at a time, with a delay that is longer than a member needs to rejoin. A health check hides a member from DNS until it passes, which can keep the cluster from forming',
  cannotAvoidDowntime: (name: string) =>
    `set up replication, or take ${name} out of zero_downtime: two of its containers cannot use the same data or port`,
  setUpdateConfig: (keys: string) => `set update_config: { ${keys} }`,
  addHealthCheck: (name: string, interval: string, startPeriod: string) =>
    `add a healthcheck that passes only when ${name} is ready (interval: ${interval}, start_period: ${startPeriod})`,
  noTestKnown: (advice: string, image: string) =>
    `${advice}. No test is proposed, because the programs of ${image} are not known`,
  useContainerPort: () => 'give the label the port inside the container, not a published one',
};
