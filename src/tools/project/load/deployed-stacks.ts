// Chooses among the deploy commands of a project. Its scripts overlap: one calls another, or is a variant of it.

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

/** The most trustworthy first. Those for development count only if there are no others. */
export function rankedRuns(runs: readonly Run[]): readonly Run[] {
  const labelOf = ({ path, title = '' }: Run): string => `${path} ${title}`;
  const others = runs.filter(
    (run) => !isForDevelopment(labelOf(run)) || (run.deploys.length === 1 && run.deploys.every(isNamedCi)),
  );
  const stacksOf = (some: readonly Run[]): number =>
    new Set(some.flatMap(({ deploys }) => deploys.map(({ paths }) => paths[0]))).size;
  // Of several environments for development, the most complete one is taken.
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
 * In the order of the commands.
 * @param runs as `rankedRuns` returns them
 * @param guessed the stacks that the files alone suggest, for their names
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
  // A document about a proxy that cannot read the labels of the other files is out of date.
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
 * A script may take the name from an argument, or from the folder in which it runs. A git hook runs elsewhere than
 * where it is kept. Another script that states the name knows better.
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

/** A script may deploy one file under several names. Two scripts, or two examples, only disagree about the name. */
function repeats(stack: DeployedStack, chosen: readonly DeployedStack[]): boolean {
  const others = chosen.filter(({ run }) => run !== stack.run || run.kind === 'example');
  return stack.paths.every((path) => others.some(({ paths }) => paths.includes(path)));
}

/** Such a stack may be the servers that build and test, and not a copy of the system for them. */
function isNamedCi({ name }: Pick<DeployCommand, 'name'>): boolean {
  return name === 'ci';
}

function isVariantForDevelopment(stack: DeployedStack, all: readonly DeployedStack[]): boolean {
  const isMarked = ({ name, paths }: DeployedStack): boolean => [name, ...paths].some(isForDevelopment);
  const isAlternative = (other: DeployedStack): boolean =>
    other.run !== stack.run || other.name === stack.name || other.paths[0] === stack.paths[0];
  return isMarked(stack) && all.some((other) => !isMarked(other) && isAlternative(other));
}

/** A second deployment under one name adds its services. Merged files take their relative paths from the first. */
function asAddition(stack: DeployedStack, namesake: DeployedStack, ownName: string): DeployedStack {
  const isBeside = folderOf(stack.paths[0] ?? '') === folderOf(namesake.paths[0] ?? '');
  if (isBeside && stack.run === namesake.run)
    return { ...namesake, paths: [...namesake.paths, ...stack.paths] };
  return ownName === stack.name ? namesake : { ...stack, name: ownName };
}

/** In one script, the later deployment replaces the earlier. The files of another script are an alternative. */
function oneOf(first: DeployedStack, second: DeployedStack): DeployedStack {
  if (first.run === second.run && first.run.kind !== 'example') return second;
  return withRivals(first, [second.paths]);
}

/** A list without a further file is no alternative. */
export function withRivals(stack: DeployedStack, lists: FoundStack['rivals']): DeployedStack {
  const others = lists.filter((paths) => paths.some((path) => !stack.paths.includes(path)));
  const rivals = distinctBy([...stack.rivals, ...others], (paths) => paths);
  return { ...stack, rivals };
}
