// Chooses the stacks of a folder without `stacks:`: which files belong together, their names, and their order.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { neededFrom } from '../cluster/externals.ts';
import type { FoundFile } from './find-files.ts';
import type { OpenStack } from './stack-file.ts';

export interface FoundStack {
  readonly name: string;
  /** The stack file, and its overrides. */
  readonly paths: readonly string[];
}

export interface Choice {
  readonly stacks: readonly FoundStack[];
  /** The files for development, or for Docker Compose. */
  readonly leftOut: readonly string[];
  /** Why the user has to choose. */
  readonly doubt: string | undefined;
}

// The words in a path that do not name a stack.
const generic = /^(?:docker|compose|stacks?|swarm|deploy|base)$/;
const production = /^prod(?:uction)?$/;
const development = /^(?:dev|development|local|tests?|ci|debug|staging|examples?|samples?)$/;

function wordsOf(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replace(/\.ya?ml$/, '')
      .match(/[a-z0-9]+/g) ?? []
  );
}

function says({ path }: FoundFile, pattern: RegExp): boolean {
  return wordsOf(path).some((word) => pattern.test(word));
}

/** From the name of the file, or else of the nearest folder that says something. */
function nameOf({ path }: FoundFile, root: string): string {
  const isTelling = (word: string): boolean =>
    word !== 'override' && !generic.test(word) && !production.test(word);
  const words = [root, ...path.split('/')]
    .map((part) => wordsOf(part).filter(isTelling))
    .findLast(({ length }) => length > 0);
  // Docker limits the names of a stack's objects.
  return (
    words?.filter((_, i) => i === 0 || words.slice(0, i + 1).join('-').length <= 24).join('-') ?? 'stack'
  );
}

/** Those that pass the test, or all if none does. */
function preferring(files: readonly FoundFile[], test: (file: FoundFile) => boolean): readonly FoundFile[] {
  return files.some(test) ? files.filter(test) : files;
}

function areRelated(one: FoundFile, other: FoundFile): boolean {
  const [first, second] = [one, other].map(({ path }) => path.replace(/[^/]*$/, ''));
  return first === second && one.services.some((name) => other.services.includes(name));
}

/** Whether a file makes sense only on top of another: it lacks images, or is named as a variant and lacks services. */
function overrides(file: FoundFile, base: FoundFile, root: string): boolean {
  if (file === base || !areRelated(file, base)) return false;
  if (file.partial.some((name) => base.partial.includes(name) || !base.services.includes(name))) return false;
  if (file.partial.length > 0) return !file.needsBuild;
  const isVariant =
    says(file, /^override$/) || (says(file, production) && file.services.length < base.services.length);
  return isVariant && nameOf(file, root) === nameOf(base, root);
}

/** @param root the name of the folder */
export function chooseStacks(all: readonly FoundFile[], root: string): Choice {
  // Docker Compose reads its override file by itself, and `docker stack deploy` does not.
  const files = preferring(all, (file) => !says(file, development)).filter(
    ({ path, isForSwarm }) => isForSwarm || !/compose\.override\./.test(path),
  );
  const bases = files.filter(
    (file) =>
      file.partial.length === 0 &&
      !files.some((base) => base.partial.length === 0 && overrides(file, base, root)),
  );
  const doubts: string[] = [];
  const pathsOf = (some: readonly FoundFile[]): readonly string[] => some.map(({ path }) => path);
  const stacks = [...new Set(bases.map((file) => nameOf(file, root)))].flatMap((name) => {
    const named = bases.filter((file) => nameOf(file, root) === name);
    const preferences = [
      (file: FoundFile) => file.isForSwarm,
      (file: FoundFile) => says(file, /^(?:stack|swarm)$/),
      (file: FoundFile) => says(file, production),
    ];
    const rivals = preferences.reduce(preferring, named);
    if (rivals.length > 1) doubts.push(`${listOf(pathsOf(rivals))} could each be the stack ${name}`);
    return rivals.slice(0, 1).map((base) => {
      const own = files.filter(
        (file) =>
          overrides(file, base, root) &&
          !bases.some((other) => nameOf(other, root) !== name && nameOf(other, root) === nameOf(file, root)),
      );
      if (own.length > 1) doubts.push(`${listOf(pathsOf(own))} could each override ${base.path}`);
      return { name, paths: pathsOf([base, ...own]) };
    });
  });
  const used = stacks.flatMap(({ paths }) => paths);
  const twice = used.find((path, i) => used.indexOf(path) < i);
  if (twice !== undefined) doubts.push(`${twice} could override several stacks`);
  if (stacks.length === 0) doubts.push('no file in this folder has services that all have an image');
  return { stacks, leftOut: pathsOf(all).filter((path) => !used.includes(path)), doubt: doubts[0] };
}

/**
 * Each stack comes after those that create its external networks, secrets and configs.
 * @throws ScenarioFailure if there is no such order
 */
export function inDeploymentOrder(
  stacks: readonly FoundStack[],
  open: (stack: FoundStack) => OpenStack,
): readonly FoundStack[] {
  const waiting = new Map(stacks.map((stack) => [stack, open(stack)]));
  return stacks.map(() => {
    const [next] =
      [...waiting].find(([, user]) =>
        [...waiting.values()].every((other) => neededFrom(user, other) === undefined),
      ) ?? [];
    if (next === undefined)
      throw new ScenarioFailure(
        `each of ${listOf([...waiting.keys()].map(({ name }) => name))} needs a network, secret or config that another creates: let one stack create them all`,
      );
    waiting.delete(next);
    return next;
  });
}

/** The choice as lines of YAML. */
export function choiceLines({ stacks, leftOut }: Choice, settings: string): readonly string[] {
  const scalar = (text: string): string => (/^[a-z][\w./+-]*$/i.test(text) ? text : JSON.stringify(text));
  const entries = stacks.map(({ name, paths }) => {
    const list = paths.map(scalar).join(', ');
    return `  ${scalar(name)}: ${paths.length > 1 ? `[${list}]` : list}`;
  });
  return [
    ...(stacks.length === 0
      ? []
      : [
          `# Found ${count(stacks.length, 'stack')}. To change the choice, paste this into ${scalar(settings)} and edit it:`,
          'stacks:',
          ...entries,
        ]),
    ...(leftOut.length === 0 ? [] : [`# Left out: ${listOf(leftOut.map(scalar), 20)}`]),
  ];
}
