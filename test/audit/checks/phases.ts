// Checks the length of an outage and its phases. A phase must be true of the states that were polled during it, and
// its setting must change the outage when the incident is repeated with another value.

import { phaseLines } from '../../../src/lab/explain/phase-text.ts';
import type { Phase, PhaseKind } from '../../../src/lab/observe/outages/phases.ts';
import { lasts } from '../../../src/simulation/faults/inject.ts';
import { parseDuration, second } from '../../../src/simulation/model/duration.ts';
import { type Experiments, outagesOf, type Symptom, secondsDown } from '../experiments.ts';
import type { Findings, Unchecked } from '../findings.ts';
import { type Incident, stepsBegin } from '../incident.ts';
import { between, type Snapshot, shareOf } from '../polling.ts';

export interface Audit {
  readonly incident: Incident;
  readonly experiments: Experiments;
  readonly findings: Findings;
}

/** Times are in seconds. */
export interface ClaimedOutage {
  readonly symptom: Symptom;
  readonly from: number;
  readonly seconds: number;
  /** `so far`: it goes on, and nothing is said about its end. */
  readonly end: 'over' | 'never' | 'so far';
  readonly phases: readonly Phase[];
}

const tasksOf = ({ task }: Phase, { tasks }: Snapshot) =>
  tasks.filter(({ name }) => task === undefined || name === task);
const containersOf = (phase: Phase, state: Snapshot) =>
  state.containers.filter(
    ({ taskId, runs }) => runs && (!phase.task || tasksOf(phase, state).some(({ id }) => id === taskId)),
  );
const isIn =
  (...states: string[]) =>
  (phase: Phase, state: Snapshot) =>
    tasksOf(phase, state).some((task) => states.includes(task.state ?? '') && task.desired !== 'shutdown');
const awaitedIn = ({ awaited }: Phase, { machines }: Snapshot) =>
  machines.find(({ name }) => name === awaited);
const isUnhealthy = (phase: Phase, state: Snapshot) =>
  containersOf(phase, state).some(({ isHealthy }) => !isHealthy);
const hasEnded = ({ state }: Snapshot['tasks'][number]) =>
  ['failed', 'rejected', 'complete', 'shutdown'].includes(state ?? '');
const isUpdating = (_: Phase, { update }: Snapshot) => update === 'updating' || update === 'rollback_started';
/** Whether task after task of the slot has failed: by the end of the phase, or later with yet another restart. */
const isLoop = (phase: Phase, { states, later }: Surroundings) => {
  const failures = (state: Snapshot) =>
    tasksOf(phase, state).filter((task) => hasEnded(task) && task.state !== 'shutdown').length;
  return (
    states.slice(-1).some((state) => failures(state) >= 2) ||
    later.some((state) => failures(state) >= 2 && tasksOf(phase, state).some((task) => !hasEnded(task)))
  );
};
/** An agent that has lost its manager goes on believing in its session for a while, and so cannot be polled. */
const isSilent = (phase: Phase, state: Snapshot) => awaitedIn(phase, state)?.status !== 'down';

interface Surroundings {
  readonly symptom: Symptom;
  /** All states of the phase. */
  readonly states: readonly Snapshot[];
  /** Those after it, to the end of the outage. The managers may need a few more seconds to record a failure. */
  readonly later: readonly Snapshot[];
}

type PhaseTest = (phase: Phase, state: Snapshot, surroundings: Surroundings) => boolean;

const phaseStates: Readonly<Record<PhaseKind, PhaseTest | Unchecked>> = {
  election: (_, { hasMajority, hasQuorum }) => hasMajority && !hasQuorum,
  'no quorum': (_, { hasMajority }) => !hasMajority,
  heartbeats: isSilent,
  machine: (phase, state) =>
    awaitedIn(phase, state)?.isConnected !== true || awaitedIn(phase, state)?.status !== 'ready',
  'silent manager': (phase, state) => awaitedIn(phase, state)?.isOn === true,
  scheduling: (phase) => phase.seconds < 5,
  'no node': isIn('pending'),
  'too few nodes': (_, { spec }) => spec?.mode.kind.startsWith('global') === true,
  'overlay join': isIn('assigned', 'accepted', 'preparing'),
  'no address': isIn('new', 'preparing'),
  replicas: ({ value }, { spec }) => spec?.mode.kind === 'replicated' && String(spec.mode.replicas) === value,
  // No request reaches a container that the managers have given up on a machine that is cut off.
  'not restarted': (phase, state, { symptom }) =>
    containersOf(phase, state).every(
      ({ serves, machine }) =>
        !serves ||
        (symptom.condition === 'responds' &&
          state.machines.some(({ name, isCut }) => name === machine && isCut)),
    ),
  // While the only manager restarts, no task can be polled.
  'restart delay': (phase, state) =>
    state.spec === undefined || tasksOf(phase, state).some(({ desired }) => desired === 'ready'),
  'old task': (phase, state) =>
    containersOf(phase, state).some(({ isStopping }) => isStopping) ||
    tasksOf(phase, state).some((task) => task.desired === 'shutdown' && !hasEnded(task)),
  pull: isIn('assigned', 'accepted', 'preparing'),
  'container start': isIn('assigned', 'preparing', 'ready', 'starting'),
  'program start': (phase, state) => containersOf(phase, state).some(({ listens }) => !listens),
  dependency: (phase, state) => containersOf(phase, state).some(({ lacks }) => lacks === phase.awaited),
  'failed health checks': isUnhealthy,
  // Once a probe has failed before the program listens, the wait is for the program.
  'health check': (phase, state) =>
    containersOf(phase, state).some(
      ({ isHealthy, listens, probes }) => !isHealthy && (listens || probes === 0),
    ),
  paused: (phase, state) => containersOf(phase, state).some(({ isPaused }) => isPaused),
  hang: (phase, state) => containersOf(phase, state).some(({ hangs }) => hangs),
  'short run': (_, { containers }) => containers.some(({ isHealthy }) => isHealthy),
  'crash loop': (phase, _, surroundings) => isLoop(phase, surroundings),
  registry: (phase, _, surroundings) =>
    isLoop(phase, surroundings) && surroundings.states.some(({ isRegistryDown }) => isRegistryDown),
  routing: (_, { containers }) => containers.some(({ serves }) => serves),
  'load balancer': (_, { machines }) => machines.some(({ isOn, isFrozen }) => !isOn || isFrozen),
  'update delay': isUpdating,
  'update monitor': isUpdating,
  'update stopped': ({ state }, { update }) => update === state && update !== 'rollback_started',
  other: { unchecked: 'it claims nothing' },
};

/** For each flag that is no duration, a value that lifts its limit. Undefined removes the flag. */
const otherValues: Readonly<Record<string, string | undefined>> = {
  '--update-failure-action': 'rollback',
  '--update-monitor': '3m',
  '--update-max-failure-ratio': '1',
  '--health-start-period': '5m',
  '--constraint': 'node.platform.os==linux',
  '--replicas': '6',
};

/** Phases this short are within the accuracy of the polls and of the log of waits. */
const minSeconds = 2;
const tolerance = 1.5;

export async function checkOutage(audit: Audit, claimed: ClaimedOutage, snapshots: readonly Snapshot[]) {
  const { incident, findings } = audit;
  const { symptom, from, seconds, end, phases } = claimed;
  const real = outagesOf(incident, symptom, snapshots).find(
    (each) => each.to > from + tolerance && each.from < from + seconds,
  );
  // A client also sees the routing mesh, which the polls do not show.
  if (symptom.condition !== 'responds' && seconds >= minSeconds) {
    const length = real ? real.to - real.from : 0;
    // An outage can end between the last poll and the question.
    const isOver = real?.isOver === true || from + seconds > (snapshots.at(-1)?.at ?? 0);
    const isRight =
      end === 'over'
        ? isOver && Math.abs(length - seconds) <= tolerance
        : end === 'never'
          ? real?.isOver === false
          : Math.abs((real?.from ?? 0) - from) <= tolerance;
    findings.check(
      end === 'never' ? 'does not end' : 'length',
      isRight,
      `${seconds.toFixed(1)} s (${end}) from ${from.toFixed(1)}, but the polls show ${length.toFixed(1)} s from ${real?.from}`,
    );
  }
  checkPhases(findings, claimed, snapshots);
  if (end !== 'so far' && symptom.condition !== 'responds')
    for (const setting of new Set(phases.flatMap((phase) => phase.setting ?? [])))
      await checkSetting(audit, claimed, setting, snapshots);
}

function checkPhases(
  findings: Findings,
  { symptom, from, seconds, end, phases }: ClaimedOutage,
  snapshots: readonly Snapshot[],
) {
  let start = from;
  for (const phase of phases) {
    const test = phaseStates[phase.kind];
    const states = between(snapshots, start, start + phase.seconds + 0.001);
    start += phase.seconds;
    if (typeof test !== 'function' || phase.seconds < minSeconds || states.length === 0) continue;
    // An outage of requests can end with one turn of a crash loop, which goes on after it.
    const until = from + seconds + (symptom.condition === 'responds' ? 35 : 5);
    const surroundings = { symptom, states, later: between(snapshots, start, until) };
    const wrong = shareOf(states, (state) => !test(phase, state, surroundings));
    const what = `${phase.seconds.toFixed(1)} s until ${start.toFixed(1)}`;
    findings.check(
      `phase ${phase.kind}`,
      wrong * phase.seconds <= Math.max(tolerance, phase.seconds / 5),
      `of ${what}, it is false for ${Math.round(100 * wrong)} %`,
    );
    // A task that waits for a node before and after the outage has not decided its length.
    const around = [from - 1, from + seconds + 1].map((time) => snapshots.find(({ at }) => at >= time));
    if (phase.kind === 'no node' && phase.task && end === 'over')
      findings.check(
        'critical path',
        !around.every((state) => state && test(phase, state, surroundings)),
        `${phase.task} is pending before and after the outage`,
      );
  }
  if (phases.length > 0)
    findings.check('sum', Math.abs(start - from - seconds) < 0.01, 'the phases do not add up');
}

async function checkSetting(
  { incident, experiments, findings }: Audit,
  { symptom, from, end, phases }: ClaimedOutage,
  setting: string,
  snapshots: readonly Snapshot[],
) {
  const named = phases.filter((phase) => phase.setting === setting);
  const seconds = named.reduce((sum, phase) => sum + phase.seconds, 0);
  if (seconds < 2 * minSeconds) return;
  const value = named[0]?.value;
  const until = Math.ceil((snapshots.at(-1)?.at ?? 0) - stepsBegin);
  // A measurement lists each turn of a loop as an outage. A setting can change their lengths and keep their sum.
  const down = async (variant: Incident) => {
    const states = await experiments.snapshotsOf(variant, until);
    const lengths = outagesOf(incident, symptom, states).map((each) =>
      each.to > from ? each.to - each.from : 0,
    );
    const total =
      symptom.rules === 'measurement'
        ? Math.max(0, ...lengths)
        : secondsDown(incident, symptom, states, from);
    // If the new task starts earlier, its first crash can fall into the polled time, and make up for the gain.
    const first = outagesOf(incident, { ...symptom, rules: 'measurement' }, states).find(
      ({ to }) => to > from,
    );
    return { total, first: end === 'over' && first?.isOver ? first.to - first.from : undefined };
  };
  const values =
    setting in otherValues || typeof value !== 'number' ? [otherValues[setting]] : ['1s', `${2 * value}s`];
  // A fault that is never repaired can be a second reason why an outage does not end.
  const bases = end === 'never' && typeof value !== 'number' ? [incident, withRepairs(incident)] : [incident];
  let change = 0;
  for (const [base, other] of bases.flatMap((each) => values.map((other) => [each, other] as const)))
    if (change < Math.min(seconds / 4, 20)) {
      const [a, b] = [await down(withFlag(base, setting, other)), await down(base)];
      change = Math.max(Math.abs(a.total - b.total), a.first && b.first ? Math.abs(a.first - b.first) : 0);
    }
  findings.check(
    `setting ${setting}`,
    change >= Math.min(seconds / 4, 20),
    `${seconds.toFixed(0)} s are put down to it, but ${values.join(' or ')} changes the outage by ${change.toFixed(0)} s`,
  );
}

function withRepairs(incident: Incident): Incident {
  const steps = incident.steps.map((step) =>
    'fault' in step && lasts(step.fault.kind) ? { fault: { duration: 60 * second, ...step.fault } } : step,
  );
  return { ...incident, steps };
}

function withFlag(incident: Incident, setting: string, value: string | undefined): Incident {
  const { [setting]: _, ...flags } = incident.flags;
  const inCommand = new RegExp(`${setting} \\S+`);
  const steps = incident.steps.map((step) =>
    'commands' in step
      ? {
          commands: step.commands.map(
            ([at, line]) => [at, line.replace(inCommand, `${setting} ${value}`)] as const,
          ),
        }
      : step,
  );
  return { ...incident, steps, flags: value === undefined ? flags : { ...flags, [setting]: value } };
}

/** The printed phases must be in order, and add up to the printed length. */
export function checkPrintedPhases(
  findings: Findings,
  printed: string,
  lines: readonly string[],
  phases: readonly Phase[],
) {
  const rows = lines
    .map((line) => /^ *(\S+) {2}(.*)$/.exec(line) ?? ['', '', ''])
    .filter(([, length = '']) => /^\d/.test(length));
  if (rows.length === 0) return;
  const sum = rows.reduce((total, [, length = '']) => total + parseDuration(length), 0);
  findings.check(
    'printed sum',
    sum === parseDuration(printed),
    `${sum / second} s are listed under ${printed}`,
  );
  const textOf = (phase: Phase) =>
    phaseLines({
      seconds: 10,
      phases: [
        { ...phase, seconds: 10 },
        { kind: 'other', seconds: 0 },
      ],
    })[0]?.replace(/^\S+ {2}/, '');
  const long = phases.filter(({ seconds }) => seconds >= 1).map(textOf);
  let position = 0;
  for (const [, , text] of rows.filter(([, , each]) => long.includes(each))) {
    position = long.indexOf(text, position);
    findings.check('printed order', position >= 0, `"${text}" is listed out of order`);
  }
}
