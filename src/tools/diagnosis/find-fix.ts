// Looks for the fewest changes to services or to the cluster with which a failed test passes, for the report
// of the failure. It takes remedies from the phases of the outage (phase-remedies.ts) and from its cause
// (cause-remedies.ts), and runs the user's own test with them (attempts.ts).
//
// If the changed test fails too, the cause of the new failure suggests the next change. For example, a second
// replica survives the crash of one machine, but not of two, so a third replica is tried. The search is
// breadth-first, so that ever more replicas cannot use up the attempts. An earlier change may no longer be needed
// in the end, so each part of a fix is then taken away again.

import { Rejection, WaitFailure } from '../../lab/base/failure.ts';
import { remediesFor } from '../../lab/fixes/remedies.ts';
import { isLasting } from '../../lab/observe/cause/outage-causes.ts';
import { second } from '../../simulation/model/duration.ts';
import type { TestDefinition } from '../run/check-test.ts';
import { adviceFor, dataObstacle } from './advice.ts';
import { type Attempt, AttemptRunner, type PassedAttempt, type Rejected } from './attempts.ts';
import { changesAgainst, changesFor, changesForVacancies, pinsFor } from './cause-remedies.ts';
import { type CheckedFailure, causeOfFailure, type RemedyRows } from './diagnose.ts';
import { checkOf, waitBefore } from './early-check.ts';
import { explained, remedyBesideFix } from './explained.ts';
import { fixText } from './fix-text.ts';
import { MachineRemedies } from './machine-remedies.ts';
import { enoughFor, savingsIn } from './phase-remedies.ts';
import { lastingRaces } from './races.ts';
import type { OfferedRemedy, RemedyPart } from './remedy-part.ts';
import { partsOf } from './service-parts.ts';
import { type Replay, replayOf, type UserTest } from './user-test.ts';

export { explained };

/** The most changes in one fix. Changes that only work together count as one. */
const maxChanges = 3;
const maxAttempts = 12;

export async function findFix(
  subject: TestDefinition,
  found: CheckedFailure,
  test: UserTest,
): Promise<RemedyRows> {
  const { checked: first, failure: firstFailure } = found;
  const { beginning, faults, properties } = first.run.session;
  const machines = new MachineRemedies(first.run.session, test.faults);
  const firstCause = causeOfFailure(found);
  const runner = new AttemptRunner(test, found);
  const queue: Attempt[] = [];
  const seen = new Set<string>();
  const causeService = firstCause && 'service' in firstCause ? firstCause.service : undefined;
  const savings = causeService
    ? savingsIn(found.outage?.waits ?? [], remediesFor(causeService.spec), first.run.session)
    : [];
  const enqueue = (earlier: readonly RemedyPart[], next: OfferedRemedy, replays: readonly Replay[]): void => {
    const added = partsOf(next, first.run.session);
    const changes = added.reduce(withChange, earlier);
    const key = keyOf(changes);
    if (added.length === 0 || changes.length - added.length >= maxChanges || seen.has(key)) return;
    seen.add(key);
    queue.push({ changes, replays: [...new Set(replays)] });
  };
  const queueFollowUps = ({ changes, replays }: Attempt, failed: CheckedFailure, replay: Replay): void => {
    const { run, causes } = failed.checked;
    const cause = causeOfFailure(failed);
    const againstRaces = (failed.races ?? []).flatMap((race) => changesAgainst(race, run.session));
    const causeRemedies = cause
      ? changesFor(cause, run.session, machines)
      : changesForVacancies(causes.readsOf(failed.failure), run.session);
    const phaseRemedies = savings.map(({ change }) => change);
    // In a follow-up, try to shorten phases first. A saving that is too small by itself may complete an earlier change.
    const others =
      changes.length > 0 ? [...phaseRemedies, ...causeRemedies] : [...causeRemedies, ...phaseRemedies];
    const mayTune = lastingRaces(failed.races).length === 0 && !isOwnEarlyCheck(failed);
    const isReported = failed.failure.location === firstFailure.location;
    for (const next of [...againstRaces, ...(mayTune ? [waitBefore(failed, isReported), ...others] : [])])
      enqueue(changes, next, [...replays, replay]);
  };
  const firstReplay = replayOf(subject, beginning.seed, test.schedule ?? faults.schedule);
  const { from = 0, length } = found.outage ?? {};
  // First shorten the phases enough to meet the limit. Skip that for a race, whose remedy removes the whole outage.
  if (length?.isOver && (found.races ?? []).length === 0)
    enqueue([], enoughFor(length.seconds - (firstFailure.at - from) / second, savings), [firstReplay]);
  queueFollowUps({ changes: [], replays: [] }, found, firstReplay);
  const failed = new Set<string>();
  const rejections: Rejected[] = [];
  while (failed.size < maxAttempts && runner.hasBudget) {
    const attempt = queue.shift();
    if (attempt === undefined) break;
    const result = await runner.run(attempt);
    if (result.kind === 'remedy') {
      const { changes, remedy } = await withoutNeedlessParts(runner, attempt, result, failed);
      // Reject a fix for a lost quorum that only changes services, because the swarm would still be unable to act.
      if (firstCause?.kind === 'no quorum' && changes.every(({ service }) => service !== undefined)) break;
      return { fix: fixText(changes, remedy, test, subject), advice: remedyBesideFix(found) };
    }
    if (runner.hasBudget) failed.add(keyOf(attempt.changes));
    if (result.kind === 'failed') queueFollowUps(attempt, result, result.replay);
    else {
      rejections.push(result);
      const pins = result.harms !== undefined && pinsFor(result.harms, runner.services);
      enqueue(attempt.changes, pins, attempt.replays);
    }
  }
  // Read it now, because the explanation below uses the budget too.
  const { isExhausted } = runner;
  const { service } = properties.results.find(({ text }) => text === firstFailure.property) ?? {};
  const obstacle = firstCause && machines.obstacle(firstCause);
  if (obstacle !== undefined) return { noFix: obstacle };
  const advice = firstCause && adviceFor(firstCause, first.run.session.swarm);
  const noFix = dataObstacle(rejections, firstCause, first.run.session.swarm);
  // Do not advise more managers if that change has just been rejected because it endangers data.
  if (advice !== undefined) return noFix !== undefined && causeService === undefined ? { noFix } : { advice };
  const name = causeService?.spec.name ?? service;
  // Skip `lab explain` for a race, because the report's row about the race already says how to avoid it.
  const explainRows =
    name === undefined || lastingRaces(found.races).length > 0 ? undefined : explained(found, name);
  if (noFix !== undefined && (explainRows?.advice === undefined || firstCause?.kind === 'data lost'))
    return { advice: explainRows?.advice, noFix };
  if (!isExhausted) return explainRows ?? {};
  // `lab explain` has a note of its own if the run is too long to replay.
  const notes = ['The search for a fix did not finish: try a shorter run.', explainRows?.note ?? []];
  return { ...explainRows, note: notes.flat().join(' ') };
}

/**
 * Whether the user's own assertion has failed while Swarm was still recovering. Such an assertion cannot be repeated in
 * the settled swarm, so a fix could not be told from a change that makes it hold only for a moment.
 */
function isOwnEarlyCheck(found: CheckedFailure): boolean {
  const [error, cause] = [found.checked.run.failure?.cause, causeOfFailure(found)];
  const isOwn = error !== undefined && !(error instanceof WaitFailure || error instanceof Rejection);
  return isOwn && checkOf(found) === undefined && cause !== undefined && !isLasting(cause);
}

/**
 * Takes each part of a fix away in turn, and leaves it out if the test does as well without it.
 * @param failed the keys of the changes that are known not to be enough
 */
async function withoutNeedlessParts(
  runner: AttemptRunner,
  attempt: Attempt,
  found: PassedAttempt,
  failed: ReadonlySet<string>,
): Promise<{ readonly changes: readonly RemedyPart[]; readonly remedy: PassedAttempt }> {
  let best = { changes: attempt.changes, remedy: found };
  for (const part of attempt.changes) {
    const changes = best.changes.filter((each) => each !== part);
    if (changes.length === 0 || failed.has(keyOf(changes)) || !runner.hasBudget) continue;
    const remedy = await runner.run({ changes, replays: attempt.replays });
    if (
      remedy.kind === 'remedy' &&
      remedy.test === found.test &&
      remedy.remaining.length <= found.remaining.length
    )
      best = { changes, remedy };
  }
  return best;
}

function keyOf(changes: readonly RemedyPart[]): string {
  return JSON.stringify(changes.map(({ text }) => text).sort((a, b) => (a < b ? -1 : 1)));
}

/** Adds a change to the list. It replaces an earlier change of the same setting and service. */
function withChange(changes: readonly RemedyPart[], change: RemedyPart): readonly RemedyPart[] {
  const index = changes.findIndex(
    ({ setting, service }) => setting === change.setting && service?.name === change.service?.name,
  );
  return index < 0 ? [...changes, change] : changes.with(index, change);
}
