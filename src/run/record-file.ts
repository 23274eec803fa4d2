// What somebody did, from any file that has it: a plan, a saved session, a script or a scenario. Part of the rim: files.

import { existsSync, mkdtempSync, readFileSync, rmSync, statSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ScenarioFailure } from '../base/failure.ts';
import { kindOf } from '../io/file-kind.ts';
import { readSessionFile } from '../io/session-file.ts';

export interface WorldFile {
  /** A plan or a saved session; of a script or scenario, the plan of its run. */
  readonly text: string;
  /** A script or scenario has failed by itself, and said why. */
  readonly hasFailed: boolean;
}

/** @throws ScenarioFailure */
export async function readWorld(file: string): Promise<WorldFile> {
  if (statSync(file, { throwIfNoEntry: false })?.isFile() !== true)
    throw new ScenarioFailure(`${file}: there is no such file`);
  const kind = kindOf(file);
  const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));
  const plan = join(folder, 'plan.json');
  const flags = { seed: '1', quiet: true, plan };
  let exitCode: number;
  try {
    if (kind === 'plan') return { text: readSessionFile(file), hasFailed: false };
    if (kind === 'script') {
      const { scriptCommand } = await import('../cli/run-script.ts');
      exitCode = await scriptCommand(file, flags);
    } else {
      const { runCommand } = await import('../cli/run-scenario.ts');
      exitCode = await runCommand(file, flags);
    }
    if (existsSync(plan)) return { text: readFileSync(plan, 'utf8'), hasFailed: exitCode !== 0 };
  } catch (error) {
    throw new ScenarioFailure(`${file}: ${error instanceof Error ? error.message : String(error)}`);
  } finally {
    rmSync(folder, { recursive: true });
  }
  throw new ScenarioFailure(`${file}: there is no plan of what it does, for the reason above`);
}
