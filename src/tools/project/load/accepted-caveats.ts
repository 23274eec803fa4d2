// Reads the caveats under `accept:` in `swarmlab.yml`. A caveat is a limit on what a test has shown, such as a guess.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { settingsBeside } from './files.ts';
import { type CaveatAcceptance, readSettings } from './settings.ts';

/**
 * @param path the test's project or, without a project, its script or scenario
 * @param isNeeded whether the verdict depends on the entries. If not, an invalid file counts as having no entries
 * @throws ScenarioFailure if `isNeeded` is set and `swarmlab.yml` is invalid
 */
export function acceptedCaveats(path: string | undefined, isNeeded: boolean): readonly CaveatAcceptance[] {
  try {
    return path === undefined ? [] : readSettings(...settingsBeside(path)).acceptedCaveats;
  } catch (error) {
    if (isNeeded || !(error instanceof ScenarioFailure)) throw error;
    return [];
  }
}
