// Runs tests on sources with a bug planted. Vitest loads the sources, and a plugin edits the one file on its way. All else that was loaded for one
// mutant serves the next.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { createVitest, type TestModule, type Vitest } from 'vitest/node';
import { type Mutant, plant } from './mutant.ts';
import { root } from './tests.ts';

/** The first failure of a test file. */
export interface Finding {
  /** The test file, from the root of the project. */
  readonly file: string;
  /** The name of the test; empty when the file could not be loaded. */
  readonly test: string;
  /** The name of the error, and what it says. */
  readonly error: string;
  readonly message: string;
}

/** Only a test without an end takes this long, milliseconds. */
const longestRun = 600_000;

/** Close it when done. */
export class Planting {
  readonly #vitest: Vitest;
  readonly #planted: { mutant: Mutant | undefined };

  private constructor(vitest: Vitest, planted: { mutant: Mutant | undefined }) {
    this.#vitest = vitest;
    this.#planted = planted;
  }

  static async open(): Promise<Planting> {
    const planted: { mutant: Mutant | undefined } = { mutant: undefined };
    const vitest = await createVitest(
      'test',
      {
        root,
        // With the config of the tests Node.js would load the sources, past the plugin.
        config: false,
        testTimeout: 120_000,
        execArgv: ['--max-semi-space-size=64'],
        setupFiles: ['test/setup.ts', 'test/mutants/setup.ts'],
        watch: false,
        isolate: true,
        // Results are read from the run; nobody else is to be told.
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
              return plant(mutant, readFileSync(id, 'utf8'));
            },
          },
        ],
      },
    );
    return new Planting(vitest, planted);
  }

  /**
   * Runs one test file after the other until a test fails.
   * @param mutant what is planted; undefined: the sources as they are
   * @throws Error when a test has no end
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
      const message = `${file} has not ended after ${longestRun / 60_000} minutes`;
      timer = setTimeout(() => reject(new Error(message)), longestRun);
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
  const [broken] = module.errors();
  if (broken !== undefined) return { file, test: '', error: broken.name ?? 'Error', message: broken.message };
  for (const test of module.children.allTests('failed')) {
    const [error] = test.result().errors ?? [];
    return { file, test: test.fullName, error: error?.name ?? 'Error', message: error?.message ?? '' };
  }
  return undefined;
}
