// Replays a finding of a stack check. `swarmlab check --show` prints its story (the log of events), and
// `--play` opens its plan (the recorded commands) in the playground. A trial is the test, such as draining a
// machine, that produced the finding.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Paint } from '../../lab/base/screen.ts';
import { Story } from '../../lab/observe/story/story.ts';
import { storyFormatter } from '../../lab/observe/story/story-text.ts';
import { propertyLine } from '../../lab/properties/lines.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { setupOfPlan } from '../../lab/session/races.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { formatDuration, millisecond, parseDuration } from '../../simulation/model/duration.ts';
import type { StoreEvent } from '../../simulation/store/event.ts';
import { fullText, quorumProperty, userProperties } from '../project/properties.ts';
import { addressesOf, ifRouted, isPlainPort } from '../project/routes/addresses.ts';
import { printable } from '../report/printable.ts';
import { planToVerdict, play } from '../run/plan.ts';
import { type Catalogue, english } from './catalogue/english.ts';
import type { Finding } from './finding.ts';
import type { Watched } from './grid/replay.ts';
import { localizeFinding } from './localize.ts';
import type { StackProperty, StackResult } from './result.ts';
import { type DataPlace, dataPlacesOf, withWrites } from './sample-data.ts';

/**
 * @param number starts at 1
 * @throws ScenarioFailure if there is no such finding
 */
export function numberedFinding({ findings }: StackResult, flag: string, number: number): Finding {
  const finding = findings[number - 1];
  if (finding !== undefined) return finding;
  const hint = findings.length === 0 ? 'the check has no findings' : `the last one is ${findings.length}`;
  throw new ScenarioFailure(`${flag} ${number}: no finding has this number; ${hint}`);
}

/** @throws as `numberedFinding` */
export async function showFinding(
  result: StackResult,
  number: number,
  paint: Paint,
  print: (line: string) => void,
  t: Catalogue = english,
): Promise<void> {
  const { plan, breaks, when, why, service, trialStart } = localizeFinding(
    numberedFinding(result, '--show', number),
    t,
  );
  print(`${paint('bold', printable(breaks))}\n${t.when([when], 0)}\n`);
  const session = new Session(setupOfPlan(plan), { hasStory: false });
  // A trial without a command is about the deployment itself, so its story is shown from the start.
  const hasTrialCommands = plan.lines.some(({ at }) => parseDuration(at) >= trialStart);
  const from = hasTrialCommands ? trialStart : 0;
  const format = storyFormatter(paint);
  const story = new Story((line) => {
    if (line.at >= from) print(format(line));
  });
  session.listen(({ at, kind, who, text }) => story.addLine(at, kind, who, text));
  follow(session.swarm, story, result.services.find(({ name }) => name === service)?.fullName);
  await play(plan, session, new Terminals({ session, print: () => {} }));
  print(`\n${t.sentence(printable(why))}`);
}

/** Passes the events of a swarm to a story, without those of other services. @param service default: all */
function follow(swarm: Swarm, story: Story, service: string | undefined): void {
  story.isShown = (event) => {
    const owner = serviceOf(event);
    return service === undefined || owner === undefined || owner === service;
  };
  story.resume(swarm);
  swarm.watch(story);
}

function serviceOf(event: StoreEvent): string | undefined {
  if (event.kind === 'service') return (event.action === 'remove' ? event.before : event.after).spec.name;
  if (event.kind === 'task')
    return (event.action === 'remove' ? event.before : event.after).serviceAnnotations.name;
  return undefined;
}

/**
 * The plan that shows a finding in the playground, and what to watch there. It is the plan of the finding's trial, with
 * a property that the trial violates. Some findings violate none, such as two writers of one volume.
 */
export async function findingReplay(
  finding: Finding,
  result: Pick<StackResult, 'services'>,
): Promise<{ readonly plan: Plan; readonly watched: Watched }> {
  const { concern, trialStart } = finding;
  const { fullName = '' } = result.services.find(({ name }) => name === finding.service) ?? {};
  const sample = concern === 'data' ? await withSampleData(finding.plan, fullName, trialStart) : undefined;
  const plan = sample?.plan ?? finding.plan;
  const watched = watchedOf(concern, fullName);
  const violating = await withViolatedProperty(plan, trialStart, findingProperties(finding, result));
  // The sample data is worth watching only if the run loses it.
  if (violating === undefined) return { plan, watched };
  if (sample === undefined) return { plan: violating, watched };
  return { plan: violating, watched: { ...watched, about: 'data', written: sample.places } };
}

function watchedOf(concern: StackProperty, service: string): Watched {
  // A lost quorum concerns the swarm itself, and no service.
  if (concern === 'commands') return { service: '', route: [], about: 'tasks' };
  return { service, route: [], about: concern === 'change' ? 'update' : 'tasks' };
}

/** The plan with the first of these properties that it violates, stated when its trial starts. */
async function withViolatedProperty(
  plan: Plan,
  trialStart: number,
  properties: readonly string[],
): Promise<Plan | undefined> {
  const setupLength = plan.lines.filter(({ at }) => parseDuration(at) < trialStart).length;
  const at = plan.lines[setupLength]?.at ?? plan.until ?? '0s';
  for (const text of properties) {
    const lines = plan.lines.toSpliced(setupLength, 0, { at, type: propertyLine(text) });
    // A final repair would bring back what the trial has lost.
    const judged = await planToVerdict({ ...plan, lines }, { skipsRepair: true });
    if (judged.failure?.verdict === 'violated') return judged.plan;
  }
  return undefined;
}

/** Long enough to reach the disk before the trial's first fault. */
const writtenBefore = 200 * millisecond;

/**
 * Adds writes of sample data for a service to a plan, just before the trial.
 * @param from when the trial starts, in microseconds
 */
export async function withSampleData(
  plan: Plan,
  service: string,
  from: number,
): Promise<{ readonly plan: Plan; readonly places: readonly DataPlace[] }> {
  const at = Math.max(0, from - writtenBefore);
  const session = new Session(setupOfPlan(plan), { hasStory: false });
  await play({ ...plan, until: formatDuration(at) }, session, new Terminals({ session, print: () => {} }));
  const places = dataPlacesOf(session.swarm, service);
  return { plan: withWrites(plan, at, places), places };
}

/**
 * The properties that may show a finding, because trials measure without stating any. The one that allows most
 * comes first.
 */
function findingProperties(finding: Finding, { services }: Pick<StackResult, 'services'>): readonly string[] {
  if (finding.property !== undefined) return userProperties([finding.property], services).map(fullText);
  if (finding.concern === 'commands') return [quorumProperty()];
  const service = services.find(({ name }) => name === finding.service);
  if (service === undefined) return [];
  const { name, fullName, replicas, probe } = service;
  const addresses = addressesOf(services)
    .filter((each) => !isPlainPort(each) && each.route.some((stop) => stop.name === name))
    .map((each) => ({ target: each.address, end: ifRouted(each) }));
  const targets = [
    ...addresses.slice(0, 2),
    ...(probe?.kind === 'published port' ? [{ target: fullName, end: '' }] : []),
  ];
  const running = (count: number) =>
    ['2m', '20s'].map((limit) => `${fullName}.running >= ${count} within ${limit}`);
  switch (finding.concern) {
    case 'data':
      return [`${fullName} keeps its data`];
    case 'back':
      return running(Math.max(1, replicas));
    case 'answers':
      return [...targets.map(({ target, end }) => `${target} responds${end} within 10s`), ...running(1)];
    case 'change':
      return finding.name === 'update-stuck'
        ? [`eventually update ${fullName} completed`]
        : [...targets.map(({ target, end }) => `${target}.success = 100%${end}`), `${fullName}.running >= 1`];
  }
}
