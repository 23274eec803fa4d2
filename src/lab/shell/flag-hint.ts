// Suggests a correction for an unknown flag of a docker command, for the hints of the interactive shell. The
// candidates are the flags that the simulated docker client defines for that command.

import { type Command, flagsOf, subcommand } from '../../simulation/docker/command-line/command.ts';
import { root } from '../../simulation/docker/root.ts';
import { nearestWord } from '../base/validate.ts';

/**
 * Finds the first mistyped long flag and its likely correction, such as `--replicas` for `--replica`.
 * Undefined if all long flags are known, or if no flag resembles the first unknown one.
 */
export function meantFlag(
  words: readonly string[],
): { readonly typed: string; readonly meant: string } | undefined {
  const args = words.slice(words.indexOf('docker') + 1);
  const command = args.reduce<Command>((parent, word) => subcommand(parent, word) ?? parent, root);
  const flags = flagsOf(command).filter(({ hidden }) => hidden !== true);
  const names = flags.map(({ name }) => name);
  const known = [...names, ...flagsOf(root).map(({ name }) => name)];
  for (const word of args) {
    const [typed = '', dashes, name = ''] = /^(--?)([a-z][a-z-]{2,})/.exec(word) ?? [];
    // Correct `-tail` to `--tail`. Any other word with one dash is a group of short flags, and is skipped.
    if (dashes === '-' && names.includes(name)) return { typed, meant: `--${name}` };
    if (dashes !== '--' || known.includes(name)) continue;
    // The name may be a value that another flag's help text quotes: `--global` means `--mode global`.
    const withValue = flags.find(({ usage }) => usage.includes(`"${name}"`));
    const near = withValue ? `${withValue.name} ${name}` : nearestWord(name, names);
    return near === undefined ? undefined : { typed, meant: `--${near}` };
  }
  return undefined;
}
