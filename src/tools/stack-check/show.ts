// `swarmlab check --show`: replays a finding and prints its story.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Paint } from '../../lab/base/screen.ts';
import type { StoryLine } from '../../lab/observe/story/story.ts';
import { storyFormatter } from '../../lab/observe/story/story-text.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import { parseDuration } from '../../simulation/model/duration.ts';
import { play } from '../run/plan.ts';
import { type Catalogue, english } from './catalogue/english.ts';
import { localizeFinding } from './localize.ts';
import { printable } from './report/format.ts';
import type { StackResult } from './result.ts';

/**
 * @param number starts at 1
 * @throws ScenarioFailure if there is no such finding
 */
export async function showFinding(
  { stack, weaknesses }: StackResult,
  number: number,
  paint: Paint,
  print: (line: string) => void,
  t: Catalogue = english,
): Promise<void> {
  const finding = weaknesses[number - 1];
  if (finding === undefined) {
    const hint =
      weaknesses.length === 0 ? 'the check has no findings' : `the last one is ${weaknesses.length}`;
    throw new ScenarioFailure(`--show ${number}: no finding has this number; ${hint}`);
  }
  const { plan, breaks, when, why, service } = localizeFinding(finding, t);
  print(`${paint('bold', printable(breaks))}\n${t.when([when], 0)}\n`);
  const session = new Session({ seed: plan.seed, cluster: plan.cluster, fresh: false });
  // Skip the events of the deployment.
  const deployed = plan.lines.findLastIndex(({ type }) => type.startsWith('docker stack deploy'));
  const from = parseDuration(plan.lines[deployed + 1]?.at ?? '0s');
  const format = storyFormatter(paint);
  // Skip the events of other services.
  const isOther = ({ who, text }: StoryLine): boolean => {
    const all = `${who} ${text}`;
    return service !== '' && all.includes(`${stack}_`) && !all.includes(`${stack}_${service}`);
  };
  session.listen((line) => {
    if (line.at >= from && !isOther(line)) print(format(line));
  });
  await play(plan, session, new Terminals({ session, print: () => {} }));
  print(`\n${t.sentence(printable(why))}`);
}
