// Replays a plan (the timed command lines of a recorded run): in an existing session, to compare the replay with the
// original run, or to find the moment of its violation.

import type { Cause } from '../../lab/observe/cause/cause.ts';
import { outageHorizon } from '../../lab/observe/outages/recorder.ts';
import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { verdictsLine } from '../../lab/properties/lines.ts';
import type { PropertyResult } from '../../lab/properties/result.ts';
import type { StatedProperty } from '../../lab/properties/stated-property.ts';
import { interruptLine } from '../../lab/session/plan/command-history.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { maxPlanTime, timedLines } from '../../lab/session/plan/read.ts';
import { setupOfPlan } from '../../lab/session/races.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import { formatDuration, minute, parseDuration, second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { isCauseTrue } from './cause-facts.ts';
import { type CheckedRun, type CheckOptions, checkTest } from './check-test.ts';
import { differenceOf } from './difference.ts';
import { planWorkload, typeLines } from './plan-workload.ts';
import { currentCause } from './violation-causes.ts';

/**
 * Runs a plan in an existing session, and gives its properties their verdicts.
 * @throws ScenarioFailure if a line cannot be run or does not end
 */
export async function play(plan: Plan, session: Session, terminals: Terminals): Promise<void> {
  await typeLines(plan, session, terminals);
  session.properties.finish();
}

/**
 * Copies the end time and the narration of a source plan to a recording of its replay. The recording's own end would
 * also include the rest of the last command's microsecond.
 */
export function withEndOf(source: Plan, given: Plan): Plan {
  const { narration, unrecorded } = source;
  const recorded = { ...given, ...(narration && { narration }), ...(unrecorded && { unrecorded }) };
  if (source.until !== undefined) return { ...recorded, until: source.until };
  const { until = '0s', ...open } = recorded;
  const hasLineAtEnd = ({ lines }: Plan): boolean =>
    lines.some(({ at }) => parseDuration(at) === parseDuration(until));
  // Some lines are not recorded, such as Ctrl-C at an idle prompt. If the run ended with one, only `until`
  // keeps its time.
  return hasLineAtEnd(source) && !hasLineAtEnd(recorded) ? recorded : open;
}

export interface Replay extends CheckedRun {
  /** How the replay differs from the original run. Undefined if it does not. */
  readonly difference: string | undefined;
}

/**
 * Replays a recording, and compares its verdict and final state with those of its run.
 * @param original undefined if the plan is the only source, as the lines of a terminal are
 */
export async function replay(
  plan: Plan,
  original: CheckedRun | undefined,
  options: CheckOptions = {},
): Promise<Replay> {
  const checked = await checkTest(
    { workload: planWorkload(plan), seed: plan.seed },
    { hasStory: false, ...options },
  );
  return { ...checked, difference: original && differenceOf(original, checked) };
}

/** Types the lines of a plan as the playground does, so that the swarm can be read at any moment on the way. */
class PlanPlayer {
  readonly session: Session;
  readonly terminals: Terminals;
  /** The lines that have not been typed yet. */
  #lines: ReturnType<typeof timedLines>;

  /** @param onSession called before the first line */
  constructor(plan: Plan, onSession?: (session: Session) => void) {
    this.session = new Session(setupOfPlan(plan), { hasStory: false });
    this.session.properties.keepsGoing = true;
    onSession?.(this.session);
    this.terminals = new Terminals({ session: this.session, print: () => {} });
    this.#lines = timedLines(plan, this.session.swarm.machines[0]?.name ?? '');
  }

  get now(): number {
    return this.session.swarm.world.now;
  }

  /**
   * Types each line up to `end` at its time.
   * @throws ScenarioFailure if a line cannot be typed
   */
  async typeUntil(end: number): Promise<void> {
    const due = this.#lines.filter(({ at }) => at <= end);
    this.#lines = this.#lines.filter(({ at }) => at > end);
    for (const { at, on, type } of due) {
      await this.terminals.advance(at, () => true);
      this.terminals.type(on, type);
    }
  }

  /** As `typeUntil`, and then handles all events up to `end`. */
  async playUntil(end: number): Promise<void> {
    await this.typeUntil(end);
    await this.terminals.advance(end, () => true);
  }
}

export interface VerdictOptions {
  /** As `--no-repair`. */
  readonly skipsRepair?: boolean;
  /** The property whose verdict the plan must reach, as the recorded run has stated it. Default: any property. */
  readonly property?: PropertyResult | undefined;
  /** Called before the first line. */
  readonly onSession?: (session: Session) => void;
}

export interface JudgedPlan {
  /** If the property fails only after the end of the given plan, this plan goes on to that moment. */
  readonly plan: Plan;
  /** The digest at the end of `plan`. */
  readonly digest: string;
  /** Undefined if the property holds. Its time is that of the verdict, which for a request comes after it was sent. */
  readonly failure: PropertyFailure | undefined;
}

/** How long the last commands of a plan without an end may take. */
const maxCommandTime = 10 * minute;

/**
 * Extends a plan so that it shows its violation in the playground. A recording ends before its properties get their
 * verdicts, and a run in the playground never ends, so the plan may need a last command that asks for them.
 * @throws ScenarioFailure if a line cannot be typed
 */
export async function planToVerdict(given: Plan, options: VerdictOptions = {}): Promise<JudgedPlan> {
  const player = new PlanPlayer(given, options.onSession);
  const { session, terminals } = player;
  const { properties } = session;
  let failure: PropertyFailure | undefined;
  properties.onFailure = (each) => {
    if (isFailureOf(options.property, each, session)) failure ??= { ...each, at: player.now };
  };
  const endHere = async (plan: Plan): Promise<JudgedPlan> => {
    await terminals.advance(player.now, () => true);
    const until = formatDuration(player.now);
    return { plan: { ...plan, until }, digest: session.swarm.world.digest, failure };
  };

  if (given.until === undefined) {
    await player.typeUntil(Number.POSITIVE_INFINITY);
    await terminals.advance(player.now + maxCommandTime, () => terminals.isBusy);
  } else await player.playUntil(Math.max(player.now, parseDuration(given.until)));
  const asGiven = await endHere(given);
  if (asGiven.failure !== undefined || properties.isEmpty) return asGiven;

  const machines = session.swarm.machines.map(({ name }) => name);
  const idle = machines.find((name) => terminals.promptOf(name)?.endsWith('$ '));
  const [at, on = ''] = [formatDuration(player.now), idle ?? machines[0]];
  const last = [...(idle === undefined ? [interruptLine] : []), verdictsLine(options.skipsRepair)];
  for (const type of last) terminals.type(on, type);
  await terminals.advance(maxPlanTime, () => terminals.isBusy && failure === undefined);
  if (failure === undefined) return asGiven;
  const typed = given.lines.filter((line) => parseDuration(line.at) <= parseDuration(at));
  return await endHere({ ...given, lines: [...typed, ...last.map((type) => ({ at, on, type }))] });
}

/** Compares conditions and not texts, because the plan of a project spells out the names of services. */
function isFailureOf(
  property: PropertyResult | undefined,
  failure: PropertyFailure,
  { properties }: Session,
): boolean {
  if (property === undefined) return true;
  const failed = properties.results.findLast(({ text }) => text === failure.property);
  return (
    failed?.operator === property.operator &&
    failed.within === property.within &&
    equalData(failed.condition, property.condition)
  );
}

/** The moment at which the playground opens a failed run. Links store it. */
export interface OpeningMoment {
  /** In microseconds. */
  readonly at: number;
}

export interface PlanWithMoment extends JudgedPlan {
  /** Undefined if the plan violates no property, or if it never shows the cause. */
  readonly moment: OpeningMoment | undefined;
}

/** A long outage is read at most this often before its violation. */
const maxReadings = 600;
const repairLine = 'lab repair';

/**
 * Like `planToVerdict`, but also finds the moment to show: the last one up to the violation at which the cause is true,
 * or else the first one after it. Without a cause, it is the time of the violation.
 *
 * The violation often does not show the cause: a shrunk fault ends just when the limit does, and a report names the
 * cause that took most of the outage, which may last longer than the limit.
 */
export async function planToCause(
  given: Plan,
  cause: Cause | undefined,
  options: VerdictOptions,
): Promise<PlanWithMoment> {
  const judged = await planToVerdict(given, options);
  const { plan, failure } = judged;
  if (failure === undefined || cause === undefined)
    return { ...judged, moment: failure && { at: failure.at } };

  let stated: StatedProperty | undefined;
  const player = new PlanPlayer(plan, ({ properties }) => {
    properties.onStated = (each) => {
      if (each.monitor.result.text === failure.property && player.now <= failure.at) stated = each;
    };
  });
  const { session } = player;
  const showsCauseAt = async (at: number): Promise<boolean> => {
    await player.playUntil(at);
    return stated !== undefined && isCauseTrue(cause, currentCause(stated, session), session.swarm);
  };
  let moment: OpeningMoment | undefined;
  for (const at of timesUntil(failure, options.property?.within ?? 0))
    if (at >= player.now && (await showsCauseAt(at))) moment = { at };
  if (moment !== undefined) return { ...judged, moment };

  for (let at = failure.at + second; at <= failure.at + outageHorizon; at += second) {
    if (!(await showsCauseAt(at))) continue;
    if (at <= parseDuration(plan.until ?? '0s')) return { ...judged, moment: { at } };
    const longer = { ...plan, until: formatDuration(at) };
    return { plan: longer, digest: session.swarm.world.digest, failure, moment: { at } };
  }
  if (options.skipsRepair || plan.lines.at(-1)?.type === repairLine) return { ...judged, moment: undefined };
  // A cause that outlasts the faults may show only after their repair, as when a cut-off container keeps running.
  const repair = { at: plan.until ?? '0s', type: repairLine };
  return await planToCause({ ...plan, lines: [...plan.lines, repair] }, cause, options);
}

/** Evenly spaced times from the start of a limit to its violation, which is the last of them. */
function timesUntil({ at }: PropertyFailure, limit: number): readonly number[] {
  const step = Math.max(second, Math.ceil(limit / maxReadings));
  const count = Math.floor(limit / step);
  return Array.from({ length: count + 1 }, (_, i) => at - (count - i) * step);
}
