// The determinism rules: what source files may not use (docs/dev/determinism.md).

import { codeOf, importsOf, lineOf, type Source, type Violation } from './source.ts';

/** Files and folders that may use promises, and nothing else that is banned. */
export const mayAwait: readonly string[] = [
  'src/tools/campaign/baseline.ts',
  'src/tools/run/check-test.ts',
  'src/tools/campaign/counterexample.ts',
  'src/tools/run/failed-commands.ts',
  'src/apps/testing/plan-test.ts',
  'src/apps/testing/open-system.ts',
  'src/apps/testing/plan-search.ts',
  'src/apps/serve/swarm-start.ts',
  'src/tools/campaign/random-run.ts',
  'src/tools/campaign/reliability.ts',
  'src/tools/self-test/run-plan.ts',
  'src/tools/campaign/shrink-schedule.ts',
  'src/tools/self-test/shrink.ts',

  'src/tools/campaign/spec.ts',
  'src/tools/self-test/vary.ts',
  'src/apps/client/random-run.ts',
  'src/apps/client/search.ts',
  'src/apps/client/verify.ts',
  'src/tools/export/other-seeds.ts',
  'src/tools/export/outages.ts',
  'src/tools/export/prediction.ts',
  'src/tools/export/script.ts',
  'src/tools/lessons/campaign-program.ts',
  'src/tools/lessons/check.ts',
  'src/tools/lessons/player.ts',
  'src/tools/report/campaign.ts',
  'src/tools/report/rerun.ts',
  'src/tools/report/tolerance.ts',
  'src/tools/report/tolerance-brief.ts',
  'src/tools/run/diagnosis/culprit.ts',
  'src/tools/run/client.ts',
  'src/tools/run/plan-workload.ts',
  'src/tools/run/plan.ts',

  'src/tools/run/session-run.ts',
  'src/tools/run/test.ts',
  'src/tools/run/watched.ts',
  'src/tools/run/workload.ts',
  'src/tools/sweep/sweep.ts',
  'src/lab/session/plan/link.ts',
  'src/lab/shell/async-programs.ts',
  'src/lab/shell/console.ts',
  'src/lab/shell/terminals.ts',
  'src/tools/stack-check/check.ts',
  'src/tools/project/deploy/deploy.ts',
  'src/tools/stack-check/fixes/check-with-fixes.ts',
  'src/tools/stack-check/fixes/find-fixes.ts',
  'src/tools/stack-check/host-paths.ts',
  'src/tools/stack-check/trials/workload.ts',
  'src/tools/stack-check/trials/strategy.ts',
  'src/tools/stack-check/trials/run-trials.ts',
  'src/tools/tolerance/default-properties.ts',
  'src/tools/project/deploy/settle.ts',
  'src/tools/stack-check/show.ts',
  'src/tools/project/workload.ts',
  'src/server.ts',
  'src/apps/testing/assert-scenario.ts',
  'src/apps/testing/holds.ts',
  'src/apps/testing/plan-report.ts',
  'src/apps/testing/plan-subject.ts',
  'src/tools/tolerance/baseline.ts',
  'src/tools/tolerance/prepare.ts',
  'src/tools/tolerance/runs.ts',
  'src/tools/tolerance/search.ts',
  'src/apps/testing/tolerance.ts',
  'src/apps/web/worker/branches.ts',
  'src/apps/web/worker/check.ts',
  'src/apps/web/worker/lesson-run.ts',
  'src/apps/web/worker/playground.ts',
  'src/apps/web/worker/questions.ts',
  'src/apps/web/worker/run.ts',
  'src/apps/web/worker/what-if.ts',
  'src/apps/web/worker/why.ts',
  'src/apps/web/worker/worlds.ts',
];

/** The I/O boundary, which is exempt from all rules. docs/dev/determinism.md says what each entry does. */
export const mayDoIo: readonly string[] = [
  'src/tools/campaign/report.ts',
  'src/tools/campaign/setup.ts',
  'src/cli.ts',
  'src/apps/cli/',
  'src/apps/client/environment.ts',
  'src/apps/client/host-process.ts',
  'src/apps/client/namespaces.ts',
  'src/apps/client/output.ts',
  'src/apps/client/program.ts',
  'src/tools/export/runner.ts',
  'src/tools/io/',
  'src/tools/jobs/',
  'src/tools/run/workload-file.ts',
  'src/apps/serve/client-workload.ts',
  'src/apps/serve/clock.ts',
  'src/apps/serve/guard.ts',
  'src/apps/serve/held-time.ts',
  'src/apps/serve/hijack.ts',
  'src/apps/serve/lab-client.ts',
  'src/apps/serve/lab-routes.ts',
  'src/apps/serve/output.ts',
  'src/apps/serve/pacer.ts',
  'src/apps/serve/page-files.ts',
  'src/apps/serve/run-stream.ts',
  'src/apps/serve/server.ts',
  'src/apps/serve/swarm-server.ts',
  'src/tools/project/load/files.ts',
  'src/tools/project/load/read-project.ts',
  'src/lab/shell/programs/optional-tools.ts',
  'src/lab/shell/shell-loop.ts',
  'src/apps/web/page/',
  'src/apps/web/worker/server-run.ts',
  'src/apps/web/worker/worker.ts',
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
