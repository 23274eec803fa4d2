// What a campaign has found, as data: a line of JSON for each seed. Shards write such lines, and `swarmlab check merge` reads them.

import { isRecord } from '../lab/check.ts';
import { ScenarioFailure } from '../lab/failure.ts';
import type { Plan } from '../lab/plan/plan.ts';
import { checkPlan } from '../lab/plan/read.ts';
import type { BrokenPromise } from '../lab/promises/promises.ts';
import type { FaultCounts } from './fault-counts.ts';
import { suiteText } from './junit.ts';
import type { Mark } from './marks.ts';
import type { Result } from './result.ts';

export interface SeedOutcome {
  readonly seed: string;
  readonly passed: boolean;
  /** Virtual time, microseconds. */
  readonly time: number;
  readonly events: number;
  readonly digest: string;
  readonly marks: readonly Mark[];
  /** Absent in the files of release 0.1.0. */
  readonly faults?: FaultCounts;
  /** Both for seeds that have not passed: what was broken, and the plan that breaks it. */
  readonly broken?: BrokenPromise;
  readonly plan?: Plan;
}

export function outcomeOf(
  seed: string,
  { broken, plan, time, events, digest, marks, faults }: Result,
): SeedOutcome {
  return {
    seed,
    passed: broken === undefined,
    time,
    events,
    digest,
    marks,
    faults,
    ...(broken && { broken, plan }),
  };
}

/** The outcomes in what a shard has printed; other lines are skipped. @throws ScenarioFailure for a line that is cut off or damaged */
export function readOutcomes(text: string, file: string): readonly SeedOutcome[] {
  return text.split('\n').flatMap((line, i) => {
    if (!line.startsWith('{"seed":')) return [];
    const outcome = read(line);
    if (outcome !== undefined) return [outcome];
    throw new ScenarioFailure(
      `${file}: line ${i + 1} is no result of \`swarmlab check --json\`: its end may be missing; run its shard again`,
    );
  });
}

function read(line: string): SeedOutcome | undefined {
  try {
    const data: unknown = JSON.parse(line);
    if (!isOutcome(data)) return undefined;
    if (data.plan !== undefined) checkPlan(data.plan);
    return data;
  } catch {
    return undefined;
  }
}

function isOutcome(data: unknown): data is SeedOutcome {
  if (!isRecord(data) || typeof data.seed !== 'string' || typeof data.passed !== 'boolean') return false;
  if (typeof data.time !== 'number' || typeof data.events !== 'number' || !Array.isArray(data.marks))
    return false;
  const { passed, broken, plan } = data;
  return passed || (isRecord(broken) && typeof broken.promise === 'string' && plan !== undefined);
}

/** The first seed that broke each promise. */
export function findings(outcomes: readonly SeedOutcome[]): readonly SeedOutcome[] {
  const seen = new Set<string>();
  return [...outcomes].sort(bySeed).filter(({ broken }) => {
    if (broken === undefined || seen.has(broken.promise)) return false;
    seen.add(broken.promise);
    return true;
  });
}

/** Numbers by their size. Workers tell of seeds in any order, and the same seeds give the same report. */
function bySeed({ seed: one }: SeedOutcome, { seed: other }: SeedOutcome): number {
  return one.length - other.length || (one < other ? -1 : 1);
}

/** What build servers read. */
export function junitText(outcomes: readonly SeedOutcome[]): string {
  return suiteText(
    [...outcomes].sort(bySeed).map(({ seed, broken }) => ({
      name: `seed ${seed}`,
      ...(broken && { failure: `${broken.promise}: ${broken.found}` }),
    })),
  );
}
