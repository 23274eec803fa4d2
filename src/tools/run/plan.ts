// Runs a plan: in an existing session, to compare it with its run, or to find the moment of its violation.

import type { PropertyFailure } from '../../lab/properties/failure.ts';
import { verdictsLine } from '../../lab/properties/lines.ts';
import type { PropertyResult } from '../../lab/properties/result.ts';
import { interruptLine } from '../../lab/session/plan/command-history.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { maxPlanTime } from '../../lab/session/plan/read.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Terminals } from '../../lab/shell/terminals.ts';
import { formatDuration, minute, parseDuration } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { type CheckedRun, type CheckOptions, checkTest } from './check-test.ts';
import { differenceOf } from './difference.ts';
import { PlanPlayer } from './plan-player.ts';
import { planWorkload, typeLines } from './plan-workload.ts';

/**
 * Runs a plan in an existing session, and gives its properties their verdicts.
 * @throws ScenarioFailure if a line cannot be run or does not end
 */
export async function play(plan: Plan, session: Session, terminals: Terminals): Promise<void> {
  await typeLines(plan, session, terminals);
  session.properties.finish();
}

/**
 * Gives a recorded plan the end and the narration of its source. A recording also has the rest of the last
 * command's microsecond.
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
  /** Undefined if it repeats the original run. */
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
 * Makes a plan that shows its violation in the playground. A recording ends before its properties get their verdicts,
 * and the playground has no end at which it would give them.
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
