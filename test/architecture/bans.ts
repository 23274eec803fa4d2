// What may not be used where a run must be the same every time. docs/determinism.md says why.

import { codeOf, importsOf, lineOf, type Source, type Violation } from './source.ts';

/** The rim: the files and folders that may touch the real world. docs/determinism.md names each, with what it does there. */
export const rim: readonly string[] = [
  'src/campaign/setup.ts',
  'src/cli/check.ts',
  'src/campaign/summary.ts',
  'src/campaign/custom-property.ts',
  'src/campaign/failed-commands.ts',
  'src/cli/merge.ts',
  'src/campaign/queue/',
  'src/campaign/report.ts',
  'src/campaign/seed-process.ts',
  'src/campaign/seed-program.ts',
  'src/campaign/shrink.ts',
  'src/stack-check/check.ts',
  'src/cli/check-stack.ts',
  'src/stack-check/deploy.ts',
  'src/stack-check/check-with-fixes.ts',
  'src/stack-check/find-fixes.ts',
  'src/stack-check/run-trial.ts',
  'src/stack-check/settle.ts',
  'src/stack-check/show.ts',
  'src/stack-check/running-services.ts',
  'src/campaign/run-plan.ts',
  'src/campaign/vary.ts',
  'src/cli.ts',
  'src/cli/run-scenario.ts',
  'src/io/load-scenario.ts',
  'src/io/output.ts',
  'src/run/record-file.ts',
  'src/session/plan/link.ts',
  'src/cli/run-plan.ts',
  'src/run/plan-file.ts',
  'src/run/plan.ts',
  'src/shell/terminals.ts',
  'src/io/write-plan.ts',
  'src/io/file-kind.ts',
  'src/io/session-file.ts',
  'src/shell/console.ts',
  'src/io/folder.ts',
  'src/io/history-file.ts',
  'src/io/save-folder.ts',
  'src/io/piped-console.ts',
  'src/cli/run-script.ts',
  'src/run/script.ts',
  'src/shell/shell-loop.ts',
  'src/cli/shell.ts',
  'src/io/terminal-console.ts',
  'src/io/watchdog.ts',
  'src/serve/clock.ts',
  'src/serve/lab-client.ts',
  'src/serve/lab-routes.ts',
  'src/serve/pacer.ts',
  'src/serve/page-files.ts',
  'src/cli/play.ts',
  'src/cli/serve.ts',
  'src/serve/server.ts',
  'src/serve/run-stream.ts',
  'src/testing.ts',
  'src/web/page/',
  'src/web/worker/server-run.ts',
  'src/web/worker/what-if.ts',
  'src/web/worker/playground.ts',
  'src/web/worker/run.ts',
  'src/web/worker/why.ts',
  'src/web/worker/worker.ts',
  'src/web/worker/worlds.ts',
];

/** Global names by what is wrong with them. */
const names: ReadonlyMap<string, readonly string[]> = new Map([
  ['a clock', ['Date', 'performance', 'Temporal']],
  ['randomness', ['crypto']],
  ['a timer', ['setTimeout', 'setInterval', 'setImmediate', 'queueMicrotask', 'requestAnimationFrame']],
  ['asynchrony', ['Promise', 'async', 'await']],
  ['the outside', ['process', 'console', 'globalThis', 'fetch', 'require', 'eval', 'structuredClone']],
  ['a locale', ['Intl']],
  ['the garbage collector', ['WeakRef', 'FinalizationRegistry']],
]);

/** Rounded the same by every engine. */
const exactMath = ['abs', 'ceil', 'clz32', 'floor', 'fround', 'imul', 'max', 'min', 'round', 'sign', 'trunc'];

/** A name as itself: neither the property of something, nor a key; a key's colon is told from that of a choice. */
function bare(words: readonly string[]): RegExp {
  const word = `(?<![\\w$#])(?<!(?<!\\.\\.)\\.)(?:${words.join('|')})(?![\\w$])`;
  return new RegExp(`${word}(?!\\s*\\??\\s*:)|(?<=\\?\\s*)${word}`, 'g');
}

const bans: readonly (readonly [pattern: RegExp, why: string])[] = [
  ...[...names].map(([why, words]) => [bare(words), why] as const),
  [
    new RegExp(`(?<![\\w$.])Math\\b(?!\\s*\\.\\s*(?:${exactMath.join('|')})\\b)`, 'g'),
    'randomness or inexact mathematics',
  ],
  [/\.\s*(?:localeCompare|toLocale\w+)\b/g, 'a locale'],
  [/\.\s*(?:sort|toSorted)\s*\(\s*\)/g, 'an order by text: give a comparator'],
  [/\bimport\s*\(/g, 'asynchrony'],
  [/\bimport\s*\.\s*meta\b/g, 'the outside'],
];

export function isRim(path: string): boolean {
  return rim.some((each) => (each.endsWith('/') ? path.startsWith(each) : path === each));
}

/** What a source that is not of the rim uses and may not. */
export function banViolations({ path, text }: Source): Violation[] {
  const code = codeOf(text);
  const used = bans.flatMap(([pattern, why]) =>
    [...code.matchAll(pattern)].map((match) => ({
      path,
      line: lineOf(text, match.index),
      what: `${match[0].trim()}: ${why}`,
    })),
  );
  const imported = importsOf(text)
    .filter(({ specifier }) => specifier.startsWith('node:'))
    .map(({ specifier, line }) => ({ path, line, what: `${specifier}: the outside` }));
  return [...used, ...imported].sort((a, b) => a.line - b.line);
}
