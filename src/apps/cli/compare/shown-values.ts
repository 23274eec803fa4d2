// Masks the passwords among the values of `--vary`. The masks find a short password only after its name, but a table,
// JSON and the list of `--vary` separate a value from its name.

import { isVariableName, settingName } from '../../../lab/setup/settings.ts';
import { masked, placeholderOf } from '../../../tools/io/hiding/masks.ts';
import { placeholder } from '../../../tools/io/hiding/rules.ts';
import { hideIfUsedAsCredential } from '../../../tools/io/hiding/watch.ts';
import { type Values, valuesOf } from './variants.ts';

const onlyPlaceholder = new RegExp(String.raw`^${placeholder}(?:-\d+)?$`);

/** Call it after the runs, which show whether a variable with any name holds a password. */
export function hideVariedCredentials(values: Values): void {
  for (const [name, value] of values) if (isVariableName(name)) hideIfUsedAsCredential(name, value);
}

export function shownValue(name: string, value: string): string {
  const setting = masked(`${name}=${value}`);
  const shown = setting.slice(setting.indexOf('=') + 1);
  // Masks ignore case, but two passwords that differ only in case need different placeholders.
  return shown !== value && onlyPlaceholder.test(shown) ? placeholderOf(value) : shown;
}

/** The command line, with placeholders in each list of `--vary` that has a password. */
export function shownArguments(args: readonly string[]): readonly string[] {
  return args.map((word, i) =>
    args[i - 1] === '--vary' ? shownList(word) : word.replace(/(?<=^--vary=).*/s, shownList),
  );
}

function shownList(text: string): string {
  const [name, values] = [settingName(text), valuesOf(text)];
  const shown = values.map((value) => shownValue(name, value));
  if (shown.every((value, i) => value === values[i])) return text;
  const items = shown.map((value) => (/[",]/.test(value) ? `"${value.replaceAll('"', '""')}"` : value));
  return `${name}=${items.join(',')}`;
}
