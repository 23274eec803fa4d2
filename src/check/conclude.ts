// What a campaign says at its end: each broken promise by its shortest script, then everything in a line. Part of the rim: files, the wall clock.

import { writeFileSync } from 'node:fs';
import process from 'node:process';
import { exitCodes } from '../lab/exit-codes.ts';
import { Progress, painter, print } from '../lab/output.ts';
import type { Plan } from '../lab/plan/plan.ts';
import { formatTime } from '../lab/time.ts';
import { noFaults } from './fault-counts.ts';
import { marks } from './marks.ts';
import { findings, junitText, type SeedOutcome } from './outcome.ts';
import { reportOf } from './report.ts';
import type { Result } from './result.ts';
import { shorten } from './shorten.ts';
import { type TryOptions, tryPlan } from './try.ts';

export interface TellFlags {
  readonly json?: boolean;
  readonly junit?: string;
}

/** How long a broken promise is looked at for a shorter script, milliseconds. */
const patience = 60_000;

/** Shortens and tells each broken promise, then all in one line. @returns the exit code */
export async function conclude(
  outcomes: readonly SeedOutcome[],
  { json, junit }: TellFlags,
  wall?: number,
): Promise<number> {
  if (junit !== undefined) writeFileSync(junit, junitText(outcomes));
  const failed = outcomes.filter(({ passed }) => !passed);
  const events = sum(outcomes, ({ events }) => events);
  const time = sum(outcomes, ({ time }) => time);
  if (json === true) {
    const wallMilliseconds = wall === undefined ? undefined : Math.round(wall);
    const seeds = {
      seeds: outcomes.length,
      passed: outcomes.length - failed.length,
      failed: failed.map(({ seed }) => seed),
    };
    print(JSON.stringify({ ...seeds, events, time, wallMilliseconds }));
    return failed.length === 0 ? exitCodes.passed : exitCodes.failed;
  }
  let isHurried = false;
  const hurry = (): void => {
    isHurried = true;
  };
  process.once('SIGINT', hurry);
  for (const outcome of findings(outcomes)) print(`${await told(outcome, () => isHurried)}\n`);
  process.off('SIGINT', hurry);
  const verdict = painter(process.stdout)(
    failed.length === 0 ? 'green' : 'red',
    `${outcomes.length - failed.length} passed, ${failed.length} failed`,
  );
  const speed =
    wall === undefined
      ? []
      : [`${(wall / 1000).toFixed(1)} s`, `${((outcomes.length * 1000) / wall).toFixed(1)} seeds a second`];
  print(
    `${outcomes.length} ${outcomes.length === 1 ? 'seed' : 'seeds'}: ${verdict} (${[...speed, `${formatTime(time)} virtual`, `${events} events`].join(', ')})`,
  );
  const reached = new Set(outcomes.flatMap((outcome) => outcome.marks));
  const missed = marks.filter((mark) => !reached.has(mark));
  if (missed.length > 0) print(`No seed came to these rare moments: ${missed.join('; ')}.`);
  return failed.length === 0 ? exitCodes.passed : exitCodes.failed;
}

/** @param isHurried whether somebody wants what there is by now */
async function told({ seed, broken, plan, ...run }: SeedOutcome, isHurried: () => boolean): Promise<string> {
  if (broken === undefined || plan === undefined) return '';
  const begun = performance.now();
  const progress = new Progress(1);
  const mayGoOn = (): boolean => {
    const share = (performance.now() - begun) / patience;
    progress.tell(share, `looks for the shortest script that breaks ${JSON.stringify(broken.promise)}`);
    return share < 1 && !isHurried();
  };
  const shortest = await shorten({ faults: noFaults, ...run, plan, broken }, tryShorter, mayGoOn);
  progress.end();
  const text = await reportOf(shortest.plan, broken.promise, 'swarmlab run');
  return `seed ${seed}: ${text ?? `${broken.promise}: ${broken.found}`}`;
}

function sum<T>(items: readonly T[], number: (item: T) => number): number {
  return items.reduce((total, item) => total + number(item), 0);
}

async function tryShorter(plan: Plan, options: TryOptions): Promise<Result> {
  // Lets Ctrl-C be heard.
  await new Promise(setImmediate);
  return await tryPlan(plan, options);
}
