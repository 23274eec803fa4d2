// Tells how a weakness shows, as a story. Part of the rim: waits for the terminals.

import { ScenarioFailure } from '../base/failure.ts';
import type { Paint } from '../base/screen.ts';
import { print } from '../io/output.ts';
import { parseDuration } from '../model/duration.ts';
import type { StoryLine } from '../observe/story.ts';
import { teller } from '../observe/story-text.ts';
import { play } from '../run/plan.ts';
import { Session } from '../session/session.ts';
import { Terminals } from '../shell/terminals.ts';
import type { StackResult } from './result.ts';

/** @param number from 1 @throws ScenarioFailure when there are not so many */
export async function tellStory(
  { stack, weaknesses }: StackResult,
  number: number,
  paint: Paint,
): Promise<void> {
  const weakness = weaknesses[number - 1];
  if (weakness === undefined) {
    const there = weaknesses.length === 0 ? 'none is there' : `there are ${weaknesses.length}`;
    throw new ScenarioFailure(`--show ${number}: no weakness has this number; ${there}`);
  }
  const { plan, breaks, when, why, service } = weakness;
  print(`${paint('bold', breaks)}\nwhen ${when}\n`);
  const session = new Session({ seed: plan.seed, cluster: plan.cluster, fresh: false });
  // How the stack came up is another story.
  const deployed = plan.lines.findLastIndex(({ type }) => type.startsWith('docker stack deploy'));
  const from = parseDuration(plan.lines[deployed + 1]?.at ?? '0s');
  const tell = teller(paint);
  // Other services have stories of their own.
  const isOther = ({ who, text }: StoryLine): boolean => {
    const all = `${who} ${text}`;
    return service !== '' && all.includes(`${stack}_`) && !all.includes(`${stack}_${service}`);
  };
  session.listen((line) => {
    if (line.at >= from && !isOther(line)) print(tell(line));
  });
  await play(plan, session, new Terminals({ session, print: () => {} }));
  print(`\n${why}.`);
}
