// English messages for task placement.

export const scheduler = {
  globalTaskConfirmed: (task: string, node: string) =>
    `The scheduler confirms ${task} on ${node}: a global service has one task per node.`,
  preassignedNodeConfirmed: (service: string) =>
    `The scheduler confirms the node that the orchestrator chose, because ${service} is global.`,
  placedOnOnlyNode: (task: string, node: string) =>
    `The scheduler puts ${task} on ${node}: no other node qualifies.`,
  onlyNodePasses: (node: string) => `The scheduler picks ${node}: no other node passes all filters.`,
  onlyNodeInGroup: (node: string) => `The scheduler picks ${node}: no other node in that group qualifies.`,
  placedBySpread: (task: string, node: string, service: string, label: string) =>
    `The scheduler puts ${task} on ${node}: it spreads ${service} over ${label}.`,
  spreadCounts: (label: string, counts: string) =>
    `The scheduler spreads tasks over ${label}: ${counts} before this one.`,
  placedBecause: (task: string, node: string, reason: string) =>
    `The scheduler puts ${task} on ${node}: ${reason}.`,
  reasonRoundRobin: () => 'it assigns the batch round-robin',
  comparesRoundRobin: (node: string) =>
    `The scheduler assigns the tasks of a batch round-robin, and ${node} is next.`,
  reasonFewestTasks: (service: string, tasks: number, nodes: number) =>
    `fewest ${service} tasks (${tasks}) among ${nodes} ${nodes === 1 ? 'node that qualifies' : 'nodes that qualify'}`,
  reasonFailures: (service: string, failures: number) =>
    `${service} failed ${failures} times or more on the others`,
  comparesFailures: (limit: number, service: string, node: string) =>
    `The scheduler ranks nodes with ${limit} failures of ${service} in 5 minutes last: ${node} has fewer.`,
  comparesServiceTasks: (node: string, tasks: number) =>
    `The scheduler picks ${node}: no other node that qualifies has as few as ${tasks}.`,
  comparesTotalTasks: (tied: string, node: string, tasks: number) =>
    `The scheduler breaks the tie with ${tied}: ${node} has the fewest tasks in total, ${tasks}.`,
  reasonChance: (nodes: number) => `it is a random pick among ${nodes} equal nodes`,
  comparesEqual: (node: string, tied: string) =>
    `The scheduler finds ${node} equal to ${tied}, and picks at random.`,
  noLabelValue: () => 'no value',
  pendingWithoutLeader: (task: string) => `${task} is pending: there is no leader, so no scheduler runs.`,
  pendingNotLoaded: (task: string) =>
    `${task} stays pending: it was already due to stop when this leader took over.`,
  pendingOutdated: (task: string) =>
    `${task} stays pending and is not retried: it found no node after its service was updated.`,
  ruleNotLoaded: () => 'A new leader ignores pending tasks that are due to stop.',
  ruleOutdated: () => 'A pending task with an outdated spec is retried only once.',
  ifOnlyTakes: (changes: string, node: string, task: string) => `With ${changes}, ${node} can run ${task}.`,
  pending: (task: string, reason: string) => `${task} is pending: ${reason}.`,
  notScheduledYet: () => 'the scheduler has not processed it yet',
  pendingOnAllNodes: (task: string, nodes: string) =>
    `${task} is pending: each of ${nodes} fails a scheduler filter.`,
  rulePending: () =>
    'A task stays pending until a node changes, a reservation is released or the spec changes.',
  blockerPlugin: () => 'a missing plugin',
  blockerPlatform: () => 'an unsupported platform',
  blockerVolume: () => 'no suitable cluster volume',
  nodesSkipped: (nodes: string) => `The scheduler skips ${nodes}.`,
  constraintsNotMet: (constraints: string, nodes: string) =>
    `The scheduler finds ${constraints} not met by ${nodes}.`,
  oneConstraint: (expression: string) => `constraint ${expression}`,
  blockerOn: (blocker: string, nodes: string) => `The scheduler finds ${blocker} on ${nodes}.`,
  reservationsThere: (holders: string) => `The scheduler counts the reservations there: ${holders}.`,
  hostPortHeld: (port: string, holders: string) =>
    `The scheduler finds host port ${port} held by ${holders}.`,
  maxReplicasReached: (limit: number, nodes: string) =>
    `The scheduler finds the limit of ${limit} per node reached on ${nodes}.`,
  dataStaysBehind: (source: string, node: string) => `But the data in ${source} stays on ${node}.`,
  ifOnlyQualifies: (changes: string, node: string) => `With ${changes}, ${node} qualifies.`,
  ifOnlyRanksFirst: (changes: string, node: string) => `With ${changes}, ${node} ranks first.`,
  ifOnlyQualifiesFor: (changes: string, node: string, service: string) =>
    `With ${changes}, ${node} qualifies for ${service}.`,
  createdForOtherNode: (task: string, node: string) =>
    `The orchestrator created ${task} for ${node}, and for no other node.`,
  notInSwarmThen: (node: string, task: string) => `${node} was not in the swarm when ${task} was scheduled.`,
  passedOver: (node: string, task: string, reasons: string) =>
    `${node} was passed over for ${task}: ${reasons} then`,
  qualifiesNow: (clause: string) => `${clause}, and it qualifies now.`,
  passedOverByFilters: (node: string, task: string, filters: number) =>
    `${node} was passed over for ${task}: ${filters} scheduler filters rejected it then.`,
  doesNotQualify: (node: string, task: string, reasons: string) =>
    `${node} does not qualify for ${task}: ${reasons}.`,
  rejectedByFilters: (node: string, task: string, filters: number) =>
    `${node} does not qualify for ${task}: ${filters} scheduler filters reject it.`,
  qualifiesUnassigned: (node: string, task: string) =>
    `${node} qualifies for ${task}, which has no node yet.`,
  outranked: (node: string, task: string, winner: string, reason: string) =>
    `${node} qualified for ${task}, but ${winner} ranked first: ${reason}.`,
  leadBySpread: () => 'placement preferences apply before task counts',
  leadByFailures: (winner: number, other: number) => `${winner} failures to ${other}`,
  leadByServiceTasks: (winner: number, other: number) => `${winner} of the service's tasks to ${other}`,
  leadByTotalTasks: (winner: number, other: number) => `${winner} tasks in total to ${other}`,
  leadByChance: () => 'they were equal, and the pick was random',
  candidate: (node: string, service: string, serviceTasks: number, totalTasks: number) =>
    `${node} (${service} ${serviceTasks}, all ${totalTasks})`,
  nodesRejected: (nodes: string) => `The scheduler rejects ${nodes}.`,
  nodesCompared: (nodes: string) => `The scheduler compares ${nodes}.`,
  rulePreassigned: () => 'A task with a preassigned node is checked there, and never placed elsewhere.',
  ruleTie: () => 'Among equal nodes, Docker Swarm picks any at random. In swarmlab, the seed decides.',
  ruleSpread: () =>
    "Filters apply first. Tasks are then spread evenly over the label's values, and nodes are ranked within each.",
  ruleRanking: () =>
    'Filters apply first. Nodes are then ranked by recent failures, by tasks of the service, and by total tasks.',
  spreadResult: (label: string, counts: string) =>
    `The scheduler has spread the tasks over ${label}: ${counts}.`,
  tasksWithValue: (tasks: number, value: string) => `${tasks} with ${value}`,
  nodeIs: (node: string, state: string) => `${node} is ${state}`,
  onlyOldEntryMatches: (node: string) =>
    `${node} has joined again with a new ID and no labels. Only its old entry meets the constraints.`,
  severalObstacles: (node: string, reasons: string) =>
    `${node} has several obstacles, each enough by itself: ${reasons}.`,
  nodeNoLongerMatches: (node: string) => `${node} no longer matches`,
  unknownConstraintKey: (key: string) =>
    `The scheduler does not know the key ${key}. That of a node label starts with node.labels., as in node.labels.zone.`,
  constraintsExclude: (constraints: string, count: number) =>
    `The scheduler requires all constraints, but ${constraints} cannot ${count === 2 ? 'both' : 'all'} hold.`,
  constraintNearlyMet: (written: string, node: string, meant: string) =>
    `The scheduler matches ${written} on no node, but ${meant} would match ${node}.`,
  placedWithoutPreference: (task: string, node: string, written: string) =>
    `The scheduler puts ${task} on ${node}: the preference ${written} has no effect.`,
  preferenceIgnored: (written: string) => `its preference ${written} has no effect`,
  preferenceWithoutLabel: (written: string) =>
    `The scheduler spreads only over labels, and no node has one that ${written} names.`,
  preferenceNearlyMet: (written: string, meant: string) =>
    `The scheduler cannot spread over ${written}: the label of the nodes is ${meant}.`,
  rejectedSince: (node: string, task: string, filters: string) =>
    `${node} qualified when ${task} was placed, but the filter ${filters} rejects it now.`,
};
