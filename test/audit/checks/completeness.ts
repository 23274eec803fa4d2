// Checks what an explanation or a report leaves out, and what it lists without need. Each check repeats the incident:
// with a repair of exactly what the text names, or without one of the faults that it lists.

import type { Explanation } from '../../../src/lab/explain/explanation.ts';
import type { ScheduledFault } from '../../../src/lab/session/faults/schedule.ts';
import { lasts } from '../../../src/simulation/faults/inject.ts';
import { faultKindRecords } from '../../../src/simulation/faults/kinds.ts';
import { second } from '../../../src/simulation/model/duration.ts';
import { holds, outagesOf, pollsBetween, type Symptom } from '../experiments.ts';
import { type Incident, lastSecond, machineNames, replicasOf, type Step, stepsBegin } from '../incident.ts';
import type { Period, Snapshot } from '../polling.ts';
import { blamedSteps } from './blame.ts';
import type { Audit } from './phases.ts';

/** The incident with a step for each machine of a fault, so that each machine can be repaired alone. */
function byMachine(incident: Incident): Incident {
  const steps = incident.steps.flatMap((step): Step | readonly Step[] =>
    'fault' in step && step.fault.kind === 'crash'
      ? step.fault.targets.map((target) => ({ fault: { ...step.fault, targets: [target] } }))
      : step,
  );
  return { ...incident, steps };
}

/**
 * The incident up to a moment, at which some faults are repaired. The other faults that are in force then stay so.
 * @param at in seconds since `stepsBegin`
 */
function repairedAt(
  incident: Incident,
  at: number,
  isRepaired: (fault: ScheduledFault) => boolean,
): Incident {
  const time = Math.round(at * second);
  const steps = incident.steps.flatMap((step): Step | readonly Step[] => {
    if (!('fault' in step)) return { commands: step.commands.filter(([typedAt]) => typedAt < at) };
    const { duration = Number.POSITIVE_INFINITY, ...fault } = step.fault;
    if (fault.start >= time) return [];
    if (!lasts(fault.kind) || fault.start + duration <= time) return step;
    return { fault: isRepaired(step.fault) ? { ...fault, duration: time - fault.start } : fault };
  });
  return { ...incident, steps };
}

/** A service has recovered only if it stays whole for this many seconds, which is longer than a turn of a crash loop. */
const steadySeconds = 60;
/** `lab explain` states no time after a repair, but tries its own advice for this many seconds. */
const trialSeconds = 180;
/** The seconds between the repair of the faults and the commands, which need a leader. */
const electionSeconds = 45;

/** The docker commands that undo what an explanation says about nodes, the release and the restart policy. */
function commandsFor(incident: Incident, text: string, blamed: readonly Step[]): readonly string[] {
  const typed = blamed.flatMap((step) => ('commands' in step ? step.commands.map(([, line]) => line) : []));
  const inactive = machineNames(incident).filter((name) =>
    new RegExp(
      `(drain|pause) ${name}\\b|${name}\\b[\\w, ]* (is|are) (drained|paused)|${name}: (drain|pause)`,
    ).test(text),
  );
  const isReleaseNamed = typed.some((line) => line.includes('--image')) || /\b[a-z]+:2\b/.test(text);
  const needsNewTasks =
    /restart policy|--restart-(condition|max-attempts)|(update|rollback)[\w ]* paused/.test(text);
  return [
    ...inactive.map((name) => `node update --availability active ${name}`),
    ...(isReleaseNamed || needsNewTasks
      ? [
          `service update -d --force --update-parallelism 0 ${isReleaseNamed ? `--image ${incident.image.split(' ')[0]} ` : ''}web`,
        ]
      : []),
  ];
}

/**
 * If web lacks tasks, and would go on lacking them, a repair of everything that the explanation names must bring them back.
 * @param at the time of the explanation, in seconds since `stepsBegin`
 * @param future the polls from then on, without any repair
 */
export async function checkNamedRepairs(
  { incident: whole, findings }: Audit,
  { line, chain, faults = [] }: Pick<Explanation, 'line' | 'chain' | 'faults'>,
  at: number,
  future: readonly Snapshot[],
): Promise<void> {
  const incident = byMachine(whole);
  const isShort = ({ containers }: Snapshot) =>
    containers.filter(({ serves }) => serves).length < replicasOf(incident);
  const end = (future.at(-1)?.at ?? 0) - steadySeconds;
  if (!future.slice(0, 1).some(isShort) || !future.some((state) => state.at > end && isShort(state))) return;
  const links = [...chain, ...faults];
  const blamed = blamedSteps(incident.steps, links);
  const isNamed = (fault: ScheduledFault) =>
    blamed.some((step) => 'fault' in step && step.fault === fault) ||
    fault.targets.some((name) => line.includes(name));
  const repaired = repairedAt(incident, at, isNamed);
  const lines = commandsFor(incident, [line, ...links.map(({ sentence }) => sentence)].join('\n'), blamed);
  const commands = lines.map((each) => [at + electionSeconds, each] as const);
  const from = at + (lines.length > 0 ? electionSeconds : 0) + trialSeconds;
  const states = await pollsBetween(
    { ...repaired, steps: [...repaired.steps, { commands }] },
    from,
    from + steadySeconds,
  );
  const repairs = incident.steps.flatMap((step) =>
    'fault' in step && isNamed(step.fault) ? `${step.fault.kind} ${step.fault.targets}` : [],
  );
  findings.check(
    'named repairs',
    !states.some(isShort),
    `web still lacks a task after the repair of what is named: ${[...repairs, ...lines].join('; ') || 'nothing'}`,
  );
}

/** A repair that a report names. Times are in seconds. */
export interface StatedRepair {
  /** Since the start of the run. */
  readonly at: number;
  /** Empty for all faults. */
  readonly machines: readonly string[];
  readonly seconds: number;
}

/** A repair that comes a few milliseconds later meets other timers, such as those of a reconnecting agent. */
const repairTolerance = 5;

/** @param audit its incident has no repairs during the outage */
export async function checkStatedRepair(
  { incident, findings }: Audit,
  { at, machines, seconds }: StatedRepair,
) {
  const targets = incident.steps.flatMap((step) => ('fault' in step ? step.fault.targets : []));
  // A machine without a fault of its own is cut off by that of the only manager.
  const isCutByOther = machines.some((name) => !targets.includes(name));
  const isNamed = (fault: ScheduledFault) =>
    machines.length === 0 ||
    fault.targets.some((name) => machines.includes(name)) ||
    (isCutByOther && faultKindRecords[fault.kind].links === 'cuts');
  const took = await recoveryOf(incident, at - stepsBegin, isNamed, seconds + repairTolerance);
  findings.check(
    'stated repair',
    took !== undefined,
    `the outage goes on for over ${seconds.toFixed(0)} s after the repair of ${machines.join(', ') || 'all faults'}`,
  );
}

/** The seconds from a repair until the condition holds. Undefined if that takes longer than `limit`. */
async function recoveryOf(
  incident: Incident,
  at: number,
  isRepaired: (fault: ScheduledFault) => boolean,
  limit: number,
) {
  const states = await pollsBetween(repairedAt(byMachine(incident), at, isRepaired), at, at + limit);
  const first = states.find((state) => holds(incident, symptomOf(incident), state));
  return first && first.at - stepsBegin - at;
}

function symptomOf({ condition }: Incident): Symptom {
  return { condition, rules: 'verdict' };
}

/** Two times that differ by less are the same, within the accuracy of the polls. */
const sameSeconds = 1;

function isSameTime(one: number | undefined, other: number | undefined): boolean {
  return one === undefined || other === undefined ? one === other : Math.abs(one - other) < sameSeconds;
}

/**
 * Without any one of the listed faults, the outage must be another: in the run itself, in a run whose faults do not
 * end, or after the repair of the other faults.
 * @param from the second at which the outage begins
 */
export async function checkListedFaults(
  { incident, experiments, findings }: Audit,
  listed: readonly Step[],
  from: number,
): Promise<void> {
  // The polls do not show requests.
  if (incident.condition === 'responds') return;
  const outageOf = async (variant: Incident): Promise<Period | undefined> =>
    outagesOf(incident, symptomOf(incident), await experiments.snapshotsOf(variant)).find(
      (each) => each.to > from + sameSeconds && each.from <= from + sameSeconds,
    );
  const isSame = async (one: Incident, other: Incident): Promise<boolean> => {
    const [a, b] = [await outageOf(one), await outageOf(other)];
    return a !== undefined && a.isOver === b?.isOver && isSameTime(a.from, b.from) && isSameTime(a.to, b.to);
  };
  for (const step of listed) {
    const others = (variant: Incident): Incident => ({
      ...variant,
      steps: variant.steps.filter((_, i) => incident.steps[i] !== step),
    });
    const lasting = withoutRepairs(incident, from);
    const isOther = (fault: ScheduledFault) =>
      !('fault' in step) || fault.kind !== step.fault.kind || fault.start !== step.fault.start;
    const recovery = (variant: Incident) => recoveryOf(variant, lastSecond, isOther, trialSeconds);
    const isNeedless =
      (await isSame(incident, others(incident))) &&
      (await isSame(lasting, others(lasting))) &&
      ((await outageOf(lasting))?.isOver === true ||
        isSameTime(await recovery(lasting), await recovery(others(lasting))));
    findings.check('listed fault', !isNeedless, `the outage is the same without ${JSON.stringify(step)}`);
  }
}

/** @param from in seconds since the start of the run. Earlier repairs stay */
export function withoutRepairs(incident: Incident, from: number): Incident {
  const steps = incident.steps.map((step) => {
    if (!('fault' in step)) return step;
    const { duration = 0, ...fault } = step.fault;
    return stepsBegin + (fault.start + duration) / second > from ? { fault } : step;
  });
  return { ...incident, steps };
}
