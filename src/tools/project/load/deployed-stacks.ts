// Chooses among the deploy commands of a project. Its scripts overlap: one calls another, or is a variant of it.

import { type FoundStack, isForDevelopment, isForProduction } from './choose-stacks.ts';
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
  return (others.some(({ deploys }) => deploys.length > 0) ? others : runs).toSorted(
    (a, b) =>
      Number(a.kind === 'example') - Number(b.kind === 'example') ||
      b.deploys.length - a.deploys.length ||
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
    guessed.find((stack) => stack.paths[0] === paths[0] || stack.rivals.includes(paths[0] ?? ''))?.name ?? '';
  const all = runs.flatMap((run) =>
    run.deploys.map((command): DeployedStack => {
      const name =
        command.name !== undefined && isStackName(command.name) ? command.name : guessedName(command);
      return { name, paths: command.paths, rivals: [], command, run };
    }),
  );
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
  const rivals = new Set([...first.rivals, ...second.paths.filter((path) => !first.paths.includes(path))]);
  return { ...first, rivals: [...rivals] };
}
