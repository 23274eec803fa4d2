// The package as users get it: its entries and the chunks that they share. Every file that Node.js opens costs time at the start, so
// packages that come in many are part of the chunks, with their licenses beside them. The types come from
// `bundling/declarations.ts`.

import { readFileSync, utimesSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vite';
import { licenses } from './bundling/licenses.ts';
import manifest from './package.json' with { type: 'json' };
import { runnerFiles } from './src/tools/export/runner.ts';

/** `src/tools/export/runner.ts` reads these files beside itself. */
const exportRunner: Plugin = {
  name: 'export-runner',
  generateBundle() {
    for (const fileName of runnerFiles) {
      const source = readFileSync(new URL(`./src/tools/export/${fileName}`, import.meta.url), 'utf8');
      this.emitFile({ type: 'asset', fileName: `chunks/${fileName}`, source });
    }
  },
};

const startedAt = new Date();

/** `bundling/current-build.js` must also notice a file that was saved during the build. */
const buildTime: Plugin = {
  name: 'build-time',
  writeBundle: ({ dir }) => utimesSync(`${dir}/cli.js`, startedAt, startedAt),
};

/** A static import of this peer is bundled, and `import()` loads the project's copy (`src/apps/testing/fast-check.ts`). */
const { 'fast-check': _bundled, ...peers } = manifest.peerDependencies;
const installedFastCheck: Plugin = {
  name: 'installed-fast-check',
  enforce: 'pre',
  resolveId: (id, _importer, { kind }) =>
    id === 'fast-check' && kind === 'dynamic-import' ? { id, external: true } : undefined,
};

export default defineConfig({
  logLevel: 'warn',
  plugins: [licenses().build, exportRunner, buildTime, installedFastCheck],
  // Everything is bundled that a user does not install.
  ssr: {
    noExternal: true,
    external: Object.keys({ ...manifest.dependencies, ...peers }),
  },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    target: 'node20',
    rolldownOptions: {
      checks: { bundlerTimings: false },
      input: {
        cli: 'src/cli.ts',
        index: 'src/index.ts',
        testing: 'src/apps/testing/entry-import.ts',
        'testing-require': 'src/apps/testing/entry-require.ts',
        'testing-sync': 'src/apps/testing/entry-sync.ts',
        server: 'src/server.ts',
        'raft/index': 'src/simulation/raft/index.ts',
        'cli/job-program': 'src/apps/cli/job-program.ts',
        'io/just-bash-program': 'src/tools/io/just-bash-program.ts',
        'serve/lab-client': 'src/apps/serve/lab-client.ts',
      },
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: 'chunks/[name]-[hash].js',
        // Editors take the documentation from the type declarations.
        comments: { jsdoc: false },
        // Short names of variables save a megabyte. Stack traces still name functions, and lines stay short.
        minify: {
          compress: { keepNames: { function: true, class: true } },
          mangle: { toplevel: false, keepNames: true },
          codegen: { removeWhitespace: false },
        },
      },
    },
  },
});
