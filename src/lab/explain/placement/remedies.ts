// Candidate remedies for a service that has too few suitable nodes. The caller tests them (future/trial.ts).

import { describeMachine } from '../../../simulation/cluster/shape.ts';
import { isUnusable, meetsConstraints } from '../../../simulation/manager/orchestrator/placement.ts';
import type { FilterName } from '../../../simulation/manager/scheduler/filter.ts';
import { evaluateNodes } from '../../../simulation/manager/scheduler/verdict.ts';
import { usableConstraints } from '../../../simulation/model/constraint.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { lookupLabel, removeLabel, setLabel } from '../../../simulation/model/labels.ts';
import type { Node, Service } from '../../../simulation/model/objects.ts';
import type { NodeSpec } from '../../../simulation/model/spec.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { byDescending } from '../../base/order.ts';
import { quoted } from '../../base/shell-words.ts';
import { compareStrings } from '../../base/wording.ts';
import { mayUseNewWorker, otherValues, requiredLabels } from '../../fixes/machine-remedies.ts';
import { portKey } from '../../fixes/remedies.ts';
import { fittingReservations } from '../../fixes/values.ts';
import { isYetToComplete } from '../../observe/converged.ts';
import { msg } from '../catalogue/message.ts';
import { faultRepairs } from '../future/repairs.ts';
import {
  changeNode,
  isReady,
  isWiped,
  offerFor,
  rejoin,
  remedyStep,
  restoreHosts,
  stepFor,
} from '../future/steps.ts';
import type { RemedyStep, RemedySteps } from '../future/trial.ts';
import { currentOutage } from '../origins/availability.ts';
import { list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import { homeNodes, tasksThatRan } from './home-nodes.ts';
import { lostNodeOf } from './lost-node.ts';
import { missedConstraint } from './near-misses.ts';
import { type SchedulerView, schedulerViewOf } from './scheduler-view.ts';

/**
 * The remedies for a task that fits on no node, or for a global service that no node qualifies for. The `others` are tried
 * only if a return to an earlier spec does not help either. A lower reservation is the last resort, because it only
 * hides from the scheduler what the task needs.
 */
export function placementRemedies(
  record: RunRecord,
  service: Service,
): { readonly preferred: readonly RemedySteps[]; readonly others: readonly RemedySteps[] } {
  const view = schedulerViewOf(record.world);
  const tasks = view?.store.tasksOfService(service.id).filter(isYetToComplete) ?? [];
  const pending = tasks.filter(({ status }) => status.state === TaskState.Pending);
  const task = pending.find(({ spec }) => equalData(spec, service.spec.task)) ?? pending[0];
  const isNowhere = service.spec.mode.kind.startsWith('global') && tasks.length === 0;
  if (view === undefined || (task === undefined && !isNowhere)) return { preferred: [], others: [] };
  const nodes = view.store.list('node');
  const verdicts = task ? evaluateNodes(view.scheduler, task, view.store, view.now) : [];
  // Fixing a filter helps only on nodes that no other filter rejects. A task of a global service has its node already.
  const rejectedBy = (filter: FilterName, also = filter): readonly Node[] =>
    verdicts
      .filter(({ nodeId }) => !task?.nodeId || nodeId === task.nodeId)
      .filter(
        ({ failing }) =>
          failing.includes(filter) && failing.every((each) => each === filter || each === also),
      )
      .flatMap(({ nodeId }) => view.store.get('node', nodeId) ?? []);
  const lost = task && lostNodeOf(record, task);
  const unready = task
    ? rejectedBy('ready')
    : nodes.filter((node) => isUnusable(node) && unmetConstraints(service, node).length === 0);
  const [full, taken] = [rejectedBy('resources'), rejectedBy('max replicas')];
  // Include nodes that also fail the `ready` filter, because the labelling step activates a node too.
  const excluded = task ? rejectedBy('constraints', 'ready') : nodes;
  const forgotten = labelCandidates(record, service, excluded, 'forgotten');
  const lacksLabel = excluded.some((node) => labelKind(record, service, node) !== undefined);
  const lacksWorker = nodes.every(({ spec }) => spec.role === 'manager') && excluded.length > 0;
  // A job needs room for only one task, because its tasks can run one after another.
  const missing = service.spec.mode.kind === 'replicated' ? pending.length : 1;
  const machines = task?.nodeId ? undefined : addMachines(record, service, missing);
  return {
    preferred: [
      lost && bringBack(record, [lost.node], service),
      bringBack(record, unready.slice(0, 1)),
      ...nodeRepairs(record, service, unready),
      ...labelCandidates(record, service, excluded, 'former'),
      rejectedBy('host ports').length > 0 ? publishFreePort(record, view, service) : undefined,
      taken.length > 0 ? remedyStep(record, service, 'morePerNode', taken.length) : undefined,
      ...(full.length > 0 ? [...forgotten, machines] : []),
    ],
    others: [
      ...forgotten,
      lacksLabel ? machines : undefined,
      dropConstraints(record, service, task ? rejectedBy('constraints') : nodes),
      lacksWorker ? machines : undefined,
      full.length > 0 ? lowerReservation(record, view, service) : undefined,
    ],
  };
}

/**
 * The steps that let nodes take tasks again.
 * @param service also gives the nodes the labels that this service requires
 */
function bringBack(
  record: RunRecord,
  nodes: readonly Node[],
  service?: Service,
): readonly (RemedyStep | undefined)[] {
  const hosts = nodes.map(({ id }) => record.nodeName(id)).filter((host) => record.world.hasHost(host));
  // The commands come first: while a node reconnects, its update can fail with "update out of sequence".
  return [...nodeCommands(record, nodes, service), ...restoreHosts(record, hosts.sort(compareStrings))];
}

function nodeCommands(
  record: RunRecord,
  nodes: readonly Node[],
  service?: Service,
): readonly (RemedyStep | undefined)[] {
  return nodes.map((node) => {
    const mayLabel = service !== undefined && labelKind(record, service, node) !== 'untrue';
    return (mayLabel ? labelNode(record, service, node) : undefined) ?? activate(record, node);
  });
}

/**
 * All ways to let the nodes that a service has lost take tasks again. A machine that runs may still be down for the
 * managers, for example after packet loss or the change of a manager's address, or because it has left the swarm.
 */
export function nodeRepairs(
  record: RunRecord,
  service: Service,
  nodes = homeNodes(record, service),
): readonly (readonly (RemedyStep | undefined)[])[] {
  const direct = bringBack(record, nodes, service);
  const faults = nodes.some(({ status }) => status.state !== 'ready') ? faultRepairs(record) : [];
  const joins = strayWorkers(record, service).map((host) => rejoin(record, host));
  return [
    direct,
    ...faults.map((repair) => [...nodeCommands(record, nodes, service), ...[repair].flat()]),
    [...direct, ...joins],
  ];
}

/** The workers on which the service has run, and whose machines are available although their nodes are not ready. */
function strayWorkers(record: RunRecord, { id }: Service): readonly string[] {
  const nodeIds = new Set(tasksThatRan(record, id).map(({ nodeId }) => nodeId));
  // Skip a machine whose disk was wiped, because it would start the service without its data.
  const hosts = [...nodeIds].flatMap((nodeId) => (isWiped(record, nodeId) ? [] : record.nodeName(nodeId)));
  return [...new Set(hosts)].filter(
    (host) =>
      record.world.hasHost(host) &&
      record.swarm.managerOf(host) === undefined &&
      currentOutage(record, host) === undefined &&
      !isReady(record.world, record.nodeId(host) ?? ''),
  );
}

/**
 * A change of a service, first alone and then after the repair of the nodes that the service has lost.
 * The repair comes first, because the command waits until the service has converged.
 */
export function withNodeRepairs(
  record: RunRecord,
  service: Service,
  changes: readonly RemedySteps[],
): readonly RemedySteps[] {
  const repairs = nodeRepairs(record, service);
  return changes.flatMap((change) =>
    change === undefined ? [] : [change, ...repairs.map((steps) => [...steps, ...[change].flat()])],
  );
}

export function activate(record: RunRecord, node: Node): RemedyStep | undefined {
  if (node.spec.availability === 'active') return undefined;
  return changeNode(record, msg('activateNode'), node, { availability: 'active' });
}

export function unmetConstraints({ spec }: Service, node: Node): readonly string[] {
  return spec.task.placement.constraints.filter((each) => !meetsConstraints([each], node));
}

/** The labels with which a node would meet a service's constraints. Undefined if it does, or if labels cannot help. */
export function labelsFor(service: Service, node: Node): NodeSpec['labels'] | undefined {
  const unmet = usableConstraints(unmetConstraints(service, node));
  if (unmet.length === 0 || unmet.some(({ field }) => field !== 'node label')) return undefined;
  return unmet.reduce(
    (has, { label, operator, value }) =>
      operator === '==' ? setLabel(has, label, value) : removeLabel(has, label),
    node.spec.labels,
  );
}

function keepsLabels(service: Service, node: Node): boolean {
  const labels = labelsFor(service, node) ?? [];
  return node.spec.labels.every(([key, value]) => lookupLabel(labels, key) === value);
}

/**
 * Why a node lacks the labels that a service requires. `former`: the machine had them earlier. `forgotten`: the user
 * may have forgotten them, because the node is newer than the service, or no node ever had such a label. `untrue`: the
 * user gave the label another value on this node, or labelled only other machines.
 */
type LabelKind = 'former' | 'forgotten' | 'untrue';

/** Undefined if labels cannot help, or would only hide a typo. */
export function labelKind(record: RunRecord, service: Service, node: Node): LabelKind | undefined {
  if (labelsFor(service, node) === undefined) return undefined;
  const past = record
    .changesOf('node')
    .flatMap(({ event }) => (event.action === 'remove' ? [] : event.after));
  const isSameMachine = ({ id }: Node) => record.nodeName(id) === record.nodeName(node.id);
  if (past.some((old) => isSameMachine(old) && unmetConstraints(service, old).length === 0)) return 'former';
  if (missedConstraint(record, service)?.correction !== undefined) return undefined;
  const isUsed = usableConstraints(unmetConstraints(service, node)).some(({ label }) =>
    past.some(({ spec }) => lookupLabel(spec.labels, label) !== undefined),
  );
  const isNew = node.meta.createdAt > service.meta.createdAt;
  return keepsLabels(service, node) && (isNew || !isUsed) ? 'forgotten' : 'untrue';
}

/** Gives a node the labels that the constraints require, and activates it. */
export function labelNode(record: RunRecord, service: Service, node: Node): RemedyStep | undefined {
  const [labels, kind] = [labelsFor(service, node), labelKind(record, service, node)];
  const text = msg(node.spec.availability === 'active' ? 'labelNode' : 'labelAndActivateNode');
  const step = labels && kind && changeNode(record, text, node, { labels, availability: 'active' });
  const [host, { name }] = [record.nodeName(node.id), service.spec];
  const hasData = record.data
    .homesOf(name)
    .some((home) => home.machine === host && home.isEssential && !home.isShared);
  const note = hasData ? msg('labelMustBeTrueAtData', host, name) : msg('labelMustBeTrue', host);
  return step && kind !== 'former' ? { ...step, note } : step;
}

/** The number of nodes is limited, because each remedy has to be tried in a copy of the world. */
const maxNodesToLabel = 3;

/**
 * Remedies that label one node each. The node on which the service last ran comes first, because it has the data.
 * Usable nodes that keep all their labels come next.
 */
function labelCandidates(
  record: RunRecord,
  service: Service,
  nodes: readonly Node[],
  kind: LabelKind,
): readonly RemedySteps[] {
  const home = tasksThatRan(record, service.id).at(-1)?.nodeId;
  return nodes
    .filter((node) => labelKind(record, service, node) === kind)
    .sort(
      byDescending(
        ({ id }) => id === home,
        (node) => !isUnusable(node),
        (node) => keepsLabels(service, node),
        (node) => -unmetConstraints(service, node).length,
      ),
    )
    .slice(0, maxNodesToLabel)
    .map((node) => bringBack(record, [node], service));
}

/** If more machines than this are needed, the reservation is probably too high. */
const maxNewMachines = 3;

/** Adds the workers that a number of tasks need, with the labels that their constraints require. */
function addMachines(record: RunRecord, { spec }: Service, tasks: number): RemedySteps {
  const { name, mode, task } = spec;
  if (!mayUseNewWorker(spec, record.state()?.list('node') ?? [])) return undefined;
  // Skip a global service with local data: a new machine is a new slot, so harm.ts would miss the data left behind.
  const hasLocalData = record.data
    .homesOf(name)
    .some(({ isEssential, isShared }) => isEssential && !isShared);
  if (mode.kind === 'global' && hasLocalData) return undefined;
  const { resources } = describeMachine({ name: '', role: 'worker' });
  const room = Math.min(
    Math.floor(resources.memoryBytes / task.reservations.memoryBytes),
    Math.floor(resources.nanoCpus / task.reservations.nanoCpus),
    task.placement.maxReplicas || tasks,
  );
  if (tasks > room * maxNewMachines) return undefined;
  const names: string[] = [];
  for (let number = 1; names.length < tasks / room; number += 1)
    if (!record.world.hasHost(`worker${number}`)) names.push(`worker${number}`);
  const labels = requiredLabels(spec).map((pair) => pair.join('='));
  const flags = labels.map((label) => `--label-add ${quoted(label)}`).join(' ');
  const existing = otherValues(spec, record.state()?.list('node') ?? []);
  return names.map((host) => ({
    text: labels.length > 0 ? msg('addMachineWith', list(labels)) : msg('addMachine'),
    command: `lab node add ${host}${flags && ` && docker node update ${flags} ${host}`}`,
    ...(host === names.at(-1) && existing.length > 0 && { note: msg('otherValuesExist', list(existing)) }),
  }));
}

/** Removes the constraints that the closest usable node fails. */
export function dropConstraints(
  record: RunRecord,
  service: Service,
  nodes: readonly Node[],
): RemedyStep | undefined {
  const [unmet = []] = nodes
    .filter((node) => !isUnusable(node))
    .map((node) => unmetConstraints(service, node))
    .sort((a, b) => a.length - b.length);
  const drop = remedyStep(record, service, 'removeConstraints', unmet);
  return drop && { ...drop, isLastResort: true };
}

function lowerReservation(
  record: RunRecord,
  { store }: SchedulerView,
  service: Service,
): RemedyStep | undefined {
  const fitting = fittingReservations({ swarm: record.swarm, state: store, service });
  const lower = stepFor(record, offerFor(record, service)('lowerReservation', fitting));
  return lower && { ...lower, isLastResort: true };
}

/** Publishes the next host port that is free on every node. */
function publishFreePort(
  record: RunRecord,
  { scheduler }: SchedulerView,
  service: Service,
): RemedyStep | undefined {
  const held = [...scheduler.nodes.values()].flatMap(({ hostPorts }) => [...hostPorts.keys()]);
  const own = (service.spec.endpoint?.ports ?? [])
    .filter(({ publishMode }) => publishMode === 'host')
    .map(portKey);
  return remedyStep(
    record,
    service,
    'otherPorts',
    own.filter((port) => held.includes(port)),
    held,
  );
}
