// `swarmlab check`: picks the stack check or a campaign by the type of the file, and runs campaigns. A
// campaign runs one seed after another, and reports each violated property with a shrunk counterexample.

import { createHash } from 'node:crypto';
import process from 'node:process';
import { exitCodes } from '../base/exit-codes.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { release } from '../base/release.ts';
import { outcomeOf, type SeedOutcome } from '../campaign/outcome.ts';
import { Tally } from '../campaign/progress.ts';
import type { Campaign } from '../campaign/queue/campaign.ts';
import { runInProcesses } from '../campaign/seed-process.ts';
import { plansOf } from '../campaign/setup.ts';
import { type RunRecord, type Shard, seedSetOf, seedsOfShard, wholeCampaign } from '../campaign/shard.ts';
import { printSummary, type ReportFlags } from '../campaign/summary.ts';
import { runWithVariations } from '../campaign/vary.ts';
import { Progress, print, printError } from '../io/output.ts';
import { checkWritable } from '../io/session-file.ts';
import type { Plan } from '../session/plan/plan.ts';
import { isStackFile, type StackFlags, stackCommand, swarmCommand } from './check-stack.ts';

export type { Shard } from '../campaign/shard.ts';

export interface CheckFlags extends ReportFlags, StackFlags {
  /** The address of the Redis whose workers run the seeds. */
  readonly queue?: string;
  readonly seeds: readonly string[];
  /** Runs the seeds 1, 2, 3 and so on for this wall-clock time, in milliseconds, instead of `seeds`. */
  readonly for?: number;
  readonly workers: number;
  readonly shard?: Shard;
}

/** Whether the command line asks for the check of a stack or swarm, as opposed to a campaign. */
export function isStackCheck(file: string | undefined, { swarm }: StackFlags): boolean {
  return file === undefined ? swarm !== undefined : isStackFile(file);
}

/**
 * @param file a stack file, or the setup of each run of a campaign; without one, swarms are generated
 * @returns the exit code
 */
export async function checkCommand(file: string | undefined, flags: CheckFlags): Promise<number> {
  if (file === undefined && flags.swarm !== undefined) return await swarmCommand(flags.swarm, flags);
  if (file !== undefined && isStackFile(file)) return await stackCommand(file, flags);
  let planOf: (seed: string) => Plan;
  try {
    if (flags.junit !== undefined) checkWritable(flags.junit, '--junit');
    planOf = await plansOf(file, flags.property ?? [], printError);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    printError(error.message);
    return exitCodes.failed;
  }
  return await runCampaign(file, planOf, flags);
}

async function runCampaign(
  file: string | undefined,
  planOf: (seed: string) => Plan,
  flags: CheckFlags,
): Promise<number> {
  const { shard = wholeCampaign, for: time } = flags;
  const requested = [...new Set(flags.seeds)];
  const seeds = seedsOfShard(requested, shard);
  const campaign = createHash('sha256')
    .update(JSON.stringify([release, planOf('1')]))
    .digest('hex')
    .slice(0, 12);
  const start = performance.now();
  const outcomes: SeedOutcome[] = [];
  const tally = new Tally();
  const progress = new Progress(seeds.length);
  const hear = (outcome: SeedOutcome): void => {
    outcomes.push(outcome);
    if (flags.json === true) print(JSON.stringify({ ...outcome, campaign }));
    else {
      tally.add(outcome);
      const wall = performance.now() - start;
      progress.draw(time === undefined ? outcomes.length / seeds.length : wall / time, tally.text(wall));
    }
  };
  const say = (text: string): void => {
    progress.end();
    printError(text);
  };
  const stop = createStopControl(time);
  const problems: string[] = [];
  try {
    const plans = plansFor(time === undefined ? seeds : endlessSeeds(shard), planOf);
    await runPlans({ plans, onOutcome: hear, onMessage: say, stop: stop.signal }, flags);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    problems.push(error.message);
  } finally {
    stop.end();
    progress.end();
  }
  const signal = stop.received();
  if (signal !== undefined && (time !== undefined || outcomes.length < seeds.length)) {
    const total = time === undefined ? ` of ${seeds.length}` : '';
    problems.push(`interrupted by ${signal} after ${outcomes.length}${total} seeds: the rest is not tested`);
  }
  const subject = shard.of === 1 ? 'the campaign' : `shard ${shard.number}/${shard.of}`;
  if (time === undefined && seeds.length === 0)
    problems.push(`${subject} has no seeds, so nothing was tested: use at most ${requested.length} shards`);
  const run: RunRecord = {
    campaign,
    ...(file !== undefined && { file }),
    ...(time === undefined && { requested: seedSetOf(requested) }),
    shard,
    finished: problems.length === 0 && outcomes.length > 0,
  };
  return await printSummary(
    {
      outcomes,
      problems: problems.map((message) => ({ subject, message })),
      needsFaults: file !== undefined,
      run,
      wall: performance.now() - start,
      skipsShrinking: signal === 'SIGTERM',
    },
    flags,
  );
}

/** @throws ScenarioFailure when seeds are lost */
async function runPlans(campaign: Campaign, { queue, workers }: CheckFlags): Promise<void> {
  const { plans, onOutcome, stop } = campaign;
  if (queue !== undefined) {
    const { runOnQueue } = await import('../campaign/queue/campaign.ts');
    await runOnQueue(queue, campaign);
  } else if (workers > 1) await runInProcesses(workers, plans, onOutcome, stop);
  else {
    for (const plan of plans) {
      if (stop.aborted) break;
      onOutcome(outcomeOf(plan.seed, await runWithVariations(plan)));
      // Lets the event loop deliver signals.
      await new Promise(setImmediate);
    }
  }
}

function* plansFor(seeds: Iterable<string>, planOf: (seed: string) => Plan): Generator<Plan> {
  for (const seed of seeds) yield planOf(seed);
}

function* endlessSeeds({ number, of }: Shard): Generator<string> {
  for (let seed = number; ; seed += of) yield String(seed);
}

/** The longest timeout that Node.js accepts, milliseconds: 24 days. */
const maxTimeout = 2 ** 31 - 1;

interface StopControl {
  readonly signal: AbortSignal;
  /** The process signal that interrupted the campaign, if any. */
  readonly received: () => NodeJS.Signals | undefined;
  readonly end: () => void;
}

/**
 * Stops a campaign after the seeds in progress: on SIGINT, on SIGTERM, or when the time is up.
 *
 * @param time wall-clock milliseconds
 */
function createStopControl(time?: number): StopControl {
  const stop = new AbortController();
  let received: NodeJS.Signals | undefined;
  const interrupt = (signal: NodeJS.Signals): void => {
    received = signal;
    stop.abort();
  };
  process.once('SIGINT', interrupt).once('SIGTERM', interrupt);
  const timer = time === undefined ? undefined : setTimeout(() => stop.abort(), Math.min(time, maxTimeout));
  return {
    signal: stop.signal,
    received: () => received,
    end: () => {
      process.off('SIGINT', interrupt).off('SIGTERM', interrupt);
      clearTimeout(timer);
    },
  };
}
