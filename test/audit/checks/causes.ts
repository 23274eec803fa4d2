// Checks a cause against polled states. Each kind of cause, loss and obstacle says what must be true in such a state.

import type { Cause, Loss, Obstacle, Outage } from '../../../src/lab/observe/cause/cause.ts';
import type { Findings, Unchecked } from '../findings.ts';
import { type Snapshot, shareOf } from '../polling.ts';

type Table<Claim extends { kind: string }> = {
  readonly [Kind in Claim['kind']]: ((claim: Claim & { kind: Kind }, state: Snapshot) => boolean) | Unchecked;
};

type Machine = Snapshot['machines'][number];

const machineStates: Readonly<Record<Outage['state'], (machine: Machine) => boolean>> = {
  off: ({ isOn }) => !isOn,
  stopped: ({ hasEngine }) => !hasEngine,
  frozen: ({ isFrozen }) => isFrozen,
  locked: ({ isConnected }) => !isConnected,
  failing: ({ isConnected }) => !isConnected,
  'cut off': ({ isCut, isConnected }) => isCut || !isConnected,
  left: ({ status, isConnected }) => status === 'down' && !isConnected,
  down: ({ status }) => status === 'down',
  drained: ({ availability }) => availability === 'drain',
  paused: ({ availability }) => availability === 'pause',
};

function areUnavailable(outages: readonly Outage[], { machines }: Snapshot): boolean {
  return outages.every(({ state, machines: names }) =>
    machines.filter(({ name }) => names.includes(name)).every(machineStates[state]),
  );
}

const containerOf = ({ task }: Loss, { containers }: Snapshot) =>
  containers.find(({ taskId }) => taskId === task.id);
const taskOf = ({ task }: Loss, { tasks }: Snapshot) => tasks.find(({ id }) => id === task.id);
const isUnwanted = (loss: Loss, state: Snapshot) => taskOf(loss, state)?.desired !== 'running';
const isRejected = (loss: Loss, state: Snapshot) => taskOf(loss, state)?.state === 'rejected';

const losses: Table<Loss> = {
  machine: ({ outages }, state) => areUnavailable(outages, state),
  'node left': (loss, state) => taskOf(loss, state)?.machine === '' || !containerOf(loss, state),
  // A later request clears the status of an update, even if it changes nothing. The task's old spec still shows it.
  update: (loss, state) =>
    (state.update !== undefined || taskOf(loss, state)?.isOutdated === true) && isUnwanted(loss, state),
  'out of memory': (loss, state) => containerOf(loss, state)?.outOfMemory === true,
  killed: (loss, state) => containerOf(loss, state)?.wasSignalled === true,
  registry: (loss, state) => state.isRegistryDown && isRejected(loss, state),
  exit: (loss, state) =>
    (containerOf(loss, state)?.phase === 'exited' && containerOf(loss, state)?.exitCode === loss.code) ||
    (loss.code === 0 && taskOf(loss, state)?.state === 'complete'),
  refusal: (loss, state) =>
    containerOf(loss, state)?.exitCode === 1 || containerOf(loss, state)?.phase === 'running',
  'given up': (loss, state) => isUnwanted(loss, state) || containerOf(loss, state)?.runs !== true,
  'new leader': (loss, state) => state.leader === loss.leader && isUnwanted(loss, state),
  dependency: (loss, state) => containerOf(loss, state)?.lacks === loss.address,
  unhealthy: (loss, state) => containerOf(loss, state)?.health === 'unhealthy',
  'removed file': (loss, state) => taskOf(loss, state)?.error.includes(loss.file) === true,
  lack: (loss, state) =>
    (loss.lack.kind === 'memory'
      ? containerOf(loss, state)?.outOfMemory === true
      : taskOf(loss, state)?.error === loss.task.status.err || !state.hasQuorum) &&
    taskOf(loss, state)?.machine === loss.lack.machine,
  // The managers learn of the error later than the agent, or never.
  error: (loss, state) =>
    taskOf(loss, state)?.error === loss.error ||
    containerOf(loss, state)?.phase === 'exited' ||
    !state.hasQuorum,
};

const someTask = ({ tasks }: Snapshot, ...states: string[]) =>
  tasks.some(({ state, desired }) => states.includes(state ?? '') && desired !== 'shutdown');
const someContainer = ({ containers }: Snapshot, test: (each: Snapshot['containers'][number]) => boolean) =>
  containers.some((each) => each.runs && test(each));
const isListedButDead = ({ tasks, containers, machines }: Snapshot) =>
  tasks.some(
    ({ id, desired, machine }) =>
      desired !== 'shutdown' &&
      (!containers.some(({ taskId, runs }) => taskId === id && runs) ||
        machines.some(
          (each) => each.name === machine && (!each.isConnected || each.availability === 'drain'),
        )),
  );

/** Whether a slot has no task that is meant to run and has not ended. */
const hasEmptySlot = ({ tasks, containers }: Snapshot) =>
  tasks.some(({ name }) =>
    tasks.every(
      (other) =>
        other.name !== name ||
        other.desired === 'shutdown' ||
        containers.some(({ taskId, phase }) => taskId === other.id && phase === 'exited') ||
        ['failed', 'complete', 'rejected'].includes(other.state ?? ''),
    ),
  );

const obstacles: Table<Obstacle> = {
  'no node': ({ outages }, state) => someTask(state, 'pending') && areUnavailable(outages, state),
  'no address': (_, state) => someTask(state, 'new', 'preparing'),
  'not noticed': (_, state) => isListedButDead(state),
  undecided: (_, state) => isListedButDead(state) || hasEmptySlot(state),
  'not restarted': (_, state) => hasEmptySlot(state),
  paused: (_, state) => someContainer(state, ({ isPaused }) => isPaused),
  starting: (_, state) =>
    someTask(state, 'new', 'pending', 'assigned', 'accepted', 'preparing', 'ready', 'starting'),
  'not retried': (_, state) => someTask(state, 'pending'),
  'restart delay': (_, { tasks }) => tasks.some(({ desired }) => desired === 'ready'),
  'program starts': (_, state) => someContainer(state, ({ listens }) => !listens),
  dependency: ({ address }, state) => someContainer(state, ({ lacks }) => lacks === address),
  'health check': (_, state) => someContainer(state, ({ isHealthy }) => !isHealthy),
};

const causes: Table<Cause> = {
  'no quorum': (_, { hasMajority }) => !hasMajority,
  election: (_, { hasMajority, hasQuorum }) => hasMajority && !hasQuorum,
  shortfall: ({ wanted }, { containers, machines }) =>
    containers.filter(({ serves }) => serves).length < wanted ||
    machines.some(({ status, isConnected }) => status && !isConnected) ||
    containers.some(({ runs, serves }) => runs && !serves),
  replaced: ({ task }, { tasks }) => tasks.filter(({ name }) => name === task).length > 1,
  surplus: ({ task }, state) => someContainer(state, ({ taskId }) => taskId === task.id),
  'silent manager': ({ task }, { tasks, containers }) =>
    containers.some(({ taskId }) => taskId === task.id) && tasks.some(({ id }) => id === task.id),
  'too few wanted': ({ outages }, state) => areUnavailable(outages, state),
  updating: (_, { update }) => update === 'updating' || update === 'rollback_started',
  'update stopped': ({ service }, { update }) => update === service.updateStatus?.state,
  'not serving': ({ how }, state) =>
    someContainer(state, ({ hangs, listens }) => (how === 'hangs' ? hangs : how !== 'early' || !listens)),
  unreachable: ({ outages }, state) => areUnavailable(outages, state),
  'data lost': { unchecked: 'it repeats what the condition itself has read in the volume' },
  'two writers': { unchecked: 'the servers may have run long before' },
  unknown: { unchecked: 'it claims nothing' },
};

function statesWith<Claim extends { kind: Kind }, Kind extends string>(
  table: Readonly<Record<Kind, ((claim: never, state: Snapshot) => boolean) | Unchecked>>,
  claim: Claim,
  states: readonly Snapshot[],
): readonly Snapshot[] {
  const test = table[claim.kind];
  if (typeof test !== 'function') return states;
  return states.filter((state) => Reflect.apply(test, undefined, [claim, state]));
}

/** The managers are a cause only if they were out of action for this share of the time. */
const decisiveShare = 0.2;

/** @param states those of the time that the cause is about: an outage, or one moment */
export function checkCause(findings: Findings, cause: Cause, states: readonly Snapshot[]): void {
  const fitting = new Set(statesWith(causes, cause, states));
  const share = shareOf(states, (state) => fitting.has(state));
  const isOfManagers = !('service' in cause);
  findings.check(
    `cause ${cause.kind}`,
    isOfManagers ? share >= decisiveShare : fitting.size > 0,
    `it is true for ${Math.round(100 * share)} % of the time`,
  );
  if (isOfManagers) return;
  const counts = states.map(({ containers }) => containers.filter(({ isHealthy }) => isHealthy).length);
  findings.check('count', counts.includes(cause.running), `${cause.running} tasks never run`);
  if (cause.kind === 'shortfall')
    findings.check(
      `obstacle ${cause.obstacle.kind}`,
      statesWith(obstacles, cause.obstacle, states).length > 0,
      'it is never true',
    );
  if (cause.kind === 'shortfall' && cause.loss !== undefined) checkLoss(findings, cause.loss, states);
}

export function checkLoss(findings: Findings, loss: Loss, states: readonly Snapshot[]): void {
  findings.check(`loss ${loss.kind}`, statesWith(losses, loss, states).length > 0, 'it is never true');
}
