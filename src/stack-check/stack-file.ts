// A stack file as docker's client reads it, before there is a swarm. What lies beside it is never read, and variables that only programs see
// have a word in their place: nothing of it matters here, and no secret gets into a report.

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
  /** The environment of whoever deploys it, for the variables that the file names. */
  readonly env: ReadonlyMap<string, string>;
}

export interface OpenStack extends StackFile {
  readonly config: Config;
  /** What has to be exported before it is deployed. */
  readonly variables: ReadonlyMap<string, string>;
  /** Files that docker's client reads beside it, by their absolute paths. */
  readonly files: readonly string[];
  /** Variables that nobody has set, with what stands for them. */
  readonly unset: ReadonlyMap<string, string>;
}

/** Where the file lies, at the first manager. */
export const folder = '/root';
export const fileName = 'stack.yml';
/** What stands for a text that only programs read. */
const word = 'x';
/** What every shell has: that of the lab has its own. */
const ofShell: ReadonlyMap<string, string> = new Map([
  ['HOME', folder],
  ['PWD', folder],
  ['USER', 'root'],
  ['HOSTNAME', 'manager1'],
]);

/** @throws ScenarioFailure in docker's words, when its client refuses the file */
export function openStack(file: StackFile): OpenStack {
  const named = new Map([...variablesIn(file.text)].filter(([name]) => !ofShell.has(name)));
  const unset = [...named].flatMap(([name, { isSeen, hasDefault }]) =>
    !isSeen || hasDefault || file.env.has(name) ? [] : [name],
  );
  // Docker takes nothing for a variable that is not set. Where that is no tag of an image and no number, something has to stand there.
  const attempts = ['', '1'].map((value) => {
    const known = [...named].flatMap(([name, { isSeen, hasDefault }]) => {
      const own = isSeen ? file.env.get(name) : hasDefault ? undefined : word;
      if (own !== undefined) return [[name, own] as const];
      return value !== '' && unset.includes(name) ? [[name, value] as const] : [];
    });
    return () => ({
      ...file,
      ...opened(file, new Map(known)),
      unset: new Map(unset.map((name) => [name, value])),
    });
  });
  return first(attempts);
}

/** What docker says no with. */
const refusals = [CommandFailure, FileError, ParseFailure, ConstraintError];

/** What the first attempt comes to that succeeds. @throws what the first of all says */
function first<R>(attempts: readonly (() => R)[]): R {
  let refusal: unknown;
  for (const attempt of attempts) {
    try {
      return attempt();
    } catch (error) {
      if (!refusals.some((kind) => error instanceof kind)) throw error;
      refusal ??= error;
    }
  }
  throw new ScenarioFailure(
    refusal instanceof ForbiddenKeysError
      ? `Compose file contains unsupported options:\n\n${explainKeys(refusal.reasons)}`
      : failureText(refusal),
  );
}

function opened(
  { stack, text }: StackFile,
  variables: ReadonlyMap<string, string>,
): Pick<OpenStack, 'config' | 'variables' | 'files'> {
  const read = new Set<string>();
  const host = client(new Map([...ofShell, ...variables]), (path) => {
    if (path === fileName) return text;
    read.add(path);
    return word;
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

/** Docker's client without an engine. */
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

/** Keys of a service whose texts only its programs and those who watch it read. */
const forPrograms: ReadonlySet<string> = new Set([
  'environment',
  'command',
  'entrypoint',
  'labels',
  'healthcheck',
  'logging',
]);

interface Variable {
  /** Docker itself looks at it, not programs alone. */
  readonly isSeen: boolean;
  readonly hasDefault: boolean;
}

/** The variables that a file names. */
function variablesIn(text: string): ReadonlyMap<string, Variable> {
  const found = new Map<string, Variable>();
  const walk = (value: Value, isSeen: boolean): void => {
    if (typeof value === 'string') {
      for (const [, name = '', sign] of value.matchAll(/(?<!\$)(?:\$\$)*\$\{?([A-Za-z_]\w*)(:?-)?/g)) {
        const known = found.get(name);
        found.set(name, {
          isSeen: isSeen || known?.isSeen === true,
          hasDefault: sign !== undefined && known?.hasDefault !== false,
        });
      }
    } else if (isSequence(value)) for (const item of value) walk(item, isSeen);
    else if (isMapping(value)) for (const [key, item] of value) walk(item, isSeen && !forPrograms.has(key));
  };
  walk(contentOf(text), true);
  return found;
}

/** Nothing when it cannot be read: whoever opens it says why. */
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
