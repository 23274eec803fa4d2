// Generates `--help` from the command definitions, byte for byte as docker prints it when stdout is not a
// terminal (80 columns).

import { quote } from '../../model/encoding/quote.ts';
import { isOlder } from '../../model/engine-versions.ts';
import type { DaemonFeatures } from '../daemon-features.ts';
import { type Command, flagsOf } from './command.ts';
import type { Flag } from './flag.ts';

const columns = 79;
/** The minimum width of wrapped text. With less room, the text starts on the next line. */
const minWidth = 24;
/** Extra columns that a line may use if the rest of the text then fits on it. */
const slack = 5;

/** The names of the flags that were given together with `--help`. */
type GivenFlags = ReadonlySet<string>;

/**
 * The full help text of a command.
 * @param path as in `docker node ls`
 */
export function helpText(
  path: string,
  command: Command,
  abilities: DaemonFeatures,
  given: GivenFlags = new Set(),
): string {
  return isRoot(path) ? rootHelp(command, abilities, given) : commandHelp(path, command, abilities, given);
}

/** The usage line, as errors show it. */
export function usageLine(path: string, command: Command): string {
  return command.usage === undefined ? path : `${path} ${command.usage}`;
}

function isRoot(path: string): boolean {
  return !path.includes(' ');
}

function commandHelp(path: string, command: Command, abilities: DaemonFeatures, given: GivenFlags): string {
  const groups = command.commands !== undefined;
  const options = visibleFlags(command, abilities);
  const usage = groups
    ? `${path}${options.length > 0 ? ' [OPTIONS]' : ''} COMMAND`
    : usageLine(path, command);
  const blocks = [`Usage:  ${usage}`, (command.long ?? command.short).trim()];
  if (command.aliasesHelp !== undefined) blocks.push(`Aliases:\n  ${command.aliasesHelp}`);
  if (options.length > 0) blocks.push(`Options:\n${flagUsages(options, given)}`);
  blocks.push(...commandBlocks(command, abilities));
  if (groups) blocks.push(`Run '${path} COMMAND --help' for more information on a command.`);
  return `${blocks.join('\n\n')}\n`;
}

function rootHelp(root: Command, abilities: DaemonFeatures, given: GivenFlags): string {
  const blocks = [
    'Usage:  docker [OPTIONS] COMMAND',
    root.short,
    ...commandBlocks(root, abilities),
    `Global Options:\n${flagUsages(visibleFlags(root, abilities), given)}`,
    "Run 'docker COMMAND --help' for more information on a command.",
    'For more help on how to use Docker, head to https://docs.docker.com/go/guides/',
  ];
  return `${blocks.join('\n\n')}\n`;
}

/** The titled sections that list subcommands. */
function commandBlocks(group: Command, abilities: DaemonFeatures): string[] {
  const all = group.commands ?? [];
  const width = Math.max(11, ...all.map(({ name }) => name.length)) + 1;
  const shown = all.filter((command) => isShown(command, abilities));
  const sorted = [...shown].sort((a, b) => (a.name < b.name ? -1 : 1));
  const block = (title: string, wanted: Command['section'], commands: readonly Command[]): string[] => {
    const inSection = commands.filter(({ section }) => section === wanted);
    const lines = inSection.map(({ name, short }) => `  ${name.padEnd(width)}${short}`);
    return lines.length === 0 ? [] : [`${title}:\n${lines.join('\n')}`];
  };
  return [
    // Common commands keep their definition order.
    ...block('Common Commands', 'common', shown),
    ...block('Management Commands', 'management', sorted),
    ...block('Swarm Commands', 'swarm', sorted),
    ...block('Commands', undefined, sorted),
  ];
}

function visibleFlags(command: Command, abilities: DaemonFeatures): readonly Flag[] {
  return flagsOf(command).filter((flag) => isShown(flag, abilities));
}

function isShown(
  {
    hidden,
    version,
    swarm,
    experimental,
    osType,
  }: Pick<Flag, 'hidden' | 'version' | 'swarm' | 'experimental' | 'osType'>,
  abilities: DaemonFeatures,
): boolean {
  if (hidden === true) return false;
  if (experimental === true && !abilities.experimental) return false;
  if (osType !== undefined && (abilities.osType ?? osType) !== osType) return false;
  if (version !== undefined && isOlder(abilities.version, version)) return false;
  if (abilities.swarm === undefined) return true;
  if (swarm === 'manager') return abilities.swarm === 'active/manager';
  return swarm !== 'active' || abilities.swarm !== 'inactive';
}

function flagUsages(flags: readonly Flag[], given: GivenFlags): string {
  const heads = flags.map(flagHead);
  const width = Math.max(...heads.map((head) => head.length)) + 3;
  return flags
    .map((flag, index) => `${(heads[index] ?? '').padEnd(width)}${wrap(width, flagUsage(flag, given))}`)
    .join('\n')
    .trimEnd();
}

export function flagHead({ name, shorthand, kind }: Flag): string {
  const names = shorthand === undefined ? `      --${name}` : `  -${shorthand}, --${name}`;
  const bare =
    kind.noOptDefault === undefined || kind.name === ''
      ? ''
      : `[=${kind.quoted ? quote(kind.noOptDefault) : kind.noOptDefault}]`;
  return kind.name === '' ? names : `${names} ${kind.name}${bare}`;
}

function flagUsage({ name, usage, defaultValue, kind, deprecated }: Flag, given: GivenFlags): string {
  // For a custom value type, pflag treats a flag that was given as having a default, and prints the zero
  // value.
  const zeroValue = numberKinds.includes(kind.name) ? '0' : '';
  const value = defaultValue ?? (given.has(name) && !pflagKinds.includes(kind.name) ? zeroValue : undefined);
  const shown = value === undefined ? '' : ` (default ${kind.quoted ? quote(value) : value})`;
  return `${usage}${shown}${deprecated === undefined ? '' : ` (DEPRECATED: ${deprecated})`}`;
}

/** Type names in help: pflag's built-in types, and the custom types that are numeric. */
const pflagKinds: readonly string[] = ['', 'string', 'strings', 'int', 'uint', 'uint32', 'float', 'duration'];
const numberKinds: readonly string[] = ['bytes', 'decimal'];

/** Wraps text to the right of column `indent`. The caller has already indented the first line. */
function wrap(indent: number, text: string): string {
  let margin = indent;
  let wrapped = '';
  if (columns - margin < minWidth) {
    margin = 16;
    wrapped = `\n${' '.repeat(margin)}`;
  }
  const width = columns - margin - slack;
  const newline = `\n${' '.repeat(margin)}`;
  let [line, rest] = takeLine(width, text);
  wrapped += line.replaceAll('\n', newline);
  while (rest !== '') {
    [line, rest] = takeLine(width, rest);
    wrapped += newline + line.replaceAll('\n', newline);
  }
  return wrapped;
}

/** Splits off one line at whitespace. */
function takeLine(width: number, text: string): readonly [line: string, rest: string] {
  if (width + slack > text.length) return [text, ''];
  const room = text.slice(0, width);
  const blank = Math.max(room.lastIndexOf(' '), room.lastIndexOf('\t'), room.lastIndexOf('\n'));
  if (blank <= 0) return [text, ''];
  const newline = room.lastIndexOf('\n');
  const cut = newline > 0 && newline < blank ? newline : blank;
  return [text.slice(0, cut), text.slice(cut + 1)];
}
