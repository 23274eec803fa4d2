// The files named `*.slow.test.ts` take more than three seconds, or need a build, a browser, Redis or a Docker client.
// `npm test` runs all others.

import { fileURLToPath } from 'node:url';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { nodeFlags } from './test/support/node-flags.ts';
import { tierSettings } from './test/support/tiers.ts';
import { withoutTimeLimits } from './test/support/without-time-limits.ts';

/** With forward slashes on Windows too, as Vitest names modules. */
const sources = fileURLToPath(new URL('src/', import.meta.url)).replaceAll('\\', '/');

/** Files that take a minute or more. Vitest would order them by their size, which says little. */
const longest = /\/test\/(?:apps\/web\/page|docs|scenarios|tools\/lessons)\/|\/stacks\.slow/;

/** Quick files come last, so that no worker is idle while another finishes a long file. */
class SlowFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => {
      if (!moduleId.endsWith('.slow.test.ts')) return 2;
      return longest.test(moduleId) ? 0 : 1;
    };
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  plugins: [withoutTimeLimits],
  resolve: {
    // As an installed package is imported, but from the sources.
    alias: {
      'swarmlab/raft': `${sources}apps/library/raft.ts`,
      'swarmlab/server': `${sources}server.ts`,
      'swarmlab/testing': `${sources}testing.ts`,
      swarmlab: `${sources}index.ts`,
    },
  },
  test: {
    include: ['test/**/*.test.ts'],
    ...tierSettings,
    globalSetup: ['test/support/global-setup.ts'],
    setupFiles: ['test/support/setup.ts'],
    sequence: { sequencer: SlowFirst },
    // These limits only end a test that hangs. No test sets its own, so that none depends on the speed of the machine.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 120_000 } },
    // Node.js loads the sources, not Vitest. So watch mode would not see them change.
    server: { deps: { external: [new RegExp(`^${sources.replace(/\W/g, '\\$&')}`)] } },
    watch: false,
    execArgv: [
      `--import=${new URL('test/support/strip-types.js', import.meta.url)}`,
      '--enable-source-maps',
      ...nodeFlags,
    ],
    // The sources keep no state between worlds. Loading and compiling them anew for each file would take as long as the tests.
    isolate: false,
    // Vitest leaves one core free unless told otherwise.
    maxWorkers: '100%',
  },
});
