// Loads a Compose project: merges its files, selects services, and fills in what Compose implies.

import type { Flags } from '../../command-line/flags.ts';
import { CommandFailure } from '../../failure.ts';
import { type DockerHost, omit } from '../../process.ts';
import { extensionsOf, type Section } from '../config.ts';
import { booleanAt, mappingAt, mappingsAt, stringAt, stringsAt } from '../read.ts';
import { isMapping, type Mapping, printValue, sortedEntries } from '../value.ts';
import { entriesOf, withDefaults } from './long-form.ts';
import { override } from './override.ts';
import { parseFile, resolveFile } from './read-file.ts';
import { exists, findSources, readEnvFiles, type Sources } from './sources.ts';
import { type Scope, substitute } from './variables.ts';

export interface Project {
  readonly name: string;
  /** The requested services and their dependencies, sorted by name. */
  readonly services: Section;
  /** The networks, volumes, secrets and configs that they use, by section. */
  readonly resources: ReadonlyMap<string, Section>;
  readonly extensions: Mapping;
  readonly scope: Scope;
}

const resourceKinds = ['network', 'volume', 'secret', 'config'] as const;

type ResourceKind = (typeof resourceKinds)[number];

/**
 * @param options the flags before the subcommand
 * @param wanted names of services; empty for all those of the active profiles
 */
export function loadProject(options: Flags, wanted: readonly string[], host: DockerHost): Project {
  const sources = findSources(options, host);
  const { folder } = sources;
  const files = sources.files.map((path) => ({ path, content: parseFile(path, host) }));
  const name =
    options.text('project-name') ||
    defaultName(
      sources,
      files.map(({ content }) => content),
    );
  const scope = {
    ...sources.scope,
    variables: new Map(sources.scope.variables).set('COMPOSE_PROJECT_NAME', name),
  };
  const merged = files
    .map(({ path, content }) => resolveFile(content, { path, folder, scope, host }))
    .reduce(override);
  const profiles =
    options.ifGiven('profile', options.list) ?? scope.variables.get('COMPOSE_PROFILES')?.split(',') ?? [];
  const selected = selectServices(entriesOf(merged.get('services')), wanted, profiles);
  const services = new Map(
    sortedEntries(selected).map(([key, service]) => [key, completeService(service, folder, scope)]),
  );
  if (`/${name}` === host.renamedFolder && [...services.values()].some((service) => !service.has('image')))
    omit(
      host,
      `Compose names images ${name}-SERVICE here, and not after your folder`,
      'set COMPOSE_PROJECT_NAME',
    );
  return {
    name,
    services,
    resources: new Map(
      resourceKinds.map((kind) => [`${kind}s`, usedResources(kind, merged, services, name)]),
    ),
    extensions: extensionsOf(merged),
    scope,
  };
}

/** The image of a service, or the name that its build gets. */
export function imageOf({ name, services }: Project, service: string): string {
  return stringAt(entriesOf(services.get(service)), 'image') || `${name}-${service}`;
}

function defaultName({ folder, scope }: Sources, contents: readonly Mapping[]): string {
  const written = contents.map((content) => stringAt(content, 'name')).findLast((name) => name !== '') ?? '';
  const name =
    scope.variables.get('COMPOSE_PROJECT_NAME') ||
    substitute(written, scope, 'name') ||
    folder.replace(/.*\//, '');
  return name
    .toLowerCase()
    .replace(/[^a-z0-9_-]/g, '')
    .replace(/^[_-]+/, '');
}

function invalid(service: string, problem: string): CommandFailure {
  return new CommandFailure(`service "${service}" ${problem}: invalid compose project`);
}

function selectServices(all: Mapping, wanted: readonly string[], profiles: readonly string[]): Section {
  const isActive = (name: string): boolean => {
    const own = stringsAt(entriesOf(all.get(name)), 'profiles');
    return own.length === 0 || profiles.some((profile) => profile === '*' || own.includes(profile));
  };
  const selected = new Map<string, Mapping>();
  // The loop adds dependencies to the set, and visits those too.
  const names = new Set(wanted.length > 0 ? wanted : [...all.keys()].filter(isActive));
  for (const name of names) {
    const service = mappingAt(all, name);
    if (service === undefined) throw new CommandFailure(`no such service: ${name}`);
    if (!service.get('image') && !service.has('build'))
      throw invalid(name, 'has neither an image nor a build context specified');
    requireOneNamedContainer(name, service);
    const dependencies = dependenciesOf(service);
    selected.set(name, new Map(service).set('depends_on', dependencies));
    for (const [other, dependency] of dependencies) {
      if (all.has(other) && (isActive(other) || wanted.length > 0)) names.add(other);
      else if (booleanAt(entriesOf(dependency), 'required'))
        throw invalid(name, `depends on undefined service "${other}"`);
    }
  }
  return selected;
}

function requireOneNamedContainer(name: string, service: Mapping): void {
  const replicas = service.get('scale') ?? entriesOf(service.get('deploy')).get('replicas') ?? null;
  if (!service.has('container_name') || replicas === null || Number(printValue(replicas)) <= 1) return;
  const key = service.has('scale') ? 'scale' : 'deploy.replicas';
  throw new CommandFailure(
    `services.${key}: can't set container_name and ${name} as container name must be unique: invalid compose project`,
  );
}

/** A link implies a dependency. */
function dependenciesOf(service: Mapping): Mapping {
  const implied = withDefaults(new Map(), { condition: 'service_started', required: true, restart: true });
  const linked = stringsAt(service, 'links').map((link) => [link.replace(/:.*/, ''), implied] as const);
  return new Map([...linked, ...entriesOf(service.get('depends_on'))]);
}

function completeService(source: Mapping, folder: string, scope: Scope): Mapping {
  const service = new Map(source);
  const withValues = (variables: Mapping | undefined) =>
    [...(variables ?? [])].map(
      ([name, value]) => [name, value ?? scope.variables.get(name) ?? null] as const,
    );
  service.set('environment', new Map(withValues(mappingAt(source, 'environment'))));
  if (!mappingAt(source, 'networks')?.size && !source.has('network_mode'))
    service.set('networks', new Map([['default', null]]));
  const build = mappingAt(source, 'build');
  if (build === undefined) return service;
  const args = new Map(withValues(mappingAt(build, 'args')).filter(([, value]) => value !== null));
  const dockerfile = build.has('dockerfile_inline') ? '' : 'Dockerfile';
  return service.set('build', withDefaults(build, { context: folder, dockerfile }).set('args', args));
}

/** Moves what the `env_file` of each service sets into its `environment`. */
export function withEnvFiles(project: Project, host: DockerHost): Project {
  const services = new Map<string, Mapping>();
  for (const [name, source] of project.services) {
    const fromFiles = readEnvFiles(envFilesOf(source, host), project.scope, host);
    const service = new Map(source).set(
      'environment',
      new Map([...fromFiles, ...entriesOf(source.get('environment'))]),
    );
    service.delete('env_file');
    services.set(name, service);
  }
  return { ...project, services };
}

function envFilesOf(service: Mapping, host: DockerHost): readonly string[] {
  return mappingsAt(service, 'env_file').flatMap((file) => {
    const path = stringAt(file, 'path');
    if (exists(path, host)) return [path];
    if (!booleanAt(file, 'required')) return [];
    throw new CommandFailure(`env file ${path} not found: stat ${path}: no such file or directory`);
  });
}

function usedResources(kind: ResourceKind, file: Mapping, services: Section, project: string): Section {
  const defined = withDefaults(
    entriesOf(file.get(`${kind}s`)),
    kind === 'network' ? { default: new Map() } : {},
  );
  const used = new Map<string, Mapping>();
  for (const [name, service] of services) {
    for (const key of referencesOf(kind, service)) {
      const resource = mappingAt(defined, key);
      if (resource === undefined) throw invalid(name, `refers to undefined ${kind} ${key}`);
      used.set(key, withName(resource, key, project));
    }
  }
  return new Map(sortedEntries(used));
}

function referencesOf(kind: ResourceKind, service: Mapping): readonly string[] {
  if (kind === 'network') return [...entriesOf(service.get('networks')).keys()];
  return mappingsAt(service, `${kind}s`)
    .filter((item) => kind !== 'volume' || item.get('type') === 'volume')
    .flatMap((item) => stringAt(item, 'source') || []);
}

function withName(resource: Mapping, key: string, project: string): Mapping {
  const external = resource.get('external');
  if (isMapping(external))
    return withDefaults(resource, { name: stringAt(external, 'name') || key }).set('external', true);
  return withDefaults(resource, { name: external === true ? key : `${project}_${key}` });
}
