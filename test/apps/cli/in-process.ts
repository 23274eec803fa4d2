// Runs a command line of `swarmlab` in this process, where the simulator is already compiled. A new process takes
// longer. A terminal, signals and `--processes` need one: see `test/support/built.ts`.

import process from 'node:process';
import { Readable } from 'node:stream';
import { type ReportStep, withSteps } from '../../support/report-steps.ts';
import { captured } from './captured.ts';

const entry = new URL('../../../src/apps/cli/program.ts', import.meta.url);
let runs = 0;

/** @param kept the costly steps of a report that the tests are about */
export function inProcessWith(...kept: readonly ReportStep[]) {
  return (args: readonly string[], folder = process.cwd(), input = '') => run(args, folder, input, kept);
}

export const inProcess = inProcessWith();

async function run(args: readonly string[], folder: string, input: string, kept: readonly ReportStep[]) {
  const [argv, cwd] = [process.argv, process.cwd()];
  const stdin = Object.getOwnPropertyDescriptor(process, 'stdin') ?? {};
  Object.defineProperty(process, 'stdin', { value: Readable.from([input]), configurable: true });
  // The thread that receives Ctrl-C takes longer to start than many commands take to run.
  Reflect.set(process, 'permission', { has: (scope: string) => scope !== 'worker' });
  process.argv = [process.execPath, 'swarmlab', ...args];
  process.chdir(folder);
  try {
    return await captured(async () => {
      // A program runs one command line, and each URL is loaded once.
      runs += 1;
      const { runProgram } = await import(`${entry}?${runs}`);
      await runProgram(args, withSteps(...kept));
      return Number(process.exitCode);
    });
  } finally {
    Object.defineProperty(process, 'stdin', stdin);
    Reflect.deleteProperty(process, 'permission');
    process.argv = argv;
    process.chdir(cwd);
    process.exitCode = undefined;
  }
}
