// English definitions of the main terms. The playground shows them too, and loads them without the rest of
// the catalogue.

export type Definition = readonly [name: string, definition: string];

const definitions = {
  swarm: ['Swarm', 'A group of machines that run Docker and are managed as one cluster.'],
  machine: [
    'Machine',
    'A simulated computer that runs Docker. Once it has joined a swarm, Docker calls it a node, and gives it a node ID.',
  ],
  manager: [
    'Manager',
    'A node that stores the state of the swarm and accepts commands. Managers run tasks too.',
  ],
  worker: ['Worker', 'A node that only runs the tasks that the managers assign to it.'],
  service: ['Service', 'What you ask the swarm to keep running: an image and a number of replicas.'],
  task: ['Task', 'One container of a service on one node. A task never moves: a new task replaces it.'],
  stack: ['Stack', 'A group of services that are described in one file and deployed together.'],
  leader: ['Leader', 'The elected manager that orders all changes and schedules tasks.'],
  quorum: [
    'Quorum',
    'More than half of the managers. Without it, tasks keep running but nothing can be changed.',
  ],
  term: ['Term', 'A numbered period with at most one leader. Every election starts a new term.'],
  log: ['Raft log', 'The ordered list of changes to the swarm. An entry counts once a quorum has stored it.'],
  pending: ['Pending', 'The state of a task that has not been assigned to a node yet.'],
  availability: [
    'Availability',
    'Whether a node accepts tasks. Pause: no new tasks. Drain: its tasks are replaced on other nodes.',
  ],
  reservation: [
    'Reservation',
    'CPU or memory that is set aside for a task. The task is only placed where that much is free.',
  ],
  volume: [
    'Volume',
    'Data on the disk of one machine. It does not follow a task to another machine, unless it is on an NFS or CIFS server.',
  ],
  oldEntry: [
    'Old entry',
    'The record of a node that has left. The managers list it until you remove it with docker node rm.',
  ],
  container: [
    'Plain container',
    'A container from docker run. It belongs to no service: the managers do not know it, and nothing replaces it.',
  ],
  balancer: [
    'Load balancer',
    'A machine outside the swarm that spreads requests over the nodes that pass its health checks.',
  ],
  registry: [
    'Registry',
    'The server from which nodes pull images. The digits after @ begin a digest, which identifies one version.',
  ],
  network: [
    'Overlay network',
    'Connects containers on different machines, through VXLAN tunnels on UDP port 4789. A node sets it up only while one of its containers needs it.',
  ],
  config: ['Config', 'A file that the swarm stores and mounts into tasks. Its content never changes.'],
  secret: [
    'Secret',
    'Like a config, but stored encrypted, and never shown by docker inspect. To rotate it, give the service a new one.',
  ],
} satisfies Record<string, Definition>;

export type TermName = keyof typeof definitions;

export const glossary: Readonly<Record<TermName, Definition>> = definitions;
