// Turns the commands of an example into a link that opens them in the playground.

import { openWorld } from '../src/apps/web/worker/worlds.ts';
import { release } from '../src/lab/base/release.ts';
import { linkText } from '../src/lab/session/plan/link.ts';
import type { Plan } from '../src/lab/session/plan/plan.ts';
import { planWorkload } from '../src/tools/run/plan-workload.ts';
import { withRefusal } from '../src/tools/run/refused-plan.ts';
import { scriptOutcome } from '../src/tools/run/session-run.ts';
import { runTest } from '../src/tools/run/test.ts';

/** The fragment of the link. One run finds the time at which each line is typed, and the playground's own the digest. */
export async function playgroundLink(commands: readonly string[]): Promise<string> {
  const untimed: Plan = {
    swarmlab: 'plan',
    version: 1,
    seed: '1',
    cluster: { managers: 3, workers: 3 },
    lines: commands.map((type) => ({ at: '0s', type })),
  };
  const run = await runTest({ workload: planWorkload(untimed), seed: untimed.seed });
  const timed = withRefusal(run.plan() ?? run.session.plan, run);
  const plan = { ...timed, until: `${Math.ceil(scriptOutcome(run).time / 1e6) + 1}s` };
  const { branches, notice } = await openWorld({ kind: 'plan', plan });
  const digest = branches?.[0]?.run.swarm.world.digest;
  if (digest === undefined)
    throw new Error(`the playground cannot open ${commands[0]}: ${JSON.stringify(notice)}`);
  return linkText({ plan, digest, release });
}
