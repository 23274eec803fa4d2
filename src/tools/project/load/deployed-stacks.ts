// Derives one list of stacks from the `docker stack deploy` commands that a project's scripts and documents contain.
// The same stack often occurs several times, because one script calls another, or is a variant of it.

import { distinctBy, groupsOf } from '../../../lab/base/groups.ts';
import { baseName } from '../../../simulation/text/path.ts';
import { environmentOf, type FoundStack, isForDevelopment, isForProduction } from './choose-stacks.ts';
import type { DeployCommand } from './commands/docker.ts';
import type { Run } from './commands/read-commands.ts';
import type { FoundFile } from './find-files.ts';
import { folderOf } from './folder.ts';
import { isStackName } from './stack-name.ts';

export interface DeployedStack extends FoundStack {
  readonly command: DeployCommand;
  readonly run: Run;
}

/** Sorts the runs, most trustworthy first. Drops the runs for development, unless no other run deploys a stack. */
export function rankedRuns(runs: readonly Run[]): readonly Run[] {
  const labelOf = ({ path, title = '' }: Run): string => `${path} ${title}`;
  const others = runs.filter(
    (run) => !isForDevelopment(labelOf(run)) || (run.deploys.length === 1 && run.deploys.every(isNamedCi)),
  );
  const stacksOf = (some: readonly Run[]): number =>
    new Set(some.flatMap(({ deploys }) => deploys.map(({ paths }) => paths[0]))).size;
  // If only development environments exist, prefer the environment with the most stacks.
  const environments = groupsOf(runs, (run) => environmentOf(labelOf(run)));
  const sizes = new Map(environments.flatMap((own) => own.map((run) => [run, stacksOf(own)] as const)));
  const hasOthers = stacksOf(others) > 0;
  const sizeOf = (run: Run): number => (hasOthers ? 0 : (sizes.get(run) ?? 0));
  return (hasOthers ? others : runs).toSorted(
    (a, b) =>
      Number(a.kind === 'example') - Number(b.kind === 'example') ||
      sizeOf(b) - sizeOf(a) ||
      stacksOf([b]) - stacksOf([a]) ||
      Number(isForProduction(labelOf(b))) - Number(isForProduction(labelOf(a))),
  );
}

/**
 * Returns the stacks in the order of their deploy commands.
 * @param runs the result of `rankedRuns`
 * @param guessed the stacks that the files alone suggest. They supply a name if a command has none
 */
export function deployedStacks(
  runs: readonly Run[],
  files: readonly FoundFile[],
  guessed: readonly FoundStack[],
): readonly DeployedStack[] {
  const servicesOf = ({ paths }: FoundStack): readonly string[] =>
    files.filter(({ path }) => paths.includes(path)).flatMap(({ services }) => services);
  const overlap = (one: FoundStack, other: FoundStack): boolean =>
    servicesOf(one).some((name) => servicesOf(other).includes(name));
  const guessedName = ({ paths }: DeployCommand): string =>
    guessed.find((stack) => [stack.paths, ...stack.rivals].flat().includes(paths[0] ?? ''))?.name ?? '';
  const isUnfit = ({ paths }: Pick<FoundStack, 'paths'>): boolean =>
    files.some(({ path, missesLabels }) => missesLabels && paths.includes(path));
  // A document is probably out of date if it deploys a Traefik version that cannot read the other files' labels.
  const staleness = (stack: DeployedStack): number =>
    stack.run.kind === 'example' ? Number(stack.run.deploys.some(isUnfit)) + Number(isUnfit(stack)) : 0;
  const all = runs
    .flatMap((run) =>
      run.deploys.map((command): DeployedStack => {
        const name = nameOf(command, run, runs) ?? guessedName(command);
        return { name, paths: command.paths, rivals: [], command, run };
      }),
    )
    .sort((a, b) => staleness(a) - staleness(b));
  const chosen = new Map<string, DeployedStack>();
  const isCiServer = (stack: DeployedStack): boolean =>
    isNamedCi(stack) && all.every((other) => isNamedCi(other) || !overlap(stack, other));
  for (const stack of all.filter((each) => isCiServer(each) || !isVariantForDevelopment(each, all))) {
    const namesake = chosen.get(stack.name);
    const isAddition = namesake !== undefined && !overlap(stack, namesake);
    if (namesake === undefined || isAddition) {
      if (repeats(stack, [...chosen.values()])) continue;
      const added = isAddition ? asAddition(stack, namesake, guessedName(stack.command)) : stack;
      if (added.name === stack.name || !chosen.has(added.name)) chosen.set(added.name, added);
    } else chosen.set(stack.name, oneOf(namesake, stack));
  }
  return [...chosen.values()].filter(({ name }) => name !== '');
}

/**
 * The stack name of a command, or undefined if it is unknown. The name may be missing because it is an argument, or
 * wrong because it comes from the script's folder (a git hook runs in another folder). In both cases, prefer the name
 * that another script states for the same file.
 */
function nameOf(command: DeployCommand, run: Run, runs: readonly Run[]): string | undefined {
  const isStated = ({ name = '', paths: [path = ''] }: DeployCommand, own: Run): boolean =>
    isStackName(name) && (name !== baseName(folderOf(own.path)) || path.startsWith(folderOf(own.path)));
  if (isStated(command, run)) return command.name;
  const stated = runs
    .filter(({ kind }) => kind !== 'example')
    .flatMap((other) => other.deploys.filter((each) => isStated(each, other)))
    .find(({ paths }) => paths[0] === command.paths[0]);
  return [stated?.name, command.name].find((name) => isStackName(name ?? ''));
}

/**
 * Whether the stack's files are already chosen under another name. One script may deploy a file under several names, so
 * that is no repeat. Two scripts, or two examples, are assumed to mean the same stack.
 */
function repeats(stack: DeployedStack, chosen: readonly DeployedStack[]): boolean {
  const others = chosen.filter(({ run }) => run !== stack.run || run.kind === 'example');
  return stack.paths.every((path) => others.some(({ paths }) => paths.includes(path)));
}

/** A stack named `ci` may be the production CI server itself, instead of a copy of the system for testing. */
function isNamedCi({ name }: Pick<DeployCommand, 'name'>): boolean {
  return name === 'ci';
}

function isVariantForDevelopment(stack: DeployedStack, all: readonly DeployedStack[]): boolean {
  const isMarked = ({ name, paths }: DeployedStack): boolean => [name, ...paths].some(isForDevelopment);
  const isAlternative = (other: DeployedStack): boolean =>
    other.run !== stack.run || other.name === stack.name || other.paths[0] === stack.paths[0];
  return isMarked(stack) && all.some((other) => !isMarked(other) && isAlternative(other));
}

/**
 * Handles a second deployment that adds other services under the same name. Merges the files only if they are in one
 * folder and one run, because Docker resolves relative paths from the first file. Otherwise uses `ownName`.
 */
function asAddition(stack: DeployedStack, namesake: DeployedStack, ownName: string): DeployedStack {
  const isBeside = folderOf(stack.paths[0] ?? '') === folderOf(namesake.paths[0] ?? '');
  if (isBeside && stack.run === namesake.run)
    return { ...namesake, paths: [...namesake.paths, ...stack.paths] };
  return ownName === stack.name ? namesake : { ...stack, name: ownName };
}

/** Picks one of two deployments of a stack: within one script the later, else the first, with the second as a rival. */
function oneOf(first: DeployedStack, second: DeployedStack): DeployedStack {
  if (first.run === second.run && first.run.kind !== 'example') return second;
  return withRivals(first, [second.paths]);
}

/** Adds lists of files to the stack's alternatives. Skips a list whose files the stack already has. */
export function withRivals(stack: DeployedStack, lists: FoundStack['rivals']): DeployedStack {
  const others = lists.filter((paths) => paths.some((path) => !stack.paths.includes(path)));
  const rivals = distinctBy([...stack.rivals, ...others], (paths) => paths);
  return { ...stack, rivals };
}
