// Parses stack files as the docker client does, without a swarm. Files that they refer to are not read.

import type { Config } from '../../../simulation/docker/compose/config.ts';
import { convertConfigs, convertSecrets } from '../../../simulation/docker/compose/convert/file-objects.ts';
import { ForbiddenKeysError, loadConfig } from '../../../simulation/docker/compose/files.ts';
import { mappingAt, stringAt, stringsAt } from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { explainKeys } from '../../../simulation/docker/compose/warnings.ts';
import { readYaml } from '../../../simulation/docker/compose/yaml/read.ts';
import { CommandFailure, failureText } from '../../../simulation/docker/failure.ts';
import { type DockerHost, emptyConfig } from '../../../simulation/docker/process.ts';
import { ConstraintError, parseConstraints } from '../../../simulation/model/constraint.ts';
import { ParseFailure } from '../../../simulation/model/failure.ts';
import { parseImage } from '../../../simulation/model/images/image.ts';
import type { ImageSettings } from '../../../simulation/model/images/image-profile.ts';
import { isCredential } from '../../io/hiding/names.ts';
import { placeholder } from '../../io/hiding/rules.ts';
import { hideValuesInFile } from '../../io/hiding/watch.ts';
import type { ProxyFiles } from '../proxy-files/types.ts';
import { invisibleMistake, StackRejection, searchCause, syntaxErrorPlace } from './rejection.ts';
import { resolveVariables, type UnsetVariable } from './variables.ts';
import { namesIn, type Source } from './written.ts';

export interface StackFile extends Source {
  /** The name of the stack, as `docker stack deploy` gets it. */
  readonly stack: string;
  /** Set if the stack's name is derived from the file, because the user has not given one. */
  readonly isNameGuessed?: true;
  /** Set if the stack is not the user's, but stands for a proxy that is deployed elsewhere. */
  readonly isAssumed?: true;
  /** The images that the project's commands build, but do not pass on to other machines. */
  readonly localImages?: readonly string[];
  /** Further files, which docker merges into this one in order. */
  readonly overrides?: readonly Source[];
  /** The stack's position among the stacks of its project. Default: 0. */
  readonly position?: number;
  /** The stack's folder on the first manager. Default: the project's folder. */
  readonly folder?: string;
  /** The real texts of its configs, secrets and env files, by their paths there. Default: placeholders. */
  readonly realFiles?: readonly (readonly [path: string, text: string])[];
  /** Its configs, secrets and env files that the project's folder lacks, by their paths below that folder. */
  readonly absentFiles?: readonly string[];
  /** What the Dockerfiles of the services say, by image. */
  readonly builds?: readonly (readonly [image: string, settings: ImageSettings])[];
  /** What the mounted settings of its proxies say, by the key of each service. */
  readonly proxyFiles?: readonly (readonly [service: string, files: ProxyFiles])[];
  /**
   * Why a mistake in the file may not be the user's: another program rewrites the file, the project's commands deploy
   * only other files, or the file seems to be for Docker Compose.
   */
  readonly doubt?: 'rendered' | 'undeployed' | 'compose';
  /** The folder's env files from which the stack takes variables, although the user has not named them. */
  readonly envFiles?: readonly string[];
  /** The unset variables whose stand-ins differ from those of other stacks. */
  readonly ownVariables?: readonly string[];
  /** The labels that the project's commands give to nodes. */
  readonly nodeLabels?: readonly NodeLabel[];
  /** The subnets with which the project's commands create networks. */
  readonly subnets?: readonly (readonly [network: string, subnet: string])[];
  /** The user's environment, for variable interpolation. */
  readonly env: ReadonlyMap<string, string>;
}

/**
 * A label that a command gives to a node (empty if unknown). An `example` does not show how many nodes have it. A `fix`
 * names a machine of the generated swarm.
 */
export type NodeLabel = readonly [node: string, label: string, source?: 'example' | 'fix'];

export interface OpenStack extends StackFile {
  /** Each file before interpolation. */
  readonly contents: readonly Mapping[];
  readonly config: Config;
  /** The variables to export before the stack is deployed. */
  readonly variables: ReadonlyMap<string, string>;
  /** The absolute paths of other files that the docker client reads. */
  readonly files: readonly string[];
  readonly unset: readonly UnsetVariable[];
}

/** The folder of a project on the first manager. */
export const folder = '/root';
/** The first manager, on which the commands of a project run. */
export const scriptHost = 'manager1';
/** Variables that every shell has. The simulated shell uses its own values. */
export const shellVariables: ReadonlyMap<string, string> = new Map([
  ['HOME', folder],
  ['PWD', folder],
  ['USER', 'root'],
  ['HOSTNAME', scriptHost],
]);

/** The stack file and its overrides. */
export function sourcesOf({
  path,
  text,
  overrides = [],
}: Source & Pick<StackFile, 'overrides'>): readonly Source[] {
  return [{ ...(path !== undefined && { path }), text }, ...overrides];
}

/** Replaces the texts of a stack file and its overrides. @param texts one for each of `sourcesOf(file)` */
export function withTexts<F extends StackFile>(file: F, texts: readonly string[]): F {
  const overrides = file.overrides?.map((source, i) => ({ ...source, text: texts[i + 1] ?? source.text }));
  return { ...file, text: texts[0] ?? file.text, ...(overrides && { overrides }) };
}

/** @throws StackRejection if the docker client rejects a file */
export function openStack(file: StackFile): OpenStack {
  const sources = sourcesOf(file);
  const contents = sources.map(contentOf);
  const { values, unset } = resolveVariables(contents, file.env, new Set(shellVariables.keys()), file);
  const loadWith = (files: readonly Mapping[], variables: readonly UnsetVariable[]) => {
    const standIns = variables.map(({ name, standIn = placeholder }) => [name, standIn] as const);
    const open = (): OpenStack => ({
      ...file,
      contents,
      ...load(file, files, new Map([...values, ...standIns])),
      unset: variables,
    });
    return orClientError(open);
  };
  const first = loadWith(contents, unset);
  if (typeof first !== 'string') return first;
  // Retry with empty strings, as Docker substitutes them, because a stand-in can make a valid file invalid.
  const second = loadWith(
    contents,
    unset.map((each) => (each.standIn === undefined ? each : { ...each, standIn: '' })),
  );
  if (typeof second !== 'string') return second;
  // Docker's error may quote a value of the file, such as `${PASSWORD:=default}`.
  for (const { text } of sources) hideValuesInFile(text);
  const invisible = invisibleMistake(sources, first);
  if (invisible !== undefined) throw invisible;
  const search = searchCause(sources, contents, first);
  let step = search.next();
  while (!step.done) {
    const loaded = loadWith(step.value, unset);
    step = search.next(typeof loaded === 'string' ? loaded : undefined);
  }
  throw new StackRejection(step.value, withoutSecrets(first, values, contents), unset);
}

/** Removes secret variables from Docker's error, which quotes the rejected value. They have no masks until the project loads. */
function withoutSecrets(
  error: string,
  values: ReadonlyMap<string, string>,
  contents: readonly Mapping[],
): string {
  const services = namesIn(contents, 'services');
  return [...values]
    .filter(([name, value]) => isCredential(name, value) && value.length > 3 && !services.includes(value))
    .reduce((text, [name, value]) => text.replaceAll(value, () => `$${name}`), error);
}

function contentOf(source: Source): Mapping {
  const content = orClientError(() => readYaml(source.text));
  if (typeof content === 'string')
    throw (
      invisibleMistake([source], content) ?? new StackRejection(syntaxErrorPlace(source, content), content)
    );
  return content;
}

/** The result of a step of the docker client, or the message that it prints. */
function orClientError<Result extends object>(step: () => Result): Result | string {
  try {
    return step();
  } catch (error) {
    if (error instanceof ForbiddenKeysError)
      return `Compose file contains unsupported options:\n\n${explainKeys(error.reasons)}`;
    return error instanceof ConstraintError ? error.message : failureText(error);
  }
}

function load(
  { stack, folder: stackFolder = folder }: StackFile,
  contents: readonly Mapping[],
  variables: ReadonlyMap<string, string>,
): Pick<OpenStack, 'config' | 'variables' | 'files'> {
  const read = new Set<string>();
  const host = client(new Map([...shellVariables, ['PWD', stackFolder], ...variables]), (path) => {
    read.add(path);
    return placeholder;
  });
  const files = contents.map((content) => ({ name: '', content }));
  const config = loadConfig({ files, folder: stackFolder }, host, false, () => {});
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
