// Candidate fixes for a pending task, as commands, for each scheduler filter. The caller verifies them.

import { isUnusable, meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import type { FilterName } from '../../../simulation/manager/scheduler/filter.ts';
import type { NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import { type Constraint, ConstraintError, parseConstraints } from '../../../simulation/model/constraint.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { removeLabel, setLabel } from '../../../simulation/model/labels.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import type { Resources } from '../../../simulation/model/spec.ts';
import { edits } from '../../fixes/catalogue.ts';
import { msg } from '../catalogue/message.ts';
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
  return changeNode(record, msg('activateNode'), node, { availability: 'active' });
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
  return changeNode(record, msg('labelNode'), node, {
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
  return changeService(record, msg('removeConstraint'), service, edits.removeConstraints(...lacking));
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
    .map((info): Resources => {
      const nanoCpus = Math.min(reservations.nanoCpus, Math.max(0, info.nanoCpus));
      const free = Math.floor(Math.max(0, info.memoryBytes) / mebibyte) * mebibyte;
      const memoryBytes = Math.min(reservations.memoryBytes, free);
      const generic = reservations.generic.filter((wanted) =>
        info.generic.some(
          (has) =>
            has.kind === wanted.kind && (!('value' in has && 'value' in wanted) || has.value >= wanted.value),
        ),
      );
      return { nanoCpus, memoryBytes, generic };
    })
    .sort((a, b) => b.nanoCpus - a.nanoCpus || b.memoryBytes - a.memoryBytes);
  const [best] = fitting;
  if (best === undefined || equalData(best, reservations)) return undefined;
  return changeService(record, msg('lowerReservation'), service, edits.reservations(best));
}

/** Publishes the next host port that is free on every node. */
function publishFreePort(
  record: RunRecord,
  { scheduler }: SchedulerView,
  service: Service,
): Advice | undefined {
  const { endpoint } = service.spec;
  const port = endpoint?.ports.find(
    ({ publishMode, publishedPort }) => publishMode === 'host' && publishedPort > 0,
  );
  if (endpoint === undefined || port === undefined) return undefined;
  const { protocol, publishedPort: busy } = port;
  const isHeld = (number: number) =>
    [...scheduler.nodes.values()].some(({ hostPorts }) => hostPorts.has(`${protocol}/${number}`));
  let free = busy + 1;
  while (isHeld(free)) free += 1;
  const edit = edits.ports((each) => (each === port ? { ...port, publishedPort: free } : each));
  return changeService(record, msg('publishOtherPort'), service, edit);
}

function raiseMaxReplicas(record: RunRecord, service: Service): Advice | undefined {
  const limit = service.spec.task.placement.maxReplicas + 1;
  return changeService(record, msg('raiseMaxReplicas'), service, edits.replicasPerNode(limit));
}
