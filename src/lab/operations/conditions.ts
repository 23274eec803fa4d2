// Operations on conditions: asserting one, waiting for one, and stating one as a property. Each accepts the condition
// as one string or as separate words.

import type { Fiber } from '../../simulation/engine/fiber.ts';
import {
  AssertionFailure,
  asMalformedCondition,
  failureWith,
  NotReadOnly,
  NotTested,
  ScenarioFailure,
  WaitFailure,
} from '../base/failure.ts';
import { formatTime } from '../base/time.ts';
import { cachedUntilChange } from '../observe/blockers.ts';
import { noteRead } from '../observe/cause/reads.ts';
import { noteForgottenFailure } from '../observe/forgotten-failures.ts';
import {
  noRestart,
  type PendingRestart,
  restartOfNode,
  restartOfTasks,
  restartUnder,
  unrestUnder,
} from '../observe/restarts.ts';
import { noteStaleRead } from '../observe/stale-records.ts';
import type { Condition, Property } from '../properties/conditions/condition.ts';
import { isAboutRequests, serviceOf } from '../properties/conditions/condition.ts';
import { withFullNames } from '../properties/conditions/full-names.ts';
import { commandProbe, conditionIn } from '../properties/conditions/in-command.ts';
import { parseProperty } from '../properties/conditions/parse.ts';
import { isTrue, whyFalse } from '../properties/conditions/probe.ts';
import { noteStaleRecords } from '../properties/conditions/recorded.ts';
import { propertyFailureText } from '../properties/failure.ts';
import { hiddenCauses } from '../properties/hidden-causes.ts';
import { partlyTrueCaveat } from '../properties/result.ts';
import type { ProbedCondition } from '../properties/stated-property.ts';
import { stoppingCaveat } from '../properties/stopping.ts';
import { visitSwarmOf } from '../properties/tested-swarm.ts';
import type { Session } from '../session/session.ts';
import { watchIsAlone } from '../session/waiting.ts';
import type { Caller, WaitLimit } from './wait.ts';
import { deadlineOf } from './wait.ts';

export interface Expectation {
  readonly isNegated: boolean;
  /** Default: the condition. */
  readonly description?: string;
}

/** The condition of each failed assertion or wait, for its report. Not a field, which a test runner would print. */
export const unmetConditions = new WeakMap<Error, ProbedCondition>();

function withUnmetCondition(error: Error, probed: ProbedCondition): Error {
  unmetConditions.set(error, probed);
  return error;
}

/** Asserts a condition without letting time pass, and without recording the assertion. */
export function expectInstantly(session: Session, text: string, isNegated: boolean): void {
  const condition = conditionIn([text], session);
  if (isAboutRequests(condition))
    throw new NotReadOnly(`"${text}" sends requests, which takes time: state it with lab.property`);
  const probe = commandProbe([text], session);
  noteRead(session.swarm.world, [serviceOf(condition) ?? text.split(' ')].flat());
  const unavailable = probe.unavailable?.();
  if (unavailable !== undefined) throw new NotTested(unavailable);
  if (probe.holds() === isNegated)
    throw new AssertionFailure(`expected ${isNegated ? 'not ' : ''}${text}, but ${probe.found()}`);
  noteStopping(`${isNegated ? 'not ' : ''}${text}`, { condition, probe }, isNegated, session);
}

/** Adds a caveat if an assertion that has held would fail without the containers that are stopping. */
function noteStopping(
  text: string,
  { condition, probe }: ProbedCondition,
  isNegated: boolean,
  session: Session,
): void {
  if (condition?.kind === 'running' && probe.holdsWithoutStopping?.() === isNegated)
    session.properties.assertions.addCaveat(stoppingCaveat(text, condition.service));
}

/** Whether a condition's text does not show the value that was found, as with `web.running >= 2`. */
function hidesValue(condition: Condition): boolean {
  if (condition.kind === 'running') return condition.comparison !== '=';
  return ['tasks', 'managers', 'failed'].includes(condition.kind);
}

/** Runs a wait or an assertion in the swarm that has the service of its condition. */
function* inSwarmOf<R>(session: Session, words: readonly string[], fiber: Fiber<R>): Fiber<R> {
  const leave = visitSwarmOf(session, serviceOf(conditionIn(words, session)));
  try {
    return yield* fiber;
  } finally {
    leave();
  }
}

/** @returns the text that reports the passed assertion */
export function* expectCondition(
  session: Session,
  words: readonly string[],
  expectation: Expectation,
  caller: Caller,
): Fiber<string> {
  for (const action of session.checks.beforeExpect) yield* action(words, expectation.isNegated) ?? [];
  session.checks.unmetExpectation = { words, isNegated: expectation.isNegated };
  return yield* inSwarmOf(session, words, assertCondition(session, words, expectation, caller));
}

function* assertCondition(
  session: Session,
  words: readonly string[],
  { isNegated, description: given }: Expectation,
  caller: Caller,
): Fiber<string> {
  const probe = commandProbe(words, session);
  const { measurement } = probe;
  try {
    const until = () => measurement?.incomplete() === undefined || caller.interrupted();
    if (!until()) yield { until, deadline: Number.POSITIVE_INFINITY };
  } finally {
    measurement?.stop();
  }
  const description = given || `${isNegated ? 'not ' : ''}${words.join(' ')}`;
  const unavailable = probe.unavailable?.() ?? measurement?.incomplete();
  if (unavailable === undefined && probe.holds() !== isNegated) {
    session.checks.unmetExpectation = undefined;
    const condition = conditionIn(words, session);
    noteStaleRecords(condition, session);
    if (!isNegated) noteUnnoticedFault(condition, session);
    if (isNegated && condition.kind === 'failed') noteForgottenFailure(session, condition.service);
    const { assertions } = session.properties;
    const part = isNegated ? probe.truePart?.() : undefined;
    if (part !== undefined) assertions.addCaveat(partlyTrueCaveat(description, part));
    noteStopping(description, { condition, probe }, isNegated, session);
    assertions.add({ text: description, condition });
    return !given && hidesValue(condition) ? `${description} (${probe.found()})` : description;
  }
  const found = unavailable ?? probe.found();
  session.checks.unmetExpectation = { words, isNegated, found };
  const { swarm } = session;
  const causes = isNegated ? [] : hiddenCauses(swarm, conditionIn(words, session), swarm.world.now);
  const message = `at ${formatTime(swarm.world.now)}: expected ${description}, but ${[found, ...causes].join('; ')}`;
  if (unavailable !== undefined) throw new NotTested(message);
  throw withUnmetCondition(new AssertionFailure(message), { condition: conditionIn(words, session), probe });
}

/** @throws WaitFailure at the timeout, or as soon as the condition can no longer become true */
export function waitForCondition(session: Session, words: readonly string[], limit: WaitLimit): Fiber<void> {
  return inSwarmOf(session, words, awaitCondition(session, words, limit));
}

function* awaitCondition(session: Session, words: readonly string[], limit: WaitLimit): Fiber<void> {
  const { swarm, inspector } = session;
  const { timeout, caller } = limit;
  const deadline = deadlineOf(session, limit);
  const probe = commandProbe(words, session);
  const impossible = cachedUntilChange(swarm, () => probe.impossible?.());
  const stuck = cachedUntilChange(swarm, () => probe.stuck?.());
  // A stuck condition is hopeless only if no other terminal or background job could still change the swarm.
  const isAlone = caller.isShared === true ? () => false : watchIsAlone(session, 1, caller.hasJobs);
  const isHopeless = () => impossible() !== undefined || (isAlone() && stuck() !== undefined);
  const condition = conditionIn(words, session);
  const restart = restartBefore(condition, session, () => isAlone() || swarm.world.now >= deadline);
  const isOver = () => restart() === undefined && (isTrue(probe) || isHopeless());
  try {
    yield { until: () => isOver() || caller.interrupted(), deadline };
  } finally {
    probe.measurement?.stop();
  }
  if (caller.interrupted()) return;
  const what = `"${words.join(' ')}"`;
  if (restart() !== undefined) throw new WaitFailure(inspector.time, what, timeout, restart());
  if (isTrue(probe)) {
    if (condition.kind === 'node' && condition.state === 'ready')
      noteStaleRead(session, { kind: 'nodes', nodes: [{ name: condition.node, status: 'ready' }] });
    else noteStaleRecords(condition, session);
    noteUnnoticedFault(condition, session);
    session.onWaitMet?.(words.join(' '));
    return;
  }
  const reason = impossible() ?? stuck() ?? whyFalse(probe);
  throw withUnmetCondition(
    new WaitFailure(inspector.time, what, isHopeless() ? undefined : timeout, reason),
    {
      condition,
      probe,
    },
  );
}

/** Adds a caveat if a condition is true only because it does not show a fault yet. */
function noteUnnoticedFault(condition: Condition, session: Session): void {
  const { kind } = condition;
  if (kind === 'leader' || kind === 'managers') noteStaleRead(session, { kind });
  if (kind === 'converged') noteStaleRead(session, { kind, service: condition.service });
  if (kind === 'all converged') noteStaleRead(session, { kind: 'converged', service: undefined });
}

function restartBefore(condition: Condition, { swarm }: Session, isFinal: () => boolean): PendingRestart {
  switch (condition.kind) {
    case 'node':
      return restartOfNode(swarm, condition.node, condition.state);
    case 'tasks':
      return restartOfTasks(swarm, condition.service, condition.node);
    case 'converged':
      return restartUnder(swarm, condition.service, isFinal);
    case 'all converged':
      return restartUnder(swarm, undefined, isFinal);
    case 'all settled':
      return unrestUnder(swarm, () => [], isFinal);
    default:
      return noRestart;
  }
}

function propertyIn(words: readonly string[], { swarm }: Session): Property {
  const property = parseProperty(...words);
  return { ...property, condition: withFullNames(property.condition, swarm) };
}

/** A malformed property fails the run, even if the caller handles the error. */
export function stateProperty(session: Session, words: readonly string[], isPersistent: boolean): void {
  const { properties } = session;
  try {
    properties.add(propertyIn(words, session), isPersistent);
  } catch (error) {
    if (error instanceof ScenarioFailure) properties.reject(words.join(' '), error.message);
    throw error;
  }
}

/**
 * Gives the properties in force their verdicts, as the end of a run does.
 * @returns the texts of the properties that have held
 * @throws ScenarioFailure if no property is in force, or a property of the session has not held
 */
export function* giveVerdicts(
  { properties }: Session,
  skipsRepair: boolean,
  caller: Caller,
): Fiber<readonly string[]> {
  if (properties.isEmpty && !properties.hasFailed)
    throw failureWith({ kind: 'no property' }, 'no property is in force: state one with `lab property`');
  const texts = properties.inForce.map(({ property }) => property.text);
  yield* properties.finishNow({ skipsRepair }, caller.interrupted);
  if (properties.hasFailed)
    throw new ScenarioFailure(properties.failures.map(propertyFailureText).join('\n'));
  return caller.interrupted() ? [] : texts;
}

/** @param words a property, the name of one that is written in TypeScript, or `all` */
export function endProperty(session: Session, words: readonly string[], caller: Caller): Fiber<void> {
  const { properties } = session;
  const name = words.join(' ');
  if (name === 'all') return properties.end(undefined, caller.interrupted);
  const stated = properties.inForce.find(({ property }) => property.text === name);
  const property = stated?.property ?? asMalformedCondition(() => propertyIn(words, session));
  return properties.end(property, caller.interrupted);
}
