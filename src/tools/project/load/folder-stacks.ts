// Loads the stacks of a folder: the stacks that `swarmlab.yml` lists, or else the stacks that the folder's deploy
// scripts and stack files suggest. A `Run` is the dry run of one such script (commands/read-commands.ts).

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import { alternatives, inDeploymentOrder, undeployedStacks } from './arrange-stacks.ts';
import { chooseStacks, type FoundStack } from './choose-stacks.ts';
import { type Run, readCommands } from './commands/read-commands.ts';
import { deployedStacks, rankedRuns, withRivals } from './deployed-stacks.ts';
import { type FoundFile, findStackFiles } from './find-files.ts';
import { rivalNote, setAsideNote, undeployedNote } from './left-out.ts';
import type { ListedStacks } from './listed-stacks.ts';
import { type Candidate, type FolderReader, type Opened, openStacks, type Rejected } from './open-stacks.ts';
import { preparation } from './preparation.ts';
import { dependents, rejectedStack, type SkippedStack, withOtherMistakes } from './skipped.ts';
import type { StackFile } from './stack-file.ts';

export interface FolderLoader extends FolderReader {
  readonly ignoresCommands: boolean;
  /** The path of `swarmlab.yml`. */
  readonly settings: string;
  readonly onChoice: (lines: readonly string[]) => void;
}

export interface FolderStacks {
  readonly files: readonly StackFile[];
  readonly skipped: readonly SkippedStack[];
  /** For each config that a script creates, the path of its file, relative to the folder. */
  readonly configs: ReadonlyMap<string, string>;
}

/** Loads the stacks that `swarmlab.yml` lists. Their variables still come from the project's deploy scripts. */
export function listedFolder(
  { stacks: listed, checkOrder }: ListedStacks,
  loader: FolderLoader,
): FolderStacks {
  const all = runsOf([...new Set(listed.flatMap(({ paths }) => paths))], listed, loader);
  const ranked = rankedRuns(all);
  const known = ranked.flatMap(({ deploys }) => deploys).map(({ paths }) => paths[0]);
  // The user may have listed a stack that only a script for development deploys.
  const runs = [
    ...ranked,
    ...all.filter(({ deploys }) => deploys.some(({ paths }) => !known.includes(paths[0]))),
  ];
  const commands = runs.flatMap((run) => run.deploys.map((command) => ({ run, command })));
  const candidates = listed.map((stack): Candidate => {
    const own = commands.filter(({ command }) => command.paths[0] === stack.paths[0]);
    return withDoubt({ ...stack, ...(own.find(({ command }) => command.name === stack.name) ?? own[0]) });
  });
  const stacks = openStacks(candidates, loader);
  checkOrder(stacks.filter(isOpened).map(({ open }) => open));
  const notes = variableLines(stacks);
  if (notes.length > 0) loader.onChoice(notes);
  return resultOf(stacks, [], runs);
}

/**
 * Finds the stacks of a folder. Reports the choice even if a file is invalid, so that the user can exclude the file.
 */
export function searchedFolder(loader: FolderLoader): FolderStacks {
  const files = findStackFiles(loader.folder);
  const paths = files.map(({ path }) => path);
  const guessed = chooseStacks(files, loader.folder.name);
  const allRuns = runsOf(paths, guessed, loader);
  const runs = rankedRuns(allRuns);
  const all = openStacks(candidatesOf(files, guessed, runs), loader);
  const undeployed = undeployedStacks(all);
  const possible = all.filter((stack) => !undeployed.includes(stack));
  const unfit = files.filter(({ missesLabels }) => missesLabels).map(({ path }) => path);
  const beaten = alternatives(possible.filter(isOpened), unfit);
  const stacks = inDeploymentOrder(
    possible.filter(({ file }) => beaten.every(({ stack }) => stack !== file.stack)),
  );
  const chosen = stacks.filter(
    (stack) => isOpened(stack) || rejectedStack(stack.file, stack.rejection).kind !== 'unused',
  );
  loader.onChoice([
    ...choiceLines(
      chosen.map(({ candidate }) => candidate),
      paths,
      loader.settings,
    ),
    ...variableLines(stacks),
  ]);
  if (stacks.length === 0)
    throw new ScenarioFailure(
      'no file in this folder has services that all have an image: list the right files under stacks: in swarmlab.yml',
    );
  const choice = { chosen: chosen.map(({ candidate }) => [candidate.name, candidate.paths] as const) };
  const rivals = [...stacks.flatMap(({ candidate }) => rivalNote(candidate)), ...beaten];
  const setAside = setAsideNote(
    files,
    all.map(({ candidate }) => candidate),
    allRuns,
  );
  const unused = [
    ...rivals,
    ...undeployedNote(undeployed.map(({ candidate }) => candidate)),
    ...setAside.notes,
  ];
  const isQuestion = rivals.length > 0 || setAside.isDeployed;
  return resultOf(stacks, isQuestion ? unused.map((each) => ({ ...each, ...choice })) : unused, runs);
}

function runsOf(
  paths: readonly string[],
  stacks: readonly FoundStack[],
  loader: FolderLoader,
): readonly Run[] {
  if (loader.ignoresCommands) return [];
  const names = stacks.map(({ name }) => name);
  return readCommands(loader.folder, paths, names, loader.variables);
}

/** Returns the stacks that the scripts deploy, followed by the guessed stacks whose files no script mentions. */
function candidatesOf(
  files: readonly FoundFile[],
  guessed: readonly FoundStack[],
  runs: readonly Run[],
): readonly Candidate[] {
  const deployed = deployedStacks(runs, files, guessed);
  const mentioned = deployed.flatMap(({ paths, rivals }) => [paths, ...rivals].flat());
  const others = guessed.filter(
    ({ name, paths, rivals }) =>
      ![paths, ...rivals].flat().some((path) => mentioned.includes(path)) &&
      deployed.every((each) => each.name !== name),
  );
  const isScripted = deployed.some(({ run }) => run.kind !== 'example' && !run.isGeneric);
  const hasSwarmFiles = files.some(({ isForSwarm }) => isForSwarm);
  const isForCompose = ({ paths }: FoundStack): boolean =>
    files.every(
      (file) => !paths.includes(file.path) || (!file.isForSwarm && (hasSwarmFiles || file.namesContainers)),
    );
  // An example shows one way to deploy a stack, and does not rule out its other files.
  const variantsOf = (stack: FoundStack): FoundStack['rivals'] =>
    guessed
      .filter(
        ({ name, paths, rivals }) =>
          name === stack.name || [paths, ...rivals].some(([path]) => path === stack.paths[0]),
      )
      .flatMap(({ paths, rivals }) => [paths, ...rivals])
      .filter(([first]) =>
        files.some(({ path, isForSwarm }) => path === first && isForSwarm && !mentioned.includes(path)),
      );
  return [
    ...deployed.map((stack) =>
      withDoubt(stack.run.kind === 'example' ? withRivals(stack, variantsOf(stack)) : stack),
    ),
    ...others.map((stack): Candidate => {
      const namesContainers = files.some((file) => stack.paths.includes(file.path) && file.namesContainers);
      const areOthersNamed = isScripted || (namesContainers && deployed.some(({ run }) => !run.isGeneric));
      const guess = {
        ...stack,
        isGuessed: true,
        isOnlyForCompose: areOthersNamed && isForCompose(stack),
      } as const;
      if (isScripted) return { ...guess, doubt: 'undeployed' };
      return isForCompose(stack) ? { ...guess, doubt: 'compose' } : guess;
    }),
  ];
}

function withDoubt(candidate: Candidate): Candidate {
  return candidate.command?.isRendered ? { ...candidate, doubt: 'rendered' } : candidate;
}

function isOpened(stack: Opened | Rejected): stack is Opened {
  return 'open' in stack;
}

function variableLines(stacks: readonly (Opened | Rejected)[]): readonly string[] {
  const files = [...new Set(stacks.flatMap(({ file }) => file.envFiles ?? []))];
  return files.length === 0
    ? []
    : [`# Variables are from ${listOf(files, 4)}. docker stack deploy itself reads no such file.`];
}

/** @throws StackRejection if docker rejects every stack */
function resultOf(
  stacks: readonly (Opened | Rejected)[],
  unused: readonly SkippedStack[],
  runs: readonly Run[],
): FolderStacks {
  const opened = stacks.filter(isOpened);
  const rejected = stacks.flatMap((stack) =>
    isOpened(stack) ? [] : { ...stack, skipped: rejectedStack(stack.file, stack.rejection) },
  );
  const missing = rejected.filter(({ skipped }) => skipped.kind !== 'unused');
  const [first, ...others] = missing.length > 0 ? missing : rejected;
  if (opened.length === 0 && first !== undefined)
    throw withOtherMistakes(
      first.rejection,
      others.map(({ skipped }) => skipped),
    );
  const prepared = preparation(runs);
  const blocked = dependents(
    missing.map(({ file }) => file),
    opened.map(({ open }) => open),
  );
  return {
    files: opened
      .filter(({ file }) => blocked.every(({ stack }) => stack !== file.stack))
      .map(({ file }) => ({ ...file, ...prepared })),
    skipped: [...rejected.map(({ skipped }) => skipped), ...blocked, ...unused],
    configs: new Map(runs.toReversed().flatMap(({ configs }) => [...configs])),
  };
}

/**
 * The stacks that were chosen in a folder, as lines to paste into `swarmlab.yml`.
 * @param stacks in the order of their deployment
 * @param all the paths of all stack files
 */
function choiceLines(
  stacks: readonly Candidate[],
  all: readonly string[],
  settings: string,
): readonly string[] {
  const entries = stacks.map(({ name, paths }) => {
    const list = paths.map(scalar).join(', ');
    return `  ${scalar(name)}: ${paths.length > 1 ? `[${list}]` : list}`;
  });
  const sources = [...new Set(stacks.flatMap(({ run }) => run?.path ?? []))];
  const leftOut = all.filter((path) => stacks.every(({ paths }) => !paths.includes(path)));
  const heading = `# Found ${count(stacks.length, 'stack')}. To change the choice, paste this into ${scalar(settings)} and edit it:`;
  return [
    ...(stacks.length === 0 ? [] : [heading, 'stacks:', ...entries]),
    ...(sources.length === 0 ? [] : [`# Deploy commands are from ${listOf(sources.map(scalar), 4)}.`]),
    ...(leftOut.length === 0 ? [] : [`# Left out: ${listOf(leftOut.map(scalar), 20)}`]),
  ];
}

function scalar(text: string): string {
  return /^(?!(?:true|false|null)$)[a-z][\w./+-]*$/i.test(text) ? text : JSON.stringify(text);
}
