// Reads the caveats that the `swarmlab.yml` of a test accepts.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { settingsBeside } from './files.ts';
import { type CaveatAcceptance, readSettings } from './settings.ts';

/**
 * @param path a project, or the file of a workload that has none
 * @param isNeeded whether the verdict depends on the entries. Otherwise a script ignores a broken file beside it
 * @throws ScenarioFailure if the file has a mistake
 */
export function acceptedCaveats(path: string | undefined, isNeeded: boolean): readonly CaveatAcceptance[] {
  try {
    return path === undefined ? [] : readSettings(...settingsBeside(path)).acceptedCaveats;
  } catch (error) {
    if (isNeeded || !(error instanceof ScenarioFailure)) throw error;
    return [];
  }
}
