// `swarmlab` without arguments: the tour in chapters, and what to try next.

import process from 'node:process';
import { print } from '../../tools/io/output.ts';
import { includedScenario } from './included.ts';
import { runCommand } from './run/run.ts';

const nextSteps = [
  ['play tour', 'watch this tour in your browser, and take over'],
  ['learn', 'take the course'],
  ['run drain --step', 'read another scenario, a chapter at a time'],
] as const;

/** @returns the exit code */
export async function tourCommand(): Promise<number> {
  const exitCode = await runCommand(includedScenario('tour'), { chapters: true, isTour: true });
  const { npm_lifecycle_event: script = '' } = process.env;
  const program = { start: 'npm start --', npx: 'npx swarmlab' }[script] ?? 'swarmlab';
  for (const [args, purpose] of nextSteps) print(`  ${program} ${args.padEnd(17)} ${purpose}`);
  return exitCode;
}
