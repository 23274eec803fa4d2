// Opens the findings of a stack check in the playground (`--play`), or links to them there (`--playground`).

import { planText } from '../../../lab/session/plan/read.ts';
import type { PlaygroundLink } from '../../../tools/report/playground-link.ts';
import { findingReplay, isPlayable, whyNotPlayable } from '../../../tools/stack-check/grid/replay.ts';
import { stagedPlan } from '../../../tools/stack-check/grid/staged-plan.ts';
import type { StackResult } from '../../../tools/stack-check/result.ts';
import { numberedReplay } from '../../../tools/stack-check/show.ts';
import { linkToPlan } from '../links.ts';
import { type PageFlags, servePlayground } from '../play.ts';

/**
 * @returns the exit code
 * @throws as `numberedReplay`
 */
export async function playFinding(result: StackResult, number: number, flags: PageFlags): Promise<number> {
  const { plan, watched } = await stagedPlan(numberedReplay(result, number));
  return await servePlayground(
    { name: `finding-${number}.json`, text: planText(plan), isPaused: true, watched },
    flags,
  );
}

/** Returns a link for each finding. */
export async function findingLinks(address: string, result: StackResult): Promise<readonly PlaygroundLink[]> {
  const links: PlaygroundLink[] = [];
  for (const finding of result.findings) {
    const staged = isPlayable(finding) && (await stagedPlan(findingReplay(finding)));
    links.push(
      staged
        ? await linkToPlan(address, staged.plan, { skipsRepair: true, watched: staged.watched })
        : { missing: whyNotPlayable },
    );
  }
  return links;
}
