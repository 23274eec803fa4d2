// The package as users get it: its entries and the chunks that they share. Every file that Node.js opens costs time at
// the start, so libraries are part of the chunks, with their licenses beside them. The types come from
// `bundling/declarations.ts`.

import { readFileSync, utimesSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { fileURLToPath } from 'node:url';
import { defineConfig, normalizePath, type Plugin } from 'vite';
import yamlManifest from 'yaml/package.json' with { type: 'json' };
import { chunksByStart } from './bundling/chunks.ts';
import { licenses } from './bundling/licenses.ts';
import { shortLines } from './bundling/short-lines.ts';
import { trimmedModules } from './bundling/trimmed-modules.ts';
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

/**
 * The main entry must also load in a browser, so no shared chunk may import a module of Node.js. The bundler would
 * import `createRequire` for the packages in CommonJS. They get their built-in modules from `process` instead.
 */
const builtinPrefix = '\0builtin:';
const browserSafe: Plugin = {
  name: 'browser-safe',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^[\w:/]+$/ },
    handler(id, _importer, { kind }) {
      // The build of yaml for Node.js reads `process.env` while it parses.
      if (id === 'yaml') {
        const folder = import.meta.resolve('yaml/package.json');
        return normalizePath(fileURLToPath(new URL(yamlManifest.exports['.'].default, folder)));
      }
      return kind === 'require-call' && isBuiltin(id) ? builtinPrefix + id : undefined;
    },
  },
  load: {
    filter: { id: new RegExp(`^${builtinPrefix}`) },
    handler: (id) =>
      `module.exports = globalThis.process?.getBuiltinModule?.('${id.slice(builtinPrefix.length)}');`,
  },
};

export default defineConfig({
  logLevel: 'warn',
  plugins: [licenses().build, exportRunner, buildTime, browserSafe, trimmedModules(), shortLines],
  // Immer reads this variable, and a browser has no `process`.
  define: { 'process.env.NODE_ENV': '"production"' },
  // Everything is bundled that a user does not install.
  ssr: {
    noExternal: true,
    external: Object.keys({ ...manifest.dependencies, ...manifest.peerDependencies }),
  },
  build: {
    ssr: true,
    ssrEmitAssets: true,
    target: 'node20',
    rolldownOptions: {
      checks: { bundlerTimings: false },
      // For `node`, the bundler's helpers import `node:module` even if nothing uses it (`browserSafe`).
      platform: 'neutral',
      input: {
        cli: 'src/cli.ts',
        index: 'src/index.ts',
        testing: 'src/testing.ts',
        server: 'src/server.ts',
        'raft/index': 'src/apps/library/raft.ts',
        'cli/job-program': 'src/apps/cli/job-program.ts',
        'serve/lab-client': 'src/apps/serve/lab-client.ts',
      },
      output: {
        entryFileNames: '[name].js',
        chunkFileNames: 'chunks/[name]-[hash].js',
        codeSplitting: { groups: [chunksByStart()] },
        // Editors take the documentation from the type declarations.
        comments: { jsdoc: false },
        // Short names of variables save a megabyte. Stack traces still name functions.
        minify: {
          compress: { keepNames: { function: true, class: true } },
          mangle: { keepNames: true },
          // Node.js decodes ASCII faster, and keeps it in half the memory.
          codegen: { asciiOnly: true },
        },
      },
    },
  },
});
