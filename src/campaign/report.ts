// Runs a plan that violates a property once more to describe the violation, and saves its script to a file
// for replay.

import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { quoted } from '../base/shell-words.ts';
import { messageOf } from '../io/session-file.ts';
import { scriptText } from '../session/export/script-text.ts';
import type { Plan } from '../session/plan/plan.ts';
import { isSameFailure, type PropertyFailure } from '../session/properties/failure.ts';
import type { CustomProperty } from '../session/properties/properties.ts';
import { failureReport } from './report-text.ts';
import { runAndCheck } from './run-plan.ts';

/**
 * @param run how the reader of the report calls `swarmlab run`
 * @returns undefined if the plan does not fail in the same way
 */
export async function reportOf(
  plan: Plan,
  failure: PropertyFailure,
  run: string,
  properties: readonly CustomProperty[] = [],
): Promise<string | undefined> {
  const { promise } = failure;
  let text: string | undefined;
  await runAndCheck(plan, {
    properties,
    onEnd: (session, broken) => {
      if (broken === undefined || !isSameFailure(broken, failure)) return;
      const isCustom = properties.some((property) => property.text === promise);
      const note = isCustom
        ? '# This replays the run, but does not check properties written in TypeScript.\n    '
        : '';
      text = failureReport(broken, plan, session, note + replayCommand(plan, broken, run));
    },
  });
  return text;
}

function replayCommand(plan: Plan, { promise, invariant }: PropertyFailure, run: string): string {
  const flag = invariant === undefined ? '' : ' --invariants';
  const script = scriptText(plan);
  try {
    const file = join(replayFolder(), fileName(invariant ?? promise, script));
    writeFileSync(file, script);
    return `${run} ${quoted(file)}${flag}`;
  } catch (error) {
    return `${run} replay.sh${flag}  # first save the script above as replay.sh; it could not be written: ${messageOf(error)}`;
  }
}

/** Named by its content: no other failure overwrites it, and the same failure, found again, adds no file. */
function fileName(property: string, script: string): string {
  const words = property.slice(0, 60).match(/[A-Za-z0-9]+/g) ?? ['property'];
  const hash = createHash('sha256').update(`${property}\n${script}`).digest('hex');
  return `${words.join('-')}-${hash.slice(0, 12)}.sh`;
}

/** The folder that this process uses in place of one that is not private. */
const substitutes = new Map<string, string>();

/**
 * A folder that only this user can read or write. Another user may have taken the usual name, or put a
 * symbolic link there.
 */
function replayFolder(): string {
  const usual = join(tmpdir(), `swarmlab-${process.getuid?.() ?? 'replays'}`);
  if (lstatSync(usual, { throwIfNoEntry: false }) === undefined)
    mkdirSync(usual, { recursive: true, mode: 0o700 });
  if (isPrivate(usual)) return usual;
  const known = substitutes.get(usual);
  const folder = known !== undefined && isPrivate(known) ? known : mkdtempSync(`${usual}-`);
  substitutes.set(usual, folder);
  return folder;
}

function isPrivate(folder: string): boolean {
  const stats = lstatSync(folder, { throwIfNoEntry: false });
  if (stats?.isDirectory() !== true) return false;
  // Windows has no user IDs, and gives each user a temporary folder of their own.
  return process.getuid === undefined || (stats.uid === process.getuid() && (stats.mode & 0o777) === 0o700);
}
