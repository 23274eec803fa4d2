// Treats `--set faults=…` and `--set engine=…` as the flags `--faults` and `--engine`.

import { asUsageError, UsageError } from '../../lab/base/failure.ts';
import { parseSchedule } from '../../lab/session/faults/schedule.ts';
import { checkEngine } from '../../lab/setup/cluster.ts';
import { flagSettings, settingName } from '../../lab/setup/settings.ts';

interface SettingFlags {
  readonly set: readonly string[] | undefined;
  readonly faults?: string;
  readonly engine?: string;
}

/**
 * Turns the settings `faults` and `engine` into their flags, and leaves the other settings in `set`.
 * @throws UsageError for a wrong value, and if the command has no such flag
 */
export function flagsOfSettings(command: string, all: readonly string[]): SettingFlags {
  const [faults, engine] = flagSettings.map((name) =>
    all.findLast((text) => settingName(text) === name)?.slice(name.length + 1),
  );
  if (faults !== undefined && command !== 'run' && command !== 'play')
    throw new UsageError(
      `${command} chooses its own faults, so it takes no setting faults: give the schedule to swarmlab run`,
    );
  if (faults !== undefined) asUsageError(() => parseSchedule('the setting faults', faults));
  if (engine !== undefined) asUsageError(() => checkEngine('the setting engine', engine));
  const set = all.filter((text) => !flagSettings.includes(settingName(text)));
  return { set: set.length > 0 ? set : undefined, ...(faults && { faults }), ...(engine && { engine }) };
}
