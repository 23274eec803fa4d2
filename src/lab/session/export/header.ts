// Writes and reads the comments at the top of an exported script. They record what is needed to repeat its run in later
// releases: the seed format (../seed-format.ts), and the races whose sides the seed decides.

import { isSavedRace, type SavedRace, savedRaces } from '../../../simulation/model/races.ts';
import { defaultSeed, legacySeed } from '../../../simulation/sim/seed.ts';
import type { Plan } from '../plan/plan.ts';
import { setupOfPlan } from '../races.ts';
import { seedFormat } from '../seed-format.ts';
import { currentScript } from '../stored/current-commands.ts';

const exportLine = '# swarmlab run FILE runs this.';

export const header = `#!/usr/bin/env bash\n${exportLine}`;

/** The comment that makes a script run with the timing of a terminal. */
export const lineByLine = '# swarmlab: line-by-line';

const seedFormatLine = `# swarmlab: seed format ${seedFormat}`;
const racesPrefix = '# swarmlab: races';
const firstLines = [...header.split('\n'), '', lineByLine];
const seedArgument = /(?<=^lab cluster .*--seed )(?:'[^']*'|\S)+/;

const racesUpTo12 = ['extra-slot', 'short-rollback', 'leftover-tasks', 'early-updater'] as const;
const racesOf13 = [...racesUpTo12, 'leaked-dispatcher', 'deploy-order', 'removed-slot'] as const;

export function settingLines(plan: Plan): readonly string[] {
  const { races = savedRaces } = setupOfPlan(plan);
  return plan.seedFormat ? [lineByLine, seedFormatLine, [racesPrefix, ...races].join(' ')] : [lineByLine];
}

/** Gives the seed its legacy suffix if the script was exported without a seed format. Other scripts are unchanged. */
export function withRecordedSeed(script: string): string {
  const [first] = linesAfterHeader(script);
  return first === undefined
    ? script
    : script.replace(first, (line) => line.replace(seedArgument, legacySeed));
}

/** Replaces old names of commands and conditions in an exported script. A user's own script is unchanged. */
export function withCurrentWords(script: string): string {
  const isExport = script.split('\n').some((line) => [exportLine, lineByLine].includes(line.trim()));
  return isExport ? currentScript(script) : script;
}

/**
 * The races whose sides the seed of an exported script decides; undefined for any other script. Releases 1.2 and 1.3
 * both wrote the seed format without a list of races, and such a script gets the races of 1.3.
 */
export function recordedRaces(script: string): readonly SavedRace[] | undefined {
  const [first = '', second = ''] = linesAfterHeader(script);
  if (second.startsWith(racesPrefix)) return second.split(' ').filter(isSavedRace);
  if (first === seedFormatLine) return racesOf13;
  return (seedArgument.exec(first)?.[0] ?? defaultSeed) === defaultSeed ? undefined : racesUpTo12;
}

/** The two lines after the fixed header. Empty unless the script is an export. */
function linesAfterHeader(script: string): readonly string[] {
  const lines = script.split('\n', firstLines.length + 2).map((line) => line.trim());
  return firstLines.every((line, i) => lines[i] === line) ? lines.slice(firstLines.length) : [];
}
