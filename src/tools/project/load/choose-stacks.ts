// Guesses the stacks of a folder from its stack files alone: which files belong together, and each stack's name.

import type { FoundFile } from './find-files.ts';
import { folderOf } from './folder.ts';
import { isStackName } from './stack-name.ts';

export interface FoundStack {
  readonly name: string;
  /** The stack file, and its overrides. */
  readonly paths: readonly string[];
  /** Alternatives to `paths`: other lists of files that could also be this stack. */
  readonly rivals: readonly (readonly string[])[];
}

// The words in a path that do not name a stack.
const generic = /^(?:docker|compose|stacks?|swarm|deploy|base)$/;
const production = /^prod(?:uction)?$/;
const development = /^(?:dev|development|local|tests?|ci|debug|staging|stg|uat|examples?|samples?)$/;
const retired = /^(?:old|archived?|deprecated|broken|untested|unused|disabled)$/;

function pathWords(text: string): readonly string[] {
  return (
    text
      .toLowerCase()
      .replace(/\.ya?ml$/, '')
      .match(/[a-z0-9]+/g) ?? []
  );
}

function hasPathWord({ path }: FoundFile, pattern: RegExp): boolean {
  return pathWords(path).some((word) => pattern.test(word));
}

export function isForDevelopment(text: string): boolean {
  return environmentOf(text) !== undefined;
}

/** The word in a path that names a development environment, such as `local` in `local/proxy/up.sh`. */
export function environmentOf(text: string): string | undefined {
  return pathWords(text).find((word) => development.test(word));
}

/** Whether a word in the file's path, such as `dev` or `old`, marks the file as not used in production. */
export function isSetAside(file: FoundFile): boolean {
  return hasPathWord(file, development) || hasPathWord(file, retired);
}

export function isForProduction(text: string): boolean {
  return pathWords(text).some((word) => production.test(word));
}

/** A stack name from the file name or, if that is generic, from the nearest folder whose name is not generic. */
function nameOf({ path }: FoundFile, root: string): string {
  const isSpecific = (word: string): boolean =>
    word !== 'override' && !generic.test(word) && !production.test(word);
  const words = [root, ...path.split('/')]
    .map((part) => pathWords(part).filter(isSpecific))
    .findLast(({ length }) => length > 0);
  // Keep the name short, because it prefixes the names of the stack's objects, whose length Docker limits.
  return (
    words?.filter((_, i) => i === 0 || words.slice(0, i + 1).join('-').length <= 24).join('-') ?? 'stack'
  );
}

/** Returns the files that pass the test, or all files if none passes. */
function preferring(files: readonly FoundFile[], test: (file: FoundFile) => boolean): readonly FoundFile[] {
  return files.some(test) ? files.filter(test) : files;
}

function areRelated(one: FoundFile, other: FoundFile): boolean {
  return (
    folderOf(one.path) === folderOf(other.path) && one.services.some((name) => other.services.includes(name))
  );
}

/** Whether two related files are alternatives: both define a Traefik router of one name, which would conflict. */
function areVariants(one: FoundFile, other: FoundFile): boolean {
  return areRelated(one, other) && one.routers.some((name) => other.routers.includes(name));
}

/** Whether `file` overrides `base`: it lacks images, is named `override`, or is for production and lacks services. */
function overrides(file: FoundFile, base: FoundFile, root: string): boolean {
  if (file === base || !areRelated(file, base)) return false;
  if (file.partial.some((name) => base.partial.includes(name) || !base.services.includes(name))) return false;
  if (file.partial.length > 0) return !file.needsBuild;
  const isVariant =
    hasPathWord(file, /^override$/) ||
    (hasPathWord(file, production) && file.services.length < base.services.length);
  return isVariant && nameOf(file, root) === nameOf(base, root);
}

/** @param root the name of the folder */
export function chooseStacks(all: readonly FoundFile[], root: string): readonly FoundStack[] {
  // Docker Compose reads its override file by itself, and `docker stack deploy` does not.
  const files = preferring(all, (file) => !isSetAside(file)).filter(
    ({ path, isForSwarm }) => isForSwarm || !/compose\.override\./.test(path),
  );
  const bases = files.filter(
    (file) =>
      file.partial.length === 0 &&
      !files.some((base) => base.partial.length === 0 && overrides(file, base, root)),
  );
  const names = new Map(bases.map((file) => [file, commonName(file, bases, root)]));
  return [...new Set(names.values())].flatMap((name) => {
    const named = bases.filter((file) => names.get(file) === name);
    const [base, ...rivals] = preferences
      .reduce(preferring, named)
      .toSorted((a, b) => Number(a.missesLabels) - Number(b.missesLabels));
    if (base === undefined) return [];
    const isOfAnother = (file: FoundFile): boolean =>
      nameOf(file, root) !== name && [...names.values()].includes(nameOf(file, root));
    const own = files.filter((file) => overrides(file, base, root) && !isOfAnother(file));
    const [override] = preferences.reduce(preferring, own);
    return {
      name: expectedName(base, files, [...names.values()]) ?? name,
      paths: pathsOf(override === undefined ? [base] : [base, override]),
      rivals: [
        ...rivals.map((file) => [file.path]),
        ...own.filter((file) => file !== override).map((file) => pathsOf([base, file])),
      ],
    };
  });
}

const preferences = [
  (file: FoundFile) => file.isForSwarm,
  (file: FoundFile) => hasPathWord(file, /^(?:stack|swarm)$/),
  (file: FoundFile) => hasPathWord(file, production),
];

function pathsOf(files: readonly FoundFile[]): readonly string[] {
  return files.map(({ path }) => path);
}

/**
 * The stack name for a file. Variants share one name: their folder's name if the folder has no other stack file, and
 * otherwise the shortest of their own names.
 */
function commonName(file: FoundFile, bases: readonly FoundFile[], root: string): string {
  const beside = bases.filter(({ path }) => folderOf(path) === folderOf(file.path));
  const variants = beside.filter((other) => areVariants(file, other));
  if (variants.length < 2) return nameOf(file, root);
  if (variants.length === beside.length) return nameOf({ ...file, path: folderOf(file.path) }, root);
  return variants.map((each) => nameOf(each, root)).reduce((a, b) => (b.length < a.length ? b : a));
}

/**
 * The stack name that other files expect, if any. For example, if this file defines the network `public`, and another
 * file uses the external network `edge_public`, the name is `edge`.
 */
function expectedName(
  file: FoundFile,
  files: readonly FoundFile[],
  taken: readonly string[],
): string | undefined {
  const isOnlyOwner = (key: string): boolean =>
    files.every(
      (other) =>
        other === file || !(other.networks.own.includes(key) || other.networks.external.includes(key)),
    );
  const expected = files.flatMap((other) => (other === file ? [] : other.networks.external));
  return file.networks.own
    .filter(isOnlyOwner)
    .flatMap((key) =>
      expected.filter((name) => name.endsWith(`_${key}`)).map((name) => name.slice(0, -key.length - 1)),
    )
    .find((name) => isStackName(name) && !taken.includes(name));
}
