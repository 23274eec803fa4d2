// What may not be used where a run must be the same every time. docs/determinism.md says why.

import { codeOf, importsOf, lineOf, type Source, type Violation } from './source.ts';

/** The rim: the files and folders that may touch the real world. docs/determinism.md names each, with what it does there. */
export const rim: readonly string[] = [
  'src/check/beginning.ts',
  'src/check/command.ts',
  'src/check/conclude.ts',
  'src/check/custom-property.ts',
  'src/check/failed-commands.ts',
  'src/check/merge.ts',
  'src/check/queue/',
  'src/check/report.ts',
  'src/check/seed-process.ts',
  'src/check/seed-program.ts',
  'src/check/shorten.ts',
  'src/check/stack/check.ts',
  'src/check/stack/command.ts',
  'src/check/stack/deployed.ts',
  'src/check/stack/mended-check.ts',
  'src/check/stack/mending.ts',
  'src/check/stack/play.ts',
  'src/check/stack/settled.ts',
  'src/check/stack/show.ts',
  'src/check/stack/taken.ts',
  'src/check/try.ts',
  'src/check/vary.ts',
  'src/cli.ts',
  'src/lab/command.ts',
  'src/lab/load.ts',
  'src/lab/output.ts',
  'src/lab/plan/from-file.ts',
  'src/lab/plan/link.ts',
  'src/lab/plan/plan-command.ts',
  'src/lab/plan/replay.ts',
  'src/lab/plan/run.ts',
  'src/lab/plan/terminals.ts',
  'src/lab/plan/write.ts',
  'src/lab/script-file.ts',
  'src/lab/session-file.ts',
  'src/lab/shell/console.ts',
  'src/lab/shell/folder.ts',
  'src/lab/shell/history-file.ts',
  'src/lab/shell/own-folder.ts',
  'src/lab/shell/piped-console.ts',
  'src/lab/shell/script-command.ts',
  'src/lab/shell/script.ts',
  'src/lab/shell/shell-loop.ts',
  'src/lab/shell/shell.ts',
  'src/lab/shell/terminal-console.ts',
  'src/lab/watchdog.ts',
  'src/serve/clock.ts',
  'src/serve/lab-client.ts',
  'src/serve/lab-routes.ts',
  'src/serve/pacer.ts',
  'src/serve/page-files.ts',
  'src/serve/play.ts',
  'src/serve/serve.ts',
  'src/serve/server.ts',
  'src/serve/told-run.ts',
  'src/testing.ts',
  'src/web/page/',
  'src/web/worker/followed.ts',
  'src/web/worker/otherwise.ts',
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
