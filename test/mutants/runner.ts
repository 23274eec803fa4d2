// Runs tests against a mutant. Vitest loads the sources, and a plugin edits the mutated file as it is loaded.
// All other transformed modules are reused between mutants.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createVitest, type TestModule, type Vitest } from 'vitest/node';
import { applyMutant, type Mutant } from './mutant.ts';
import { root } from './tests.ts';

/** The first failure of a test file. */
export interface Finding {
  /** The test file, relative to the project root. */
  readonly file: string;
  /** The name of the test; empty when the file could not be loaded. */
  readonly test: string;
  /** The error's name and message. */
  readonly error: string;
  readonly message: string;
}

/** The timeout for one test file, in milliseconds. Only a hung test reaches it. */
const fileTimeout = 600_000;

/** A vitest instance that can inject mutants. Call `close` when done. */
export class MutantRunner {
  readonly #vitest: Vitest;
  readonly #planted: { mutant: Mutant | undefined };

  private constructor(vitest: Vitest, planted: { mutant: Mutant | undefined }) {
    this.#vitest = vitest;
    this.#planted = planted;
  }

  static async open(): Promise<MutantRunner> {
    const planted: { mutant: Mutant | undefined } = { mutant: undefined };
    const vitest = await createVitest(
      'test',
      {
        root,
        // With the normal test config, Node.js would load the sources itself and bypass the plugin.
        config: false,
        testTimeout: 120_000,
        execArgv: ['--max-semi-space-size=64'],
        setupFiles: ['test/setup.ts', 'test/mutants/setup.ts'],
        watch: false,
        isolate: true,
        // Results are read from the run, so no reporter is needed.
        reporters: [{}],
        bail: 1,
      },
      {
        plugins: [
          {
            name: 'plant',
            enforce: 'pre',
            load(id) {
              const { mutant } = planted;
              if (mutant === undefined || id !== join(root, mutant.file)) return undefined;
              return applyMutant(mutant, readFileSync(id, 'utf8'));
            },
          },
        ],
      },
    );
    return new MutantRunner(vitest, planted);
  }

  /**
   * Runs test files in order until a test fails.
   * @param mutant the mutant to inject; undefined for the unmodified sources
   * @throws Error if a test file times out
   */
  async run(files: readonly string[], mutant: Mutant | undefined): Promise<Finding | undefined> {
    for (const changed of [this.#planted.mutant, mutant]) {
      if (changed !== undefined) this.#vitest.invalidateFile(join(root, changed.file));
    }
    this.#planted.mutant = mutant;
    for (const file of files) {
      const finding = findingOf(file, await this.#runFile(file));
      if (finding !== undefined) return finding;
    }
    return undefined;
  }

  async #runFile(file: string): Promise<TestModule> {
    const path = join(root, file);
    const run = this.#vitest.runTestSpecifications([this.#vitest.getRootProject().createSpecification(path)]);
    let timer: NodeJS.Timeout | undefined;
    const end = new Promise<never>((_, reject) => {
      const message = `${file} timed out after ${fileTimeout / 60_000} minutes`;
      timer = setTimeout(() => reject(new Error(message)), fileTimeout);
    });
    const { testModules } = await Promise.race([run, end]).finally(() => clearTimeout(timer));
    const found = testModules.find(({ moduleId }) => moduleId === path);
    if (found === undefined) throw new Error(`there is no test ${file}`);
    return found;
  }

  async close(): Promise<void> {
    await this.#vitest.close();
  }
}

function findingOf(file: string, module: TestModule): Finding | undefined {
  const [loadError] = module.errors();
  if (loadError !== undefined)
    return { file, test: '', error: loadError.name ?? 'Error', message: loadError.message };
  for (const test of module.children.allTests('failed')) {
    const [error] = test.result().errors ?? [];
    return { file, test: test.fullName, error: error?.name ?? 'Error', message: error?.message ?? '' };
  }
  return undefined;
}
