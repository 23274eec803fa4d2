// Candidate fixes for a pending task, as commands, for each scheduler filter. The caller verifies them.

import { isUnusable, meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import type { FilterName } from '../../../simulation/manager/scheduler/filter.ts';
import type { NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import { type Constraint, ConstraintError, parseConstraints } from '../../../simulation/model/constraint.ts';
import { removeLabel, setLabel } from '../../../simulation/model/labels.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { PortConfig, Resources, TaskSpec } from '../../../simulation/model/spec.ts';
import { quoted } from '../../base/shell-words.ts';
import { msg } from '../catalogue/message.ts';
import type { Fix } from '../diagnosis.ts';
import { type Advice, changeNode, changeService, restoreHosts } from '../future/advice.ts';
import type { RunRecord } from '../record.ts';
import type { SchedulerView } from './scheduler-view.ts';

/** @param rejecting the nodes that only this filter rejects */
export function remediesFor(
  record: RunRecord,
  view: SchedulerView,
  task: Task,
  filter: FilterName,
  rejecting: readonly NodeVerdict[],
): readonly Advice[] {
  const service = view.store.get('service', task.serviceId);
  const nodes = rejecting.flatMap(({ nodeId }) => view.store.get('node', nodeId) ?? []);
  if (service === undefined) return [];
  const advice = (): readonly (Advice | undefined)[] => {
    switch (filter) {
      case 'ready':
        return nodes.slice(0, 1).flatMap((node) => bringBack(record, node));
      case 'constraints':
        return [labelNode(record, service, nodes)];
      case 'resources':
        return [lowerReservation(record, view, service, nodes)];
      case 'host ports':
        return [publishFreePort(record, view, service)];
      case 'max replicas':
        return [raiseMaxReplicas(record, service)];
      default:
        return [];
    }
  };
  return advice().filter((each) => each !== undefined);
}

/** The steps that let a node take tasks again. */
export function bringBack(record: RunRecord, node: Node): readonly (Advice | undefined)[] {
  return [restoreHosts(record, [record.nodeName(node.id)]), activate(record, node)];
}

export function activate(record: RunRecord, node: Node): Advice | undefined {
  if (node.spec.availability === 'active') return undefined;
  const host = record.nodeName(node.id);
  const fix = { text: msg('activateNode'), command: `docker node update --availability active ${host}` };
  return changeNode(record, fix, node, { availability: 'active' });
}

/** The usable node that meets the most constraints of a service, and the constraints that it fails. */
function closestNode(
  { spec }: Service,
  nodes: readonly Node[],
): { readonly node: Node; readonly lacking: readonly string[] } | undefined {
  const { constraints } = spec.task.placement;
  const [found] = nodes
    .filter((node) => !isUnusable(node))
    .map((node) => ({ node, lacking: constraints.filter((each) => !meetsConstraints([each], node)) }))
    .sort((a, b) => a.lacking.length - b.lacking.length);
  return found;
}

/** If the service has run with a writable volume or bind mount, keeps only the nodes that have its files. */
function withData(record: RunRecord, { id, spec }: Service, nodes: readonly Node[]): readonly Node[] {
  const tasks = record.state()?.tasksOfService(id) ?? [];
  const used = tasks.flatMap(({ nodeId, status }) => (status.container === undefined ? [] : nodeId));
  const hasFiles = spec.task.container.mounts.some(({ type, readOnly }) => type !== 'tmpfs' && !readOnly);
  return hasFiles && used.length > 0 ? nodes.filter((node) => used.includes(node.id)) : nodes;
}

/** Gives a node the labels that the constraints require. */
export function labelNode(record: RunRecord, service: Service, nodes: readonly Node[]): Advice | undefined {
  const { node, lacking } = closestNode(service, withData(record, service, nodes)) ?? {};
  const labels = lacking && labelConstraints(lacking);
  if (node === undefined || labels === undefined || labels.length === 0) return undefined;
  const words = labels.map(({ label, operator, value }) =>
    operator === '==' ? `--label-add ${quoted(`${label}=${value}`)}` : `--label-rm ${label}`,
  );
  const fix = {
    text: msg('labelNode'),
    command: `docker node update ${words.join(' ')} ${record.nodeName(node.id)}`,
  };
  return changeNode(record, fix, node, {
    labels: labels.reduce(
      (has, { label, operator, value }) =>
        operator === '==' ? setLabel(has, label, value) : removeLabel(has, label),
      node.spec.labels,
    ),
  });
}

/**
 * Removes the constraints that the closest node fails. The last resort when no node can be made to meet them.
 */
export function dropConstraints(
  record: RunRecord,
  service: Service,
  nodes: readonly Node[],
): Advice | undefined {
  const { lacking = [] } = closestNode(service, nodes) ?? {};
  if (lacking.length === 0) return undefined;
  const words = lacking.map((constraint) => `--constraint-rm '${constraint}'`).join(' ');
  const fix = {
    text: msg('removeConstraint'),
    command: `docker service update ${words} ${service.spec.name}`,
  };
  return changeTask(record, fix, service, ({ placement }) => ({
    placement: {
      ...placement,
      constraints: placement.constraints.filter((constraint) => !lacking.includes(constraint)),
    },
  }));
}

/** Parses node label constraints. Returns undefined if any is invalid or is about something else. */
function labelConstraints(expressions: readonly string[]): readonly Constraint[] | undefined {
  try {
    const constraints = parseConstraints(expressions);
    return constraints.every(({ field }) => field === 'node label') ? constraints : undefined;
  } catch (error) {
    if (error instanceof ConstraintError) return undefined;
    throw error;
  }
}

const mebibyte = 2 ** 20;

/** Lowers the reservations to what is free on the node with the most capacity. */
function lowerReservation(
  record: RunRecord,
  { scheduler }: SchedulerView,
  service: Service,
  nodes: readonly Node[],
): Advice | undefined {
  const { reservations } = service.spec.task;
  const fitting = nodes
    .flatMap(({ id }) => scheduler.nodes.get(id) ?? [])
    .map((info): Resources & { readonly words: readonly string[] } => {
      const nanoCpus = Math.min(reservations.nanoCpus, Math.max(0, info.nanoCpus));
      const free = Math.floor(Math.max(0, info.memoryBytes) / mebibyte) * mebibyte;
      const memoryBytes = Math.min(reservations.memoryBytes, free);
      const generic = reservations.generic.filter((wanted) =>
        info.generic.some(
          (has) =>
            has.kind === wanted.kind && (!('value' in has && 'value' in wanted) || has.value >= wanted.value),
        ),
      );
      const dropped = reservations.generic.filter((wanted) => !generic.includes(wanted));
      return {
        nanoCpus,
        memoryBytes,
        generic,
        words: [
          ...(nanoCpus < reservations.nanoCpus ? [`--reserve-cpu ${nanoCpus / 1e9}`] : []),
          ...(memoryBytes < reservations.memoryBytes
            ? [`--reserve-memory ${Math.floor(memoryBytes / mebibyte)}m`]
            : []),
          ...dropped.map(({ kind }) => `--generic-resource-rm ${kind}`),
        ],
      };
    })
    .sort((a, b) => b.nanoCpus - a.nanoCpus || b.memoryBytes - a.memoryBytes);
  const [best] = fitting;
  if (best === undefined || best.words.length === 0) return undefined;
  const { words, ...lower } = best;
  const fix = {
    text: msg('lowerReservation'),
    command: `docker service update ${words.join(' ')} ${service.spec.name}`,
  };
  return changeTask(record, fix, service, () => ({ reservations: lower }));
}

/** Publishes the next host port that is free on every node. */
function publishFreePort(
  record: RunRecord,
  { scheduler }: SchedulerView,
  service: Service,
): Advice | undefined {
  const { endpoint, name } = service.spec;
  const port = endpoint?.ports.find(
    ({ publishMode, publishedPort }) => publishMode === 'host' && publishedPort > 0,
  );
  if (endpoint === undefined || port === undefined) return undefined;
  const { protocol, publishedPort: busy } = port;
  const isHeld = (number: number) =>
    [...scheduler.nodes.values()].some(({ hostPorts }) => hostPorts.has(`${protocol}/${number}`));
  let free = busy + 1;
  while (isHeld(free)) free += 1;
  const fix = {
    text: msg('publishOtherPort'),
    command: `docker service update ${republishFlags(port, free)} ${name}`,
  };
  return changeService(record, fix, service, (spec) => ({
    ...spec,
    endpoint: {
      ...endpoint,
      ports: endpoint.ports.map((each) => (each === port ? { ...port, publishedPort: free } : each)),
    },
  }));
}

/** The flags that publish a port under another number. `--publish-rm` needs its mode and protocol (D-E36). */
export function republishFlags(port: PortConfig, free: number): string {
  const { publishMode, protocol, publishedPort, targetPort } = port;
  const isTcp = protocol === 'tcp';
  const publishedAs = (number: number): string =>
    publishMode === 'host'
      ? `mode=host,published=${number},target=${targetPort}${isTcp ? '' : `,protocol=${protocol}`}`
      : `${number}:${targetPort}${isTcp ? '' : `/${protocol}`}`;
  return `--publish-rm ${publishedAs(publishedPort)} --publish-add ${publishedAs(free)}`;
}

function raiseMaxReplicas(record: RunRecord, service: Service): Advice | undefined {
  const limit = service.spec.task.placement.maxReplicas + 1;
  const fix = {
    text: msg('raiseMaxReplicas'),
    command: `docker service update --replicas-max-per-node ${limit} ${service.spec.name}`,
  };
  return changeTask(record, fix, service, ({ placement }) => ({
    placement: { ...placement, maxReplicas: limit },
  }));
}

export function changeTask(
  record: RunRecord,
  fix: Fix,
  service: Service,
  change: (task: TaskSpec) => Partial<TaskSpec>,
): Advice | undefined {
  return changeService(record, fix, service, (spec) => ({
    ...spec,
    task: { ...spec.task, ...change(spec.task) },
  }));
}
