// `swarmlab run --export`: writes the test as a script for a real swarm.

import { asUsageError, ScenarioFailure, UsageError } from '../../../lab/base/failure.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { parseSchedule } from '../../../lab/session/faults/schedule.ts';
import { exportTest } from '../../../tools/export/script.ts';
import { printError } from '../../../tools/io/output.ts';
import { OutputFile } from '../../../tools/io/output-file.ts';
import { outputKinds } from '../../../tools/io/output-kinds.ts';
import type { RunFlags } from './flags.ts';
import type { Runnable } from './programs.ts';

const otherSeeds = 9;

/**
 * Makes the script before `run`, so that a refusal comes at once, and writes it afterwards.
 * @returns the exit code of `run`
 */
export async function withExport(
  { file, out }: { readonly file: string; readonly out: string },
  program: Runnable | undefined,
  { seed = '1', faults, repair = true, allowUnsafe = false }: RunFlags,
  run: () => Promise<number>,
): Promise<number> {
  if (program?.guesses && !program.source)
    throw new UsageError(
      '--export takes stack files or a script, and not both or a running swarm: export one of them',
    );
  if (program?.source === undefined)
    throw new UsageError(`--export takes a bash script or a stack file, and ${file} is neither`);
  const script = asUsageError(() => new OutputFile('--export', out, outputKinds.export));
  const { name, source } = program;
  const schedule = faults === undefined ? undefined : parseSchedule('--faults', faults);
  const request = {
    name,
    source,
    test: { ...program.test(), seed },
    schedule,
    skipsRepair: !repair,
    otherSeeds,
    allowsUnsafe: allowUnsafe,
  };
  const { text, notes, doubts, unsafeLines, predictions } = await exportTest(request).catch(
    (error: unknown) => {
      throw error instanceof ScenarioFailure ? new UsageError(`--export: ${file}: ${error.message}`) : error;
    },
  );
  const exitCode = await run();
  script.write(text);
  printError(`\nWrote ${out}. Not carried over:`);
  for (const note of notes) printError(`  - ${note}`);
  for (const prediction of predictions) printError(`Prediction: ${prediction}`);
  for (const line of unsafeLines) printError(`warning: not known to be safe: ${line}`);
  for (const doubt of doubts) printError(`warning: ${doubt}`);
  printError(`To see what it would do to your swarm: bash ${quoted(out)} SWARM_FILE`);
  return exitCode;
}
