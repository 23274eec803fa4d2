// The playground: static files for any web host and any path, with the world in a worker.

import { defineConfig } from 'vite';
import firstFrame from './bundling/first-frame.json' with { type: 'json' };
import { lessonTexts } from './bundling/lesson-texts.ts';
import { licenses } from './bundling/licenses.ts';
import { oneFile } from './bundling/one-file.ts';
import { ruleTexts } from './bundling/rule-texts.ts';
import { trimmedModules } from './bundling/trimmed-modules.ts';

const licensePlugins = licenses();

/** These scripts are never imported for their side effects, so one of which nothing is used can go. */
const treeshake = {
  moduleSideEffects: [
    { test: /(?:node_modules|src[\\/](?:simulation|lab|tools))[\\/].*\.(?:m?js|ts)$/, sideEffects: false },
  ],
};

export default defineConfig({
  logLevel: 'warn',
  root: 'src/apps/web/page',
  base: './',
  define: { FIRST_FRAME: JSON.stringify(firstFrame) },
  oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  plugins: [licensePlugins.build, trimmedModules(), lessonTexts(), ruleTexts(), oneFile()],
  worker: {
    format: 'es',
    plugins: () => [licensePlugins.worker, trimmedModules()],
    // These keep the download within its budget. The licenses are in a file of their own.
    rolldownOptions: {
      checks: { bundlerTimings: false },
      optimization: { inlineConst: { mode: 'all' } },
      treeshake,
      output: {
        minify: true,
        comments: false,
        // The playground needs all its static imports at once. As one chunk, they need no lists of exports.
        codeSplitting: {
          groups: [
            { name: 'start', tags: ['$initial'], priority: 3 },
            { name: 'lab', test: /worker[\\/]playground\.ts$/, priority: 2 },
            // The stack check and the lessons share most of the code that judges and reports.
            {
              name: 'reports',
              test: /src[\\/]tools[\\/](?!lessons|stack-check[\\/]catalogue[\\/](?:zh|chinese))/,
              minShareCount: 2,
              priority: 1,
            },
            { name: 'lesson', test: /worker[\\/](?:lesson-run|read-lesson)\.ts$/ },
          ],
        },
      },
    },
  },
  build: {
    outDir: '../../../../dist/web',
    emptyOutDir: true,
    target: 'es2022',
    // The styles of the parts that load on demand are small, and compress better with the others.
    cssCodeSplit: false,
    // Only the HTML preloads modules: in the playground as one file, a script has no URL to preload from.
    modulePreload: { resolveDependencies: (_, files, { hostType }) => (hostType === 'html' ? files : []) },
    rolldownOptions: {
      checks: { bundlerTimings: false },
      optimization: { inlineConst: { mode: 'all' } },
      treeshake,
      // As in the worker, one chunk for the first render is smaller than several.
      output: { comments: false, codeSplitting: { groups: [{ name: 'start', tags: ['$initial'] }] } },
    },
  },
});
