// English definitions of the terms of the course.

import { type Definition, glossary } from './glossary.ts';

export const courseTerms = {
  ...glossary,
  replica: [
    'Replica',
    'One of the identical tasks of a service. You choose their number, and the swarm keeps it.',
  ],
  orchestrator: [
    'Orchestrator',
    'The part of the leader that creates and shuts down tasks, until each service has those that it asks for.',
  ],
  token: [
    'Join token',
    'The secret with which a machine joins a swarm. There is one for workers and one for managers.',
  ],
  slot: [
    'Slot',
    'The place of one replica, such as web.2. Each replacement is a new task in the same slot, and the old ones are its history.',
  ],
  restartPolicy: [
    'Restart policy',
    'Says whether a task that has ended is replaced, after which delay, and how often.',
  ],
  mode: [
    'Service mode',
    'A replicated service runs a given number of tasks. A global service runs one on every suitable node.',
  ],
  job: ['Job', 'A service whose tasks run until they succeed, and are then not replaced.'],
  scheduler: [
    'Scheduler',
    'The part of the leader that picks a node for each new task. It never moves a task that runs.',
  ],
  constraint: [
    'Constraint',
    'A condition that a node must meet to run a task, such as its role or a label that you gave it.',
  ],
  preference: [
    'Placement preference',
    'Spreads tasks evenly over the values of a label. Unlike a constraint, it excludes no node.',
  ],
  limit: ['Limit', 'The most CPU or memory that a container may use. The scheduler ignores it.'],
  heartbeat: [
    'Heartbeat',
    'A regular message that shows that its sender is alive. Nodes send them to the leader, and the leader to the other managers.',
  ],
  port: [
    'Published port',
    'A port of the nodes that is forwarded to a target port in the containers of a service.',
  ],
  mesh: [
    'Routing mesh',
    'Every node listens on a published port, and forwards each connection to a running task, on whichever machine that is.',
  ],
  hostMode: ['Host mode', 'Publishes a port only on the nodes that run a task, without the routing mesh.'],
  vxlan: [
    'VXLAN',
    'The tunnel of an overlay network. A node wraps the packet of a container in a UDP packet, and sends it to port 4789 of the other node.',
  ],
  vip: [
    'Virtual IP',
    'The one address of a service on a network. The node of the client forwards each connection to it to a running task.',
  ],
  dns: [
    'DNS',
    'Docker answers the name lookups of containers itself. The name of a service resolves to its virtual IP, but only on a network that both share.',
  ],
  proxy: [
    'Reverse proxy',
    'A service that accepts the requests for a site, and passes each on to another service over a connection of its own.',
  ],
  staleEndpoint: [
    'Stale endpoint',
    'The address of a task that no longer runs, to which a node or a proxy still sends requests. They fail until it learns of the change.',
  ],
  bindMount: [
    'Bind mount',
    'A path of the machine that is mounted into a container. It must exist on every node that gets the task.',
  ],
  digest: [
    'Digest',
    'A hash that identifies one version of an image. A tag is a name, and can be moved to another version.',
  ],
  update: [
    'Rolling update',
    'Replaces the tasks of a service a few at a time, so that the others keep serving.',
  ],
  healthCheck: [
    'Health check',
    'A command that runs in a container at intervals. The task gets requests once it passes, and is replaced if it keeps failing. Failures in the start period do not count.',
  ],
  rollback: [
    'Rollback',
    'An update back to the previous spec of a service. You start it, or a failed update does.',
  ],
  raft: ['Raft', 'The protocol by which the managers elect a leader and agree on one log of changes.'],
  follower: ['Follower', 'A manager that copies the log of the leader, and forwards commands to it.'],
  election: [
    'Election',
    'A manager that hears no leader for its random election timeout asks for votes. With those of a quorum it becomes the leader.',
  ],
  splitVote: [
    'Split vote',
    'An election in which no candidate gets a quorum. Another follows, in a new term.',
  ],
  committed: [
    'Committed',
    'An entry that a quorum has stored, so that every future leader has it. A manager may not know that yet: it learns it from a leader.',
  ],
  uncommitted: [
    'Uncommitted',
    'An entry that can still be lost, because a manager without it can become the leader.',
  ],
  conflict: [
    'Conflict',
    'Two logs have entries of different terms at one index. The leader overwrites that of the follower.',
  ],
  property: [
    'Property',
    'A statement that must hold throughout a run, such as that a service always answers.',
  ],
  campaign: ['Campaign', 'Many runs of one script, each with another seed and other random faults.'],
  counterexample: [
    'Counterexample',
    'A run that violates a property. It is shrunk to the few faults that are needed for that.',
  ],
  seed: ['Seed', 'Decides every random choice of a run, so the same seed gives the same run.'],
} satisfies Record<string, Definition>;

export type CourseTerm = keyof typeof courseTerms;

export const terms = {
  termName: (term: CourseTerm) => courseTerms[term][0],
  definition: (term: CourseTerm, lesson: number) => `${courseTerms[term].join(': ')} See lesson ${lesson}.`,
  allTerms: () =>
    `Ask "lab explain what is TERM" about: ${Object.values(courseTerms)
      .map(([name]) => name)
      .join(', ')}.`,
};
