// Measures which mutants a campaign of `swarmlab check` finds on its own, using generated swarms, invariants
// and properties. Each seed runs once on the unmutated sources, and again for each mutant that it reaches.

import { rmSync } from 'node:fs';
import { join, relative } from 'node:path';
import { build } from 'vite';
import { Child, type Death } from './child.ts';
import { baselineSeconds, hangSeconds } from './cpu-limit.ts';
import { editOf, type Mutant } from './mutant.ts';
import { withProbes } from './probes.ts';
import { SavedResults } from './results.ts';
import type { SeedRequest, SeedRun } from './seed-program.ts';
import { type Files, hashOf, makeBuildFolder, readFolder, root, sources } from './sources.ts';

/** The first seed that failed. */
export interface SeedFailure {
  readonly seed: number;
  /** A `violation` of an invariant or a property; a `crash` includes exceptions and failed assertions. */
  readonly kind: 'violation' | Death['death'];
  readonly property: string;
  readonly found: string;
  /** The number of commands in the shrunk counterexample, if it was shrunk. */
  readonly lines?: number;
}

export interface CheckResult {
  /** Absent when all seeds have passed. */
  readonly failure?: SeedFailure;
  /** How many of the passing seeds reached the mutated code. */
  readonly reached: number;
  /** The passing seeds whose digest differs from that of the unmutated run. */
  readonly changed: readonly number[];
  /** The seeds that fail even without the mutant, and so cannot find it. */
  readonly skipped: readonly number[];
}

export interface CampaignOptions {
  /** Runs the seeds from 1 to this. */
  readonly seeds: number;
  readonly shrinks: boolean;
}

/** Runs campaigns against the mutants of one catalogue. Call `close` when done. */
export class MutantCampaign {
  readonly #catalogue: readonly Mutant[];
  readonly #options: CampaignOptions;
  readonly #baselines: SavedResults<SeedRun>;
  readonly #results: SavedResults<CheckResult>;
  #unmutated: Promise<SeedProcess> | undefined;

  constructor(catalogue: readonly Mutant[], options: CampaignOptions) {
    this.#catalogue = catalogue;
    this.#options = options;
    const inputs = hashOf([[...sources], [...readFolder('test/mutants')], catalogue]);
    this.#baselines = new SavedResults('seeds', inputs);
    this.#results = new SavedResults('campaign', [inputs, options]);
  }

  /**
   * Runs seeds until one fails.
   * @param first a seed to try first
   * @throws Error if the mutant cannot run, or if a seed crashes or hangs without it
   */
  check(mutant: Mutant, first?: number): Promise<CheckResult> {
    const seeds = Array.from({ length: this.#options.seeds }, (_, i) => i + 1);
    seeds.sort((a, b) => Number(b === first) - Number(a === first));
    return this.#results.get(mutant.id, () => this.#run(mutant, seeds));
  }

  async #run(mutant: Mutant, seeds: readonly number[]): Promise<CheckResult> {
    const index = this.#catalogue.indexOf(mutant);
    const { shrinks } = this.#options;
    const changed: number[] = [];
    const skipped: number[] = [];
    let reached = 0;
    let mutated: SeedProcess | undefined;
    try {
      for (const seed of seeds) {
        const baseline = await this.#baseline(seed);
        if (baseline.broken !== undefined) skipped.push(seed);
        if (baseline.broken !== undefined || !baseline.reached.includes(index)) continue;
        mutated ??= await start(editOf(mutant));
        const run = await mutated.ask({ seed, shrinks, cpuLimit: hangSeconds(baseline.cpu) });
        const failure = failureOf(seed, run);
        if (failure?.found.endsWith(' is not defined'))
          throw new Error(`${mutant.id} cannot run: ${failure.found}`);
        if (failure !== undefined) return { failure, reached, changed, skipped };
        reached += 1;
        if ('digest' in run && run.digest !== baseline.digest) changed.push(seed);
      }
      return { reached, changed, skipped };
    } finally {
      await mutated?.close();
    }
  }

  #baseline(seed: number): Promise<SeedRun> {
    return this.#baselines.get(String(seed), async () => {
      this.#unmutated ??= start(withProbes(this.#catalogue));
      const run = await (await this.#unmutated).ask({ seed, shrinks: false, cpuLimit: baselineSeconds });
      if ('death' in run) throw new Error(`seed ${seed} has a ${run.death} without a mutant: ${run.message}`);
      return run;
    });
  }

  async close(): Promise<void> {
    await (await this.#unmutated)?.close();
  }
}

function failureOf(seed: number, run: SeedRun | Death): SeedFailure | undefined {
  if ('death' in run) {
    const property = run.death === 'hang' ? 'every run ends' : 'the process does not crash';
    return { seed, kind: run.death, property, found: run.message };
  }
  const { broken, lines } = run;
  if (broken === undefined) return undefined;
  const { invariant: property = broken.property, found } = broken;
  const kind = property === 'the simulation goes on' ? 'crash' : 'violation';
  return { seed, kind, property, found, ...(lines !== undefined && { lines }) };
}

type SeedProcess = Pick<Child<SeedRequest, SeedRun>, 'ask' | 'close'>;

/** Bundles `seed-program.ts` with some source files replaced, and starts it. */
async function start(edited: Files): Promise<SeedProcess> {
  const folder = makeBuildFolder();
  await build({
    root,
    configFile: false,
    logLevel: 'error',
    build: {
      ssr: 'test/mutants/seed-program.ts',
      target: 'node20',
      outDir: folder,
      reportCompressedSize: false,
    },
    plugins: [
      {
        name: 'mutate',
        enforce: 'pre',
        load: (id) => edited.get(relative(root, id)) ?? sources.get(relative(root, id)),
      },
    ],
  });
  const child = new Child<SeedRequest, SeedRun>(join(folder, 'seed-program.js'));
  return {
    ask: (request) => child.ask(request),
    close: async () => {
      await child.close();
      rmSync(folder, { recursive: true });
    },
  };
}
