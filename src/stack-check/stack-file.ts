// Parses a stack file as the docker client does, without a swarm. Files that it refers to are never read, and
// variables that only containers use get a placeholder. Neither affects the check, and so no secret can reach
// a report.

import { ScenarioFailure } from '../base/failure.ts';
import type { Config } from '../docker/compose/config.ts';
import { convertConfigs, convertSecrets } from '../docker/compose/convert/file-objects.ts';
import { ForbiddenKeysError, loadConfig, readComposeFiles } from '../docker/compose/files.ts';
import { mappingAt, stringAt, stringsAt } from '../docker/compose/read.ts';
import { isMapping, isSequence, type Mapping, type Value } from '../docker/compose/value.ts';
import { explainKeys } from '../docker/compose/warnings.ts';
import { CommandFailure, failureText } from '../docker/failure.ts';
import { type DockerHost, emptyConfig, FileError } from '../docker/process.ts';
import { ConstraintError, parseConstraints } from '../model/constraint.ts';
import { ParseFailure } from '../model/failure.ts';
import { parseImage } from '../model/image.ts';

export interface StackFile {
  /** The name of the stack, as `docker stack deploy` gets it. */
  readonly stack: string;
  readonly text: string;
  /** The user's environment, for variable interpolation. */
  readonly env: ReadonlyMap<string, string>;
}

export interface OpenStack extends StackFile {
  readonly config: Config;
  /** The variables to export before the stack is deployed. */
  readonly variables: ReadonlyMap<string, string>;
  /** The absolute paths of other files that the docker client reads. */
  readonly files: readonly string[];
  /** Variables that are not set, with the values used in their place. */
  readonly unset: ReadonlyMap<string, string>;
}

/** The directory of the stack file on the first manager. */
export const folder = '/root';
export const fileName = 'stack.yml';
/** Replaces content that only containers read. */
const placeholder = 'x';
/** Variables that every shell has. The simulated shell uses its own values. */
const shellVariables: ReadonlyMap<string, string> = new Map([
  ['HOME', folder],
  ['PWD', folder],
  ['USER', 'root'],
  ['HOSTNAME', 'manager1'],
]);

/** @throws ScenarioFailure with docker's message, if the client rejects the file */
export function openStack(file: StackFile): OpenStack {
  const named = new Map([...variablesIn(file.text)].filter(([name]) => !shellVariables.has(name)));
  const unset = [...named].flatMap(([name, { isUsedByDocker, hasDefault }]) =>
    !isUsedByDocker || hasDefault || file.env.has(name) ? [] : [name],
  );
  // Docker substitutes an empty string for an unset variable. Where that is invalid, as for an image tag or a
  // number, use `1`.
  const attempts = ['', '1'].map((value) => {
    const known = [...named].flatMap(([name, { isUsedByDocker, hasDefault }]) => {
      const own = isUsedByDocker ? file.env.get(name) : hasDefault ? undefined : placeholder;
      if (own !== undefined) return [[name, own] as const];
      return value !== '' && unset.includes(name) ? [[name, value] as const] : [];
    });
    return () => ({
      ...file,
      ...load(file, new Map(known)),
      unset: new Map(unset.map((name) => [name, value])),
    });
  });
  return firstSuccess(attempts);
}

/** The errors with which the docker client rejects a file. */
const clientErrors = [CommandFailure, FileError, ParseFailure, ConstraintError];

/**
 * The result of the first attempt that succeeds.
 * @throws ScenarioFailure with the error of the first attempt, if all fail
 */
function firstSuccess<R>(attempts: readonly (() => R)[]): R {
  let firstError: unknown;
  for (const attempt of attempts) {
    try {
      return attempt();
    } catch (error) {
      if (!clientErrors.some((kind) => error instanceof kind)) throw error;
      firstError ??= error;
    }
  }
  throw new ScenarioFailure(
    firstError instanceof ForbiddenKeysError
      ? `Compose file contains unsupported options:\n\n${explainKeys(firstError.reasons)}`
      : failureText(firstError),
  );
}

function load(
  { stack, text }: StackFile,
  variables: ReadonlyMap<string, string>,
): Pick<OpenStack, 'config' | 'variables' | 'files'> {
  const read = new Set<string>();
  const host = client(new Map([...shellVariables, ...variables]), (path) => {
    if (path === fileName) return text;
    read.add(path);
    return placeholder;
  });
  const config = loadConfig(readComposeFiles([fileName], host), host, false, () => {});
  for (const [key, service] of config.services) {
    const image = stringAt(service, 'image');
    try {
      if (image === '') throw new ParseFailure('no image specified');
      parseImage(image);
    } catch (error) {
      throw new CommandFailure(`invalid image reference for service ${key}: ${failureText(error)}`);
    }
    const placement = mappingAt(mappingAt(service, 'deploy') ?? new Map(), 'placement') ?? new Map();
    parseConstraints(stringsAt(placement, 'constraints'));
  }
  convertSecrets(stack, config.secrets, host);
  convertConfigs(stack, config.configs, host);
  return { config, variables, files: [...read] };
}

/** A docker client without an engine. */
function client(env: ReadonlyMap<string, string>, readFile: (path: string) => string): DockerHost {
  const nothing = () => {};
  return {
    endpoint: {
      *request() {
        yield* [];
        throw new Error('a file is read without an engine');
      },
    },
    connect: () => undefined,
    now: () => 0,
    *sleep() {},
    stdin: () => '',
    readFile,
    env,
    cwd: folder,
    out: nothing,
    err: nothing,
    interrupted: () => false,
    config: emptyConfig(),
  };
}

/** Service keys whose values are used only by containers and monitoring tools. */
const containerOnlyKeys: ReadonlySet<string> = new Set([
  'environment',
  'command',
  'entrypoint',
  'labels',
  'healthcheck',
  'logging',
]);

interface Variable {
  /** Whether docker itself interprets the value, and not only containers. */
  readonly isUsedByDocker: boolean;
  readonly hasDefault: boolean;
}

/** The variables that a file refers to. */
function variablesIn(text: string): ReadonlyMap<string, Variable> {
  const found = new Map<string, Variable>();
  const walk = (value: Value, isUsedByDocker: boolean): void => {
    if (typeof value === 'string') {
      for (const [, name = '', sign] of value.matchAll(/(?<!\$)(?:\$\$)*\$\{?([A-Za-z_]\w*)(:?-)?/g)) {
        const known = found.get(name);
        found.set(name, {
          isUsedByDocker: isUsedByDocker || known?.isUsedByDocker === true,
          hasDefault: sign !== undefined && known?.hasDefault !== false,
        });
      }
    } else if (isSequence(value)) for (const item of value) walk(item, isUsedByDocker);
    else if (isMapping(value))
      for (const [key, item] of value) walk(item, isUsedByDocker && !containerOnlyKeys.has(key));
  };
  walk(contentOf(text), true);
  return found;
}

/** Empty if the file is invalid; `openStack` reports the error. */
function contentOf(text: string): Mapping {
  try {
    return (
      readComposeFiles(
        [fileName],
        client(new Map(), () => text),
      ).files[0]?.content ?? new Map()
    );
  } catch (error) {
    if (error instanceof CommandFailure) return new Map();
    throw error;
  }
}
