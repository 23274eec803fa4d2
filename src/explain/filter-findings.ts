// Describes the result of each scheduler filter for a node, with the numbers, and what would have to change
// for the task to pass. The real filters decide; this file only produces the text.

import { type Demand, type FilterName, filterNames, rejections } from '../manager/scheduler/filter.ts';
import { hasEnough } from '../manager/scheduler/generic.ts';
import { activeOf, type NodeInfo } from '../manager/scheduler/nodes.ts';
import { type Constraint, ConstraintError, parseConstraints } from '../model/constraint.ts';
import { lookupLabel, removeLabel, setLabel } from '../model/labels.ts';
import type { Task } from '../model/objects.ts';
import type { GenericResource, Platform } from '../model/spec.ts';
import type { FilterCheck } from './explanation.ts';

/** The input of a filter: a task and a node. A remedy returns a modified copy that passes the filter. */
export interface FilterInput {
  readonly task: Task;
  readonly info: NodeInfo;
}

/** The result of one filter. */
export interface Finding {
  readonly filter: FilterName;
  readonly verdict: FilterCheck['verdict'];
  /** Everything that the filter compares. */
  readonly text: string;
  /** Why the filter rejects the node, in a few words. */
  readonly reason: string;
  /** The changes that would make it pass, each with a description. Empty if no change can. */
  readonly remedies: readonly {
    readonly what: string;
    readonly change: (match: FilterInput) => FilterInput;
  }[];
}

/** A finding without its filter and verdict. */
type FindingDetails = Pick<Finding, 'text' | 'reason' | 'remedies'>;

/**
 * The findings of all filters, in pipeline order. `holders` names the tasks that hold a host port on the
 * node.
 */
export function findingsOf(
  match: FilterInput,
  demand: Demand,
  holders: (port: string) => string,
): readonly Finding[] {
  const rejecting = new Set(rejections(demand, match.info));
  return filterNames.map((filter): Finding => {
    const found = findingOf(filter, match, demand, holders);
    if (found === undefined) return { filter, verdict: 'off', text: '', reason: '', remedies: [] };
    return { filter, verdict: rejecting.has(filter) ? 'rejects' : 'passes', ...found };
  });
}

/** Returns undefined if the filter does not apply to the task. */
function findingOf(
  filter: FilterName,
  match: FilterInput,
  demand: Demand,
  holders: (port: string) => string,
): FindingDetails | undefined {
  const { task, info } = match;
  switch (filter) {
    case 'ready':
      return readinessFinding(info);
    case 'resources':
      return demand.reservations === undefined ? undefined : resourcesFinding(match);
    case 'plugins':
      return demand.plugins === undefined ? undefined : plugins(demand, demand.plugins, info);
    case 'constraints': {
      if (demand.constraints.length === 0) return undefined;
      const failed = demand.constraints.filter((constraint) =>
        rejections({ ...demand, constraints: [constraint] }, info).includes('constraints'),
      );
      const all = demand.constraints.map((constraint) => {
        const actual = failed.includes(constraint) ? actualText(constraint, info) : '';
        return `${constraintText(constraint)}${actual}`;
      });
      return {
        text: all.join(', '),
        reason: failed.map((constraint) => `constraint ${constraintText(constraint)}`).join(' and '),
        remedies: failed.map(constraintRemedy),
      };
    }
    case 'platform': {
      const { platforms } = demand;
      const [first] = platforms;
      if (first === undefined) return undefined;
      const wanted = platforms.map(platformText).join(' or ');
      const has = info.node.description?.platform;
      return {
        text: `needs ${wanted}, is ${has === undefined ? 'of no known platform' : platformText(has)}`,
        reason: `platform ${has === undefined ? 'unknown' : platformText(has)}`,
        remedies: [{ what: `platform ${platformText(first)}`, change: (other) => onPlatform(other, first) }],
      };
    }
    case 'host ports': {
      if (demand.hostPorts.length === 0) return undefined;
      const taken = demand.hostPorts.filter((port) => info.hostPorts.has(port));
      const held = taken.map((port) => `${port} is held by ${holders(port)}`);
      return {
        text: `needs ${demand.hostPorts.join(', ')}; ${held.length === 0 ? 'free' : held.join(', ')}`,
        reason: 'host port in use',
        remedies: taken.map((port) => ({
          what: `port ${port} free`,
          change: (other) => withoutPort(other, port),
        })),
      };
    }
    case 'max replicas': {
      const { maxReplicas, serviceId } = demand;
      if (maxReplicas === 0) return undefined;
      const has = activeOf(info, serviceId);
      const name = task.serviceAnnotations.name;
      return {
        text: `at most ${maxReplicas} of ${name}, has ${has}`,
        reason: `has ${has}, limit ${maxReplicas}`,
        remedies: [
          {
            what: `fewer than ${maxReplicas} of ${name}`,
            change: (other) => withTasks(other, serviceId, maxReplicas - 1),
          },
        ],
      };
    }
    case 'volumes':
      return demand.volumes === undefined ? undefined : volumes(demand, demand.volumes, info);
  }
}

function readinessFinding({ node }: NodeInfo): FindingDetails {
  const { state } = node.status;
  const { availability } = node.spec;
  return {
    text: `is ${state} and ${availability}`,
    reason: state === 'ready' ? availability : state,
    remedies: [
      ...(state === 'ready'
        ? []
        : [
            {
              what: 'status ready',
              change: (match: FilterInput) =>
                withNode(match, { status: { ...match.info.node.status, state: 'ready' } }),
            },
          ]),
      ...(availability === 'active'
        ? []
        : [
            {
              what: 'availability active',
              change: (match: FilterInput) =>
                withNode(match, { spec: { ...match.info.node.spec, availability: 'active' } }),
            },
          ]),
    ],
  };
}

/** Tests each plugin separately, so that the real filter determines which are missing. */
function plugins(
  demand: Demand,
  wanted: NonNullable<Demand['plugins']>,
  info: NodeInfo,
): FindingDetails | undefined {
  const none = { volumeDrivers: [], networkDrivers: [], logDriver: '' };
  const { volumeDrivers, networkDrivers, logDriver } = wanted;
  const all = [
    ...volumeDrivers.map((name) => ({ type: 'Volume', name, alone: { ...none, volumeDrivers: [name] } })),
    ...networkDrivers.map((name) => ({ type: 'Network', name, alone: { ...none, networkDrivers: [name] } })),
    ...(logDriver === '' ? [] : [{ type: 'Log', name: logDriver, alone: { ...none, logDriver } }]),
  ];
  if (all.length === 0) return undefined;
  const missing = all.filter(({ alone }) =>
    rejections({ ...demand, plugins: alone }, info).includes('plugins'),
  );
  const text = (some: typeof all) =>
    some.map(({ type, name }) => `${type.toLowerCase()} plugin ${name}`).join(' and ');
  return {
    text: `needs ${text(all)}${missing.length === 0 ? '' : `, has no ${text(missing)}`}`,
    reason: `no ${text(missing)}`,
    remedies: missing.map((plugin) => ({
      what: text([plugin]),
      change: (match) => withPlugin(match, { type: plugin.type, name: plugin.name }),
    })),
  };
}

/**
 * Tests each mount separately. The filter needs only one to fit, so a node may pass with mounts that do not
 * (R-S43).
 */
function volumes(demand: Demand, wanted: NonNullable<Demand['volumes']>, info: NodeInfo): FindingDetails {
  const unfit = wanted.mounts.filter((mount) =>
    rejections({ ...demand, volumes: { ...wanted, mounts: [mount] } }, info).includes('volumes'),
  );
  const names = (mounts: readonly { readonly source: string }[]) =>
    mounts.map(({ source }) => source).join(' and ');
  return {
    text: `needs volume ${names(wanted.mounts)}${unfit.length === 0 ? '' : `, and ${names(unfit)} does not fit`}`,
    reason: `no volume ${names(unfit)}`,
    remedies: [],
  };
}

/**
 * CPU, memory and generic resources: those that the task reserves, and any that the node has overcommitted.
 */
function resourcesFinding({ task, info }: FilterInput): FindingDetails {
  const wanted = task.spec.reservations;
  const has = info.node.description?.resources;
  const relevant = [
    {
      unit: cpuUnit,
      needs: wanted.nanoCpus,
      free: info.nanoCpus,
      all: has?.nanoCpus ?? 0,
      give: (more: number) => (match: FilterInput) =>
        withFree(match, { nanoCpus: match.info.nanoCpus + more }),
    },
    {
      unit: memoryUnit,
      needs: wanted.memoryBytes,
      free: info.memoryBytes,
      all: has?.memoryBytes ?? 0,
      give: (more: number) => (match: FilterInput) =>
        withFree(match, { memoryBytes: match.info.memoryBytes + more }),
    },
  ].filter(({ needs, free }) => needs > 0 || free < needs);
  const short = relevant.filter(({ needs, free }) => free < needs);
  const missing = wanted.generic.filter((resource) => !hasEnough(info.generic, [resource]));
  const needs = [
    ...relevant.map(({ unit: [name, size], needs: amount }) => `${decimal(amount / size)} ${name}`),
    ...wanted.generic.map(genericText),
  ];
  const free = [
    ...relevant.map(({ unit: [name, size], free: amount }) => `${decimal(amount / size)} ${name}`),
    ...wanted.generic.map(({ kind }) => freeText(info.generic, kind)),
  ];
  return {
    text: `needs ${needs.join(' and ')}, ${free.join(' and ')} free`,
    reason: [
      ...short.map(({ unit, needs: amount, free: left }) => `${portionText(left, amount, unit)} unreserved`),
      ...missing.map((resource) => `no ${genericText(resource)}`),
    ].join(' and '),
    remedies: [
      ...short.map(({ unit: [name, size], needs: amount, free: left, all, give }) => ({
        // If the machine does not have that much in total, freeing resources is not enough.
        what: `${Math.ceil(((amount - left) / size) * 100) / 100} ${name} more${amount > all ? '' : ' free'}`,
        change: give(amount - left),
      })),
      ...missing.map((resource) => ({
        what: `${genericText(resource)} free`,
        change: (match: FilterInput) =>
          withFree(match, {
            generic: [...match.info.generic.filter(({ kind }) => kind !== resource.kind), resource],
          }),
      })),
    ],
  };
}

function constraintText({ key, operator, value }: Constraint): string {
  return `${key}${operator}${value}`;
}

/** The node's actual label value or role, for a constraint that it fails. */
function actualText({ field, label }: Constraint, { node }: NodeInfo): string {
  if (field === 'role') return ` (is ${node.role})`;
  if (field !== 'node label' && field !== 'engine label') return '';
  const labels = field === 'node label' ? node.spec.labels : (node.description?.engineLabels ?? []);
  const value = lookupLabel(labels, label);
  return value === undefined ? ` (no ${label})` : ` (${label} is ${value})`;
}

/**
 * Labels and roles can be changed. Other node properties cannot, so the constraint itself must be removed.
 */
function constraintRemedy(constraint: Constraint): Finding['remedies'][number] {
  const { field, label, operator, value } = constraint;
  if (field === 'node label') {
    const equal = operator === '==';
    return {
      what: equal ? `label ${label}=${value}` : `no label ${label}=${value}`,
      change: (match) => {
        const { spec } = match.info.node;
        const labels = equal ? setLabel(spec.labels, label, value) : removeLabel(spec.labels, label);
        return withNode(match, { spec: { ...spec, labels } });
      },
    };
  }
  const role = operator === '==' ? value : value === 'manager' ? 'worker' : 'manager';
  if (field === 'role' && (role === 'manager' || role === 'worker')) {
    return { what: `role ${role}`, change: (match) => withNode(match, { role }) };
  }
  const text = constraintText(constraint);
  return { what: `no constraint ${text}`, change: (match) => withoutConstraint(match, text) };
}

function withoutConstraint({ task, info }: FilterInput, text: string): FilterInput {
  const { placement } = task.spec;
  const constraints = placement.constraints.filter((expression) => textOf(expression) !== text);
  return { task: { ...task, spec: { ...task.spec, placement: { ...placement, constraints } } }, info };
}

function textOf(expression: string): string {
  try {
    return parseConstraints([expression]).map(constraintText).join();
  } catch (error) {
    if (error instanceof ConstraintError) return expression;
    throw error;
  }
}

function withNode({ task, info }: FilterInput, change: Partial<NodeInfo['node']>): FilterInput {
  return { task, info: { ...info, node: { ...info.node, ...change } } };
}

function withFree({ task, info }: FilterInput, change: Partial<NodeInfo>): FilterInput {
  return { task, info: { ...info, ...change } };
}

function withoutPort({ task, info }: FilterInput, port: string): FilterInput {
  return { task, info: { ...info, hostPorts: new Set([...info.hostPorts].filter((each) => each !== port)) } };
}

/** A copy in which the node runs `tasks` tasks of the service, and as many other tasks as before. */
export function withTasks({ task, info }: FilterInput, serviceId: string, tasks: number): FilterInput {
  const active = info.active - activeOf(info, serviceId) + tasks;
  return {
    task,
    info: { ...info, active, activeByService: new Map(info.activeByService).set(serviceId, tasks) },
  };
}

function withPlugin(
  match: FilterInput,
  plugin: { readonly type: string; readonly name: string },
): FilterInput {
  const { description } = match.info.node;
  if (description === undefined) return match;
  return withNode(match, { description: { ...description, plugins: [...description.plugins, plugin] } });
}

function onPlatform(match: FilterInput, platform: Platform): FilterInput {
  const { description } = match.info.node;
  if (description === undefined) return match;
  return withNode(match, { description: { ...description, platform } });
}

function platformText({ os, architecture }: Platform): string {
  return `${os || 'any'}/${architecture || 'any'}`;
}

function genericText(resource: GenericResource): string {
  return `${resource.kind}=${'value' in resource ? resource.value : resource.named}`;
}

/** Formats a free generic resource like `gpu=1` or `no gpu`. Named resources are counted. */
function freeText(offer: readonly GenericResource[], kind: string): string {
  const free = offer.filter((resource) => resource.kind === kind);
  const [first] = free;
  if (first === undefined) return `no ${kind}`;
  return `${kind}=${'value' in first ? first.value : free.length}`;
}

/** A display unit and its size in raw units (nano-CPUs or bytes). */
type Unit = readonly [name: string, size: number];

export const cpuUnit: Unit = ['CPU', 1e9];

export const memoryUnit: Unit = ['MiB', 2 ** 20];

/** Formats an amount like `0.3 of 0.5 CPU`. */
function portionText(free: number, wanted: number, [name, size]: Unit): string {
  return `${decimal(free / size)} of ${decimal(wanted / size)} ${name}`;
}

/** Formats a number with at most two decimals. */
export function decimal(value: number): string {
  return String(Math.round(value * 100) / 100);
}
