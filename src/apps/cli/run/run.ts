// `swarmlab run`: checks the flags, and runs a script, a plan, a stack or the scenarios of a file, with one
// seed or many.

import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { asUsageError, inFile, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { chosenSeed } from '../../../lab/session/seed-format.ts';
import { maskedTraceLine } from '../../../tools/io/hiding/trace.ts';
import { print, printError } from '../../../tools/io/output.ts';
import { OutputFile } from '../../../tools/io/output-file.ts';
import { outputKinds } from '../../../tools/io/output-kinds.ts';
import type { CsvRow } from '../../../tools/report/figures.ts';
import type { CheckOptions } from '../../../tools/run/check-test.ts';
import { type CsvWriter, openCsv } from '../csv-file.ts';
import { interruptionText, stopDeferring } from '../ending.ts';
import { type HtmlFile, withHtmlFile } from '../html-file.ts';
import { fileOrIncluded } from '../included.ts';
import { csvRows } from './figures.ts';
import type { RunFlags } from './flags.ts';
import type { ShownRun } from './page.ts';
import { announceSettings, otherRunsOf, programsIn, type Runnable } from './programs.ts';
import { runOnce } from './run-once.ts';

/**
 * @param given absent for the services of `--swarm`
 * @returns the exit code: that of a script; with `--seeds`, 1 if any seed failed
 */
export function runCommand(given: string | undefined, flags: RunFlags): Promise<number> {
  return withHtmlFile(flags, ['run', given ?? ''], async (html) => {
    checkFlags(flags);
    const writeCsv = openCsv(flags.csv);
    const path = given && fileOrIncluded(given);
    const file = path ?? flags.swarm ?? '';
    await announceSettings(path, flags, otherRunsOf(flags));
    const programs = await programsIn(path, flags).catch(rethrowIn(file));
    if (flags.plan !== undefined && programs.length > 1)
      throw new ScenarioFailure(
        `--plan: ${file} has ${programs.length} scenarios, but a plan records one: use a file that exports only one`,
      );
    if (flags.seeds !== undefined) {
      const { runSeeds } = await import('./seeds.ts');
      return await runSeeds(file, programs, flags.seeds, flags, html, writeCsv).catch(rethrowIn(file));
    }

    const runAll = (): Promise<number> =>
      withTrace(flags.trace, (trace) => runEach(file, programs, flags, trace, html, writeCsv));
    if (flags.export === undefined) return await runAll();
    const { withExport } = await import('./export.ts');
    return await withExport({ file, out: flags.export }, programs[0], flags, runAll);
  });
}

export function checkFlags({
  property = [],
  faults = 'none',
  allowUnsafe,
  export: exportPath,
}: RunFlags): void {
  for (const text of property) asUsageError(() => checkProperty('--property', text));
  asUsageError(() => parseSchedule('--faults', faults));
  if (allowUnsafe && exportPath === undefined) throw new UsageError('--allow-unsafe needs --export');
}

/** @returns the exit code of the first program that fails */
async function runEach(
  file: string,
  programs: readonly Runnable[],
  flags: RunFlags,
  options: CheckOptions,
  html: HtmlFile | undefined,
  writeCsv: CsvWriter | undefined,
): Promise<number> {
  const shown: ShownRun[] = [];
  const rows: CsvRow[] = [];
  let exitCode: number = exitCodes.passed;
  for (const [i, program] of programs.entries()) {
    if (i > 0 && !(await stopDeferring())) {
      printError(`${file}: ${interruptionText(`${i} of ${programs.length} scenarios`)}`);
      exitCode ||= exitCodes.failed;
      break;
    }
    if (i > 0 && !flags.json && !flags.quiet) print('');
    const seed = chosenSeed(flags.seed, program.seed);
    const code = await runOnce(
      { file, program, seed, name: seed },
      flags,
      options,
      (judgement) => rows.push(...csvRows(programs, judgement)),
      html && ((run) => shown.push(run)),
    ).catch(rethrowIn(file));
    exitCode ||= code;
  }
  await writeCsv?.(rows);
  const [first, ...others] = shown;
  if (first !== undefined) html?.write(await (await import('./page.ts')).runPage([first, ...others], flags));
  return exitCode;
}

/** Adds the name of the file to an error. */
function rethrowIn(file: string): (error: unknown) => never {
  return (error) => {
    throw inFile(file, error);
  };
}

/** @throws ScenarioFailure if the trace file cannot be opened */
async function withTrace(
  path: string | undefined,
  run: (options: Pick<CheckOptions, 'trace'>) => Promise<number>,
): Promise<number> {
  if (path === undefined) return await run({});
  return await new OutputFile('--trace', path, outputKinds.trace).writeLines((trace) =>
    run({ trace: (line) => trace(maskedTraceLine(line)) }),
  );
}
