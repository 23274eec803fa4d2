// Parses the stacks of a folder, each with its variables from env files, deploy scripts and the user.

import type { FoundStack } from './choose-stacks.ts';
import type { DeployCommand } from './commands/docker.ts';
import type { Run } from './commands/read-commands.ts';
import { type FoundValue, valuesBeside } from './env-beside.ts';
import type { FileTree } from './file-tree.ts';
import type { ProjectFolder } from './folder.ts';
import { ownVariables } from './own-variables.ts';
import { stackFileOf } from './read-stack.ts';
import { StackRejection } from './rejection.ts';
import { variablesAt, type WrittenStack } from './skipped.ts';
import { type OpenStack, openStack, type StackFile } from './stack-file.ts';
import type { Source } from './written.ts';

export interface FolderReader {
  /** Contains only the files inside the folder. */
  readonly tree: FileTree;
  readonly folder: ProjectFolder;
  /** @param path relative to the folder */
  readonly read: (path: string) => Required<Source>;
  /** Where a stack file is on the first manager. */
  readonly folderOnManager: (source: Required<Source>) => string;
  /** The user's variables, from the environment and from `--env-file`. */
  readonly variables: ReadonlyMap<string, string>;
  /** The variables from `--env-file`. They also override the values that a deploy script sets. */
  readonly stated: ReadonlyMap<string, string>;
}

export interface Candidate extends FoundStack {
  readonly command?: DeployCommand;
  readonly run?: Run;
  /** Set if no deploy command mentions the stack, so that it is guessed from the files alone. */
  readonly isGuessed?: true;
  readonly doubt?: StackFile['doubt'];
  /** Set if the project's scripts deploy other stacks, and this stack's files seem to be for Docker Compose. */
  readonly isOnlyForCompose?: boolean;
}

export interface Opened {
  readonly candidate: Candidate;
  readonly file: StackFile;
  readonly open: OpenStack;
}

export interface Rejected {
  readonly candidate: Candidate;
  readonly file: WrittenStack;
  readonly rejection: StackRejection;
}

export function openStacks(
  candidates: readonly Candidate[],
  reader: FolderReader,
): readonly (Opened | Rejected)[] {
  const values = new Map(candidates.map((candidate) => [candidate.name, valuesOf(candidate, reader)]));
  const open = (candidate: Candidate, own: readonly string[] = []) =>
    openWith(candidate, without(values.get(candidate.name) ?? new Map(), own), own, reader);
  const first = candidates.map((candidate) => open(candidate));
  const own = ownVariables(
    first.flatMap((each) => ('open' in each ? each.open : [])),
    (stack, name) => values.get(stack)?.get(name)?.isExample === true,
  );
  return first.map((each) =>
    own.has(each.candidate.name) ? open(each.candidate, own.get(each.candidate.name)) : each,
  );
}

type Values = ReadonlyMap<string, FoundValue>;

function without(values: Values, names: readonly string[]): Values {
  return new Map([...values].filter(([name]) => !names.includes(name)));
}

/**
 * The values from the project that the user's variables do not override. `--env-file` overrides a script, which
 * overrides the user's environment, which overrides env files and examples.
 */
function valuesOf({ name: stack, paths, command, run }: Candidate, reader: FolderReader): Values {
  const values = new Map(valuesBeside(reader.folder, paths[0] ?? '', stack));
  const isExample = run?.kind === 'example';
  for (const [name, value] of command?.variables ?? []) {
    const beside = values.get(name);
    const isOutranked = isExample && beside?.isExample === false;
    if (beside?.value !== value && !isOutranked) values.set(name, { value, isExample });
  }
  const isScripted = ({ file, isExample }: FoundValue): boolean => file === undefined && !isExample;
  return new Map(
    [...values].filter(([name, found]) => !(isScripted(found) ? reader.stated : reader.variables).has(name)),
  );
}

/** Opens a stack. If docker rejects it, retries without the guessed values or override files that may be to blame. */
function openWith(
  candidate: Candidate,
  values: Values,
  own: readonly string[],
  reader: FolderReader,
): Opened | Rejected {
  const {
    name,
    paths: [path = '', ...rest],
    doubt,
  } = candidate;
  const [first, overrides] = [reader.read(path), rest.map(reader.read)];
  const written = {
    ...first,
    ...(overrides.length > 0 && { overrides }),
    stack: name,
    ...(doubt && { doubt }),
  };
  const env = new Map([...reader.variables, ...[...values].map(([key, { value }]) => [key, value] as const)]);
  try {
    const file = {
      ...stackFileOf(reader.tree, [first, ...overrides], name, env),
      ...written,
      folder: reader.folderOnManager(first),
      ...(own.length > 0 && { ownVariables: own }),
    };
    const open = openStack(file);
    const envFiles = [...new Set([...open.variables.keys()].flatMap((key) => values.get(key)?.file ?? []))];
    return { candidate, open, file: { ...file, ...(envFiles.length > 0 && { envFiles }) } };
  } catch (error) {
    if (!(error instanceof StackRejection)) throw error;
    const suspects = variablesAt(written, error.place).filter((key) => values.has(key));
    if (suspects.length > 0) return openWith(candidate, without(values, suspects), own, reader);
    if (candidate.isGuessed && rest.length > 0)
      return openWith(
        { ...candidate, paths: [path], rivals: [...candidate.rivals, candidate.paths] },
        values,
        own,
        reader,
      );
    return { candidate, file: written, rejection: error };
  }
}
