// The findings of a stack check in the playground: `--play` and `--playground`.

import { planText } from '../../../lab/session/plan/read.ts';
import type { PlaygroundLink } from '../../../tools/report/playground-link.ts';
import type { StackResult } from '../../../tools/stack-check/result.ts';
import { findingReplay, numberedFinding } from '../../../tools/stack-check/show.ts';
import { linkToPlan } from '../links.ts';
import { type PageFlags, servePlayground } from '../play.ts';

/**
 * @returns the exit code
 * @throws ScenarioFailure if there is no such finding
 */
export async function playFinding(result: StackResult, number: number, flags: PageFlags): Promise<number> {
  const { plan, watched } = await findingReplay(numberedFinding(result, '--play', number), result);
  return await servePlayground(
    { name: `finding-${number}.json`, text: planText(plan), isPaused: true, watched },
    flags,
  );
}

/** One for each finding. */
export async function findingLinks(address: string, result: StackResult): Promise<readonly PlaygroundLink[]> {
  const links: PlaygroundLink[] = [];
  for (const finding of result.findings) {
    const { plan } = await findingReplay(finding, result);
    links.push(await linkToPlan(address, plan, { skipsRepair: true }));
  }
  return links;
}
