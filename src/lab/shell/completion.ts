// Tab completion: commands and flags from the tables of docker and lab, and arguments from their usage lines.
// Works with any terminal.

import { type Command, flagsOf, subcommand } from '../../simulation/docker/command-line/command.ts';
import type { Flag } from '../../simulation/docker/command-line/flag.ts';
import { root } from '../../simulation/docker/root.ts';
import { compareStrings } from '../base/wording.ts';
import { asHelp } from '../commands/command.ts';
import { labCommands } from '../commands/lab.ts';
import { conditionForms } from '../properties/conditions/parse.ts';
import type { Session } from '../session/session.ts';
import { type Files, namesFor } from './placeholders.ts';

const labRoot: Command = { name: 'lab', short: '', commands: labCommands.map(asHelp) };
const shellCommands =
  'docker lab help curl ssh sleep watch timeout date jq grep awk cat ls cd history clear exit pause resume'.split(
    ' ',
  );
/** Programs that run a command, with the number of operands before it. */
const launchers: ReadonlyMap<string, number> = new Map([
  ['ssh', 1],
  ['timeout', 1],
  ['watch', 0],
  ['time', 0],
  ['sudo', 0],
]);
const machinePrograms: readonly string[] = ['ssh', 'ping', 'curl', 'scp'];

/**
 * Returns the sorted completions for the last word of a line, and that word. A unique match ends with a
 * space.
 */
export function complete(
  line: string,
  session: Session,
  files: Files = () => [],
): readonly [found: string[], word: string] {
  // A new command starts after a pipe, a semicolon or a parenthesis. A file name follows `>`.
  const [, rest = ''] = /([^|;&(]*)$/.exec(line) ?? [];
  const words = rest.trimStart().split(/\s+/);
  const word = words.pop() ?? '';
  const isFile = /^\d*[<>]/.test(words.at(-1) ?? '') || /^[./~]/.test(word);
  const offered = isFile ? files(word) : candidates(words, word, session, files);
  const found = [...new Set(offered)].filter((offer) => offer.startsWith(word)).sort(compareStrings);
  const [only, ...more] = found;
  // No space follows a match that ends with a separator.
  return [only !== undefined && more.length === 0 && !/[=:/,]$/.test(only) ? [`${only} `] : found, word];
}

function candidates(
  typed: readonly string[],
  word: string,
  session: Session,
  files: Files,
): readonly string[] {
  const [program, ...words] = typed;
  if (program === undefined) return shellCommands;
  const skipped = launchers.get(program);
  // The launcher's own options, as in `watch -n 10`, may come before the command.
  const inner = words.findIndex((each) => shellCommands.includes(each));
  if (skipped !== undefined && inner >= 0) return candidates(words.slice(inner), word, session, files);
  if (skipped !== undefined && words.length >= skipped) return shellCommands;
  if (program === 'docker') return commandCandidates(root, words, word, session, files);
  if (program === 'lab' || program === 'help') {
    const tree = program === 'lab' ? labRoot : { name: 'help', short: '', commands: [root, labRoot] };
    return commandCandidates(tree, words, word, session, files);
  }
  return machinePrograms.includes(program) ? namesFor('NODE', session, files, word) : files(word);
}

function commandCandidates(
  tree: Command,
  words: readonly string[],
  word: string,
  session: Session,
  files: Files,
): readonly string[] {
  let command = tree;
  const args: string[] = [];
  let flag: Flag | undefined;
  for (const each of words) {
    // The value of the previous flag.
    if (flag !== undefined) flag = undefined;
    else if (each.startsWith('-')) flag = flagAwaiting(command, each);
    else {
      const next = args.length === 0 ? subcommand(command, each) : undefined;
      if (next === undefined) args.push(each);
      else command = next;
    }
  }
  const [, name, given] = /^--([a-z-]+)=(.*)$/.exec(word) ?? [];
  const joined = flagsOf(command).find((each) => each.name === name);
  if (joined !== undefined)
    return valuesOf(joined, session, files, given ?? '').map((value) => `--${name}=${value}`);
  if (flag !== undefined) return valuesOf(flag, session, files, word);
  if (word.startsWith('-')) {
    const shown = flagsOf(command).filter(({ hidden }) => hidden !== true);
    return [...shown.map((each) => `--${each.name}`), '--help'];
  }
  const inner = (command.commands ?? []).filter(({ hidden }) => hidden !== true).map((each) => each.name);
  if (inner.length > 0) return inner;
  return nextPlaceholders((command.usage ?? '').replace(/CONDITION$/, conditionForms), args).flatMap(
    (place) => namesFor(place, session, files, word),
  );
}

/** The flag, if its value is the next word. */
function flagAwaiting(command: Command, word: string): Flag | undefined {
  const flag = flagsOf(command).find(
    ({ name, shorthand }) => word === `--${name}` || word === `-${shorthand ?? ''}`,
  );
  return flag?.kind.noOptDefault === undefined ? flag : undefined;
}

const flagValues: ReadonlyMap<string, string> = new Map([
  ['network', 'NETWORK'],
  ['network-add', 'NETWORK'],
  ['network-rm', 'NETWORK'],
  ['config', 'CONFIG'],
  ['config-add', 'CONFIG'],
  ['config-rm', 'CONFIG'],
  ['secret', 'SECRET'],
  ['secret-add', 'SECRET'],
  ['secret-rm', 'SECRET'],
  ['context', 'CONTEXT'],
  ['compose-file', 'file'],
  ['env-file', 'file'],
  ['on', 'NODE'],
]);

/**
 * The values that a flag's help lists, as in `("active", "pause", "drain")`, or the names of matching
 * objects.
 */
function valuesOf({ name, usage }: Flag, session: Session, files: Files, word: string): readonly string[] {
  const place = flagValues.get(name);
  if (place !== undefined) return namesFor(place, session, files, word);
  const [, list = ''] = /\(("[^)]*"|\w+ or \w+)\)/.exec(usage) ?? [];
  return list.match(/[\w-]+/g)?.filter((value) => value !== 'or') ?? [];
}

/**
 * The placeholders and keywords that may come next in a usage line such as `leader [NODE] | node NODE STATE`.
 */
function nextPlaceholders(usage: string, args: readonly string[]): readonly string[] {
  return usage.split(' | ').flatMap((form) => {
    const places = form
      .replace('[OPTIONS]', '')
      .trim()
      .split(/\s+/)
      .filter((place) => place !== '');
    const fits = args.every((arg, i) => !/^[a-z-]+$/.test(places[i] ?? '') || places[i] === arg);
    const isEndless = places.at(-1)?.includes('...') === true;
    const at = isEndless ? Math.min(args.length, places.length - 1) : args.length;
    if (!fits) return [];
    // An optional argument may be skipped.
    const isOptional = places[at]?.startsWith('[') === true && !isEndless;
    const next = isOptional ? places.slice(at, at + 2) : places.slice(at, at + 1);
    return next.map((place) => (place === 'STATE' ? `${args[0] ?? ''} STATE` : place));
  });
}
