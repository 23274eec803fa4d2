// The determinism rules: what source files may not use (docs/dev/determinism.md).

import { codeOf, importsOf, lineOf, type Source, type Violation } from './source.ts';

/** Files and folders that may use promises, and nothing else that is banned. */
export const mayAwait: readonly string[] = [
  'src/campaign/baseline.ts',
  'src/run/check-test.ts',
  'src/campaign/counterexample.ts',
  'src/testing/custom-property.ts',
  'src/run/failed-commands.ts',
  'src/testing/plan-test.ts',
  'src/campaign/random-run.ts',
  'src/campaign/reliability.ts',
  'src/campaign/run-plan.ts',
  'src/campaign/shrink-schedule.ts',
  'src/campaign/shrink.ts',
  'src/campaign/source.ts',
  'src/campaign/spec.ts',
  'src/campaign/vary.ts',
  'src/client/random-run.ts',
  'src/client/search.ts',
  'src/client/verify.ts',
  'src/export/other-seeds.ts',
  'src/export/prediction.ts',
  'src/export/script.ts',
  'src/lessons/campaign-program.ts',
  'src/lessons/check.ts',
  'src/lessons/player.ts',
  'src/report/campaign.ts',
  'src/report/rerun.ts',
  'src/report/tolerance.ts',
  'src/run/client.ts',
  'src/run/plan-workload.ts',
  'src/run/plan.ts',
  'src/run/script.ts',
  'src/run/session-run.ts',
  'src/run/test.ts',
  'src/run/watched.ts',
  'src/run/workload.ts',
  'src/sweep/sweep.ts',
  'src/session/plan/link.ts',
  'src/shell/async-programs.ts',
  'src/shell/console.ts',
  'src/shell/terminals.ts',
  'src/stack-check/check.ts',
  'src/stack-check/deploy.ts',
  'src/stack-check/fixes/check-with-fixes.ts',
  'src/stack-check/fixes/find-fixes.ts',
  'src/stack-check/host-paths.ts',
  'src/stack-check/run-trial.ts',
  'src/stack-check/run-trials.ts',
  'src/stack-check/running-services.ts',
  'src/stack-check/settle.ts',
  'src/stack-check/show.ts',
  'src/stack-check/workload.ts',
  'src/server.ts',
  'src/testing.ts',
  'src/tolerance/baseline.ts',
  'src/tolerance/prepare.ts',
  'src/tolerance/runs.ts',
  'src/tolerance/search.ts',
  'src/tolerance/tolerance.ts',
  'src/web/worker/branches.ts',
  'src/web/worker/check.ts',
  'src/web/worker/lesson-run.ts',
  'src/web/worker/playground.ts',
  'src/web/worker/questions.ts',
  'src/web/worker/run.ts',
  'src/web/worker/what-if.ts',
  'src/web/worker/why.ts',
  'src/web/worker/worlds.ts',
];

/** The I/O boundary, which is exempt from all rules. docs/dev/determinism.md says what each entry does. */
export const mayDoIo: readonly string[] = [
  'src/campaign/report.ts',
  'src/campaign/setup.ts',
  'src/cli.ts',
  'src/cli/',
  'src/client/host-process.ts',
  'src/client/program.ts',
  'src/export/runner.ts',
  'src/io/',
  'src/jobs/',
  'src/run/record-file.ts',
  'src/run/workload-file.ts',
  'src/serve/client-workload.ts',
  'src/serve/clock.ts',
  'src/serve/held-time.ts',
  'src/serve/hijack.ts',
  'src/serve/lab-client.ts',
  'src/serve/lab-routes.ts',
  'src/serve/output.ts',
  'src/serve/pacer.ts',
  'src/serve/page-files.ts',
  'src/serve/run-stream.ts',
  'src/serve/server.ts',
  'src/serve/swarm-server.ts',
  'src/stack-check/files.ts',
  'src/shell/programs/optional-tools.ts',
  'src/shell/shell-loop.ts',
  'src/web/page/',
  'src/web/worker/server-run.ts',
  'src/web/worker/worker.ts',
];

/** Global names by the reason for their ban. */
const names: ReadonlyMap<string, readonly string[]> = new Map([
  ['a clock', ['Date', 'performance', 'Temporal']],
  ['randomness', ['crypto']],
  ['a timer', ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'requestAnimationFrame']],
  ['asynchrony', ['Promise', 'async', 'await']],
  ['I/O', ['process', 'console', 'globalThis', 'fetch', 'require', 'eval', 'structuredClone']],
  ['a locale', ['Intl']],
  ['the garbage collector', ['WeakRef', 'FinalizationRegistry']],
]);

/** Every JavaScript engine rounds these in the same way. */
const exactMath = ['abs', 'ceil', 'clz32', 'floor', 'fround', 'imul', 'max', 'min', 'round', 'sign', 'trunc'];

/** Matches a global name, but not a property or an object key. A colon after `? name` belongs to a conditional. */
function bare(words: readonly string[]): RegExp {
  const word = `(?<![\\w$#])(?<!(?<!\\.\\.)\\.)(?:${words.join('|')})(?![\\w$])`;
  // The first lookahead spares the slow lookbehinds at all other positions.
  return new RegExp(`(?=${words.join('|')})(?:${word}(?!\\s*\\??\\s*:)|(?<=\\?\\s*)${word})`, 'g');
}

const bans: readonly (readonly [pattern: RegExp, why: string])[] = [
  ...[...names].map(([why, words]) => [bare(words), why] as const),
  [
    new RegExp(`(?<![\\w$.])Math\\b(?!\\s*\\.\\s*(?:${exactMath.join('|')})\\b)`, 'g'),
    'randomness or inexact mathematics',
  ],
  [/\.\s*(?:localeCompare|toLocale\w+)\b/g, 'a locale'],
  [/\.\s*(?:sort|toSorted)\s*\(\s*\)/g, 'sorting as strings: pass a comparator'],
  [/\bimport\s*\(/g, 'asynchrony'],
  [/\bimport\s*\.\s*meta\b/g, 'I/O'],
];

function isIn(list: readonly string[], path: string): boolean {
  return list.some((entry) => (entry.endsWith('/') ? path.startsWith(entry) : path === entry));
}

/** The banned things that a source uses and is not allowed to. */
export function banViolations({ path, text }: Source): Violation[] {
  if (isIn(mayDoIo, path)) return [];
  const code = codeOf(text);
  const applicable = bans.filter(([, why]) => why !== 'asynchrony' || !isIn(mayAwait, path));
  const used = applicable.flatMap(([pattern, why]) =>
    [...code.matchAll(pattern)].map((match) => ({
      path,
      line: lineOf(text, match.index),
      what: `${match[0].trim()}: ${why}`,
    })),
  );
  const imported = importsOf(text)
    .filter(({ specifier }) => specifier.startsWith('node:'))
    .map(({ specifier, line }) => ({ path, line, what: `${specifier}: I/O` }));
  return [...used, ...imported].sort((a, b) => a.line - b.line);
}
