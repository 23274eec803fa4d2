// What the shell offers at Tab: commands and flags from the tables of docker and lab, and what may follow them by their usage. A plain
// function, for whatever terminal somebody types at.

import { asHelp } from '../commands/command.ts';
import { labCommands } from '../commands/lab.ts';
import { type Command, flagsOf, subcommand } from '../docker/command.ts';
import type { Flag } from '../docker/flag.ts';
import { root } from '../docker/root.ts';
import { conditionForms } from '../session/conditions/parse.ts';
import type { Session } from '../session/session.ts';
import { type Files, namesFor } from './placeholders.ts';

const labRoot: Command = { name: 'lab', short: '', commands: labCommands.map(asHelp) };
const shellCommands =
  'docker lab help curl ssh sleep watch timeout date jq grep awk cat ls cd history clear exit'.split(' ');
/** Programs that are followed by a command, each with the words before it. */
const before: ReadonlyMap<string, number> = new Map([
  ['ssh', 1],
  ['timeout', 1],
  ['watch', 0],
  ['time', 0],
  ['sudo', 0],
]);
const machinePrograms: readonly string[] = ['ssh', 'ping', 'curl', 'scp'];

/** What the last word of a line may be, sorted, and that word as it is now. The only one there is comes with the space after it. */
export function complete(
  line: string,
  session: Session,
  files: Files = () => [],
): readonly [found: string[], word: string] {
  // What begins after a pipe, a semicolon or a bracket is a command of its own; what follows `>` is a file.
  const [, rest = ''] = /([^|;&(]*)$/.exec(line) ?? [];
  const words = rest.trimStart().split(/\s+/);
  const word = words.pop() ?? '';
  const isFile = /^\d*[<>]/.test(words.at(-1) ?? '') || /^[./~]/.test(word);
  const offered = isFile ? files(word) : offers(words, word, session, files);
  const found = [...new Set(offered)].filter((offer) => offer.startsWith(word)).sort(byText);
  const [only, ...more] = found;
  // After some there is more to come.
  return [only !== undefined && more.length === 0 && !/[=:/,]$/.test(only) ? [`${only} `] : found, word];
}

function byText(a: string, b: string): number {
  return a < b ? -1 : 1;
}

function offers(typed: readonly string[], word: string, session: Session, files: Files): readonly string[] {
  const [program, ...words] = typed;
  if (program === undefined) return shellCommands;
  const skipped = before.get(program);
  // Options of theirs, as in `watch -n 10`, may stand before the command.
  const inner = words.findIndex((each) => shellCommands.includes(each));
  if (skipped !== undefined && inner >= 0) return offers(words.slice(inner), word, session, files);
  if (skipped !== undefined && words.length >= skipped) return shellCommands;
  if (program === 'docker') return ofCommand(root, words, word, session, files);
  if (program === 'lab' || program === 'help') {
    const tree = program === 'lab' ? labRoot : { name: 'help', short: '', commands: [root, labRoot] };
    return ofCommand(tree, words, word, session, files);
  }
  return machinePrograms.includes(program) ? namesFor('NODE', session, files, word) : files(word);
}

function ofCommand(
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
    // The value of the flag before.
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
  return placesOf((command.usage ?? '').replace(/CONDITION$/, conditionForms), args).flatMap((place) =>
    namesFor(place, session, files, word),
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

/** Values that a flag's help names, as in `("active", "pause", "drain")`, or what is in the world of its kind. */
function valuesOf({ name, usage }: Flag, session: Session, files: Files, word: string): readonly string[] {
  const place = flagValues.get(name);
  if (place !== undefined) return namesFor(place, session, files, word);
  const [, list = ''] = /\(("[^)]*"|\w+ or \w+)\)/.exec(usage) ?? [];
  return list.match(/[\w-]+/g)?.filter((value) => value !== 'or') ?? [];
}

/** What may stand at the next place by a usage such as `leader [NODE] | node NODE STATE`: placeholders, and words that are meant so. */
function placesOf(usage: string, args: readonly string[]): readonly string[] {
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
    // What is optional may be left out.
    const isOptional = places[at]?.startsWith('[') === true && !isEndless;
    const next = isOptional ? places.slice(at, at + 2) : places.slice(at, at + 1);
    return next.map((place) => (place === 'STATE' ? `${args[0] ?? ''} STATE` : place));
  });
}
