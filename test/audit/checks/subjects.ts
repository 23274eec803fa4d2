// Checks the statements of a summary line about a history, whatever its subject is. The table has a row for each
// entry of the catalogue that states something about the present.

import type { Catalogue } from '../../../src/lab/explain/catalogue/english.ts';
import type { Message } from '../../../src/lab/explain/catalogue/message.ts';
import type { Findings } from '../findings.ts';
import type { Snapshot } from '../polling.ts';
import type { Truth } from '../truth.ts';
import { messagesIn, type View } from './forecast.ts';

/** `subject` is the machine, service or task that the line is about. */
type Check = (args: readonly unknown[], truth: Truth & { readonly subject: string }) => boolean;

/** The plain strings in an argument, such as the names in a list. */
function wordsIn(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.flatMap(wordsIn);
  return typeof value === 'string' ? [value] : (messagesIn(value)[0]?.args.flatMap(wordsIn) ?? []);
}

const idOf = (value: unknown) => messagesIn(value)[0]?.id;
export const micros = (duration: unknown) => Number(messagesIn(duration)[0]?.args[0]);
const machineOf = ({ now }: Truth, host: unknown) => now.machines.find(({ name }) => name === host);

/** The containers of a machine, a service or a slot. Those of a frozen machine count. */
export function containersOf({ containers }: Snapshot, subject: unknown) {
  return containers.filter(({ machine, service, slot = '', phase }) => {
    const task = `${service}.${/^\d+$/.test(slot) ? slot : machine}`;
    return phase === 'running' && [machine, service, task].includes(String(subject));
  });
}

/** What must stay the same if nothing happens to a subject. */
export function viewOf(subject: string): View {
  return (state) => {
    if (subject === 'leader') return state.leader;
    const status = state.machines.find(({ name }) => name === subject)?.statusAtLeader;
    const containers = containersOf(state, subject).map(({ taskId, serves }) => [taskId, serves]);
    return [status === 'down', subject === 'web' && state.update, containers];
  };
}

/** Without a leader, Docker lists nothing that could contradict a statement. */
const inSomeList = (lists: readonly string[][][], test: (rows: readonly string[][]) => boolean) =>
  lists.length === 0 || lists.some(test);

/** The leader of a swarm that a later `swarm init` has founded knows neither the services nor the other machines. */
const knowsServices = ({ docker }: Truth, host: string) => docker(host, 'service inspect db') !== undefined;

function isListed(truth: Truth, host: unknown, word: unknown): boolean {
  const rows = truth
    .nodeLists()
    .flat()
    .filter(([name]) => name === host);
  return rows.length > 0
    ? rows.some((row) => row.includes(String(word)))
    : truth.nodeLists().length === 0 || !truth.hosts.some((each) => knowsServices(truth, each));
}

/** Whether a machine is as a clause such as `isFrozen`, or the state of an outage, says. */
export function isInState(truth: Truth, host: unknown, state: unknown): boolean {
  const { isOn, isFrozen, hasEngine, isCut } = machineOf(truth, host) ?? {};
  const word = String(idOf(state) ?? state);
  if (/^off$|lostPower|ShutDown/i.test(word)) return isOn === false;
  if (/frozen/i.test(word)) return isFrozen === true;
  if (/cut ?off/i.test(word)) return isCut === true;
  if (word === 'reachesNoLeader') return machineOf(truth, host)?.isConnected === false;
  if (/stopped|NoEngine/i.test(word)) return hasEngine === false;
  if (word === 'left') return truth.docker(String(host), 'info -f {{.Swarm.LocalNodeState}}') !== 'active';
  const listed = { down: 'down', drained: 'drain', paused: 'pause' }[word];
  return listed === undefined || isListed(truth, host, listed);
}

const hasNoLeader: Check = (_, truth) =>
  truth.now.leader === undefined ||
  !truth.hosts.some((host) => truth.accepts(host) && knowsServices(truth, host));
const willElect: Check = (_, { future }) => future().some(({ hasQuorum }) => hasQuorum);
const isDown: Check = ([host], truth) => isListed(truth, host, 'down');
const isOutside: Check = ([host], { docker }) =>
  docker(String(host), 'info -f {{.Swarm.LocalNodeState}}') !== 'active';
/** It is in no swarm or leads a new one, or a manager lists its name with another ID than it has now. */
const hasLeft: Check = (args, truth) => {
  const { docker, hosts } = truth;
  const id = docker(String(args[0]), 'info -f {{.Swarm.NodeID}}');
  const listsAnother = (manager: string) =>
    (docker(manager, `node inspect -f {{.ID}} ${args[0]}`) ?? id) !== id;
  const leadsNewSwarm = truth.accepts(String(args[0])) && !knowsServices(truth, String(args[0]));
  return isOutside(args, truth) || leadsNewSwarm || hosts.some(listsAnother);
};
const isReady: Check = ([host], truth) => {
  const { isOn, isFrozen } = machineOf(truth, host) ?? {};
  return isOn === true && !isFrozen && isListed(truth, host, 'ready');
};
const isPending: Check = ([task], { now }) =>
  now.tasks.some(({ name, state }) => name === task && state === 'pending');
const isPlaced: Check = ([task, host], { past }) =>
  past.some(({ tasks }) => tasks.some(({ name, machine }) => name === task && machine === host));
const isOnLostNode: Check = ([task, status, host, outage], truth) =>
  isInState(truth, host, outage) &&
  containersOf(truth.now, task).some(({ machine, runs }) => runs && machine === host) ===
    (idOf(status) === 'stillRuns');
const isNew: Check = ([task], { past }) =>
  new Set(past.flatMap(({ tasks }) => tasks.flatMap(({ id, name }) => (name === task ? id : [])))).size > 1;
const hasUpdate =
  (...states: unknown[]): Check =>
  (_, { now }) =>
    states.includes(now.update);
const wasAnswered: Check = (_, { reply }) => reply?.error === '';
const hasFailed: Check = (_, { reply }) => reply?.error !== '';
const answersNow: Check = (_, { answers, history }) => answers(history.asked).includes(true);
const leadsManagers = (truth: Truth, host: unknown, members: unknown) =>
  truth.accepts(String(host)) &&
  truth.nodeLists().some((rows) => rows.filter((row) => row[3]).length === members);

const checks: Partial<Record<keyof Catalogue, Check>> = {
  // The swarm and its leader.
  nothingWrong: (_, truth) =>
    truth.hosts.some(truth.accepts) &&
    truth
      .serviceLists()
      .flat()
      .every(([name, count = '']) => !name || /^(\d+)\/\1$/.test(count)),
  noQuorum: hasNoLeader,
  quorumLost: hasNoLeader,
  electionFails: hasNoLeader,
  notReconnected: hasNoLeader,
  nodeStateWithoutLeader: hasNoLeader,
  serviceWithoutLeader: hasNoLeader,
  pendingWithoutLeader: hasNoLeader,
  hasNoLeader: (args, truth) => hasNoLeader(args, truth) && (!args[0] || truth.lab.managers().length === 0),
  electionDue: (args, truth) => hasNoLeader(args, truth) && willElect(args, truth),
  areElecting: (args, truth) => hasNoLeader(args, truth) && willElect(args, truth),
  leaderLost: (args, truth) => isInState(truth, args[0], args[1]) && willElect(args, truth),
  staleLeader: ([host], { accepts }) => !accepts(String(host)),
  onlyManager: ([host], truth) => leadsManagers(truth, host, 1),
  leaderWithQuorum: ([host, , members], truth) => leadsManagers(truth, host, members),
  severalLeaders: ([hosts], { accepts }) => wordsIn(hosts).every(accepts),
  unknownTo: ([subject, managers], { hosts, docker }) =>
    (managers ? wordsIn(managers) : hosts).every(
      (host) =>
        docker(host, `${hosts.includes(String(subject)) ? 'node' : 'service'} ps ${subject}`) === undefined,
    ),
  runningContainers: ([list], { now, subject }) => {
    const [items = []] = messagesIn(list)[0]?.args ?? [];
    return [items].flat().length === containersOf(now, subject).filter(({ runs }) => runs).length;
  },
  // A machine that is off tells no ID.
  knownAsOldEntry: ([host, managers], { docker }) => {
    const id = docker(String(host), 'info -f {{.Swarm.NodeID}}') ?? 'none';
    return wordsIn(managers).every((manager) => docker(manager, `node inspect -f {{.ID}} ${host}`) !== id);
  },
  // Nodes.
  nodeIs: ([host, state], truth) => isInState(truth, host, wordsIn(state)[0]),
  staysEmptyAfterReturn: isReady,
  nodeReady: (args, truth) => isReady(args, truth) && micros(args[1]) <= micros(args[2]),
  nodeMarked: ([host, state], truth) => isListed(truth, host, wordsIn(state)[0]),
  nodeStaysEmpty: (args, truth) => isReady(args, truth) && containersOf(truth.now, args[0]).length === 0,
  nodeDownAfterSilence: isDown,
  outageMarkedDown: (args, truth) => isInState(truth, args[0], args[1]) && isDown(args, truth),
  downAsManagerFails: isDown,
  knowsNoManager: isDown,
  nodeAwaited: ([, host, state], truth) => isListed(truth, host, wordsIn(state)[0]),
  outageUnnoticed: ([host, outage, state], truth) =>
    isInState(truth, host, outage) && isListed(truth, host, wordsIn(state)[0]),
  outageWithoutLeader: (args, truth) => isInState(truth, args[0], args[1]) && hasNoLeader(args, truth),
  nodeInactive: ([host, isDrained, , tasks], truth) =>
    isListed(truth, host, isDrained ? 'drain' : 'pause') &&
    containersOf(truth.now, host).length <= Number(tasks),
  nodeWasRemoved: ([host], truth) =>
    inSomeList(truth.nodeLists(), (rows) => rows.every(([name]) => name !== host)),
  leftAndListed: (args, truth) => hasLeft(args, truth) && isListed(truth, args[0], args[0]),
  leftWithoutQuorum: (args, truth) => hasLeft(args, truth) && hasNoLeader(args, truth),
  notJoined: isOutside,
  machinesAre: ([machines, , state, isOver], truth) =>
    isOver === true || wordsIn(machines).every((host) => isInState(truth, host, state)),
  // Services and tasks.
  serviceSummary: ([name, running, desired], { now, serviceLists }) => {
    // The total of a global service in `docker service ls` lacks a task that waits for its restart delay.
    const isDelayed = ({ desired, state }: Snapshot['tasks'][number]) =>
      desired === 'ready' || (desired === 'running' && state === 'failed');
    const delayed = now.tasks.filter(
      (task) => name === 'mon' && task.name.startsWith('mon.') && isDelayed(task),
    );
    const rows = serviceLists()
      .flat()
      .filter((row) => row[0] === name);
    return (
      containersOf(now, name).filter(({ isHealthy }) => isHealthy).length === running &&
      (rows.length === 0 || rows.some((row) => row[1]?.endsWith(`/${Number(desired) - delayed.length}`)))
    );
  },
  // `docker service ls` still counts a task on a node that is down, so its first number is no evidence.
  converged: ([summary]) => {
    const [, running, desired] = messagesIn(summary)[0]?.args ?? [];
    return running === desired;
  },
  globalCoverage: ([name, covered], { now }) =>
    new Set(
      now.tasks
        .filter((task) => task.name.startsWith(`${name}.`) && task.desired !== 'shutdown')
        .map(({ machine }) => machine),
    ).size === covered,
  hasNoTaskOn: ([hosts], { now }) =>
    wordsIn(hosts).every((host) => !containersOf(now, `mon.${host}`).some(({ runs }) => runs)),
  isNewTask: isNew,
  wasReplaced: isNew,
  tasksAwaitNode: ([count], { now }) =>
    now.tasks.filter(({ state }) => state === 'pending').length >= Number(count),
  taskLost: ([task, isRunning], { now }) => containersOf(now, task).some(({ runs }) => runs) === isRunning,
  pending: isPending,
  pendingOnAllNodes: isPending,
  placedBecause: isPlaced,
  placedOnOnlyNode: isPlaced,
  globalTaskConfirmed: isPlaced,
  onUnavailableNode: isOnLostNode,
  onUnnoticedNode: isOnLostNode,
  runsTwice: ([task], { now }) => containersOf(now, task).length > 1,
  oldContainerRuns: ([task, host], { now }) =>
    containersOf(now, task).some(({ machine }) => machine === host),
  slotRemoved: ([task], { now }) =>
    !now.tasks.some(({ name, desired }) => name === task && desired === 'running'),
  updateInProgress: ([rollout], { now }) =>
    now.update === (rollout === 'update' ? 'updating' : 'rollback_started'),
  updateAwaitsLost: hasUpdate('updating', 'rollback_started'),
  updateProgress: hasUpdate('updating', 'rollback_started'),
  updateHasStopped: (args, truth) => hasUpdate(args[0])(args, truth),
  pausesUpdate: hasUpdate('paused'),
  lastUpdateCompleted: hasUpdate('completed'),
  lastUpdateRolledBack: hasUpdate('rollback_completed'),
  // Ports and requests.
  publishesPort: ([name, port], truth) =>
    // The leader of a later swarm lists none of the services, and may be the only leader that answers.
    inSomeList(
      truth.serviceLists().filter((rows) => rows.some(([each]) => each === 'db')),
      (rows) =>
        rows.some((row) => row[0] === name && row[2]?.includes(`:${Number.parseInt(String(port), 10)}->`)),
    ),
  notPublished: (_, truth) =>
    truth.hosts.some(truth.accepts) || !truth.hosts.some((host) => truth.answers(host).includes(true)),
  requestAnswered: wasAnswered,
  servedLocally: ([task, host], { reply }) => reply?.task === task && reply?.node === host,
  servedRemotely: ([task, host], { reply }) => reply?.task === task && reply?.node === host,
  requestRefused: (_, { reply }) => /refused|Failed to connect|Couldn't connect/.test(reply?.error),
  requestTimedOut: hasFailed,
  wouldSucceedNow: answersNow,
  wouldFailAgain: (_, { answers, history }) => answers(history.asked).includes(false),
  causedBy: (args, truth) => !args[3] || answersNow(args, truth),
  causedBySeveral: (args, truth) => !args[2] || answersNow(args, truth),
};

export function checkLine(findings: Findings, truth: Truth, subject: string, line: Message): void {
  for (const { id, args } of messagesIn(line)) {
    const check = checks[id];
    if (check) findings.check(`line ${id}`, check(args, { ...truth, subject }), `about "${subject}"`);
  }
}

/** Whether the subject is visibly not as it should be. */
export function isDegraded(truth: Truth, subject: string): boolean {
  const { now, hosts, accepts, serviceLists } = truth;
  const { isOn, isFrozen } = machineOf(truth, subject) ?? {};
  if (hosts.includes(subject)) return !isOn || isFrozen === true;
  if (subject === 'leader' || subject === '') return !hosts.some(accepts);
  const serving = containersOf(now, subject).filter(({ serves }) => serves).length;
  return serviceLists()
    .flat()
    .some(([name, count = '']) => name === subject && serving < Number(count.split('/')[1]));
}
