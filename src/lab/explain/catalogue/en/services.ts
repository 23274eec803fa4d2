// English messages for services and jobs.

export const services = {
  globalCoverage: (service: string, covered: number, nodes: number) =>
    `${service} has tasks on ${covered} of ${nodes} nodes`,
  notOn: (clause: string, nodes: string) => `${clause}, not on ${nodes}.`,
  skipsNodes: (clause: string, skipped: number) => `${clause}; the orchestrator skips ${skipped}.`,
  noGlobalTaskBecause: (service: string, node: string, reason: string) =>
    `The orchestrator keeps no task of ${service} on ${node}: ${reason}.`,
  noGlobalTask: (service: string, node: string) => `The orchestrator keeps no task of ${service} on ${node}.`,
  nodeNotInSwarm: (node: string, service: string) =>
    `${node} is not in the swarm, so ${service} has no task there.`,
  restartsNotAllowed: () => 'its last task ended and the restart policy allows no other',
  notReconciledYet: () => 'the last reconciliation has created none there',
  nodeSkipped: (node: string, reason: string) => `The orchestrator skips ${node}: ${reason}.`,
  ruleGlobalJob: () => 'A global job is reconciled when it is created or updated, or one of its tasks ends.',
  ruleGlobalService: () =>
    'A global service has one task on every node that is up, not drained, and meets its constraints.',
  jobProgress: (complete: number, total: number) =>
    `${complete} of ${total} ${total === 1 ? 'task is' : 'tasks are'} complete`,
  jobDone: (job: string, progress: string) => `${job} is done: ${progress}.`,
  jobRunning: (job: string, progress: string, active: number, maxConcurrent: number) =>
    `${job} is running: ${progress}, ${active} in progress${maxConcurrent > 0 ? ` of at most ${maxConcurrent}` : ''}.`,
  jobQueued: (job: string, progress: string, running: number, queued: number) =>
    `${job} is running: ${progress}, ${running} running, ${queued} without a node.`,
  ruleJobComplete: () => "A job's task that has completed is not restarted.",
  ruleJob: () => 'A job is reconciled when it is created or updated, or one of its tasks ends.',
  jobDuplicated: (job: string) =>
    `${job} runs more often than it should, because of a bug in Docker (moby 53632).`,
  leakedOrchestrators: (host: string, count: number) =>
    `${host} has become leader ${count} times without a restart, so ${count} job orchestrators each create the task.`,
  ruleLeakedOrchestrators: () =>
    'Docker does not stop the job orchestrator of a former leader, and starts another when it leads again. Restarting Docker on that manager ends them.',
  serviceWithoutLeader: (summary: string) => `${summary}, but cannot change, because there is no leader.`,
  jobSummary: (job: string, tasks: string) => `${job} runs ${tasks}`,
  needsFailing: (who: string, path: readonly string[], state: string) =>
    `${who || 'it'} needs ${path.join(', which needs ')}, which ${state}`,
  needIs: (why: 'down' | 'removed' | 'unreachable'): string =>
    why === 'removed' ? 'was removed' : `is ${why}`,
  needWasDown: (outage: string) => `was down for ${outage}`,
  serviceListShows: (running: number, desired: number, reason: string) =>
    `docker service ls shows ${running}/${desired}, because ${reason}.`,
  countsStaleTasks: (tasks: string) => `it still counts ${tasks}, last reported as running`,
  countsReports: () => 'it counts the tasks that their nodes have last reported as running',
  countsOnlyDueTasks: () => 'its total counts only the tasks whose desired state is running',
  tagMeansOtherImage: (service: string, image: string) =>
    `${service} has no digest, and the tag ${image} now means another image than at first. A rollback keeps the tag.`,
  serviceSummary: (service: string, running: number, desired: number) =>
    `${service} runs ${running} of ${desired} tasks`,
  runsUnknownContainer: (nodes: string) => `it also runs on ${nodes}, unknown to the managers`,
  oldContainerRuns: (task: string, node: string, isCutOff: boolean) =>
    `the old ${task} ${isCutOff ? `still runs on ${node}, which is cut off` : `has not stopped yet on ${node}`}`,
  tasksAwaitAllocator: (n: number) => `${n === 1 ? 'waits' : 'wait'} for the allocator`,
  tasksAwaitNode: (n: number) => `${n === 1 ? 'waits' : 'wait'} for a node`,
  tasksAwaitAttachment: (n: number, network: string) =>
    `${n === 1 ? 'waits for an address of its node' : 'wait for addresses of their nodes'} on ${network}`,
  tasksInState: (n: number, state: string) => `${n === 1 ? 'is' : 'are'} ${state}`,
  tasksNotCreated: (summary: string, tasks: string) =>
    `${summary}: the orchestrator has not created ${tasks} yet.`,
  tasksNotRemoved: (summary: string, tasks: string) =>
    `${summary}: the orchestrator has not removed ${tasks} yet.`,
  converged: (summary: string) => `${summary}: it has converged.`,
  ruleReconcile: () =>
    'The orchestrator compares the desired state with the actual state after every change.',
  serviceGone: (service: string, time: string) => `${service} no longer exists: it was removed at ${time}.`,
  duplicateSlot: (service: string, tasks: string, slot: string, copies: number, isPaused: boolean) =>
    `${service} runs ${tasks}, because ${slot} runs ${copies === 2 ? 'twice' : `${copies} times`}${isPaused ? ': an update paused before stopping the old task' : ` and nothing removes the extra ${copies === 2 ? 'task' : 'tasks'}`}.`,
  oldContainerRevived: (task: string) => `the old ${task} was started again, outside the swarm's control`,
  restartByUpdate: () =>
    'Swarm replaces a task whose container stops, also for docker restart. Use docker service update --force instead.',
  ruleDuplicateSlot: () => 'The next update reduces a slot with several running tasks to one.',
  lastTaskStopped: (node: string, task: string, service: string) =>
    `The agent of ${node} has stopped the old ${task}: no task of ${service} runs.`,
  otherLocalVolume: (node: string, task: string, volume: string, previous: string) =>
    `The agent of ${node} gives ${task} its own volume ${volume}: the old data stays on ${previous}.`,
  newAnonymousVolume: (node: string, task: string, path: string) =>
    `The agent of ${node} gives ${task} a new anonymous volume at ${path}, without the old data.`,
  tagHasMoved: (image: string) => `with a pinned digest that ${image} no longer points to`,
  olderBuild: (image: string) => `with an older build of ${image}`,
  noDigestStored: (service: string) =>
    `The control API stores the image of ${service} without a digest, so a new build changes nothing in it.`,
  digestNeedsLogin: () => 'The registry gives the digest only for a login (--with-registry-auth).',
  digestPinned: (service: string, digest: string) =>
    `The control API stores the image of ${service} with the digest ${digest}.`,
  createdWithPin: (task: string, pinned: string, current: string) =>
    `The orchestrator creates ${task} with the pinned digest ${pinned}, although the tag points to ${current}.`,
  keepsPin: (pinned: string, current: string) =>
    `The orchestrator keeps the pinned digest ${pinned}, although the tag points to ${current}.`,
  resolveTagAgain: () => 'Look up the tag again',
  fileUnchanged: (name: string, time: string, tasks: string) =>
    `${name} has had the same content since ${time}, and is mounted in ${tasks}.`,
  fileStored: (name: string) => `The control API stores a copy of the content as ${name}.`,
  runsWithFile: (node: string, task: string, name: string, time: string) =>
    `The agent of ${node} runs ${task} with ${name} as it was stored at ${time}.`,
  recovered: (outage: string) => `it was down for ${outage}`,
  listenedLate: (task: string, time: string) =>
    `The program of ${task} listened only ${time} after its task was running.`,
  failedBefore: (clause: string) => `Another problem began before its machine was lost: ${clause}.`,
  evenAfterRepair: (line: string) => `A repair of the faults is not enough. After it, ${line}`,
  isNewTask: (task: string) => `${task} is new`,
  startedWithoutData: () => 'its newest task started without the old data',
  stackWell: (stack: string) => `No service of the stack ${stack} shows a problem.`,
  fileRemoved: (name: string, time: string, services: string) =>
    `${name} was removed at ${time}${services && `, and the current or previous definition of ${services} needs it`}.`,
  volumeIsOn: (name: string, machines: string, n: number, isShared: boolean) =>
    isShared
      ? `${name} is on a file server, and ${machines} ${n === 1 ? 'mounts' : 'mount'} it.`
      : n === 1
        ? `${name} is local to ${machines}: a task on another machine gets an empty volume.`
        : `${name} is local, so ${machines} each have a separate volume with this name.`,
  volumeCopy: (machine: string, name: string, files: number, tasks: string) =>
    `${machine} has ${name} with ${files} ${files === 1 ? 'file' : 'files'}, used by ${tasks || 'no task'}.`,
};
