// `swarmlab run`: runs a script, a plan, a stack or the scenarios of a file, with one seed or many. Stdout belongs
// to the commands of a script or plan, so its outcome goes to stderr. A scenario has its story and outcome there.

import process from 'node:process';
import { exitCodes } from '../../../lab/base/exit-codes.ts';
import { asUsageError, inFile, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { formatTime } from '../../../lab/base/time.ts';
import { wrapped } from '../../../lab/base/wrap.ts';
import { explain } from '../../../lab/explain/explain.ts';
import { explanationText } from '../../../lab/explain/text.ts';
import { typedCommands } from '../../../lab/explain/typed-commands.ts';
import type { StoryLine } from '../../../lab/observe/story/story.ts';
import { storyFormatter } from '../../../lab/observe/story/story-text.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import type { Session } from '../../../lab/session/session.ts';
import { limitHeapGrowth } from '../../../tools/io/heap-growth.ts';
import { outcomeText, painter, print, printError, StreamWriter } from '../../../tools/io/output.ts';
import { OutputFile } from '../../../tools/io/output-file.ts';
import { outputKinds } from '../../../tools/io/output-kinds.ts';
import { startProgress } from '../../../tools/io/run-progress.ts';
import { messageOf } from '../../../tools/io/session-file.ts';
import { caveatLines } from '../../../tools/report/caveat-content.ts';
import type { CheckOptions } from '../../../tools/run/check-test.ts';
import { withCaveatCount } from '../../../tools/sweep/caveat-text.ts';
import { type Caveat, caveatsMember } from '../../../tools/sweep/caveats.ts';
import { reportingFailure } from '../report-failure.ts';
import { failureReport } from './brief.ts';
import type { RunFlags } from './flags.ts';
import { judgeRuns, outageNotes, type RunRequest, remarksOn, resultJson, runProgram } from './program.ts';
import { type Program, programsIn } from './programs.ts';
import { runSeeds } from './seeds.ts';

/**
 * @param path absent for the services of `--swarm`
 * @returns the exit code: that of a script; with `--seeds`, 1 if any seed failed
 */
export function runCommand(path: string | undefined, flags: RunFlags): Promise<number> {
  const file = path ?? flags.swarm ?? '';
  const naming = (error: unknown): never => {
    throw inFile(file, error);
  };
  return reportingFailure(async () => {
    const { property = [], faults = 'none', seeds, plan, trace, json, quiet } = flags;
    for (const text of property) asUsageError(() => checkProperty('--property', text));
    asUsageError(() => parseSchedule('--faults', faults));
    if (flags.allowUnsafe && flags.export === undefined)
      throw new UsageError('--allow-unsafe needs --export');
    const programs = await programsIn(path, flags).catch(naming);
    if (plan !== undefined && programs.length > 1)
      throw new ScenarioFailure(
        `--plan: ${file} has ${programs.length} scenarios, but a plan records one: use a file that exports only one`,
      );
    if (seeds !== undefined) return await runSeeds(file, programs, seeds, flags).catch(naming);
    const runAll = (): Promise<number> =>
      withTrace(trace, async (options) => {
        let exitCode: number = exitCodes.passed;
        for (const [i, program] of programs.entries()) {
          if (i > 0 && !json && !quiet) print('');
          const seed = flags.seed ?? program.seed ?? '1';
          const code = await runOnce({ file, program, seed, name: seed }, flags, options).catch(naming);
          exitCode ||= code;
        }
        return exitCode;
      });
    if (flags.export === undefined) return await runAll();
    const { withExport } = await import('./export.ts');
    return await withExport({ file, out: flags.export }, programs[0], flags, runAll);
  });
}

/** @throws ScenarioFailure if the trace file cannot be opened */
async function withTrace(
  path: string | undefined,
  run: (options: Pick<CheckOptions, 'trace'>) => Promise<number>,
): Promise<number> {
  if (path === undefined) return await run({});
  return await new OutputFile('--trace', path, outputKinds.trace).writeLines((trace) => run({ trace }));
}

/** @returns the exit code */
async function runOnce(request: RunRequest, flags: RunFlags, options: CheckOptions): Promise<number> {
  const { file, program, name } = request;
  const { json, quiet } = flags;
  const isScenario = program.title !== undefined;
  const hasStory = isScenario && !json && !quiet;
  if (hasStory) print(painter(process.stdout)('bold', program.title));
  const writer = new StreamWriter();
  const progress = startProgress();
  const start = performance.now();
  const { outcome, checked } = await runProgram(request, flags, {
    ...options,
    ...outputOf(program, flags, writer),
    onStart: (world) => {
      limitHeapGrowth(world);
      progress?.watch(world);
    },
  }).finally(() => progress?.end());
  const wall = performance.now() - start;
  const judgement = await judgeRuns({ file, guesses: program.guesses }, [name], [outcome], flags);
  const { caveats } = judgement;
  const [gap] = judgement.problems;
  const result =
    gap !== undefined && outcome.result.passed
      ? { ...outcome.result, exitCode: exitCodes.failed, passed: false, failure: gap.message }
      : outcome.result;
  const report = checked && !json && !quiet ? await failureReport(request, checked, flags) : undefined;
  const printRemarks = (): void => {
    for (const line of outcome.problems)
      printError(painter(process.stderr)(isScenario ? 'red' : undefined, line));
    if (report !== undefined) printError(`\n${report}\n`);
    const { passed } = outcome.result;
    const lines = [
      passed ? outageNotes(outcome) : [],
      caveatLines(report === undefined || flags.verbose ? caveats : caveats.filter(mayCauseFailure)),
      passed ? remarksOn(judgement) : [],
    ];
    for (const line of lines.flat()) printError(line);
    if (flags.seed !== undefined && flags.seed !== result.seed)
      printError(`warning: ${program.name} sets its own seed, so --seed is ignored`);
  };
  const headline = (stream: NodeJS.WriteStream): string =>
    withCaveatCount(outcomeText(program.name, result, wall, painter(stream)), caveats);
  writer.endLine();
  if (hasStory) print('');
  if (!isScenario) printRemarks();
  if (json)
    print(
      JSON.stringify({
        ...resultJson(file, program, result),
        ...caveatsMember(caveats),
        wallMilliseconds: Math.round(wall),
      }),
    );
  else if (isScenario) print(headline(process.stdout));
  else printError(headline(process.stderr));
  if (isScenario) printRemarks();
  if (checked === undefined) return result.exitCode;
  const { session, plan } = checked.run;
  const isExplained = printExplanation(session, program, flags);
  if (flags.plan !== undefined) {
    // Exporting a script needs the bash parser, which is slow to load.
    const { writePlan } = await import('../../../tools/io/write-plan.ts');
    const recorded = plan() ?? session.plan;
    writePlan(flags.plan, program.recorded?.(recorded) ?? recorded);
  }
  return result.exitCode || (isExplained ? exitCodes.passed : exitCodes.failed);
}

function mayCauseFailure({ kind, id }: Caveat): boolean {
  return kind === 'not simulated' || id === 'startup-time';
}

/** What is printed while a program runs. */
function outputOf({ title }: Program, { json, quiet }: RunFlags, { out, err }: StreamWriter): CheckOptions {
  if (title === undefined) {
    if (quiet || json) return { err };
    const onSession = (session: Session): void => {
      session.faults.onLine = (line) => out(`${formatTime(session.swarm.world.now)}  fault: ${line}\n`);
    };
    return { out, err, onSession };
  }
  if (quiet) return { hasStory: false };
  const lineText = storyFormatter(painter(process.stdout));
  // A pipe has no width, and some terminals do not report theirs.
  const columns = process.stdout.columns || Number.POSITIVE_INFINITY;
  return {
    onLine: (line: StoryLine) => print(json ? JSON.stringify(line) : wrapped(lineText(line), columns)),
  };
}

/** @returns false if the subject does not exist, or if the run crashed and so cannot be replayed */
function printExplanation(
  { swarm, story }: Session,
  { title }: Program,
  { explain: subject, json }: RunFlags,
): boolean {
  if (subject === undefined) return true;
  try {
    const explanation = explain(swarm.world, subject, title === undefined ? typedCommands(story) : undefined);
    print(json ? JSON.stringify({ explanation }) : `\n${explanationText(explanation)}`);
    return true;
  } catch (error) {
    printError(`--explain ${subject}: ${messageOf(error)}`);
    return false;
  }
}
