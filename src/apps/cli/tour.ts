// `swarmlab` without arguments: the tour in chapters, and what to try next.

import process from 'node:process';
import { print } from '../../tools/io/output.ts';
import { includedScenario } from './included.ts';
import { textsFor } from './run/chapters.ts';
import type { RunFlags } from './run/flags.ts';
import { runCommand } from './run/run.ts';

const nextSteps = [
  ['play tour', 'play'],
  ['learn', 'learn'],
  ['run drain --step', 'run'],
] as const;

/** @returns the exit code */
export async function tourCommand(flags: Pick<RunFlags, 'lang'>): Promise<number> {
  const exitCode = await runCommand(includedScenario('tour'), { ...flags, chapters: true, isTour: true });
  const { npm_lifecycle_event: script = '' } = process.env;
  const program = { start: 'npm start --', npx: 'npx swarmlab' }[script] ?? 'swarmlab';
  for (const [args, purpose] of nextSteps)
    print(`  ${program} ${args.padEnd(17)} ${textsFor(flags).nextSteps[purpose]}`);
  return exitCode;
}
