// Shortens the command that repeats a run, for a report. JSON, JUnit and shards keep the whole command.

import { quoted, splitCommandLine } from '../../lab/base/shell-words.ts';
import { masked } from '../io/hiding/masks.ts';
import { codeRow, type Row } from './report.ts';

/**
 * Leaves out the default seed. Anything but a `swarmlab run` command stays as it is.
 * @param onlyProperty a property that is known to fail without the others, which are then left out
 */
export function shortReplay(replay: string, onlyProperty?: string): string {
  if (!replay.startsWith('swarmlab run ')) return replay;
  const words = splitCommandLine(replay);
  // Keep `--seed 1` for a plan (a .json file), because a plan defaults to the seed that is stored in it.
  const isPlan = words[2]?.endsWith('.json') === true;
  const hasProperty = onlyProperty !== undefined && words.includes(onlyProperty);
  const isNeedless = (flag: string | undefined, value: string | undefined): boolean => {
    if (flag === '--seed') return value === '1' && !isPlan;
    return flag === '--property' && hasProperty && value !== onlyProperty;
  };
  const kept = words.filter((word, i) => !isNeedless(word, words[i + 1]) && !isNeedless(words[i - 1], word));
  return kept.map(quoted).join(' ');
}

/** The row with the command that repeats a run, or none without a command. */
export function repeatRow(command: string | undefined): readonly Row[] {
  return codeRow('repeat', command, placeholderNotice(command ?? ''));
}

/** The notice to print before a command in which a value will be masked. Empty for any other command. */
export function placeholderNotice(command: string): string {
  return masked(command) === command ? '' : 'Replace each "redacted" with the value that you gave:';
}
