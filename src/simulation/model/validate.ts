// The checks of the control API that need only the spec itself (R-O127). Their order is the order in which
// users see the errors. The control API makes the checks that need the store.

import { ConstraintError, parseConstraints } from './constraint.ts';
import { defaultClusterSpec } from './defaults.ts';
import { formatDuration, hour, millisecond } from './duration.ts';
import { formatFloat } from './encoding/float.ts';
import { CallFailure, ParseFailure } from './failure.ts';
import { tryParseImage } from './images/image.ts';
import { isJob } from './job.ts';
import { lookupLabel, noLabels } from './labels.ts';
import type { CallError } from './messages.ts';
import { cidrContains, parseCidr, parseIp } from './networking/ip.ts';
import type {
  Annotations,
  ClusterSpec,
  ContainerSpec,
  EndpointSpec,
  FileReference,
  FileSpec,
  HealthCheck,
  NetworkSpec,
  Resources,
  RestartPolicy,
  ServiceMode,
  ServiceSpec,
  TaskSpec,
  UpdateConfig,
} from './spec.ts';
import { expandContainerSpec } from './template/expand.ts';

const minNanoCpus = 1_000_000;
const minMemory = 4 * 1024 * 1024;
const minHealthTime = millisecond;
const minCertificateExpiry = hour;
/** Exclusive upper bounds, in bytes. */
const secretSizeLimit = 512_000;
const configSizeLimit = 1_024_000;
/** Marks the networks that SwarmKit creates itself (R-A10). */
export const predefinedLabel = 'com.docker.swarm.predefined';

/** @throws CallFailure for the first error in the spec */
export function validateServiceSpec(spec: ServiceSpec): void {
  validateAnnotations(spec);
  validateTaskSpec(spec.task);
  validateMode(spec.mode);
  if (isJob(spec.mode)) {
    check(spec.update === undefined, 'Jobs may not have an update config');
  } else if (spec.update !== undefined) {
    // SwarmKit does not check the rollback block.
    validateUpdateConfig(spec.update);
  }
  if (spec.endpoint !== undefined) validateEndpointSpec(spec.endpoint);
}

/**
 * Checks that need only the spec (R-A18). The control API checks whether there is an ingress network already.
 * @throws CallFailure
 */
export function validateNetworkSpec(spec: NetworkSpec): void {
  check(!spec.ingress || !spec.attachable, 'ingress network cannot be attachable');
  validateAnnotations(spec);
  check(
    lookupLabel(spec.labels, predefinedLabel) === undefined,
    `label ${predefinedLabel} is for internally created predefined networks and cannot be applied by users`,
    'PermissionDenied',
  );
  check(
    !spec.ingress || spec.driver === 'overlay' || spec.driver === '',
    'only overlay driver is currently supported for ingress network',
    'Unimplemented',
  );
  const ipam = spec.ipam?.name || 'default';
  check(ipam.toLowerCase() === 'default', `error during lookup of plugin ${ipam}`);
  for (const pool of spec.subnets) validateSubnet(pool);
}

/** @throws CallFailure */
export function validateConfigSpec(spec: FileSpec): void {
  validateFileSpec(spec, 'config', configSizeLimit);
}

/** @throws CallFailure */
export function validateSecretSpec(spec: FileSpec): void {
  if (spec.driver === undefined) validateFileSpec(spec, 'secret', secretSizeLimit);
  else {
    // A driver provides the data.
    validateFileName(spec.name);
    check(spec.driver.name !== '', 'secret driver must have a name');
  }
}

/**
 * Checks a cluster spec (R-R214).
 * @throws CallFailure
 */
export function validateClusterSpec(spec: ClusterSpec): void {
  check(
    spec.certificateExpiry === 0 || spec.certificateExpiry >= minCertificateExpiry,
    `minimum certificate expiry time is: ${formatDuration(minCertificateExpiry)}`,
  );
  check(spec.dispatcherHeartbeat >= 0, 'heartbeat time period cannot be a negative duration');
  check(spec.name === defaultClusterSpec.name, 'modification of cluster name is not allowed');
}

function validateAnnotations({ name }: Annotations): void {
  check(name !== '', 'meta: name must be provided');
  check(
    /^[a-zA-Z0-9](?:[a-zA-Z0-9_-]*[a-zA-Z0-9])?$/.test(name),
    'name must be valid as a DNS name component',
  );
  check(name.length <= 63, 'name must be 63 characters or fewer');
}

function validateTaskSpec(spec: TaskSpec): void {
  validateResources(spec.limits);
  validateResources(spec.reservations);
  if (spec.restart !== undefined) validateRestartPolicy(spec.restart);
  validateConstraints(spec.placement.constraints);
  validateReferences(spec.container.secrets, 'secret');
  validateReferences(spec.container.configs, 'config');
  validateContainerSpec(spec.container);
}

/** Limits are checked before reservations. A reservation above its limit is accepted (R-G2). */
function validateResources({ nanoCpus, memoryBytes }: Resources): void {
  // The message has the CPUs in Go's `%g` format (R-G2).
  check(
    nanoCpus === 0 || nanoCpus >= minNanoCpus,
    `invalid cpu value ${formatFloat(nanoCpus / 1e9)}: Must be at least 0.001`,
  );
  check(
    memoryBytes === 0 || memoryBytes >= minMemory,
    `invalid memory value ${memoryBytes}: Must be at least 4MiB`,
  );
}

function validateRestartPolicy({ delay = 0, window = 0 }: RestartPolicy): void {
  check(delay >= 0, 'TaskSpec: restart-delay cannot be negative');
  check(window >= 0, 'TaskSpec: restart-window cannot be negative');
}

/** Only these errors have no gRPC code of their own (R-C3). */
function validateConstraints(expressions: readonly string[]): void {
  try {
    parseConstraints(expressions);
  } catch (error) {
    if (error instanceof ConstraintError) throw new CallFailure('Unknown', error.message);
    throw error;
  }
}

function validateReferences(references: readonly FileReference[], kind: 'secret' | 'config'): void {
  const targets = new Map<string, string>();
  for (const { id, name, target, runtime } of references) {
    check(id !== '' && name !== '', `malformed ${kind} reference`);
    if (runtime) continue;
    check(target !== '', `malformed file ${kind} reference, invalid target file name provided`);
    const other = targets.get(target);
    check(
      other === undefined,
      `${kind} references '${other}' and '${name}' have a conflicting target: '${target}'`,
    );
    targets.set(target, name);
  }
}

function validateContainerSpec(spec: ContainerSpec): void {
  const { image, mounts, healthCheck } = expandForDummyTask(spec);
  check(image !== '', 'ContainerSpec: image reference must be provided');
  check(tryParseImage(image) !== undefined, `ContainerSpec: "${image}" is not a valid repository/tag`);
  const targets = new Set<string>();
  for (const { target } of mounts) {
    check(!targets.has(target), `ContainerSpec: duplicate mount point: ${target}`);
    targets.add(target);
  }
  if (healthCheck !== undefined) validateHealthCheck(healthCheck);
}

/** Checks that all placeholders exist. Their values are not known yet. */
function expandForDummyTask(spec: ContainerSpec): ContainerSpec {
  const task = {
    id: '',
    annotations: { name: 'taskname' },
    serviceId: 'serviceid',
    serviceAnnotations: { name: 'servicename', labels: noLabels },
    slot: 1,
    nodeId: 'nodeid',
  };
  const node = { hostname: 'nodeHostname', platform: { os: 'os', architecture: 'architecture' } };
  try {
    return expandContainerSpec(spec, task, node);
  } catch (error) {
    if (error instanceof ParseFailure) throw new CallFailure('InvalidArgument', error.message);
    throw error;
  }
}

function validateHealthCheck(health: HealthCheck): void {
  const times = [
    ['Interval', health.interval],
    ['Timeout', health.timeout],
    ['StartPeriod', health.startPeriod],
    ['StartInterval', health.startInterval],
  ] as const;
  for (const [name, time] of times) {
    check(
      time === 0 || time >= minHealthTime,
      `ContainerSpec: ${name} in HealthConfig cannot be less than ${formatDuration(minHealthTime)}`,
    );
  }
  check(health.retries >= 0, 'ContainerSpec: Retries in HealthConfig cannot be negative');
}

function validateMode(mode: ServiceMode): void {
  switch (mode.kind) {
    case 'replicated':
      check(mode.replicas >= 0, 'Number of replicas must be non-negative');
      return;
    case 'replicated-job':
      check(mode.maxConcurrent >= 0, 'Maximum concurrent jobs must not be negative');
      check(mode.totalCompletions >= 0, 'Total completed jobs must not be negative');
      return;
    case 'global':
    case 'global-job':
      return;
  }
}

function validateUpdateConfig({ delay, monitor = 0, maxFailureRatio }: UpdateConfig): void {
  check(delay >= 0, 'TaskSpec: update-delay cannot be negative');
  check(monitor >= 0, 'TaskSpec: update-monitor cannot be negative');
  check(
    maxFailureRatio >= 0 && maxFailureRatio <= 1,
    'TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1',
  );
}

function validateEndpointSpec({ mode, ports }: EndpointSpec): void {
  const published = new Set<string>();
  for (const { publishMode, publishedPort, protocol } of ports) {
    check(
      mode !== 'dnsrr' || publishMode !== 'ingress',
      "EndpointSpec: port published with ingress mode can't be used with dnsrr mode",
    );
    if (publishedPort === 0) continue;
    const port = `${publishedPort}/${protocol}`;
    check(!published.has(port), 'EndpointSpec: duplicate published ports provided');
    published.add(port);
  }
}

function validateSubnet({ subnet, gateway, range = '' }: NetworkSpec['subnets'][number]): void {
  check(subnet !== '' || gateway !== '' || range !== '', 'ipam configuration: cannot be empty');
  const subnetCidr = subnet === '' ? undefined : parseCidr(subnet);
  check(subnet === '' || subnetCidr !== undefined, `ipam configuration: invalid subnet ${subnet}`);
  if (range !== '') {
    const rangeCidr = parseCidr(range);
    check(rangeCidr !== undefined, `ipam configuration: invalid range ${range}`);
    check(
      subnetCidr === undefined || cidrContains(subnetCidr, rangeCidr.ip),
      `ipam configuration: subnet ${subnet} does not contain range ${range}`,
    );
  }
  if (gateway === '') return;
  const ip = parseIp(gateway);
  check(ip !== undefined, `ipam configuration: invalid gateway ${gateway}`);
  check(
    subnetCidr === undefined || cidrContains(subnetCidr, ip),
    `ipam configuration: subnet ${subnet} does not contain gateway ${gateway}`,
  );
}

function validateFileSpec({ name, data }: FileSpec, kind: 'config' | 'secret', limit: number): void {
  validateFileName(name);
  const size = sizeOfBase64(data);
  check(size > 0 && size < limit, `${kind} data must be larger than 0 and less than ${limit} bytes`);
}

function validateFileName(name: string): void {
  check(name !== '', 'name must be provided');
  check(
    name.length <= 64 && /^[a-zA-Z0-9](?:[a-zA-Z0-9_.-]*[a-zA-Z0-9])?$/.test(name),
    'invalid name, only 64 [a-zA-Z0-9-_.] characters allowed, and the start and end character must be [a-zA-Z0-9]',
  );
}

/** The number of bytes that a Base64 string encodes. */
function sizeOfBase64(text: string): number {
  return Math.floor((text.replace(/=+$/, '').length * 3) / 4);
}

/** Throws a `CallFailure` unless the condition holds. */
function check(
  condition: boolean,
  message: string,
  code: CallError['code'] = 'InvalidArgument',
): asserts condition {
  if (!condition) throw new CallFailure(code, message);
}
