// `swarmlab check --show`: replays a finding, and prints its story (the log of events). A trial is the test, such as
// draining a machine, that produced the finding.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Paint } from '../../lab/base/screen.ts';
import { Story } from '../../lab/observe/story/story.ts';
import { storyFormatter } from '../../lab/observe/story/story-text.ts';
import { setupOfPlan } from '../../lab/session/races.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { parseDuration } from '../../simulation/model/duration.ts';
import type { StoreEvent } from '../../simulation/store/event.ts';
import { printable } from '../report/printable.ts';
import { play } from '../run/plan.ts';
import { type Catalogue, english } from './catalogue/english.ts';
import type { Finding } from './finding.ts';
import { findingReplay, isPlayable, type Replay, whyNotPlayable } from './grid/replay.ts';
import { localizeFinding } from './localize.ts';
import type { StackResult } from './result.ts';

/**
 * @param number starts at 1
 * @throws ScenarioFailure if there is no such finding
 */
function numberedFinding({ findings }: StackResult, flag: string, number: number): Finding {
  const finding = findings[number - 1];
  if (finding !== undefined) return finding;
  const hint = findings.length === 0 ? 'the check has no findings' : `the last one is ${findings.length}`;
  throw new ScenarioFailure(`${flag} ${number}: no finding has this number; ${hint}`);
}

/**
 * The replay that `--play` shows.
 * @throws ScenarioFailure if there is no such finding, or if no run shows it
 */
export function numberedReplay(result: StackResult, number: number): Replay {
  const finding = numberedFinding(result, '--play', number);
  if (isPlayable(finding)) return findingReplay(finding);
  throw new ScenarioFailure(`--play ${number}: ${whyNotPlayable}; use --show ${number} to read about it`);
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
