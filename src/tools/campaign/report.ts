// Runs a plan that violates a property once more to describe the violation, and saves its script to a file
// for replay.

import { createHash } from 'node:crypto';
import { lstatSync, mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { quoted } from '../../lab/base/shell-words.ts';
import { isSameFailure, type PropertyFailure } from '../../lab/properties/failure.ts';
import { scriptText } from '../../lab/session/export/script-text.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { masked } from '../io/masks.ts';
import { replaceFile } from '../io/replace-file.ts';
import { messageOf } from '../io/session-file.ts';
import { type CheckedRun, checkTest } from '../run/check-test.ts';
import { planWorkload } from '../run/plan-workload.ts';
import type { Test } from '../run/test.ts';
import { planReport } from './report-text.ts';

export interface PlanReplay {
  readonly plan: Plan;
  readonly checked: CheckedRun;
  readonly failure: PropertyFailure;
  /** The command or the option that repeats it. */
  readonly replay: string;
  /** The verbose report. */
  readonly details: () => string;
}

/** The verbose report of `replayOfPlan`. */
export async function reportOf(
  plan: Plan,
  failure: PropertyFailure,
  run: string,
): Promise<string | undefined> {
  return (await replayOfPlan(plan, failure, run))?.details();
}

/**
 * @param run how the reader of the report calls `swarmlab run`
 * @param inTypeScript properties that no script can state, and the replay that checks them
 * @returns undefined if the plan does not fail in the same way
 */
export async function replayOfPlan(
  plan: Plan,
  failure: PropertyFailure,
  run: string,
  inTypeScript?: Pick<Test, 'properties'> & { readonly replay: string },
): Promise<PlanReplay | undefined> {
  const { invariant } = failure;
  const test = { workload: planWorkload(plan), seed: plan.seed, properties: inTypeScript?.properties };
  // The swarm of a mutant may not even form.
  const checked = await checkTest(test, { invariants: invariant !== undefined }).catch(() => undefined);
  if (checked?.broken === undefined || !isSameFailure(checked.broken, failure)) return undefined;
  const { broken } = checked;
  const replay = inTypeScript?.replay ?? savedScriptCommand(plan, failure, run);
  const details = (): string =>
    planReport(broken, plan, checked.run.session, replay, inTypeScript === undefined);
  return { plan, checked, failure: broken, replay, details };
}

function savedScriptCommand(plan: Plan, { property, invariant }: PropertyFailure, run: string): string {
  const file = saveReplay(invariant ?? property, scriptText(plan), 'sh');
  return `${run} ${file.word}${invariant === undefined ? '' : ' --invariants'}${file.remark}`;
}

/** @returns its path, also as a word of a command line, and a comment for that line if it could not be written */
export function saveReplay(
  property: string,
  text: string,
  extension: 'sh' | 'json',
): { readonly path: string; readonly word: string; readonly remark: string } {
  try {
    const path = join(replayFolder(), `${fileName(property, text)}.${extension}`);
    replaceFile(path, masked(text));
    return { path, word: quoted(path), remark: '' };
  } catch (error) {
    const path = `replay.${extension}`;
    return {
      path,
      word: path,
      remark: `  # first save the script above as ${path}; it could not be written: ${messageOf(error)}`,
    };
  }
}

/** Named by its content: no other failure overwrites it, and the same failure, found again, adds no file. */
function fileName(property: string, script: string): string {
  const words = property.slice(0, 60).match(/[A-Za-z0-9]+/g) ?? ['property'];
  const hash = createHash('sha256').update(`${property}\n${script}`).digest('hex');
  return `${words.join('-')}-${hash.slice(0, 12)}`;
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
