// Replays a finding: `swarmlab check --show` prints its story, and `--play` opens its plan in the playground.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Paint } from '../../lab/base/screen.ts';
import type { StoryLine } from '../../lab/observe/story/story.ts';
import { storyFormatter } from '../../lab/observe/story/story-text.ts';
import { propertyLine } from '../../lab/properties/lines.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { Session } from '../../lab/session/session.ts';
import { Terminals } from '../../lab/shell/terminals.ts';
import { parseDuration } from '../../simulation/model/duration.ts';
import { planToVerdict, play } from '../run/plan.ts';
import { type Catalogue, english } from './catalogue/english.ts';
import type { Finding } from './finding.ts';
import { findingProperties } from './finding-properties.ts';
import { localizeFinding } from './localize.ts';
import { printable } from './report/format.ts';
import type { StackResult } from './result.ts';

/**
 * @param number starts at 1
 * @throws ScenarioFailure if there is no such finding
 */
export function numberedFinding({ weaknesses }: StackResult, flag: string, number: number): Finding {
  const finding = weaknesses[number - 1];
  if (finding !== undefined) return finding;
  const hint = weaknesses.length === 0 ? 'the check has no findings' : `the last one is ${weaknesses.length}`;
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
  const { stack } = result;
  const { plan, breaks, when, why, service } = localizeFinding(numberedFinding(result, '--show', number), t);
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

/** Its plan, with the first property that its trial violates. Some findings have none, such as two writers of one volume. */
export async function findingPlan(finding: Finding, result: Pick<StackResult, 'services'>): Promise<Plan> {
  const { plan } = finding;
  const first = plan.lines.findLastIndex(({ type }) => type.startsWith('docker stack deploy')) + 1;
  const at = plan.lines[first]?.at ?? plan.until ?? '0s';
  for (const text of findingProperties(finding, result)) {
    const lines = plan.lines.toSpliced(first, 0, { at, type: propertyLine(text) });
    const judged = await planToVerdict({ ...plan, lines }, { skipsRepair: true });
    if (judged.failure?.verdict === 'violated') return judged.plan;
  }
  return plan;
}
