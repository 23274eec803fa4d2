// Generates typical slips of a student from the commands of a step: a wrong image, a wrong node or a missing flag.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { SourceLine } from './lesson.ts';
import { squeezed, undoOf } from './undo.ts';

export interface Slip {
  readonly kind: 'image' | 'node' | 'flag';
  /** The line that the student meant. */
  readonly meant: SourceLine;
  readonly typed: string;
  /** What the student types before the right line. Undefined if the right line is correction enough. */
  readonly undo: string | undefined;
  /** A command that leads from the slip to what was meant, without taking the slip back. */
  readonly repair: string | undefined;
}

/** Commands in which a wrong node can be corrected. */
const namesNodes =
  /^(?:docker (?:service (?:create|update)|node (?:update|promote|demote))|lab (?:crash|isolate|close-port|open-port)) /;
/** Commands in which a missing flag can be corrected. */
const takesFlags =
  /^(?:docker (?:service (?:create|update)|network create|stack deploy|swarm init|node rm)|lab node add|tar) /;
/** Flags without a value. */
const switches =
  /^(?:-[diqt]|--(?:attachable|autolock|detach|force|force-new-cluster|init|no-[\w-]+|prune|quiet|read-only|with-registry-auth)|-[\w-]+=.*)$/;
/** Flags that change nothing in the swarm, or without which the student would not find the service again. */
const keptFlags = /^(?:-[dq]|--(?:detach|quiet|name))\b/;
/** Flags of `service create` that `service update` has with the suffix `-add`. */
const listFlags = /^--(?:config|constraint|env|label|mount|network|placement-pref|publish|secret)$/;
const longFlags: ReadonlyMap<string, string> = new Map([
  ['-e', '--env'],
  ['-p', '--publish'],
]);

export function slipsOf(lines: readonly SourceLine[], swarm: Swarm): Slip[] {
  return lines.flatMap((meant) => {
    const line = squeezed(meant.text);
    // Only a single command has a single correction.
    if (/[\n;&|<>$]/.test(meant.text.replace(/\\\n|'[^']*'/g, ''))) return [];
    const words = wordsIn(line);
    const slips = (kind: Slip['kind'], all: readonly string[]): Slip[] =>
      all.map((typed) => {
        // The right update replaces an image and adds a flag, but it would keep the constraint of a wrong node.
        const isReplaced = line.startsWith('docker service update') && kind !== 'node';
        return {
          kind,
          meant,
          typed,
          undo: isReplaced ? undefined : undoOf(typed),
          repair: repairOf(words, typed),
        };
      });
    return [
      ...slips('image', withWrongImage(words)),
      ...slips('node', namesNodes.test(line) ? mixUps(line, machinesFor(line, swarm)) : []),
      ...slips('flag', takesFlags.test(line) ? withoutFlag(words) : []),
    ];
  });
}

function wordsIn(line: string): readonly string[] {
  return line.match(/(?:'[^']*'|"[^"]*"|\S)+/g) ?? [];
}

/** A command that turns the result of the typed line into the intended one. Undefined if none can, as for `--mode`. */
function repairOf(meant: readonly string[], typedLine: string): string | undefined {
  const typed = wordsIn(typedLine);
  const command = meant.slice(0, 3).join(' ');
  if (command === 'lab node add' && meant.includes('manager') && !typed.includes('manager'))
    return `docker node promote ${meant[3]}`;
  if (command !== 'docker service create' || !meant.includes('--name')) return undefined;
  const service = meant[meant.indexOf('--name') + 1] ?? '';
  const update = (...flags: readonly string[]): string =>
    ['docker service update -d', ...flags, service].join(' ');
  const at = meant.findIndex((word, i) => word !== typed[i]);
  const [before, right = '', wrong = ''] = [meant[at - 1], meant[at], typed[at]];
  if (typed.length === meant.length) {
    if (before === '--constraint') return update('--constraint-rm', wrong, '--constraint-add', right);
    return at === flagsIn(meant).end ? update('--image', right) : undefined;
  }
  // If two equal flags follow each other, the first difference is in the value, so step back to the flag.
  const start = right.startsWith('-') ? at : at - 1;
  const [flag = '', ...value] = meant.slice(start, start + meant.length - typed.length);
  const name = longFlags.get(flag) ?? flag;
  return name === '--mode' ? undefined : update(listFlags.test(name) ? `${name}-add` : name, ...value);
}

/**
 * The machines that a student may name by mistake. The correction must undo only the slip. So each machine is on, has
 * the role that the command expects, and is not the student's own manager, which could not promote itself again.
 */
function machinesFor(line: string, swarm: Swarm): readonly string[] {
  const all = swarm.machines.map(({ name }) => name);
  const names = all.filter((name) => swarm.world.isUp(name) || line.includes(name));
  const managers = swarm.managers().map(([name]) => name);
  if (line.startsWith('docker node promote')) return names.filter((name) => !managers.includes(name));
  return line.startsWith('docker node demote') ? managers.filter((name) => name !== all[0]) : names;
}

/** The line with one of the names in place of another. */
export function mixUps(line: string, names: readonly string[]): readonly string[] {
  const patternOf = (name: string): RegExp => new RegExp(`(?<=[ =,])${name}(?=$|[ =,])`);
  const others = names.filter((name) => !patternOf(name).test(line));
  return names
    .filter((name) => !others.includes(name))
    .flatMap((name) => others.map((other) => line.replace(patternOf(name), other)));
}

/** The indexes of a command's own flags, and of the word after them. Flags of the container's program are left out. */
function flagsIn(words: readonly string[]): { readonly flags: number[]; readonly end: number } {
  const flags: number[] = [];
  let end = words.findIndex((word) => word.startsWith('-'));
  for (; words[end]?.startsWith('-'); end += lengthOf(words[end])) flags.push(end);
  return { flags, end };
}

/** The number of words of a flag, with its value. */
function lengthOf(flag = ''): number {
  return switches.test(flag) ? 1 : 2;
}

function withoutFlag(words: readonly string[]): readonly string[] {
  return flagsIn(words)
    .flags.filter((at) => !keptFlags.test(words[at] ?? ''))
    .map((at) => words.toSpliced(at, lengthOf(words[at])).join(' '));
}

/** Two letters of the image's name are swapped, or its version is the next one. */
function withWrongImage(words: readonly string[]): readonly string[] {
  const isCreate = words.slice(0, 3).join(' ') === 'docker service create';
  const at = isCreate ? flagsIn(words).end : words.indexOf('--image') + 1;
  const image = at > 0 ? words[at] : undefined;
  if (image === undefined) return [];
  return [
    image.replace(/(?<=^|\/)(\w)(\w)(?=[^/]*$)/, '$2$1'),
    image.replace(/(?<=:)\d+$/, (version) => String(Number(version) + 1)),
  ]
    .filter((wrong) => wrong !== image)
    .map((wrong) => words.with(at, wrong).join(' '));
}
