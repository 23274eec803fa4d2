// The findings of a stack check in the playground: `--play` and `--playground`.

import { planText } from '../../../lab/session/plan/read.ts';
import type { PlaygroundLink } from '../../../tools/report/playground-link.ts';
import { findingReplay } from '../../../tools/stack-check/grid/replay.ts';
import { stagedPlan } from '../../../tools/stack-check/grid/staged-plan.ts';
import type { StackResult } from '../../../tools/stack-check/result.ts';
import { numberedFinding } from '../../../tools/stack-check/show.ts';
import { linkToPlan } from '../links.ts';
import { type PageFlags, servePlayground } from '../play.ts';

/**
 * @returns the exit code
 * @throws ScenarioFailure if there is no such finding
 */
export async function playFinding(result: StackResult, number: number, flags: PageFlags): Promise<number> {
  const { plan, watched } = await stagedPlan(findingReplay(numberedFinding(result, '--play', number)));
  return await servePlayground(
    { name: `finding-${number}.json`, text: planText(plan), isPaused: true, watched },
    flags,
  );
}

/** One for each finding. */
export async function findingLinks(address: string, result: StackResult): Promise<readonly PlaygroundLink[]> {
  const links: PlaygroundLink[] = [];
  for (const finding of result.findings) {
    const { plan, watched } = await stagedPlan(findingReplay(finding));
    links.push(
      plan.lines.length === 0
        ? { missing: 'Docker rejects the stack, so nothing runs' }
        : await linkToPlan(address, plan, { skipsRepair: true, watched }),
    );
  }
  return links;
}
