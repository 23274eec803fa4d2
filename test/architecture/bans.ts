// The determinism rules: what source files may not use (docs/dev/determinism.md).

import { codeOf, importsOf, lineOf, type Source, type Violation } from './source.ts';

/** Files and folders that may use promises, and nothing else that is banned. */
export const mayAwait: readonly string[] = [
  'src/tools/campaign/baseline.ts',
  'src/tools/run/check-test.ts',
  'src/tools/campaign/counterexample.ts',
  'src/tools/run/failed-commands.ts',
  'src/apps/testing/plan-test.ts',
  'src/apps/testing/plan-run.ts',
  'src/apps/testing/shrink.ts',
  'src/apps/testing/regressions.ts',
  'src/apps/testing/error-text.ts',
  'src/tools/report/html/failure-page.ts',
  'src/tools/campaign/report/plan-text.ts',
  'src/apps/testing/open-system.ts',
  'src/apps/testing/awaited.ts',
  'src/apps/testing/plan-search.ts',
  'src/apps/serve/swarm-start.ts',
  'src/tools/search/cases/workload.ts',
  'src/tools/search/random/run.ts',
  'src/tools/search/harmful-sides.ts',
  'src/tools/search/observe.ts',
  'src/tools/search/plan.ts',
  'src/tools/search/runner.ts',
  'src/tools/search/search.ts',
  'src/tools/campaign/strategy.ts',
  'src/tools/tolerance/further-seeds.ts',
  'src/apps/testing/systems.ts',
  'src/tools/campaign/reliability.ts',
  'src/tools/campaign/odds.ts',
  'src/tools/diagnosis/outage.ts',
  'src/tools/diagnosis/races.ts',
  'src/tools/self-test/run-plan.ts',
  'src/tools/campaign/shrink-schedule.ts',
  'src/tools/self-test/shrink.ts',

  'src/tools/campaign/spec.ts',
  'src/tools/self-test/vary.ts',
  'src/tools/self-test/strategy.ts',
  'src/apps/client/random-run.ts',
  'src/apps/client/search.ts',
  'src/apps/client/verify.ts',
  'src/tools/export/other-seeds.ts',
  'src/tools/export/outages.ts',
  'src/tools/export/prediction.ts',
  'src/tools/export/script.ts',
  'src/tools/lessons/campaign-program.ts',
  'src/tools/lessons/check.ts',
  'src/tools/lessons/replay-host.ts',
  'src/tools/lessons/student.ts',
  'src/tools/stack-check/grid/staged-plan.ts',
  'src/tools/stack-check/sample-data.ts',
  'src/apps/web/worker/lesson-record.ts',
  'src/tools/lessons/playthrough.ts',
  'src/tools/lessons/player.ts',
  'src/tools/lessons/autoplay.ts',
  'src/tools/lessons/grader.ts',
  'src/tools/lessons/trials.ts',
  'src/tools/campaign/report/html.ts',
  'src/tools/report/rerun.ts',
  'src/tools/report/html/rerun-chart.ts',
  'src/tools/report/html/report.ts',
  'src/tools/tolerance/report/html.ts',
  'src/tools/tolerance/report/diagnosis.ts',
  'src/tools/diagnosis/culprit.ts',
  'src/tools/diagnosis/diagnose.ts',
  'src/tools/diagnosis/find-fix.ts',
  'src/tools/diagnosis/attempts.ts',
  'src/tools/diagnosis/user-test.ts',
  'src/tools/campaign/user-test.ts',
  'src/tools/tolerance/user-test.ts',
  'src/apps/testing/user-test.ts',
  'src/tools/run/client.ts',
  'src/tools/run/optional-step.ts',
  'src/tools/run/write-plan.ts',
  'src/tools/run/hidden-recording.ts',
  'src/tools/run/plan-workload.ts',
  'src/tools/run/plan.ts',

  'src/tools/run/test.ts',
  'src/tools/run/scenario-file.ts',
  'src/tools/run/workload.ts',
  'src/tools/sweep/sweep.ts',
  'src/lab/session/plan/link.ts',
  'src/lab/shell/async-programs.ts',
  'src/lab/shell/console.ts',
  'src/lab/shell/terminals.ts',
  'src/tools/stack-check/check.ts',
  'src/tools/project/deploy/deploy.ts',
  'src/tools/stack-check/remedies/check-with-fixes.ts',
  'src/tools/stack-check/remedies/find-fixes.ts',
  'src/tools/stack-check/host-paths.ts',
  'src/tools/stack-check/trials/workload.ts',
  'src/tools/stack-check/trials/strategy.ts',
  'src/tools/stack-check/trials/run-trials.ts',
  'src/tools/stack-check/show.ts',
  'src/tools/project/workload.ts',
  'src/server.ts',
  'src/apps/testing/assert-scenario.ts',
  'src/apps/testing/holds.ts',
  'src/apps/testing/plan-report.ts',
  'src/apps/testing/plan-subject.ts',
  'src/tools/tolerance/baseline.ts',
  'src/tools/tolerance/prepare.ts',
  'src/tools/tolerance/reopen.ts',
  'src/tools/tolerance/runs.ts',
  'src/tools/tolerance/search.ts',
  'src/apps/testing/tolerance.ts',
  'src/apps/web/one-file/format.ts',
  'src/apps/web/one-file/link-modules.ts',
  'src/apps/web/worker/branches.ts',
  'src/apps/web/worker/check.ts',
  'src/apps/web/worker/comparison.ts',
  'src/apps/web/worker/lesson-run.ts',
  'src/apps/web/worker/lessons.ts',
  'src/apps/web/worker/playground.ts',
  'src/apps/web/worker/questions.ts',
  'src/apps/web/worker/run.ts',
  'src/apps/web/worker/steps.ts',
  'src/apps/web/worker/typing.ts',
  'src/apps/web/worker/what-if.ts',
  'src/apps/web/worker/why.ts',
  'src/apps/web/worker/worlds.ts',
];

/** The I/O boundary, which is exempt from all rules. No entry decides what happens in a world. */
export const mayDoIo: readonly string[] = [
  'src/tools/campaign/regressions.ts', // keeps counterexamples in a file
  'src/apps/testing/progress.ts', // tells how long a test has run
  'src/tools/campaign/setup.ts', // hashes the files of a campaign
  'src/cli.ts', // passes on the command line
  'src/apps/cli/', // the commands: streams, signals, the wall clock
  'src/apps/client/environment.ts', // writes the Docker configuration of a user's program
  'src/apps/client/host-process.ts', // starts and ends that program
  'src/apps/client/namespaces.ts', // creates the namespaces that confine it
  'src/apps/client/output.ts', // removes terminal codes from its output
  'src/apps/client/program.ts', // gives it its limits in real time
  'src/tools/export/runner.ts', // reads the bash files that every exported script contains
  'src/tools/io/', // files and terminals
  'src/tools/jobs/', // starts worker processes, and talks to Redis
  'src/tools/run/workload-file.ts', // reads the file of a workload
  'src/apps/serve/client-workload.ts', // calls a user's client, and limits the real time that it takes
  'src/apps/serve/clock.ts', // gives paced virtual time the dates of the wall clock
  'src/apps/serve/guard.ts', // knows which connections cannot come from a browser
  'src/apps/serve/manual-time.ts', // lets virtual time pass for requests, between turns of the event loop
  'src/apps/serve/hijack.ts', // connects the socket of an exec or attach to a container
  'src/apps/serve/lab-client.ts', // sends a `lab` command line to a server
  'src/apps/serve/lab-routes.ts', // serves the routes under `/lab`
  'src/apps/serve/output.ts', // cuts off a reader that has stalled
  'src/apps/serve/pacer.ts', // makes virtual time follow the wall clock
  'src/apps/serve/page-files.ts', // reads the files of the playground
  'src/apps/serve/run-stream.ts', // streams the inputs of a run to a page
  'src/apps/serve/server.ts', // owns the sockets
  'src/apps/serve/swarm-server.ts', // opens and closes the ports of a swarm
  'src/tools/project/load/files.ts', // gives the loader the disk and the user's variables
  'src/tools/project/load/read-project.ts', // reads a project, and prints which stacks it has found
  'src/lab/shell/shell-loop.ts', // paces the interactive shell by the wall clock
  'src/apps/web/page/', // the user interface
  'src/apps/web/worker/scenario-files.ts', // has the bundler read the included scenarios
  'src/apps/web/worker/server-run.ts', // receives the run of a server
  'src/apps/web/worker/worker.ts', // receives the messages of the page, and owns the clock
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
