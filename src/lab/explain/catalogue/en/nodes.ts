// English messages for node status and heartbeats.

export const nodes = {
  isFrozen: () => 'is frozen',
  reachesNoLeader: () => 'cannot reach the leader',
  frozenFor: (elapsed: string) => `has been frozen for ${elapsed}`,
  cutOffFor: (elapsed: string) => `has been cut off for ${elapsed}`,
  hasNoEngine: () => 'has no engine running',
  noEngineFor: (elapsed: string) => `has had no engine for ${elapsed}`,
  isShutDown: () => 'is shut down',
  shutDownAgo: (elapsed: string) => `shut down ${elapsed} ago`,
  isRebooting: () => 'is rebooting',
  comingBack: (hosts: string, n: number, left: string) =>
    `${hosts} ${n === 1 ? 'is coming back by itself' : 'are coming back by themselves'}, in ${left}.`,
  oldEntryOf: (host: string) => `the old entry of ${host}`,
  outageMarkedDown: (node: string, outage: string, time: string) =>
    `${node} ${outage}; the swarm lists it as down since ${time}.`,
  nodeStateWithoutLeader: (node: string, tasks: string) =>
    `${node} is up and runs ${tasks}, but there is no leader.`,
  hasLostPower: () => 'has lost power',
  lostPowerAgo: (elapsed: string) => `lost power ${elapsed} ago`,
  isLocked: () => 'is locked',
  downAsManagerFails: (host: string) =>
    `${host} is down because it has failed to join the managers: that stops its swarm node, agent included.`,
  managerFails: () => 'has failed to join the managers',
  leadsWithLeak: (leader: string) =>
    `${leader} leads again, with the dispatcher of a brief earlier leadership: the race leaked-dispatcher.`,
  leakedTimerFires: (node: string) =>
    `The dispatcher's leaked timer for ${node} fires, because no heartbeat restarts it.`,
  downByLeak: (node: string, leader: string) =>
    `${node} is down because of a timer that ${leader} has leaked.`,
  overlookedByLeak: (node: string, state: string, leader: string) =>
    `${node} is lost but still ${state}: the leaked dispatcher of ${leader} does not wait for it.`,
  managerLocked: (node: string) => `${node} is locked: it has restarted, and waits for the unlock key.`,
  waitForUnlockKey: (nodes: string, count: number) =>
    `${nodes} ${count === 1 ? 'is' : 'are'} locked by autolock, and ${count === 1 ? 'waits' : 'wait'} for the unlock key.`,
  ruleAutolock: () =>
    'With autolock, a restarted manager cannot read its Raft log until it gets the unlock key.',
  hasStoppedReporting: (host: string) => `${host} has stopped reporting its tasks`,
  readyButSilent: (host: string, leader: string) =>
    `${host} is ready, but has stopped reporting its tasks: a report to ${leader} is stuck.`,
  taskUnreported: (task: string, hasEnded: boolean, host: string) =>
    `${task} has ${hasEnded ? 'ended' : 'started'}, but the managers do not know: ${host} has stopped reporting its tasks.`,
  managersDoNotKnow: (task: string, hasEnded: boolean) =>
    `The node stays ready, and the managers do not know that ${task} has ${hasEnded ? 'ended' : 'started'}.`,
  reportsWaitFor: (leader: string) =>
    `A report to the lost leader ${leader} blocks all later ones, for up to 16 minutes.`,
  silenceRemedies: (host: string) =>
    `Restart Docker on ${host} to end this, and keep tasks off the managers to avoid it.`,
  sendsStuckReport: (host: string, leader: string) =>
    `${host} sends the status of a task to ${leader}, its leader at that time, and gets no answer.`,
  holdsReports: (host: string) =>
    `${host} has registered with the new leader, but all its reports wait behind that one.`,
  ruleSilentManager: () =>
    "A manager's report has no time limit. It waits until the connection to the old leader recovers or ends.",
  avoidSilentManager: () =>
    'To avoid this, keep tasks off the managers. Copy the data of a service before you move it.',
  neverTriedToJoin: (host: string) => `${host} is not in the swarm: nobody has run docker swarm join there.`,
  notJoined: (host: string, hasFailed: boolean) =>
    `${host} is not in the swarm: its last attempt to join ${hasFailed ? 'has failed' : 'has not succeeded yet'}.`,
  clocksDisagree: (host: string) =>
    `The clock of ${host} disagrees with the clock that dated the root certificate of the swarm.`,
  nodeWasRemoved: (node: string) => `${node} is no longer in the swarm: it was removed.`,
  certificateExpired: (node: string) => `${node} cannot connect to the swarm: its certificate has expired.`,
  ruleCertificateExpiry: () =>
    'A node needs a valid certificate to renew it, so it must reach a leader before the certificate expires.',
  knowsNoManager: (node: string, known: string) =>
    `${node} is down: it knows only former managers, at the address of ${known}.`,
  callsFormerManagers: (node: string, known: string, current: string) =>
    `The agent of ${node} keeps calling ${known}, and has never heard of ${current}.`,
  ruleKnownManagers: () =>
    'A worker learns the addresses of the managers only from a manager that it can reach.',
  outageUnnoticed: (node: string, outage: string, state: string) =>
    `${node} ${outage}; the swarm still lists it as ${state}.`,
  certificateNotYetValid: (host: string) =>
    `${host} cannot connect: by its own clock, its certificate is not valid yet.`,
  ruleGraceAfterElection: () =>
    'After an election, a node has a grace period of six heartbeat periods to register with the new leader.',
  ruleGrace: () => 'A node is marked down after three heartbeat periods without a heartbeat.',
  heartbeatAccepted: (node: string) => `The dispatcher receives a heartbeat from ${node}.`,
  gracePeriodStarts: (node: string) => `The dispatcher starts the grace period of ${node}.`,
  heartbeatPeriod: (period: string, from: string, to: string) =>
    `The dispatcher uses a random heartbeat period of ${period}, from ${from} to ${to}.`,
  gracePeriodEnds: (periods: number, period: string, limit: string) =>
    `The dispatcher's grace period ends: ${periods} × ${period} = ${limit} without a heartbeat.`,
  nodeDownAfterSilence: (node: string, time: string, silent: string, limit: string) =>
    `${node} is down since ${time}: no heartbeat for ${silent}, limit ${limit}.`,
  nodeAwaited: (leader: string, node: string, state: string) =>
    `${leader} is the new leader and waits for ${node} to register: its state is ${state}.`,
  nodeReady: (node: string, silent: string, limit: string) =>
    `${node} is ready: its last heartbeat is ${silent} old, limit ${limit}.`,
  nodeInactive: (node: string, isDrained: boolean, time: string, tasks: number) =>
    `${node} is ${isDrained ? 'drained' : 'paused'} since ${time}: it gets no new tasks, and has ${tasks}.`,
  ruleDrain: () =>
    'The orchestrator stops the tasks of a drained node and places their replacements elsewhere.',
  rulePause: () => 'A paused node keeps its tasks and gets no new ones.',
  nodeStaysEmpty: (node: string, running: number, service: string) =>
    `${node} is ready and stays empty: all ${running} ${service && `${service} `}tasks run elsewhere.`,
  orchestratorCompares: (desired: number, running: number, services: string) =>
    `The orchestrator compares ${desired} desired with ${running} running tasks for ${services}.`,
  nothingToSchedule: () => 'The scheduler has nothing to place: no task is pending.',
  ruleNoRebalance: () =>
    'Swarm does not move running tasks to rebalance a service. A new task prefers the node with the fewest tasks of its service.',
  agentReconnects: (node: string, attempts: number) =>
    `The agent of ${node} is running but has lost its session. It retries ${attempts === 1 ? 'once' : `${attempts} times`} with random backoff and does not register in time.`,
  outageWithoutLeader: (node: string, outage: string) =>
    `${node} ${outage}; there is no leader to update its status.`,
  drainedWithContainers: (node: string, time: string, n: number) =>
    `${node} is drained since ${time}: it gets no new tasks, but still runs ${n} standalone ${n === 1 ? 'container' : 'containers'}.`,
  drainSparesContainers: (node: string, containers: string) =>
    `${node} still runs ${containers}: a drain stops only the tasks of services.`,
  leftAndListed: (host: string, isWiped: boolean) =>
    `${host} has ${isWiped ? 'lost its membership with its disk' : 'left the swarm'}, and stays listed until docker node rm.`,
  theAddressChange: () => 'the address change',
  restoreAddress: (host: string, address: string) => `Give ${host} its address ${address} back.`,
  oldManagerEntry: (host: string) =>
    `${host} has joined again, but its old entry is still listed as a manager.`,
  oldEntry: (id: string, host: string, state: string) =>
    `${id} is an old entry of ${host}, and is ${state ? `listed as ${state}` : 'no longer listed'}.`,
  notAtAddress: (manager: string, recorded: string, actual: string) =>
    `Other nodes dial ${manager} at ${recorded}, but its address is ${actual}.`,
  notListeningAt: (manager: string, recorded: string, listen: string) =>
    `Other nodes dial ${manager} at ${recorded}, but it listens on ${listen}.`,
  listensOnlyAt: (manager: string, listen: string) => `The manager on ${manager} listens only on ${listen}.`,
  cannotListen: (host: string, listen: string) =>
    `The manager on ${host} cannot listen on ${listen}: that stops its swarm node, agent included.`,
  managerCannotListen: (listen: string) => `cannot listen on ${listen} as a manager`,
  swarmNodeStops: (host: string, error: string) => `The swarm node of ${host} stops: ${error}.`,
  ruleListenAddress: () => 'Only a manager opens its listen address, so a wrong one shows at a promotion.',
  rotationWaits: (node: string) =>
    `The root rotation waits until ${node} has renewed its certificate, or is removed from the swarm.`,
  ruleRootRotation: () => 'A root rotation ends when every listed node has a certificate of the new root.',
  ruleRecordedAddress: () =>
    'A manager keeps the address that it joined with, until it joins again or forces a new cluster.',
  leftWithoutQuorum: (host: string, available: number, members: number) =>
    `${host} has left and cannot rejoin: with ${available} of ${members} managers, the swarm has no quorum.`,
};
