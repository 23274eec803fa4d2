// Writes a random bash script that runs both in the simulator and on real Docker Engines.

import { copyFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Dice } from './dice.ts';
import { createDraft, type Operation, quote } from './draft.ts';
import { PROFILES } from './profiles.ts';
import { UPDATE_PROFILES, updateTrials } from './updates.ts';

export const PROFILE_NAMES = [...PROFILES.keys(), ...UPDATE_PROFILES.keys()];

const DOUBTFUL_PERCENT = 15;

/**
 * Writes PROFILE-SEED.sh into a folder, and the lib.sh that it needs.
 * @returns the path of the script
 */
export function writeScript(folder: string, profile: string, seed: string): string {
  const path = join(folder, `${profile}-${seed}.sh`);
  mkdirSync(folder, { recursive: true });
  const library = UPDATE_PROFILES.has(profile) ? '../disturbed-updates/lib.sh' : '../generated/lib.sh';
  copyFileSync(new URL(library, import.meta.url), join(folder, 'lib.sh'));
  writeFileSync(path, generateScript(profile, seed));
  return path;
}

/** @throws Error if there is no such profile */
export function generateScript(profileName: string, seed: string): string {
  const dice = new Dice(`${profileName}/${seed}`);
  const updates = UPDATE_PROFILES.get(profileName);
  return [
    `# Random operations of the profile ${profileName}, with the seed ${seed}.`,
    '. /lab/lib.sh',
    ...(updates === undefined ? operations(dice, profileName) : updateTrials(dice, updates)),
    'exit 0\n',
  ].join('\n');
}

function operations(dice: Dice, profileName: string): string[] {
  const profile = PROFILES.get(profileName);
  if (profile === undefined) {
    throw new Error(`There is no profile "${profileName}". Use one of: ${PROFILE_NAMES.join(', ')}.`);
  }
  const { managers, workers, live, length, preparation } = profile;
  const draft = createDraft(dice, live, [...numbered('manager', managers), ...numbered('worker', workers)]);
  const next = profile.source(draft);
  return [
    `prepare ${managers} ${workers}`,
    preparation,
    ...Array.from({ length }, (_, i) =>
      format(i + 1, next(draft, i > 0 && dice.chance(DOUBTFUL_PERCENT))),
    ).flat(),
  ].filter((line) => line !== undefined);
}

function numbered(role: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${role}${i + 1}`);
}

function format(number: number, { before, command, observation }: Operation): (string | undefined)[] {
  const call =
    typeof command === 'string'
      ? `line ${number} ${quote(command)}`
      : `op ${number} docker ${command.map(quote).join(' ')}`;
  return [before, observation === undefined ? call : `${call}; ${observation}`];
}
