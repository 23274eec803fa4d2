// Turns the remedies of lab/fixes/ into changes to a stack file, and adds remedies that change more than a service.
// `remedies.ts` chooses them for each finding, `find-fixes.ts` verifies them, and `rules.ts` rejects any that is unsafe.

import { fileChanges } from '../../../lab/fixes/forms.ts';
import { type Offer, type Remedy, remediesFor, remedyDescription } from '../../../lab/fixes/remedies.ts';
import { usualValues } from '../../../lab/fixes/values.ts';
import { isSettingsFile } from '../../../lab/observe/data/storage.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { mappingAt, mappingsAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import { parseDuration } from '../../../simulation/model/duration.ts';
import { correctedTest, mistakeIn } from '../../../simulation/model/health-test.ts';
import { settingsFileOf } from '../../../simulation/model/images/data-directory.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import { isIn } from '../../../simulation/model/images/known-images.ts';
import { requiredPaths } from '../../../simulation/model/images/persistence.ts';
import type { OpenStack } from '../../project/load/stack-file.ts';
import { replicasVariable, writtenTest } from '../../project/load/written.ts';
import { healthTest } from '../../project/services/health-tests.ts';
import {
  canOverlap,
  hasHealthCheck,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { volumeSharers } from '../../project/services/sharing.ts';
import { isReadyWhenRunning } from '../../project/services/timing.ts';
import { msg } from '../catalogue/message.ts';
import { unplacedSocket } from '../judge/proxy.ts';
import { combined, fileRemedy, type StackRemedy } from './fixed-result.ts';

export interface RemedyContext {
  /** As deployed with the fixes that were chosen so far. */
  readonly service: StackService;
  readonly all: readonly StackService[];
  /** Undefined for the services of an existing swarm. */
  readonly stack: OpenStack | undefined;
}

/** A fix, or false if its preconditions are not met. */
export type Option = StackRemedy | false;

/** The table of remedies, with what the check knows about the service. */
export function offerFor(context: RemedyContext): Offer {
  const { service } = context;
  return remediesFor(service.spec, {
    name: service.name,
    startup: parseDuration(service.profile.respondsAfter),
    canOverlap: canOverlap(service),
    needsOwnFiles: needsExclusiveAccess(service),
    fileVersion: fileVersionOf(context),
  });
}

/** A remedy as changes to the stack file, in which a constraint has spaces around its operator. */
export function inFile({ service }: RemedyContext, remedy: Remedy | false): Option {
  if (remedy === false) return false;
  const changes = fileChanges(remedy.spec, remedy.edit, service.name).map((change) =>
    change.at.at(-1) === 'constraints'
      ? { ...change, value: String(change.value).replace(/ ?== ?/, ' == ') }
      : change,
  );
  return fileRemedy(
    changes,
    ...(remedy.drawback === undefined ? [] : [msg('drawback', remedyDescription(remedy))]),
  );
}

/** The MINOR of version 3.MINOR. */
function fileVersionOf({ stack }: RemedyContext): number {
  return Number(stack?.config.version.split('.')[1] ?? Number.POSITIVE_INFINITY);
}

/**
 * Changes of `update_config` and the health check, in the order in which they are tried: the smallest first.
 * @param losesRequests whether even an update to a good image loses requests. Otherwise only a bad image does harm
 */
export function saferUpdates(context: RemedyContext, losesRequests: boolean): readonly Option[] {
  const { service } = context;
  const offer = offerFor(context);
  const oneByOne = inFile(context, service.replicas > 1 && offer('oneAtATime'));
  const wait = inFile(context, service.replicas > 1 && offer('updateDelay'));
  const rollBack = inFile(context, offer('autoRollback'));
  const watch = inFile(context, offer('autoRollback', usualValues.monitor));
  const needsOverlap = service.probe !== undefined || service.needsZeroDowntime;
  const startFirst = inFile(context, needsOverlap && offer('startFirst'));
  const options: Option[] = [];

  if (!losesRequests) {
    // Keep a bad image from reaching all replicas.
    options.push(oneByOne, combined(oneByOne, rollBack));
    // Without a health check, only a delay lets a new task fail before the next one is replaced. With a check,
    // the delay avoids the race `extra-slot`.
    options.push(combined(oneByOne, wait), combined(oneByOne, wait, watch));
  } else if (isReadyWhenRunning(service)) {
    // These would not help a task that gets requests before it is ready. That needs a health check.
    options.push(oneByOne, startFirst);
  }

  const addCheck = healthCheck(context);
  if (addCheck === false && !hasHealthCheck(service)) return options;
  return [
    ...options,
    combined(oneByOne, addCheck),
    combined(oneByOne, addCheck, startFirst),
    combined(oneByOne, addCheck, watch),
    combined(oneByOne, addCheck, startFirst, watch),
  ];
}

export function noHealthCheck({ name }: StackService): StackRemedy {
  return fileRemedy(
    [{ at: ['services', name, 'healthcheck', 'test'], value: ['NONE'] }],
    msg('hangsUnnoticed'),
  );
}

/** Corrects a malformed health test. It starts from the text in the stack file, so that its variables are kept. */
export function wellFormedTest({ service: { name }, stack }: RemedyContext): Option {
  const written = writtenTest(stack?.contents ?? [], name);
  const value = mistakeIn(written) && correctedTest(written);
  return value !== undefined && fileRemedy([{ at: ['services', name, 'healthcheck', 'test'], value }]);
}

/** Adds a health check. Cluster members get none, because DNS would hide them from each other until it passes. */
function healthCheck(context: RemedyContext): Option {
  const { service, stack } = context;
  const { profile, role, port } = service;
  // An unset variable gets a made-up value, which must not end up in the user's file.
  const isPortGuessed = stack?.unset.some(({ standIn }) => standIn === String(port?.targetPort));
  if (profile.hasHealthCheck === true || role === 'quorum member' || isPortGuessed) return false;
  return inFile(context, offerFor(context)('healthCheck', healthTest(service), port?.targetPort ?? 0));
}

/** Keeps the members of a cluster off each other's local files. */
export function separateMembers(context: RemedyContext): Option {
  const { service } = context;
  const { role, replicas, hosts, storage } = service;
  return (
    role === 'quorum member' &&
    // The limit would leave a replica pending if two share a machine now, and block a start-first update.
    new Set(hosts).size === replicas &&
    !startsFirst(service) &&
    storage.every(({ scope, holdsData }) => !holdsData || scope === 'local') &&
    inFile(context, offerFor(context)('onePerNode'))
  );
}

/** Whether a service has exactly one replica. False for `replicas: ${N}` if N is unset, and so only guessed. */
function hasOneReplica({ service: { name, spec, replicas }, stack }: RemedyContext): boolean {
  const variable = replicasVariable(stack?.contents ?? [], name);
  const isGuessed = stack?.unset.some((each) => each.name === variable) === true;
  return spec.mode.kind === 'replicated' && replicas === 1 && !isGuessed;
}

/** Pins a single replica to the machine that has its data. The label names the stack, so it is unique. */
export function pin(context: RemedyContext): Option {
  const { service, all } = context;
  const { fullName, storage, hosts } = service;
  const offer = offerFor(context);
  const constraint = inFile(context, offer('pinToData', 'NODE', `node.labels.${fullName} == yes`));
  const isShared = storage.some((volume) => volumeSharers(service, volume, all).length > 0);
  if (!constraint || isShared || !hasOneReplica(context)) return false;
  const commands = [
    `docker service ps -f desired-state=running --format 'NODE is {{.Node}}' ${fullName}`,
    `docker node update --label-add ${fullName}=yes NODE`,
  ];
  const onManager = unplacedSocket(service) !== undefined && inFile(context, offer('onManagers'));
  return combined(
    { ...constraint, commands, label: { key: fullName, machine: hosts[0] ?? '' } },
    onManager && combined(onManager, fileRemedy([], msg('filesToManager'))),
    exclusiveAccess(context),
  );
}

/** On one machine, start-first runs two containers on the same files. Only a single writer must avoid that. */
function exclusiveAccess(context: RemedyContext): Option {
  if (needsExclusiveAccess(context.service)) return inFile(context, offerFor(context)('stopFirst'));
  return startsFirst(context.service) && fileRemedy([], msg('sameFilesInUpdate'));
}

/**
 * Mounts a new volume at the data directory. A server that names its data after its host also needs a fixed
 * hostname.
 */
export function persistence(context: RemedyContext): Option {
  const { service, stack } = context;
  const { name, fullName, spec, profile } = service;
  const offer = offerFor(context);
  if (!hasOneReplica(context)) return false;
  const hostname = inFile(context, profile.lacksNodeName && offer('fixedHostname'));
  if (hostname && service.storage.some(({ holdsData }) => holdsData)) return hostname;
  const [path, ...others] = requiredPaths(profile) ?? [];
  if (path === undefined || others.length > 0) return false;
  // A mount inside the data directory is already meant for the data. It would have to be moved, not joined by another.
  if (spec.task.container.mounts.some(({ target }) => isIn(target, path))) return false;
  const volume = unusedName(`${stack === undefined ? fullName : name}-data`, stack?.config.volumes);
  const file = settingsFileOf(profile, spec.task.container);
  return combined(
    inFile(context, offer('volume', path, volume)),
    fileRemedy(
      [{ at: ['volumes', volume], value: {} }],
      ...(file === undefined ? [] : [msg('mountElsewhere', file)]),
    ),
    hostname,
    exclusiveAccess(context),
  );
}

function unusedName(name: string, taken: ReadonlyMap<string, unknown> | undefined): string {
  return taken?.has(name) ? unusedName(`${name}-2`, taken) : name;
}

/**
 * Replaces the bind mounts of settings files next to the stack file with configs. Private keys belong in
 * secrets, and scripts would lose their mode.
 */
export function configs(context: RemedyContext): Option {
  const { service, stack } = context;
  const { name, storage, profile } = service;
  const binds = storage.filter(({ type, scope }) => type === 'bind' && scope === 'local');
  const mayBeConfig = ({ name: file, target, readOnly }: (typeof binds)[number]): boolean => {
    const isBesideStackFile = /^\.\.?\//.test(file);
    const isKeyOrCode = /\.(?:pem|key|sh|env|htpasswd|php|js|py|html)$/.test(target);
    const isNeverWritten =
      readOnly || profile.data?.length === 0 || rowOf(profile).hasReadOnlySettings === true;
    return isBesideStackFile && isSettingsFile(target) && !isKeyOrCode && isNeverWritten;
  };
  if (stack === undefined || !binds.every(mayBeConfig) || fileVersionOf(context) < 3) return false;
  const taken = new Map<string, unknown>(stack.config.configs);
  const changes = binds.flatMap(({ name: file, target }) => {
    const base = target.slice(target.lastIndexOf('/') + 1).replace(/[^\w.-]/g, '-');
    const source = unusedName(`${name}-${base}`, taken);
    taken.set(source, file);
    return [
      { at: ['services', name, 'volumes'], value: target, removes: true } as const,
      { at: ['services', name, 'configs'], value: { source, target }, adds: true } as const,
      { at: ['configs', source, 'file'], value: file },
    ];
  });
  return fileRemedy(changes, msg('immutableConfigs'));
}

/** Makes a network of the service 16 times as large. One with a subnet in the file keeps its addresses. */
export function largerNetworks({ service, stack }: RemedyContext): readonly Option[] {
  if (stack === undefined) return [];
  const { services, networks } = stack.config;
  const joined = [...(mappingAt(services.get(service.name) ?? new Map(), 'networks')?.keys() ?? [])];
  return (joined.length === 0 ? ['default'] : joined).map((name) => {
    const network = networks.get(name) ?? new Map();
    const [pool, ...others] = mappingsAt(mappingAt(network, 'ipam') ?? new Map(), 'config');
    // Outside the range from which docker allocates by default.
    const fallback = `10.${200 + ([...networks.keys()].indexOf(name) + 1)}.0.0/24`;
    const subnet = widened(pool === undefined ? fallback : stringAt(pool, 'subnet'));
    if (isExternal(network) || others.length > 0 || subnet === undefined) return false;
    return fileRemedy(
      [{ at: ['networks', name, 'ipam', 'config'], value: [{ subnet }] }],
      msg('newSubnet', subnet),
    );
  });
}

/** The subnet with a prefix that is four bits shorter, and its new host bits cleared. Undefined unless it is IPv4. */
function widened(subnet: string): string | undefined {
  const [, address, length] = /^([\d.]+)\/(\d+)$/.exec(subnet) ?? [];
  if (address === undefined) return undefined;
  const bits = Number(length) - 4;
  const octets = address.split('.').map((octet, i) => {
    const size = 2 ** Math.min(8, Math.max(0, 8 * (i + 1) - bits));
    return Number(octet) - (Number(octet) % size);
  });
  return `${octets.join('.')}/${bits}`;
}
