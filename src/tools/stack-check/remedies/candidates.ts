// Candidate fixes, with their preconditions on role, mode and file version. `remedies.ts` chooses them for each
// finding, `find-fixes.ts` verifies them, and `rules.ts` rejects any that is unsafe.

import { quoted } from '../../../lab/base/shell-words.ts';
import { edits, type SpecEdit } from '../../../lab/fixes/catalogue.ts';
import { fileChanges } from '../../../lab/fixes/forms.ts';
import { usualValues } from '../../../lab/fixes/usual-values.ts';
import { isIn, isSettingsFile } from '../../../lab/observe/data/storage.ts';
import { isExternal } from '../../../simulation/docker/compose/convert/namespace.ts';
import { mappingAt, mappingsAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import { parseDuration, second } from '../../../simulation/model/duration.ts';
import { correctedTest, mistakeIn } from '../../../simulation/model/health-test.ts';
import { settingsFileOf } from '../../../simulation/model/images/data-directory.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import { requiredPaths } from '../../../simulation/model/images/persistence.ts';
import type { UpdateConfig } from '../../../simulation/model/spec.ts';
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
import { type Message, msg } from '../catalogue/message.ts';
import { unplacedSocket } from '../judge/proxy.ts';
import { combined, type Fix, withTradeOff } from './fixed-result.ts';

export interface FixContext {
  /** As deployed with the fixes that were chosen so far. */
  readonly service: StackService;
  readonly all: readonly StackService[];
  /** Undefined for the services of an existing swarm. */
  readonly stack: OpenStack | undefined;
}

/** A fix, or false if its preconditions are not met. */
export type Option = Fix | false;

/** A fix from the catalogue, as changes to the stack file. */
export function edited({ name, spec }: StackService, edit: SpecEdit, ...tradeOff: readonly Message[]): Fix {
  return { changes: fileChanges(spec, edit, name), commands: [], ...withTradeOff(...tradeOff) };
}

/** Combines the parts whose preconditions are met into one fix. */
function together(...parts: readonly Option[]): Fix {
  return combined(...parts.filter((part) => part !== false));
}

/** Whether the file has the keys of version 3.MINOR. */
function supports({ stack }: FixContext, minor: number): boolean {
  return Number(stack?.config.version.split('.')[1] ?? minor) >= minor;
}

function startupSeconds({ profile }: StackService): number {
  return Math.ceil(parseDuration(profile.respondsAfter) / second);
}

/** Seconds that `delay` allows beyond the startup time of a task. */
const delayMargin = 10;

/**
 * Changes of `update_config` and the health check, in the order in which they are tried: the smallest first.
 * @param losesRequests whether even an update to a good image loses requests. Otherwise only a bad image does harm
 */
export function saferUpdates(context: FixContext, losesRequests: boolean): readonly Option[] {
  const { service } = context;
  const { oneByOne, wait, rollBack, watch, startFirst } = updateSettings(context);
  const options: Option[] = [];

  if (!losesRequests) {
    // Keep a bad image from reaching all replicas.
    options.push(oneByOne, together(oneByOne, rollBack));
    // Without a health check, only a delay lets a new task fail before the next one is replaced. With a check,
    // the delay avoids the race `extra-slot`.
    options.push(together(oneByOne, wait), together(oneByOne, wait, rollBack, watch));
  } else if (isReadyWhenRunning(service)) {
    // These would not help a task that gets requests before it is ready. That needs a health check.
    options.push(oneByOne, startFirst);
  }

  const addCheck = healthCheck(context);
  if (addCheck === false && !hasHealthCheck(service)) return options;
  return [
    ...options,
    together(oneByOne, addCheck),
    together(oneByOne, addCheck, startFirst),
    together(oneByOne, addCheck, rollBack, watch),
    together(oneByOne, addCheck, startFirst, rollBack, watch),
  ];
}

/** Each is false if the service has that setting already, or cannot use it. */
function updateSettings(
  context: FixContext,
): Record<'oneByOne' | 'wait' | 'rollBack' | 'watch' | 'startFirst', Option> {
  const { service } = context;
  const { spec, replicas } = service;
  const { parallelism = 1, delay = 0, monitor = 0, failureAction, order } = spec.update ?? {};
  const update = (change: Partial<UpdateConfig>, ...tradeOff: readonly Message[]): Fix =>
    edited(service, edits.update(change), ...tradeOff);
  const delaySeconds = startupSeconds(service) + delayMargin;
  const mayStartFirst =
    supports(context, 4) && canOverlap(service) && (service.probe !== undefined || service.needsZeroDowntime);
  return {
    oneByOne: replicas > 1 && parallelism !== 1 && update({ parallelism: 1 }, msg('slowerUpdate')),
    wait:
      replicas > 1 &&
      delay < delaySeconds * second &&
      update({ delay: delaySeconds * second }, msg('slowerUpdate')),
    rollBack: failureAction !== 'rollback' && update({ failureAction: 'rollback' }),
    watch: monitor < usualValues.monitor && update({ monitor: usualValues.monitor }),
    startFirst:
      order !== 'start-first' && mayStartFirst && update({ order: 'start-first' }, msg('sideBySide')),
  };
}

/** A policy can give up for two reasons, and the finding stays until neither does. */
export function restartPolicies(service: StackService): readonly Option[] {
  const { condition, maxAttempts = 0 } = service.spec.task.restart ?? {};
  const always =
    condition === 'on-failure' &&
    edited(service, edits.restart({ condition: 'any' }), msg('alwaysRestarted'));
  const unlimited =
    maxAttempts > 0 && edited(service, edits.restart({ maxAttempts: 0 }), msg('restartedForever'));
  return [always, unlimited, together(always, unlimited)];
}

export function stopFirst(service: StackService): Option {
  const fix = edited(service, edits.stopFirst(), msg('stopsFirst'));
  return fix.changes.length > 0 && fix;
}

export function noHealthCheck({ name }: StackService): Fix {
  const changes = [{ at: ['services', name, 'healthcheck', 'test'], value: ['NONE'] }];
  return { changes, commands: [], ...withTradeOff(msg('hangsUnnoticed')) };
}

/** It starts from the test as it is written, so that its variables stay. */
export function wellFormedTest({ service: { name }, stack }: FixContext): Option {
  const written = writtenTest(stack?.contents ?? [], name);
  const value = mistakeIn(written) && correctedTest(written);
  if (value === undefined) return false;
  return {
    changes: [{ at: ['services', name, 'healthcheck', 'test'], value }],
    commands: [],
    ...withTradeOff(),
  };
}

/** Cluster members get none: DNS hides them from each other until they are healthy. */
function healthCheck(context: FixContext): Option {
  const { service } = context;
  const { spec, profile, role } = service;
  const test = healthTest(service);
  if (test === undefined || spec.task.container.healthCheck !== undefined) return false;
  if (profile.hasHealthCheck === true || role === 'quorum member') return false;
  // An unset variable gets a made-up value, which must not end up in the user's file.
  const isPortGuessed = context.stack?.unset.some(
    ({ standIn }) => standIn === String(service.port?.targetPort),
  );
  if (isPortGuessed) return false;
  const tradeOff = msg('tryTheTest', `docker exec CONTAINER sh -c ${quoted(test)}`);
  return together(
    edited(
      service,
      edits.healthCheck({ test: ['CMD-SHELL', test], interval: usualValues.healthInterval }),
      tradeOff,
    ),
    startPeriod(context),
  );
}

/** Files before version 3.4 have no `start_period`, so they get more retries instead. */
export function startPeriod(context: FixContext): Fix {
  const { service } = context;
  // It is generous, because the first check that passes ends it.
  const seconds = Math.max(60, 3 * startupSeconds(service));
  if (supports(context, 4)) return edited(service, edits.healthCheck({ startPeriod: seconds * second }));
  const interval = (service.spec.task.container.healthCheck?.interval || usualValues.healthInterval) / second;
  const retries = Math.ceil(seconds / interval);
  return edited(service, edits.healthCheck({ retries }), msg('replacedLater'));
}

/** Keeps the members of a cluster off each other's local files. */
export function separateMembers(context: FixContext): Option {
  const { service } = context;
  const { role, spec, replicas, hosts, storage } = service;
  return (
    role === 'quorum member' &&
    spec.mode.kind === 'replicated' &&
    replicas > 1 &&
    // The limit would leave a replica pending if two share a machine now, and block a start-first update.
    new Set(hosts).size === replicas &&
    !startsFirst(service) &&
    storage.every(({ scope, holdsData }) => !holdsData || scope === 'local') &&
    supports(context, 8) &&
    edited(service, edits.replicasPerNode(1), msg('ownMachines'))
  );
}

/** A service with files on its machine would lose them by moving. */
export function onManagers(service: StackService): Option {
  const { spec, storage } = service;
  return (
    spec.mode.kind === 'replicated' &&
    storage.every(({ scope }) => scope !== 'local') &&
    managerConstraint(service)
  );
}

function managerConstraint(service: StackService): Fix {
  return edited(service, edits.addConstraints('node.role == manager'));
}

/** False for `replicas: ${N}` without a value for N, where the number is a guess. */
function hasOneReplica({ service: { name, spec, replicas }, stack }: FixContext): boolean {
  const variable = replicasVariable(stack?.contents ?? [], name);
  const isGuessed = stack?.unset.some((each) => each.name === variable) === true;
  return spec.mode.kind === 'replicated' && replicas === 1 && !isGuessed;
}

/** Pins a single replica to the machine that has its data. The label names the stack, so it is unique. */
export function pin(context: FixContext): Option {
  const { service, all } = context;
  const { name, fullName, spec, storage, hosts } = service;
  const constraint = `node.labels.${fullName} == yes`;
  if (!hasOneReplica(context)) return false;
  if (spec.task.placement.constraints.includes(constraint)) return false;
  if (storage.some((volume) => volumeSharers(service, volume, all).length > 0)) return false;
  const fix: Fix = {
    ...edited(service, edits.addConstraints(constraint)),
    commands: [
      `docker service ps -f desired-state=running --format 'NODE is {{.Node}}' ${fullName}`,
      `docker node update --label-add ${fullName}=yes NODE`,
    ],
    label: { key: fullName, machine: hosts[0] ?? '' },
    ...withTradeOff(msg('downWithPin', name)),
  };
  const onManager = unplacedSocket(service) !== undefined && {
    ...managerConstraint(service),
    ...withTradeOff(msg('filesToManager')),
  };
  return together(fix, onManager, exclusiveAccess(service));
}

/** On one machine, start-first runs two containers on the same files. Only a single writer must avoid that. */
function exclusiveAccess(service: StackService): Option {
  if (needsExclusiveAccess(service)) return stopFirst(service);
  return startsFirst(service) && { changes: [], commands: [], ...withTradeOff(msg('sameFilesInUpdate')) };
}

/**
 * Mounts a new volume at the data directory. A server that names its data after its host also needs a fixed
 * hostname.
 */
export function persistence(context: FixContext): Option {
  const { service, stack } = context;
  const { name, fullName, spec, profile } = service;
  const tradeOff = msg('startsEmptyOnce', name);
  if (!hasOneReplica(context)) return false;
  const hostname =
    service.profile.lacksNodeName && edited(service, edits.hostname(name.replace(/[_.]/g, '-')));
  if (hostname && service.storage.some(({ holdsData }) => holdsData))
    return { ...hostname, ...withTradeOff(tradeOff) };
  const [path, ...others] = requiredPaths(profile) ?? [];
  if (path === undefined || others.length > 0) return false;
  // A mount inside the data directory is already meant for the data. It would have to be moved, not joined by another.
  if (spec.task.container.mounts.some(({ target }) => isIn(target, path))) return false;
  const volume = unusedName(`${stack === undefined ? fullName : name}-data`, stack?.config.volumes);
  const changes = [
    ...fileChanges(spec, edits.volume(volume, path), name),
    { at: ['volumes', volume], value: {} },
  ];
  const file = settingsFileOf(profile, spec.task.container);
  const caveats = file === undefined ? [] : [msg('mountElsewhere', file)];
  return together(
    { changes, commands: [], ...withTradeOff(tradeOff, ...caveats) },
    hostname,
    exclusiveAccess(service),
  );
}

function unusedName(name: string, taken: ReadonlyMap<string, unknown> | undefined): string {
  return taken?.has(name) ? unusedName(`${name}-2`, taken) : name;
}

/**
 * Replaces the bind mounts of settings files next to the stack file with configs. Private keys belong in
 * secrets, and scripts would lose their mode.
 */
export function configs(context: FixContext): Option {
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
  if (stack === undefined || !binds.every(mayBeConfig) || !supports(context, 3)) return false;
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
  return {
    changes,
    commands: [],
    ...withTradeOff(msg('immutableConfigs')),
  };
}

/** Makes a network of the service 16 times as large. One with a subnet in the file keeps its addresses. */
export function largerNetworks({ service, stack }: FixContext): readonly Option[] {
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
    return {
      changes: [{ at: ['networks', name, 'ipam', 'config'], value: [{ subnet }] }],
      commands: [],
      ...withTradeOff(msg('newSubnet', subnet)),
    };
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

/**
 * Promotes workers until there are three managers, which tolerate the loss of one.
 * @param workers the candidates for promotion
 */
export function moreManagers(managers: number, workers: readonly string[]): readonly Fix[] {
  const promotes = workers.slice(0, Math.max(0, 3 - managers));
  if (promotes.length === 0 || managers + promotes.length < 3) return [];
  const tradeOff = withTradeOff(msg('moreManagers'));
  return [{ changes: [], commands: [`docker node promote ${promotes.join(' ')}`], promotes, ...tradeOff }];
}
