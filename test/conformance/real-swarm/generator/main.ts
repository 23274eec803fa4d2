// `npm run generated`: writes random scripts into a folder, and compares them with their recordings. See README.md.

import { existsSync } from 'node:fs';
import { compareScripts, MAX_SEEDS, RANDOM_UPDATES, SECTIONS, scriptsIn } from '../run.ts';
import { PROFILE_NAMES, writeScript } from './script.ts';

const USAGE = `Usage: npm run generated -- write FOLDER ${PROFILE_NAMES.join('|')} SEED...
       npm run generated -- compare FOLDER [NAME...]`;

const print = (line: string): void => {
  process.stdout.write(`${line}\n`);
};

const [verb, folder = '', ...rest] = process.argv.slice(2);
const [profile = '', ...seeds] = rest;
if (
  verb === 'write' &&
  PROFILE_NAMES.includes(profile) &&
  seeds.length > 0 &&
  seeds.every((seed) => /^\d+$/.test(seed))
) {
  for (const seed of seeds) print(writeScript(folder, profile, seed));
} else if (verb === 'compare' && existsSync(folder)) {
  const scripts = scriptsIn(folder, SECTIONS)
    .filter(({ name }) => rest.length === 0 || rest.includes(name))
    // The figures of updates are shares of all seeds.
    .map((script) =>
      script.name.startsWith('updates-') ? { ...script, ...RANDOM_UPDATES, minSeeds: MAX_SEEDS } : script,
    );
  process.exitCode = (await compareScripts(print, scripts)) ? 0 : 1;
} else {
  process.stderr.write(`${USAGE}\n`);
  process.exitCode = 2;
}
