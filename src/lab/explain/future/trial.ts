// Tests a suggested remedy in a trial: its command lines run in a copy of the world, which continues for at least three
// minutes. At the end, the symptom must be gone, and no service may have lost tasks or data (harm.ts). A partial remedy
// is offered only if there is no better one. It gets a warning, as does a remedy that depends on a race.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import { type Fiber, sleepUntil } from '../../../simulation/engine/fiber.ts';
import { minute, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { type RaceName, raceNames } from '../../../simulation/model/races.ts';
import type { Input } from '../../../simulation/sim/event.ts';
import { Fibers } from '../../base/fibers.ts';
import { groupsOf } from '../../base/groups.ts';
import { machineOf } from '../../observe/cause/slots.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { pastedLine } from '../explanation.ts';
import { duration, list } from '../phrases.ts';
import { type RunRecord, stateOf } from '../record.ts';
import { TrialConsole } from './console.ts';
import { harmInCopy } from './copy-harm.ts';
import { futureOf, horizon, runAhead } from './look-ahead.ts';
import { longestTrial, type Standing, standingOf } from './standing.ts';

/**
 * One step of a suggested remedy: a command line, or a sentence. A sentence describes an action that no Docker command
 * performs, such as switching a machine on or copying files. In a trial, `inputs` simulate that action.
 */
export type RemedyStep = PrintedStep & {
  /** Set if the step drops a requirement of the user, such as a constraint. Even a partial repair is then preferred. */
  readonly isLastResort?: true;
  /** The path whose content the user is told to provide. */
  readonly copies?: string;
  /** Set if the user is told to take the next step while this command still waits. */
  readonly isConcurrent?: true;
  /** Set if the user is told to wait: the virtual time at which that ends. */
  readonly until?: number;
} & (
    | { readonly command: string; readonly inputs?: never }
    | { readonly command?: never; readonly inputs: readonly Input<SwarmTypes>[] }
  );

/** A remedy of one or several steps. Undefined stands for a step that does not apply. */
export type RemedySteps = RemedyStep | undefined | readonly (RemedyStep | undefined)[];

/** What a remedy must achieve. */
export interface Goal {
  /** The service that must converge. */
  readonly serviceId?: string | undefined;
  /** How many tasks that service must run at least, even if the swarm wants fewer. */
  readonly tasks?: number;
  /** Whether a symptom other than missing tasks is gone, such as a node that is down. */
  readonly isMet?: (world: SwarmWorld) => boolean;
  /** For remedies that are all known to help: returns what is still wrong as a clause, or undefined if nothing is. */
  readonly remainder?: (world: SwarmWorld) => Message | undefined;
}

interface TrialResult {
  readonly helps: boolean;
  /** What is still wrong, as a clause. */
  readonly remainder: Message | undefined;
  readonly harm: readonly Message[];
  /** Variants of the remedy that also pin services to their machines, which may avoid the harm. */
  readonly pinned: readonly (readonly RemedyStep[])[];
  /** The races that the remedy has met. */
  readonly races: readonly RaceName[];
  /** The virtual time for which the copy ran, if it stopped early, as it does at its event limit. */
  readonly cutShortAt: number | undefined;
}

/** The pause between steps. A real user needs time to type the next command, and a task can move meanwhile. */
const timeToType = 20 * second;

/** From the best kind of remedy to the worst. */
const ranks = { repair: 0, partialRepair: 1, lastResort: 2, harmful: 3, useless: 4 } as const;

/**
 * Tests the candidates, and returns the steps of the best one, followed by any warnings. Among equals, the first wins.
 * If every remedy that helps also does harm, returns only a sentence about that harm. Returns undefined if no remedy
 * helps, or if the problem resolves itself.
 */
export function testedRemedy(
  record: RunRecord,
  candidates: readonly RemedySteps[],
  goal: Goal,
): readonly PrintedStep[] | undefined {
  const fixes = candidates
    .map((each) => [each].flat().filter((step) => step !== undefined))
    .filter((steps) => steps.length > 0);
  if (fixes.length === 0) return undefined;
  const untouched = untouchedWorld(record, goal);
  if (isSolved(record, untouched, goal)) return undefined;
  let best: { readonly steps: readonly RemedyStep[]; readonly result: TrialResult } | undefined;
  let bestRank: number = ranks.useless;
  const queue: (readonly RemedyStep[])[] = groupsOf(fixes, (each) => each.map(printedPart)).map(
    ([steps]) => steps,
  );
  for (const steps of queue) {
    const bestPossible = steps.some(({ isLastResort }) => isLastResort) ? ranks.lastResort : ranks.repair;
    if (bestPossible >= bestRank) continue;
    const result = tryFix(record, untouched, steps, goal);
    const rank = Math.max(bestPossible, rankOf(result));
    if (rank < bestRank) [best, bestRank] = [{ steps, result }, rank];
    if (fixes.some((each) => each === steps)) queue.push(...result.pinned);
  }
  if (best === undefined) return undefined;
  const { steps, result } = best;
  const { remainder, harm, races, cutShortAt } = result;
  if (harm[0] !== undefined) return [{ text: msg('remediesDoHarm', harm[0]) }];
  const warnings = [
    ...(remainder === undefined ? [] : [msg('evenThen', remainder)]),
    // One race at a time, because one harmful side can hide another.
    ...(cutShortAt === undefined
      ? races.flatMap((race) =>
          furtherFlaws(result, tryFix(record, untouched, steps, goal, race)).map((flaw) =>
            msg('dependsOnRace', race, flaw),
          ),
        )
      : [msg('testedBriefly', duration(cutShortAt))]),
  ];
  return [...steps.map(printedPart), ...warnings.map((text) => ({ text }))];
}

/** Whether the result of `testedRemedy` has steps to take. */
export function hasSteps(advice: readonly PrintedStep[] | undefined): advice is readonly PrintedStep[] {
  return advice !== undefined && advice[0]?.text.id !== 'remediesDoHarm';
}

export function isFullRepair(advice: readonly PrintedStep[] | undefined): boolean {
  return hasSteps(advice) && advice.every(({ text }) => text.id !== 'evenThen');
}

function printedPart({ text, command, host, note }: RemedyStep): PrintedStep {
  return { text, ...(command && { command }), ...(host && { host }), ...(note && { note }) };
}

function rankOf({ helps, remainder, harm }: TrialResult): number {
  if (!helps) return ranks.useless;
  if (harm.length > 0) return ranks.harmful;
  return remainder === undefined ? ranks.repair : ranks.partialRepair;
}

/** What is wrong after the second trial and was not after the first, as clauses. */
function furtherFlaws(first: TrialResult, { helps, remainder, harm }: TrialResult): readonly Message[] {
  return [remainder ?? (helps ? undefined : msg('problemRemains')), ...harm]
    .filter((flaw) => flaw !== undefined)
    .filter((flaw) => !equalData(first.remainder, flaw));
}

/** The future without any remedy. A service that is still settling gets as much time as it would with a remedy. */
function untouchedWorld(record: RunRecord, goal: Goal): SwarmWorld {
  const { world, length } = futureOf(record);
  if (length < horizon || standingOfGoal(record, world, goal)?.outlook !== 'settling') return world;
  const copy = world.fork();
  settle(record, copy, goal);
  return copy;
}

function settle(record: RunRecord, world: SwarmWorld, goal: Goal, fibers?: Fibers): void {
  let nextCheck = world.now;
  const hasSettled = (): boolean => {
    if (world.now < nextCheck) return false;
    nextCheck += minute / 2;
    return standingOfGoal(record, world, goal)?.outlook !== 'settling';
  };
  runAhead(world, hasSettled, longestTrial - horizon, fibers);
}

function standingOfGoal(record: RunRecord, world: SwarmWorld, { serviceId }: Goal): Standing | undefined {
  return serviceId === undefined ? undefined : standingOf(record, world, serviceId);
}

function isSolved(record: RunRecord, world: SwarmWorld, goal: Goal): boolean {
  if (goal.isMet !== undefined) return goal.isMet(world);
  const subject = standingOfGoal(record, world, goal);
  return subject !== undefined && remainderOf(subject, goal) === undefined;
}

/** @param harmfulRace the race that takes its harmful side. All others take the harmless one, unless the user has chosen. */
function tryFix(
  record: RunRecord,
  untouched: SwarmWorld,
  steps: readonly RemedyStep[],
  goal: Goal,
  harmfulRace?: RaceName,
): TrialResult {
  const world = record.world.fork();
  const data = record.data.fork(world);
  const openRaces = raceNames.filter((name) => world.races.modeOf(name) === 'random');
  for (const name of openRaces) world.races.setMode(name, name === harmfulRace ? 'always' : 'never');
  world.races.forgetMeetings();
  const terminal = new TrialConsole(world);
  const fibers = new Fibers(terminal.swarm);
  const remaining = [...steps];
  const user = fibers.start(takeSteps(terminal, fibers, remaining, data.uses.length > 0 ? timeToType : 0));
  const hasFailed = (): boolean => {
    if (user.end !== undefined && 'error' in user.end) throw user.end.error;
    return user.end?.result === false;
  };

  const waited = Math.max(0, ...steps.map(({ until = 0 }) => until - world.now));
  if (waited > 0) runAhead(world, hasFailed, waited, fibers);
  // The symptom must stay away, so it is also tested every five seconds of the last minute.
  let nextCheck = world.now + horizon - minute;
  let hasRelapsed = false;
  let wasMet = false;
  const length = runAhead(
    world,
    () => {
      if (world.now < nextCheck) return hasFailed();
      nextCheck += 5 * second;
      const isMet = goal.isMet?.(world) ?? true;
      hasRelapsed ||= wasMet && !isMet;
      wasMet = isMet;
      return false;
    },
    horizon,
    fibers,
  );
  if (length === horizon) settle(record, world, goal, fibers);
  // Only the last command may still be waiting. An earlier command that waits would block the user's next step.
  const hasRun = !hasFailed() && remaining.length === 0;

  const [before, after] = [standingOfGoal(record, untouched, goal), standingOfGoal(record, world, goal)];
  const remainder = goal.remainder?.(world) ?? (after && remainderOf(after, goal));
  const hasImproved = after !== undefined && (remainder === undefined || isBetter(after, before));
  const helps =
    hasRun && (goal.isMet ? goal.isMet(world) && !hasRelapsed : hasImproved || goal.remainder !== undefined);
  return {
    helps,
    remainder,
    ...(helps || harmfulRace
      ? harmInCopy(record, untouched, { world, data }, steps)
      : { harm: [], pinned: [] }),
    races: openRaces.filter((race) => world.races.met.some(({ name }) => name === race)),
    cutShortAt: length < horizon ? length : undefined,
  };
}

/**
 * Takes the steps in order, each when the one before has ended.
 * @param remaining loses each step as it begins
 * @param pause follows each step, in microseconds
 * @returns false if a line fails, or if a line for the managers changes no service and no node
 */
function* takeSteps(
  terminal: TrialConsole,
  fibers: Fibers,
  remaining: RemedyStep[],
  pause: number,
): Fiber<boolean> {
  const { world } = terminal.swarm;
  // Leave out a node's `membership`, because any update of the node changes it.
  const specs = () => [
    stateOf(world)
      ?.list('service')
      .map(({ spec, updateStatus }) => [spec, updateStatus?.state === 'paused']),
    stateOf(world)
      ?.list('node')
      .map(({ spec }) => [spec.role, spec.availability, spec.labels]),
  ];
  for (let step = remaining.shift(); step !== undefined; step = remaining.shift()) {
    for (const input of step.inputs ?? []) world.inject(input);
    world.runUntil(world.now);
    if (step.until !== undefined && step.until > world.now) yield* sleepUntil(step.until);
    const [line, before] = [pastedLine(step), specs()];
    if (line !== undefined && step.isConcurrent) {
      fibers.start(terminal.run(line));
      continue;
    }
    if (
      line !== undefined &&
      (!(yield* terminal.run(line)) || (step.host === undefined && equalData(before, specs())))
    )
      return false;
    if (pause > 0) yield* sleepUntil(world.now + pause);
  }
  return true;
}

/** Whether more tasks serve, fewer wait for a node or an address, or a stuck or failing service progresses again. */
function isBetter({ serving, wanted, unplaced, outlook }: Standing, before: Standing | undefined): boolean {
  if (before === undefined || serving !== before.serving) return serving > (before?.serving ?? 0);
  const isMoving = (each: Standing['outlook']) => each === 'converged' || each === 'settling';
  return unplaced < before.unplaced || (wanted > 0 && isMoving(outlook) && !isMoving(before.outlook));
}

function remainderOf(standing: Standing, { tasks = 0 }: Goal): Message | undefined {
  const { service, serving, wanted, outlook, leftover, lostHosts } = standing;
  const { name } = service.spec;
  if (outlook === 'failing') return msg('tasksKeepFailing', name);
  if (serving < wanted && service.jobStatus === undefined)
    return msg('serviceSummary', name, serving, wanted);
  if (lostHosts.length > 0) return msg('lacksTaskOn', name, list([...new Set(lostHosts)]));
  if (serving < Math.max(wanted, tasks)) return msg('problemRemains');
  if (outlook !== 'converged')
    return msg(
      service.updateStatus?.state.endsWith('completed') === false ? 'updateUnfinished' : 'hasSurplusTasks',
      name,
    );
  return leftover && msg('oldTaskStillRuns', name, machineOf(standing, leftover));
}
