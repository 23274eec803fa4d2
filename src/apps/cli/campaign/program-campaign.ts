// `swarmlab campaign SETUP -- COMMAND`: tests a real program, which runs on this computer and talks to the
// simulated Docker Engine API. The program runs once for each fault at each of its requests.

import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { asUsageError, UsageError } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { count } from '../../../lab/base/wording.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { outcomeLine } from '../../../tools/campaign/json-lines.ts';
import { unlessAbandoned } from '../../../tools/io/abandon.ts';
import { suiteText } from '../../../tools/io/junit.ts';
import { print, printError } from '../../../tools/io/output.ts';
import type { Assumption } from '../../../tools/project/assumptions.ts';
import type { StackOptions } from '../../../tools/project/load/files.ts';
import { openSource, readSource } from '../../../tools/project/source.ts';
import { EarlyLines } from '../../../tools/report/early-lines.ts';
import { reportText } from '../../../tools/report/text.ts';
import type { ClientOptions, HostProgram } from '../../../tools/run/client.ts';
import { workloadFlags } from '../../../tools/run/command-line.ts';
import { caveatsMember, caveatsOf } from '../../../tools/sweep/caveats.ts';
import { type Review, reviewed } from '../../../tools/sweep/review.ts';
import type { ClientOutcome } from '../../client/findings.ts';
import { checkProgram } from '../../client/options.ts';
import { programWorkload } from '../../client/program.ts';
import { clientReport } from '../../client/report.ts';
import { ClientSearch, type SearchResult } from '../../client/search.ts';
import { caveatOptionsOf } from '../caveat-flags.ts';
import { deferSignals } from '../ending.ts';
import { withJunit } from '../junit-file.ts';
import { reportingFailure } from '../report-failure.ts';
import { runSweep } from '../run-sweep.ts';
import { textOptionsOf } from '../text-options.ts';
import { type CampaignFlags, campaignOptionsOf } from './flags.ts';

export interface ProgramFlags
  extends Omit<CampaignFlags, 'seeds'>,
    StackOptions,
    Omit<HostProgram, 'command'>,
    ClientOptions {
  /** Undefined unless the user has given `--seeds`. */
  readonly seeds: readonly string[] | undefined;
  readonly faults?: string | undefined;
}

/**
 * @param file the setup; absent for the services of `--swarm`
 * @returns the exit code
 */
export function programCampaign(
  file: string | undefined,
  command: readonly string[],
  flags: ProgramFlags,
): Promise<number> {
  return reportingFailure(() =>
    withJunit(flags.junit, async (junitFile) => {
      const stop = deferSignals();
      const start = performance.now();
      const { search, guesses } = await prepare(file, { ...flags, command }, stop);
      const options = await caveatOptionsOf(file, flags);
      const found = await runAll(search, flags);
      // Do not apply `--strict` to the result, because each run has applied it already.
      const result = reviewed(found, caveatsOf(found, guesses), { ...options, strict: false });
      const replayOf = (outcome: ClientOutcome): string => replayLine(file, command, flags, outcome);
      junitFile?.write(junitText(result, replayOf));
      const replays: string[] = [];
      for (const finding of flags.json === true ? [] : result.findings) {
        const isOnlyRun = result.outcomes.length === 1 || stop.aborted;
        const isUnsure = !isOnlyRun && (await unlessAbandoned(search.isFlaky(finding)));
        const remark = isUnsure && !stop.aborted ? unreliable : '';
        replays.push(remark + replayOf(finding.outcome));
      }
      const report = clientReport(command.join(' '), result, replays, '--verbose');
      if (flags.json === true) print(summaryLine(result, performance.now() - start));
      else print(reportText(report, textOptionsOf(process.stdout, flags)));
      for (const line of [...result.warnings, ...result.problems.map(({ message }) => message)])
        printError(line);
      return result.verdict === 'held' ? exitCodes.passed : exitCodes.failed;
    }),
  );
}

const unreliable =
  '# It did not fail in this way a second time, so it depends on timing, or on what an earlier run left behind.\n';

/** @throws ScenarioFailure for a flag or a file with which nothing would be tested */
async function prepare(
  file: string | undefined,
  given: ProgramFlags & HostProgram,
  signal: AbortSignal,
): Promise<{ readonly search: ClientSearch; readonly guesses: readonly Assumption[] | undefined }> {
  const { strict = false, seeds, queue } = given;
  if (queue !== undefined)
    throw new UsageError(
      'the workers of a queue never start a program: use --processes for several runs at once',
    );
  const unsupported = (['set', 'vary', 'shard', 'for', 'html', 'playground', 'regressions'] as const).find(
    (key) => given[key] !== undefined,
  );
  if (unsupported !== undefined)
    throw new UsageError(`--${unsupported} is not available for a program: remove it`);
  asUsageError(() =>
    checkProgram(given, given, (key) => (key === 'command' ? 'the command after --' : flagOf(key))),
  );
  const { properties: property, faults, invariants } = campaignOptionsOf(given);
  const { faults: text } = given;
  const schedule = text === undefined ? undefined : asUsageError(() => parseSchedule('--faults', text));
  const { spec, files } = readSource(file, given, { isRedeployed: true, ignoresCommands: true });
  const { subject, deployments } = openSource(spec, files, true);
  const { workload: setup, properties } = subject(property);
  const guesses = deployments?.guesses();
  const workload = programWorkload(setup, given, given, signal);
  const test = {
    subject: { workload, properties, invariants, strict, needsProperty: true, scope: faults },
    seed: seeds?.[0] ?? '1',
    faults,
    isPaced: true,
  };
  const search =
    schedule === undefined
      ? ClientSearch.atEveryRequest(test, seeds)
      : ClientSearch.underSchedule(test, schedule, seeds ?? ['1']);
  return { search: await search, guesses };
}

function flagOf(key: string): string {
  return `--${key.replace(/[A-Z]/g, (letter) => `-${letter.toLowerCase()}`)}`;
}

/** Makes all runs. They mostly wait for the wall clock, so `--processes` runs several at once in this process. */
async function runAll(
  search: ClientSearch,
  { processes = 1, json, faults, bail = false }: ProgramFlags,
): Promise<SearchResult> {
  const { length: total } = search.runs();
  if (total > 1 && faults === undefined && json !== true)
    printError(
      `The run without faults has passed. ${count(total - 1, 'run')} to go, ${processes} at a time (--processes).`,
    );
  const onOutcome = (outcome: ClientOutcome) => {
    // A program can fail in several ways, so the search decides which failures are new.
    const isNew = outcome.broken !== undefined && search.isNewFailure(outcome);
    const message = isNew ? new EarlyLines().of(outcome, outcome.seed, outcome.schedule) : undefined;
    if (json !== true) return { message };
    print(outcomeLine(outcome));
    return { progress: false, message } as const;
  };
  const { outcomes, hasBailed, problems } = await runSweep(search, {
    processes,
    bail,
    size: () => total,
    onOutcome,
  });
  const left = hasBailed ? total - outcomes.length : 0;
  const notTried = `not tried: ${count(left, 'run')}, because --bail stopped at the first failed run`;
  return search.result(
    outcomes,
    problems.concat(left > 0 ? notTried : []).map((message) => ({ subject: 'the runs', message })),
  );
}

function replayLine(
  file: string | undefined,
  command: readonly string[],
  flags: ProgramFlags,
  { seed, schedule }: ClientOutcome,
): string {
  const repeated = ['onSuccess', 'verify'] as const;
  const single = ['machine', 'speed', 'timeout', 'duration', 'allowExit'] as const;
  return [
    ...['swarmlab', 'campaign', ...(file === undefined ? [] : [file])],
    ...workloadFlags(flags),
    ...repeated.flatMap((key) => (flags[key] ?? []).flatMap((value) => [flagOf(key), value])),
    ...single.flatMap((key) => (flags[key] === undefined ? [] : [flagOf(key), String(flags[key])])),
    ...(['restart', 'rerun', 'confine', 'invariants', 'strict'] as const)
      .filter((key) => flags[key] === true)
      .map(flagOf),
    ...(seed === '1' ? [] : ['--seeds', seed]),
    // Prefer the user's `--faults`, because the run's own schedule omits the faults that the run never reached.
    ...['--faults', flags.faults ?? schedule, '--', ...command],
  ]
    .map(quoted)
    .join(' ');
}

function junitText(
  { outcomes, problems }: SearchResult,
  replayOf: (outcome: ClientOutcome) => string,
): string {
  return suiteText([
    ...outcomes.map((outcome) => {
      const { run: name, broken, output = [] } = outcome;
      if (broken === undefined) return { name };
      const lines = [`${broken.property}: ${broken.found}`, ...output, `Run it again: ${replayOf(outcome)}`];
      return { name, failure: lines.join('\n') };
    }),
    ...problems.map(({ subject, message }) => ({ name: subject, failure: message })),
  ]);
}

/** @param wall wall-clock time, milliseconds */
function summaryLine(result: SearchResult & Review, wall: number): string {
  const { verdict, outcomes, failed, requests, faults, properties, notes, problems, caveats } = result;
  return JSON.stringify({
    runs: outcomes.length,
    passed: outcomes.length - failed.length,
    failed: failed.map(({ run }) => run),
    verdict,
    requests,
    faults,
    properties,
    notTested: [...problems, ...notes].map(({ message }) => message),
    ...caveatsMember(caveats),
    wallMilliseconds: Math.round(wall),
  });
}
