// docker stack deploy

import type {
  Annotations,
  Info,
  Network,
  NetworkCreateRequest,
  Secret,
  Service,
  ServiceSpec,
  Config as SwarmConfig,
} from '../../engine/api.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { attempt } from '../../model/failure.ts';
import { parseImage } from '../../model/images/image.ts';
import { type ApiClient, fetchDaemonFeatures, fetchJson, postJson, send } from '../client.ts';
import { type Command, exactly, type Invocation } from '../command-line/command.ts';
import { encodeFilters } from '../command-line/filters.ts';
import { bool, string } from '../command-line/flag.ts';
import type { Config } from '../compose/config.ts';
import { convertConfigs, convertSecrets, fileRequests, objectName } from '../compose/convert/file-objects.ts';
import { imageLabel, isPredefined, scopedName, stackFilters } from '../compose/convert/namespace.ts';
import { convertNetworks } from '../compose/convert/networks.ts';
import { convertService } from '../compose/convert/service.ts';
import { ForbiddenKeysError, loadConfig, readComposeFiles } from '../compose/files.ts';
import { mappingAt, mappingsAt, stringAt, stringsAt } from '../compose/read.ts';
import { chooseOrder, comesTooEarly, type PortMove, portMoves } from '../compose/service-order.ts';
import { checkStackName, composeFileFlag, createWarningLogger, orchestratorFlag } from '../compose/stack.ts';
import type { Mapping } from '../compose/value.ts';
import { deprecatedKeys, explainKeys, unsupportedKeys } from '../compose/warnings.ts';
import { strayCharacterIn } from '../compose/yaml/stray-characters.ts';
import {
  CommandFailure,
  failureText,
  NotFoundError,
  withErrorPrefix,
  withErrorPrefixSync,
} from '../failure.ts';
import { collectFailures, throwIfFailed } from '../for-each.ts';
import { compareText } from '../output/format.ts';
import type { DockerHost } from '../process.ts';
import { FileError } from '../process.ts';
import { registryAuth } from '../service/auth.ts';
import { waitOnService } from '../service/progress.ts';
import { resolveConfigs, resolveSecrets } from '../service/references.ts';
import { createService, updateService } from '../service/requests.ts';
import { firstWithConfigs, removeAll, toNamedObject } from './stack-rm.ts';

export const stackDeploy: Command = {
  name: 'deploy',
  aliases: ['up'],
  usage: '[OPTIONS] STACK',
  short: 'Deploy a new stack or update an existing stack',
  aliasesHelp: 'docker stack deploy, docker stack up',
  arity: exactly(1),
  handlesInterrupt: true,
  flags: [
    orchestratorFlag,
    composeFileFlag,
    {
      name: 'detach',
      shorthand: 'd',
      kind: bool,
      usage: 'Exit immediately instead of waiting for the stack services to converge',
      defaultValue: 'true',
    },
    {
      name: 'prune',
      kind: bool,
      usage: 'Prune services that are no longer referenced',
      version: '1.27',
    },
    { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Suppress progress output' },
    {
      name: 'resolve-image',
      kind: string,
      usage:
        'Query the registry to resolve image digest and supported platforms ("always", "changed", "never")',
      defaultValue: 'always',
      version: '1.30',
    },
    {
      name: 'with-registry-auth',
      kind: bool,
      usage: 'Send registry authentication details to Swarm agents',
    },
  ],
  run,
};

/** Older API versions do not resolve image digests. */
const firstWithDigests = '1.30';
const firstWithSecrets = '1.25';
/** Older API versions keep networks in the service spec instead of the task spec. */
const firstWithTaskNetworks = '1.29';
/** Older API versions need `CheckDuplicate` to reject duplicate network names. */
const firstWithUniqueNetworks = '1.44';

interface LoadedStack {
  readonly config: Config;
  /** The keys of the services as the stack file lists them; undefined for several files. */
  readonly fileOrder: readonly string[] | undefined;
}

/** A deployment in progress. */
interface Deployment extends LoadedStack {
  readonly stack: string;
  /** The negotiated API version. */
  readonly version: string;
  readonly client: ApiClient;
  readonly host: DockerHost;
}

function* run({ args, flags, client, host }: Invocation): Fiber<number> {
  const [stack = ''] = args;
  checkStackName(stack);
  const { config, fileOrder } = loadWithHint(flags.slice('compose-file'), host);
  const resolve = flags.text('resolve-image');
  if (!['always', 'changed', 'never'].includes(resolve)) {
    throw new CommandFailure(`Invalid option ${resolve} for flag --resolve-image`);
  }
  const { version } = yield* fetchDaemonFeatures(client);
  if (flags.on('detach') && !flags.changed('detach')) {
    host.err(
      'Since --detach=false was not specified, tasks will be created in the background.\n' +
        'In a future release, --detach=false will become the default.\n',
    );
  }
  yield* checkManager(client);
  const deployment = { stack, version, config, fileOrder, client, host };
  if (flags.on('prune')) yield* prune(deployment);
  yield* createNetworks(deployment);
  for (const spec of convertSecrets(stack, config.secrets, host)) yield* store('secret', spec, deployment);
  for (const spec of convertConfigs(stack, config.configs, host)) yield* store('config', spec, deployment);
  const ids = yield* deployServices(
    deployment,
    isOlder(version, firstWithDigests) ? 'never' : resolve,
    flags.on('with-registry-auth'),
  );
  for (const [key, service] of config.services) {
    const others = stringsAt(service, 'depends_on').map((other) => scopedName(stack, other));
    host.onDependsOn?.(scopedName(stack, key), others);
  }
  if (!flags.on('detach')) yield* waitOnServices(ids, flags.on('quiet'), client, host);
  return 0;
}

function loadWithHint(names: readonly string[], host: DockerHost): LoadedStack {
  try {
    return loadStack(names, host);
  } catch (error) {
    for (const name of error instanceof CommandFailure ? names : []) {
      const stray = strayCharacterIn(attempt(FileError, () => host.readFile(name)) ?? '');
      if (stray) host.onHint?.(`${name}: ${stray.hint}`);
    }
    throw error;
  }
}

/** @throws CommandFailure */
function loadStack(names: readonly string[], host: DockerHost): LoadedStack {
  const files = readComposeFiles(names, host);
  const contents = files.files.map(({ content }) => content);
  let config: Config;
  try {
    config = loadConfig(files, host, false, createWarningLogger(host));
  } catch (error) {
    if (!(error instanceof ForbiddenKeysError)) throw error;
    throw new CommandFailure(`Compose file contains unsupported options:\n\n${explainKeys(error.reasons)}\n`);
  }
  const unsupported = unsupportedKeys(contents);
  if (unsupported.length > 0) {
    const text = `Ignoring unsupported options: ${unsupported.join(', ')}`;
    host.err(`${text}\n\n`);
    host.onRemark?.({ kind: 'warning', text });
  }
  const deprecated = deprecatedKeys(contents);
  if (deprecated.size > 0) host.err(`Ignoring deprecated options:\n\n${explainKeys(deprecated)}\n\n`);
  for (const [key, service] of config.services) checkImage(key, stringAt(service, 'image'));
  const [only, second] = contents;
  const services = only && second === undefined ? mappingAt(only, 'services') : undefined;
  return { config, fileOrder: services && [...services.keys()] };
}

function checkImage(key: string, image: string): void {
  withErrorPrefixSync(`invalid image reference for service ${key}`, () => {
    if (image === '') throw new CommandFailure('no image specified');
    parseImage(image);
  });
}

function* checkManager(client: ApiClient): Fiber<void> {
  const info = yield* fetchJson<Info>(client, '/info');
  if (info.Swarm.ControlAvailable) return;
  throw new CommandFailure(
    'this node is not a swarm manager. Use "docker swarm init" or "docker swarm join" to connect this node to swarm and try again',
  );
}

/** Removes services that are no longer in the stack file. Failures are printed and do not stop the deploy. */
function* prune({ stack, config, client, host }: Deployment): Fiber<void> {
  let services: readonly Service[] = [];
  try {
    services = yield* stackServices(client, stack);
  } catch (error) {
    host.err(`Failed to list services: ${failureText(error)}\n`);
  }
  const prefix = `${stack}_`;
  const obsolete = services
    .map(toNamedObject)
    .filter(({ name }) => !config.services.has(name.startsWith(prefix) ? name.slice(prefix.length) : name));
  yield* removeAll('service', obsolete, client, host);
}

function* stackServices(client: ApiClient, stack: string): Fiber<readonly Service[]> {
  return yield* fetchJson(client, '/services', { filters: encodeFilters(stackFilters(stack)) });
}

/** Existing networks are left unchanged. */
function* createNetworks({ stack, version, config, client, host }: Deployment): Fiber<void> {
  const { toCreate, external } = convertNetworks(stack, config);
  for (const name of external) {
    if (!isPredefined(name)) yield* checkExternal(name, client);
  }
  const filters = encodeFilters(stackFilters(stack));
  const check = isOlder(version, firstWithUniqueNetworks);
  const existing = yield* fetchJson<readonly Network[]>(client, '/networks', { filters });
  for (const network of toCreate) {
    const old = existing.find(({ Name }) => Name === network.Name);
    const settings = old === undefined ? [] : differingSettings(old, network);
    if (settings.length > 0) host.onRemark?.({ kind: 'existing network', network: network.Name, settings });
    if (old !== undefined) continue;
    host.out(`Creating network ${network.Name}\n`);
    const request = { ...network, ...(check && { CheckDuplicate: true }) };
    const created = postJson(client, '/networks/create', request);
    yield* withErrorPrefix(`failed to create network ${network.Name}`, created);
  }
}

/**
 * The stack file keys of the settings in which an existing network differs from the wanted one. Options and
 * subnets that the engine has added itself do not count.
 */
function differingSettings(old: Network, wanted: NetworkCreateRequest): readonly string[] {
  const subnets = old.IPAM?.Config?.map(({ Subnet }) => Subnet) ?? [];
  const differs = {
    driver: old.Driver !== wanted.Driver,
    attachable: old.Attachable !== wanted.Attachable,
    internal: old.Internal !== wanted.Internal,
    driver_opts: Object.entries(wanted.Options ?? {}).some(([key, value]) => old.Options?.[key] !== value),
    ipam: wanted.IPAM?.Config?.some(({ Subnet }) => Subnet !== undefined && !subnets.includes(Subnet)),
  };
  return Object.entries(differs).flatMap(([key, isDifferent]) => (isDifferent ? key : []));
}

function* checkExternal(name: string, client: ApiClient): Fiber<void> {
  const network = yield* attemptFiber(NotFoundError, fetchJson<Network>(client, `/networks/${name}`));
  if (network === undefined) {
    throw new CommandFailure(
      `network "${name}" is declared as external, but could not be found. You need to create a swarm-scoped network before the stack is deployed`,
    );
  }
  if (network.Scope === 'swarm') return;
  throw new CommandFailure(
    `network "${name}" is declared as external, but it is not in the right scope: "${network.Scope}" instead of "swarm"`,
  );
}

/** Creates the object, or updates an existing one because its labels may have changed. */
function* store(
  kind: 'secret' | 'config',
  spec: Annotations,
  { version, client, host }: Deployment,
): Fiber<void> {
  const needed = kind === 'secret' ? firstWithSecrets : firstWithConfigs;
  if (isOlder(version, needed)) {
    throw new CommandFailure(
      `"${kind} inspect" requires API version ${needed}, but the Docker daemon API version is ${version}`,
    );
  }
  const { Name: name = '' } = spec;
  const existing = yield* attemptFiber(
    NotFoundError,
    fetchJson<Secret | SwarmConfig>(client, `/${kind}s/${name}`),
  );
  if (existing === undefined) {
    host.out(`Creating ${kind} ${name}\n`);
    yield* withErrorPrefix(`failed to create ${kind} ${name}`, postJson(client, `/${kind}s/create`, spec));
    return;
  }
  const path = `/${kind}s/${existing.ID}/update`;
  const query = { version: String(existing.Version.Index ?? 0) };
  const update = send(client, { method: 'POST', path, query, body: spec });
  yield* withErrorPrefix(`failed to update ${kind} ${name}`, update);
}

/** @returns the service IDs */
function* deployServices(
  deployment: Deployment,
  resolve: string,
  withAuth: boolean,
): Fiber<readonly string[]> {
  const { stack, version, config, fileOrder, client, host } = deployment;
  const specs: ServiceSpec[] = [];
  for (const key of config.services.keys()) {
    const spec = yield* withErrorPrefix(`service ${key}`, specOf(deployment, key));
    specs.push(isOlder(version, firstWithTaskNetworks) ? withLegacyNetworks(spec) : spec);
  }
  const existing = yield* stackServices(client, stack);
  const moves = portMoves(specs, existing);
  const race = host.endpoint.deployRace?.();
  const scoped = (keys: Iterable<string>): readonly string[] =>
    [...keys].map((key) => scopedName(stack, key));
  const { order, isReordered, changesPortMove } = chooseOrder(
    { byName: scoped(config.services.keys()), inFile: fileOrder && scoped(fileOrder), moves },
    race,
  );
  if (isReordered) race?.onReorder();
  if (changesPortMove !== undefined) race?.meet(stack, changesPortMove);
  const ids: string[] = [];
  for (const spec of order.flatMap((name) => specs.find(({ Name }) => Name === name) ?? [])) {
    const service = existing.find(({ Spec }) => Spec.Name === spec.Name);
    try {
      ids.push(yield* deployService(deployment, spec, service, resolve, withAuth));
    } catch (error) {
      // The order has decided which of the other services are deployed.
      if (changesPortMove === undefined && order.length > 1) race?.meet(stack, isReordered);
      const move = moves.find((each) => each.to === spec.Name && comesTooEarly(each, order));
      if (move !== undefined && failureText(error).includes(`port '${move.port}'`))
        host.onHint?.(portMoveHint(move));
      throw error;
    }
  }
  return ids;
}

function portMoveHint({ port, from, to }: PortMove): string {
  return `this deploy moves port ${port} from ${from} to ${to}, and docker takes the services in a random order (the race deploy-order): remove the port in one deploy, and add it in the next`;
}

/**
 * @param service undefined if it does not exist yet
 * @returns its ID
 */
function* deployService(
  { client, host }: Deployment,
  spec: ServiceSpec,
  service: Service | undefined,
  resolve: string,
  withAuth: boolean,
): Fiber<string> {
  const name = spec.Name ?? '';
  const image = spec.TaskTemplate.ContainerSpec?.Image ?? '';
  const auth = withAuth ? registryAuth(image, host) : undefined;
  if (service === undefined) {
    host.out(`Creating service ${name}\n`);
    const created = createService(client, spec, { auth, queryRegistry: resolve !== 'never' });
    return (yield* withErrorPrefix(`failed to create service ${name}`, created)).id;
  }
  host.out(`Updating service ${name} (id: ${service.ID})\n`);
  // An unchanged image keeps its resolved digest, or the service's tasks would be restarted.
  const same = service.Spec.Labels?.[imageLabel] === image;
  const currentImage = service.Spec.TaskTemplate.ContainerSpec?.Image;
  const task = spec.TaskTemplate;
  const keep = resolve !== 'always' && same && currentImage !== undefined;
  const sent = {
    ...spec,
    TaskTemplate: {
      ...task,
      ContainerSpec: { ...task.ContainerSpec, ...(keep && { Image: currentImage }) },
      ForceUpdate: service.Spec.TaskTemplate.ForceUpdate,
    },
  };
  const query = resolve === 'always' || (resolve === 'changed' && !same);
  const updated = updateService(client, service, sent, { auth, queryRegistry: query });
  const warnings = yield* withErrorPrefix(`failed to update service ${name}`, updated);
  for (const warning of warnings) host.err(`${warning}\n`);
  return service.ID;
}

function* specOf({ stack, config, client }: Deployment, key: string): Fiber<ServiceSpec> {
  const service: Mapping = config.services.get(key) ?? new Map();
  const secrets = yield* resolveSecrets(
    client,
    fileRequests('secret', stack, mappingsAt(service, 'secrets'), config.secrets),
  );
  const requests = fileRequests('config', stack, mappingsAt(service, 'configs'), config.configs);
  // The config of a credential spec is read by the runtime and not mounted as a file.
  const credential = stringAt(mappingAt(service, 'credential_spec') ?? new Map(), 'config');
  const runtime =
    credential === '' ? [] : [{ name: objectName('config', stack, credential, config.configs) }];
  const configs = yield* resolveConfigs(client, [...requests, ...runtime]);
  return convertService(stack, key, config, {
    secrets: sortByName(secrets, ({ SecretName }) => SecretName),
    configs: sortByName(configs, ({ ConfigName }) => ConfigName),
  });
}

function withLegacyNetworks(spec: ServiceSpec): ServiceSpec {
  const { Networks, ...task } = spec.TaskTemplate;
  return { ...spec, TaskTemplate: task, Networks };
}

function sortByName<T>(references: readonly T[], nameOf: (reference: T) => string): readonly T[] {
  return [...references].sort((a, b) => compareText(nameOf(a), nameOf(b)));
}

/** Waits for each service in turn and reports failures at the end. */
function* waitOnServices(
  ids: readonly string[],
  quiet: boolean,
  client: ApiClient,
  host: DockerHost,
): Fiber<void> {
  const failures = yield* collectFailures(ids, function* (id) {
    // Ctrl-C also skips the remaining services.
    if (!host.interrupted()) yield* withErrorPrefix(id, waitOnService(client, id, quiet, host));
  });
  throwIfFailed(failures);
}
