// Turns the commands of an example into a link that opens them in the playground.

import { openWorld } from '../src/apps/web/worker/worlds.ts';
import { release } from '../src/lab/base/release.ts';
import { linkText } from '../src/lab/session/plan/link.ts';
import type { Plan } from '../src/lab/session/plan/plan.ts';
import { planWorkload } from '../src/tools/run/plan-workload.ts';
import { runAndPrint } from '../src/tools/run/session-run.ts';

/** The fragment of the link. One run finds the time at which each line is typed, and the playground's own the digest. */
export async function playgroundLink(commands: readonly string[]): Promise<string> {
  let timed: Plan = {
    swarmlab: 'plan',
    version: 1,
    seed: '1',
    cluster: { managers: 3, workers: 3 },
    lines: commands.map((type) => ({ at: '0s', type })),
  };
  const discard = (): void => {};
  const onPlan = (recorded: Plan): void => {
    timed = recorded;
  };
  const { time } = await runAndPrint(
    { workload: planWorkload(timed), seed: timed.seed },
    { seed: timed.seed, out: discard, err: discard, onPlan },
  );
  const plan = { ...timed, until: `${Math.ceil(time / 1e6) + 1}s` };
  const { branches, notice } = await openWorld({ kind: 'plan', plan });
  const digest = branches?.[0]?.run.swarm.world.digest;
  if (digest === undefined)
    throw new Error(`the playground cannot open ${commands[0]}: ${JSON.stringify(notice)}`);
  return linkText({ plan, digest, release });
}
