// English messages for task lifecycles and restarts.

export const tasks = {
  endedOnItsOwn: (repeats: string) => `has ended ${repeats} on its own`,
  endedWithError: (repeats: string, error: string) => `has ended ${repeats}: ${error}`,
  endedRepeatedly: (repeats: string) => `has ended ${repeats}`,
  crashLoop: (task: string, uptime: string, exits: string) =>
    `${task} runs for ${uptime}, after it ${exits}.`,
  ruleRestartPolicy: () => 'The restart policy of the ended task decides whether it is replaced.',
  exitUnreported: (task: string, node: string) =>
    `${task} has ended on ${node}, and the managers do not know yet.`,
  stillRuns: () => 'still runs',
  doesNotRun: () => 'does not run',
  onUnavailableNode: (task: string, status: string, node: string, outage: string) =>
    `${task} ${status}: ${node} ${outage}.`,
  onUnnoticedNode: (task: string, status: string, node: string, outage: string) =>
    `${task} ${status}: ${node} ${outage}, and the swarm has not noticed.`,
  slotRemoved: (task: string, isGone: boolean, reason: string, time: string) =>
    `${task} ${isGone ? 'is gone' : 'is being removed'}: ${reason} at ${time}.`,
  removalOfService: (service: string) => `${service} was removed`,
  removalByScaling: (service: string, from: number, tasks: string) =>
    `${service} was scaled from ${from} to ${tasks}`,
  taskDeletedEarly: (task: string) => `${task} is gone: it was deleted before it had ended.`,
  taskInTransition: (task: string, state: string, node: string, desired: string) =>
    `${task} is ${state}${node && ` on ${node}`}; its desired state is ${desired}.`,
  taskEnded: (task: string, state: string, node: string) => `${task} is ${state} on ${node}`,
  restartsExhausted: (task: string, attempts: number) =>
    `${task} stays down: it has used ${attempts} of ${attempts} restart attempts.`,
  attemptsCounted: (attempts: number, max: number) =>
    `The restart supervisor counts ${attempts} of ${max} attempts, and stops restarting.`,
  attemptsInWindow: (window: string, max: number) =>
    `The restart supervisor forgets attempts older than the restart window of ${window}, and counts fewer than ${max}.`,
  restartCondition: (condition: string) =>
    `The restart supervisor does not replace it: the restart condition is ${condition}.`,
  restartsIn: (left: string) => `it restarts in ${left}`,
  waitsForRestartDelay: (task: string, delay: string) => `${task} waits for its restart delay of ${delay}.`,
  waitsForOldTask: (task: string, machine: string) => `${task} waits for the old task on ${machine} to stop.`,
  startsAfterOldTask: () => 'The restart supervisor starts it when the old task has stopped, or after 60 s.',
  restarting: (task: string, exits: string, restart: string) => `${task} ${exits}; ${restart}.`,
  restartDelay: (delay: string) =>
    `The restart supervisor waits ${delay} from the end of the old task to the start of the new.`,
  ruleRestartDelay: () => 'A replacement starts when its delay is over and the old task has stopped.',
  runsTwice: (task: string, node: string, isCutOff: boolean) =>
    `${task} runs twice: ${node} ${isCutOff ? 'cannot reach the managers' : 'has not reconnected yet'} and keeps its container.`,
  staleAssignment: (node: string, task: string) =>
    `The agent of ${node} still runs ${task}: it is in the last assignments that it received.`,
  ruleDuplicateContainers: () =>
    'A slot may have two containers during a partition: guard unique work in the data store.',
  historyLength: (slot: string, tasks: string, listed: number) =>
    `${slot} has had ${tasks}, and its history lists ${listed}.`,
  historyTrimmed: (slot: string, left: number) =>
    `The task reaper deletes an old task of ${slot}, which leaves ${left}.`,
  ruleHistory: () => 'The history limit, 5 by default, applies to each slot and includes the current task.',
  taskLost: (task: string, isRunning: boolean) =>
    `${task} is not in the state that the managers have now${isRunning ? ', but its container still runs' : ''}.`,
  stopsUnlistedTask: (node: string, task: string) =>
    `The agent of ${node} gets a list of tasks without ${task}, and stops its container.`,
  ruleCompleteList: () =>
    'When an agent reconnects, it gets the complete list of its tasks and stops all others.',
  runsOutsideSwarm: (task: string, command: string) =>
    `${task} has ended, but after ${command} its container runs outside the swarm's control.`,
};
