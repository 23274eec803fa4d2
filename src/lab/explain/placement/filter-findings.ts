// Describes the result of each scheduler filter for a node, with the numbers, and what would have to change
// for the task to pass. The real filters decide; this file only produces the text.

import {
  type Demand,
  type FilterName,
  filterNames,
  rejections,
} from '../../../simulation/manager/scheduler/filter.ts';
import { hasEnough } from '../../../simulation/manager/scheduler/generic.ts';
import { activeOf, type NodeInfo } from '../../../simulation/manager/scheduler/nodes.ts';
import { type Constraint, usableConstraints } from '../../../simulation/model/constraint.ts';
import { lookupLabel, removeLabel, setLabel } from '../../../simulation/model/labels.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { GenericResource, Platform } from '../../../simulation/model/spec.ts';
import { type Message, msg, type Text } from '../catalogue/message.ts';
import type { FilterCheck } from '../explanation.ts';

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
  readonly text: Text;
  /** Why the filter rejects the node, in a few words. */
  readonly reason: Text;
  /** The changes that would make it pass, each with a description. Empty if no change can. */
  readonly remedies: readonly {
    readonly what: Message;
    readonly change: (input: FilterInput) => FilterInput;
  }[];
}

/** A finding without its filter and verdict. */
type FindingDetails = Pick<Finding, 'text' | 'reason' | 'remedies'>;

/**
 * The findings of all filters, in pipeline order. `holders` names the tasks that hold a host port on the
 * node.
 */
export function findingsOf(
  input: FilterInput,
  demand: Demand,
  holders: (port: string) => Text,
): readonly Finding[] {
  const rejecting = new Set(rejections(demand, input.info));
  return filterNames.map((filter): Finding => {
    const found = findingOf(filter, input, demand, holders);
    if (found === undefined) return { filter, verdict: 'off', text: '', reason: '', remedies: [] };
    return { filter, verdict: rejecting.has(filter) ? 'rejects' : 'passes', ...found };
  });
}

/** Returns undefined if the filter does not apply to the task. */
function findingOf(
  filter: FilterName,
  input: FilterInput,
  demand: Demand,
  holders: (port: string) => Text,
): FindingDetails | undefined {
  const { task, info } = input;
  switch (filter) {
    case 'ready':
      return readinessFinding(info);
    case 'resources':
      return demand.reservations === undefined ? undefined : resourcesFinding(input);
    case 'plugins':
      return demand.plugins === undefined ? undefined : pluginsFinding(demand, demand.plugins, info);
    case 'constraints': {
      if (demand.constraints.length === 0) return undefined;
      const failed = demand.constraints.filter((constraint) =>
        rejections({ ...demand, constraints: [constraint] }, info).includes('constraints'),
      );
      const all = demand.constraints.map((constraint) => {
        const actual = failed.includes(constraint) ? actualValue(constraint, info) : undefined;
        return actual ? msg('withDetail', constraintText(constraint), actual) : constraintText(constraint);
      });
      return {
        text: msg('commaSeparated', all),
        reason: msg(
          'allOf',
          failed.map((constraint) => msg('constraint', constraintText(constraint))),
        ),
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
        text: msg('needsPlatform', wanted, has === undefined ? msg('state', 'unknown') : platformText(has)),
        reason: msg('platform', has === undefined ? msg('state', 'unknown') : platformText(has)),
        remedies: [
          { what: msg('platform', platformText(first)), change: (other) => onPlatform(other, first) },
        ],
      };
    }
    case 'host ports': {
      if (demand.hostPorts.length === 0) return undefined;
      const taken = demand.hostPorts.filter((port) => info.hostPorts.has(port));
      const held = taken.map((port) => msg('portHeldBy', port, holders(port)));
      return {
        text: msg(
          'needsHostPorts',
          demand.hostPorts.join(', '),
          held.length === 0 ? msg('portsFree') : msg('commaSeparated', held),
        ),
        reason: msg('hostPortInUse'),
        remedies: taken.map((port) => ({
          what: msg('freePort', port),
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
        text: msg('maxReplicas', maxReplicas, name, has),
        reason: msg('replicaLimitReached', has, maxReplicas),
        remedies: [
          {
            what: msg('fewerReplicas', maxReplicas, name),
            change: (other) => withTasks(other, serviceId, maxReplicas - 1),
          },
        ],
      };
    }
    case 'volumes':
      return demand.volumes === undefined ? undefined : volumesFinding(demand, demand.volumes, info);
  }
}

function readinessFinding({ node }: NodeInfo): FindingDetails {
  const { state } = node.status;
  const { availability } = node.spec;
  return {
    text: msg('readiness', msg('state', state), msg('state', availability)),
    reason:
      state === 'ready' || availability === 'active'
        ? msg('state', state === 'ready' ? availability : state)
        : msg('allOf', [msg('state', state), msg('state', availability === 'drain' ? 'drained' : 'paused')]),
    remedies: [
      ...(state === 'ready'
        ? []
        : [
            {
              what: msg('statusReady'),
              change: (input: FilterInput) =>
                withNode(input, { status: { ...input.info.node.status, state: 'ready' } }),
            },
          ]),
      ...(availability === 'active'
        ? []
        : [
            {
              what: msg('availabilityActive'),
              change: (input: FilterInput) =>
                withNode(input, { spec: { ...input.info.node.spec, availability: 'active' } }),
            },
          ]),
    ],
  };
}

/** Tests each plugin separately, so that the real filter determines which are missing. */
function pluginsFinding(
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
    msg(
      'allOf',
      some.map(({ type, name }) => msg('plugin', type.toLowerCase(), name)),
    );
  return {
    text: missing.length === 0 ? msg('needs', text(all)) : msg('needsButLacks', text(all), text(missing)),
    reason: msg('lacks', text(missing)),
    remedies: missing.map((plugin) => ({
      what: text([plugin]),
      change: (input) => withPlugin(input, { type: plugin.type, name: plugin.name }),
    })),
  };
}

/**
 * Tests each mount separately. The filter needs only one to fit, so a node may pass with mounts that do not
 * (R-S43).
 */
function volumesFinding(
  demand: Demand,
  wanted: NonNullable<Demand['volumes']>,
  info: NodeInfo,
): FindingDetails {
  const unfit = wanted.mounts.filter((mount) =>
    rejections({ ...demand, volumes: { ...wanted, mounts: [mount] } }, info).includes('volumes'),
  );
  const names = (mounts: readonly { readonly source: string }[]) =>
    mounts.map(({ source }) => source).join(' and ');
  return {
    text: msg('needsVolumes', names(wanted.mounts), names(unfit)),
    reason: msg('noVolume', names(unfit)),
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
      give: (more: number) => (input: FilterInput) =>
        withFree(input, { nanoCpus: input.info.nanoCpus + more }),
    },
    {
      unit: memoryUnit,
      needs: wanted.memoryBytes,
      free: info.memoryBytes,
      all: has?.memoryBytes ?? 0,
      give: (more: number) => (input: FilterInput) =>
        withFree(input, { memoryBytes: input.info.memoryBytes + more }),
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
    text: msg('needsResources', msg('allOf', needs), msg('allOf', free)),
    reason: msg('allOf', [
      ...short.map(({ unit: [name, size], needs: amount, free: left }) =>
        msg('tooLittleFree', decimal(left / size), decimal(amount / size), name),
      ),
      ...missing.map((resource) => msg('lacks', genericText(resource))),
    ]),
    remedies: [
      ...short.map(({ unit: [name, size], needs: amount, free: left, all, give }) => ({
        // If the machine does not have that much in total, freeing resources is not enough.
        what: msg('moreResources', Math.ceil(((amount - left) / size) * 100) / 100, name, amount <= all),
        change: give(amount - left),
      })),
      ...missing.map((resource) => ({
        what: msg('freeResource', genericText(resource)),
        change: (input: FilterInput) =>
          withFree(input, {
            generic: [...input.info.generic.filter(({ kind }) => kind !== resource.kind), resource],
          }),
      })),
    ],
  };
}

function constraintText({ key, operator, value }: Constraint): string {
  return `${key}${operator}${value}`;
}

/** The node's actual label value or role, for a constraint that it fails. */
function actualValue({ field, label }: Constraint, { node }: NodeInfo): Message | undefined {
  if (field === 'role') return msg('actualRole', node.role);
  if (field !== 'node label' && field !== 'engine label') return undefined;
  const labels = field === 'node label' ? node.spec.labels : (node.description?.engineLabels ?? []);
  const value = lookupLabel(labels, label);
  return value === undefined ? msg('lacks', label) : msg('actualLabel', label, value);
}

/**
 * Labels and roles can be changed. Other node properties cannot, so the constraint itself must be removed.
 */
function constraintRemedy(constraint: Constraint): Finding['remedies'][number] {
  const { field, label, operator, value } = constraint;
  if (field === 'node label') {
    const equal = operator === '==';
    return {
      what: equal ? msg('withLabel', label, value) : msg('withoutLabel', label, value),
      change: (input) => {
        const { spec } = input.info.node;
        const labels = equal ? setLabel(spec.labels, label, value) : removeLabel(spec.labels, label);
        return withNode(input, { spec: { ...spec, labels } });
      },
    };
  }
  const role = operator === '==' ? value : value === 'manager' ? 'worker' : 'manager';
  if (field === 'role' && (role === 'manager' || role === 'worker')) {
    return { what: msg('withRole', role), change: (input) => withNode(input, { role }) };
  }
  const text = constraintText(constraint);
  return { what: msg('withoutConstraint', text), change: (input) => withoutConstraint(input, text) };
}

function withoutConstraint({ task, info }: FilterInput, text: string): FilterInput {
  const { placement } = task.spec;
  const constraints = placement.constraints.filter(
    (expression) => usableConstraints([expression]).map(constraintText).join() !== text,
  );
  return { task: { ...task, spec: { ...task.spec, placement: { ...placement, constraints } } }, info };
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
  input: FilterInput,
  plugin: { readonly type: string; readonly name: string },
): FilterInput {
  const { description } = input.info.node;
  if (description === undefined) return input;
  return withNode(input, { description: { ...description, plugins: [...description.plugins, plugin] } });
}

function onPlatform(input: FilterInput, platform: Platform): FilterInput {
  const { description } = input.info.node;
  if (description === undefined) return input;
  return withNode(input, { description: { ...description, platform } });
}

function platformText({ os, architecture }: Platform): string {
  return `${os || 'any'}/${architecture || 'any'}`;
}

function genericText(resource: GenericResource): string {
  return `${resource.kind}=${'value' in resource ? resource.value : resource.named}`;
}

/** Formats a free generic resource like `gpu=1` or `no gpu`. Named resources are counted. */
function freeText(offer: readonly GenericResource[], kind: string): Text {
  const free = offer.filter((resource) => resource.kind === kind);
  const [first] = free;
  if (first === undefined) return msg('lacks', kind);
  return `${kind}=${'value' in first ? first.value : free.length}`;
}

/** A display unit and its size in raw units (nano-CPUs or bytes). */
type Unit = readonly [name: string, size: number];

export const cpuUnit: Unit = ['CPU', 1e9];

export const memoryUnit: Unit = ['MiB', 2 ** 20];

/** Formats a number with at most two decimals. */
export function decimal(value: number): string {
  return String(Math.round(value * 100) / 100);
}
