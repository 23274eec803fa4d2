// Measures which mutants the tests catch. Each test file runs once on the unmutated sources, and again for
// each mutant that it reaches.

import { baselineSeconds, hangSeconds } from './cpu-limit.ts';
import { editOf, type Mutant } from './mutant.ts';
import { type Baseline, withProbes } from './probes.ts';
import { SavedResults } from './results.ts';
import { type Finding, runTests, type TestRun } from './runner.ts';
import { hashOf, sources } from './sources.ts';
import { ownTest, type TestGroups, testSources } from './tests.ts';

export interface TestResult {
  /** Absent when the mutant has survived. */
  readonly finding?: Finding;
  /** How many of the passing test files reached the mutated code. */
  readonly reached: number;
}

/** Runs tests against the mutants of one catalogue. */
export class MutantTests {
  readonly #catalogue: readonly Mutant[];
  readonly #baselines: SavedResults<Baseline>;
  readonly #results: SavedResults<TestResult>;

  constructor(catalogue: readonly Mutant[]) {
    this.#catalogue = catalogue;
    const inputs = hashOf([[...sources], [...testSources], catalogue]);
    this.#baselines = new SavedResults('test-files', inputs);
    this.#results = new SavedResults('tests', inputs);
  }

  /**
   * Runs tests until one fails. Within a group, the mutated file's own test is first, then the fastest.
   * @throws Error if the mutant cannot run, or if a test fails without it
   */
  test(mutant: Mutant, groups: TestGroups): Promise<TestResult> {
    return this.#results.get(mutant.id, async () => {
      const index = this.#catalogue.indexOf(mutant);
      const own = ownTest(mutant);
      let reached = 0;
      for (const files of groups) {
        const cpuLimits = (await this.#baselinesOf(files))
          .filter(([, baseline]) => baseline.reached.includes(index))
          .sort(([a, one], [b, other]) => Number(b === own) - Number(a === own) || one.cpu - other.cpu)
          .map(([file, { cpu }]) => [file, hangSeconds(cpu)] as const);
        if (cpuLimits.length === 0) continue;
        const { finding, passed } = await runTests(new Map(cpuLimits), editOf(mutant));
        reached += passed.size;
        if (finding === undefined) continue;
        // A mutant that uses an undefined name fails every test, which proves nothing.
        if (finding.error === 'ReferenceError')
          throw new Error(`${mutant.id} cannot run: ${finding.error}: ${finding.message}`);
        return { finding, reached };
      }
      return { reached };
    });
  }

  /** The files without a saved baseline run together, because loading the sources takes seconds. */
  async #baselinesOf(files: readonly string[]): Promise<(readonly [string, Baseline])[]> {
    const missing = files.filter((file) => !this.#baselines.has(file));
    let run: Promise<TestRun> | undefined;
    const measure = async (file: string): Promise<Baseline> => {
      run ??= runTests(new Map(missing.map((each) => [each, baselineSeconds])), withProbes(this.#catalogue));
      const { finding, passed } = await run;
      const baseline = passed.get(file);
      if (baseline !== undefined) return baseline;
      throw new Error(`${finding?.file} fails without a mutant: ${finding?.test}: ${finding?.message}`);
    };
    return await Promise.all(
      files.map(async (file) => [file, await this.#baselines.get(file, () => measure(file))] as const),
    );
  }
}
