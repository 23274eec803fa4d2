// Chooses the stacks that the files of a folder suggest: which files belong together, and their names.

import type { FoundFile } from './find-files.ts';
import { folderOf } from './folder.ts';
import { isStackName } from './stack-name.ts';

export interface FoundStack {
  readonly name: string;
  /** The stack file, and its overrides. */
  readonly paths: readonly string[];
  /** Other lists of files that could as well be the stack. */
  readonly rivals: readonly (readonly string[])[];
}

// The words in a path that do not name a stack.
const generic = /^(?:docker|compose|stacks?|swarm|deploy|base)$/;
const production = /^prod(?:uction)?$/;
const development = /^(?:dev|development|local|tests?|ci|debug|staging|stg|uat|examples?|samples?)$/;
const retired = /^(?:old|archived?|deprecated|broken|untested|unused|disabled)$/;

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

export function isForDevelopment(text: string): boolean {
  return environmentOf(text) !== undefined;
}

/** Such as `local` for `local/proxy/up.sh`. */
export function environmentOf(text: string): string | undefined {
  return wordsOf(text).find((word) => development.test(word));
}

/** Whether a word in its path says that it is not part of the real system. */
export function isSetAside(file: FoundFile): boolean {
  return says(file, development) || says(file, retired);
}

export function isForProduction(text: string): boolean {
  return wordsOf(text).some((word) => production.test(word));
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
  return (
    folderOf(one.path) === folderOf(other.path) && one.services.some((name) => other.services.includes(name))
  );
}

/** Routers of one name cancel each other, so such files are not meant for one swarm. */
function areVariants(one: FoundFile, other: FoundFile): boolean {
  return areRelated(one, other) && one.routers.some((name) => other.routers.includes(name));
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
  (file: FoundFile) => says(file, /^(?:stack|swarm)$/),
  (file: FoundFile) => says(file, production),
];

function pathsOf(files: readonly FoundFile[]): readonly string[] {
  return files.map(({ path }) => path);
}

/** Variants share a name: that of their folder if they are alone in it, and else the shortest of theirs. */
function commonName(file: FoundFile, bases: readonly FoundFile[], root: string): string {
  const beside = bases.filter(({ path }) => folderOf(path) === folderOf(file.path));
  const variants = beside.filter((other) => areVariants(file, other));
  if (variants.length < 2) return nameOf(file, root);
  if (variants.length === beside.length) return nameOf({ ...file, path: folderOf(file.path) }, root);
  return variants.map((each) => nameOf(each, root)).reduce((a, b) => (b.length < a.length ? b : a));
}

/** Others may name a network of the stack, as `edge_public` names `public` of the stack `edge`. */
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
