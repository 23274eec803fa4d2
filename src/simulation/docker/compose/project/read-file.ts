// Reads one file of a Compose project: with its variables replaced, in long syntax, and with `include` and
// `extends` resolved.

import { absolute } from '../../../text/path.ts';
import { CommandFailure, failureText } from '../../failure.ts';
import { type DockerHost, omit } from '../../process.ts';
import { mappingAt, stringAt } from '../read.ts';
import { fileObjectShape, networkShape, type Shape, serviceShape, volumeShape } from '../shape.ts';
import { isMapping, isSequence, type Mapping, printValue, type Value } from '../value.ts';
import { readYaml } from '../yaml/read.ts';
import { entriesOf, longForm, withDefaults } from './long-form.ts';
import { override } from './override.ts';
import { exists, readEnvFiles } from './sources.ts';
import { type Scope, substituteAll } from './variables.ts';

/** The sections of a file, in the order in which Compose prints them. */
export const sectionShapes: ReadonlyMap<string, Shape> = new Map([
  ['services', serviceShape],
  ['networks', networkShape],
  ['volumes', volumeShape],
  ['secrets', fileObjectShape],
  ['configs', fileObjectShape],
]);

const topKeys = [...sectionShapes.keys(), 'version', 'name', 'models', 'include'];

/** The keys of the Compose specification that a stack does not have. */
const composeOnlyKeys =
  `annotations attach blkio_config cgroup cpu_count cpu_percent cpu_period cpu_quota cpu_rt_period cpu_rt_runtime
  cpu_shares cpus cpuset develop device_cgroup_rules dns_opt extends gpus group_add label_file mem_limit mem_reservation
  mem_swappiness memswap_limit models oom_kill_disable oom_score_adj pids_limit platform post_start pre_stop profiles provider
  pull_policy pull_refresh_after runtime scale storage_opt use_api_socket uts volumes_from`.split(/\s+/);

const serviceKeys = [...serviceShape.map(({ key }) => key), ...composeOnlyKeys];

/** The YAML of a file. `-` is standard input. */
export function parseFile(path: string, host: DockerHost): Mapping {
  const text = path === '-' ? host.stdin() : host.readFile(path);
  const [, tag] = /^[^#\n]*: +(!reset|!override)\b/m.exec(text) ?? [];
  if (tag !== undefined) throw new CommandFailure(omit(host, `the tag ${tag} of Compose is not simulated`));
  return readYaml(text);
}

interface FileContext {
  readonly path: string;
  /** What its paths are relative to. */
  readonly folder: string;
  readonly scope: Scope;
  readonly host: DockerHost;
}

/** @param parents the files that have included this one */
export function resolveFile(
  content: Mapping,
  context: FileContext,
  parents: readonly string[] = [],
): Mapping {
  const own = inLongForm(content, context);
  const included = listOf(own.get('include')).map((entry) =>
    include(entry, context, [...parents, context.path]),
  );
  const file = [...included, own].reduce(override);
  const names = [...entriesOf(file.get('services')).keys()];
  return new Map(file).set(
    'services',
    new Map(names.map((name) => [name, extended(name, file, context, [])])),
  );
}

function listOf(value: Value | undefined): readonly Value[] {
  if (value === undefined || value === null) return [];
  return isSequence(value) ? value : [value];
}

/** The files of one entry of `include`, which have their own folder and `.env`. */
function include(entry: Value, context: FileContext, parents: readonly string[]): Mapping {
  const { host } = context;
  const settings = isMapping(entry) ? entry : new Map([['path', entry]]);
  const pathsAt = (key: string) =>
    listOf(settings.get(key)).map((path) => absolute(printValue(path), context.folder));
  const paths = pathsAt('path');
  const [folder = absolute('..', paths[0] ?? context.path)] = pathsAt('project_directory');
  const envFiles = settings.has('env_file')
    ? pathsAt('env_file')
    : [`${folder}/.env`].filter((path) => exists(path, host));
  const variables = new Map([...readEnvFiles(envFiles, context.scope, host), ...context.scope.variables]);
  const scope = { ...context.scope, variables };
  const files = paths.map((path) => {
    if (parents.includes(path))
      throw new CommandFailure(`include cycle detected:\n${[...parents, path].join('\n include ')}`);
    return resolveFile(parseFile(path, host), { path, folder, scope, host }, parents);
  });
  return withBuildsIn(folder, files.reduce(override, new Map()));
}

function withBuildsIn(folder: string, file: Mapping): Mapping {
  const services = new Map(entriesOf(file.get('services')));
  for (const [name, service] of services) {
    const build = mappingAt(entriesOf(service), 'build');
    if (build !== undefined)
      services.set(name, new Map(entriesOf(service)).set('build', withDefaults(build, { context: folder })));
  }
  return new Map(file).set('services', services);
}

function inLongForm(content: Mapping, { path, folder, scope, host }: FileContext): Mapping {
  const validating = <Result>(place: string, read: () => Result): Result => {
    try {
      return read();
    } catch (error) {
      throw new CommandFailure(`validating ${path}: ${place} ${failureText(error)}`);
    }
  };
  const file = new Map(substituteAll(content, scope));
  const folders = { project: folder, home: host.env.get('HOME') ?? '~' };
  validating('', () => requireKnownKeys(file, topKeys));
  for (const [section, shape] of sectionShapes) {
    const objects = new Map<string, Mapping>();
    for (const [name, source] of validating(section, () => entriesOf(file.get(section)))) {
      validating(`${section}.${name}`, () => {
        if (section === 'services') requireKnownKeys(entriesOf(source), serviceKeys);
        objects.set(name, longForm(shape, source, folders));
      });
      if (section !== 'services') continue;
      for (const [place, part, keys] of strictParts(shape, entriesOf(source), `${section}.${name}`))
        validating(place, () => requireKnownKeys(part, keys));
    }
    file.set(section, objects);
  }
  return file;
}

/** The parts of a service, at any depth, whose keys the Compose specification lists. */
function* strictParts(
  shape: Shape,
  source: Mapping,
  place: string,
): Generator<readonly [place: string, part: Mapping, keys: readonly string[]]> {
  for (const { key, fieldType } of shape) {
    const part = source.get(key);
    // Compose has many more keys for a build than a stack file has.
    if (fieldType.kind !== 'part' || key === 'build' || !isMapping(part)) continue;
    const keys = fieldType.shape.map((field) => field.key);
    yield [`${place}.${key}`, part, key === 'reservations' ? [...keys, 'devices'] : keys];
    yield* strictParts(fieldType.shape, part, `${place}.${key}`);
  }
}

function requireKnownKeys(mapping: Mapping, known: readonly string[]): void {
  const unknown = [...mapping.keys()].find((key) => !known.includes(key) && !key.startsWith('x-'));
  if (unknown !== undefined) throw new CommandFailure(`additional properties '${unknown}' not allowed`);
}

/** Resolves the `extends` of a service. @param heirs the chain of services that extend this one */
function extended(name: string, file: Mapping, context: FileContext, heirs: readonly string[]): Mapping {
  const label = `${name} in ${context.path}`;
  if (heirs.includes(label))
    throw new CommandFailure(`Circular reference:\n  ${[...heirs, label].join('\n  extends ')}`);
  const service = mappingAt(entriesOf(file.get('services')), name);
  if (service === undefined)
    throw new CommandFailure(`cannot extend service ${heirs.at(-1)}: service "${name}" not found`);
  const reference = service.get('extends');
  if (reference === undefined) return service;
  const own = new Map([...service].filter(([key]) => key !== 'extends'));
  const baseName = isMapping(reference) ? stringAt(reference, 'service') : printValue(reference);
  if (!isMapping(reference) || !reference.has('file'))
    return override(extended(baseName, file, context, [...heirs, label]), own);
  const path = absolute(stringAt(reference, 'file'), context.folder);
  const baseContext = { ...context, path, folder: absolute('..', path) };
  const baseFile = inLongForm(parseFile(path, context.host), baseContext);
  return override(extended(baseName, baseFile, baseContext, [...heirs, label]), own);
}
