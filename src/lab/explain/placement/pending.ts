// Explains why a task is pending: every filter that blocks it, with the numbers, and what would let it pass.

import { demandOf, type FilterName } from '../../../simulation/manager/scheduler/filter.ts';
import type { NodeInfo } from '../../../simulation/manager/scheduler/nodes.ts';
import { evaluateNodes, type NodeVerdict } from '../../../simulation/manager/scheduler/verdict.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { groupsOf } from '../../base/groups.ts';
import { compareStrings } from '../../base/wording.ts';
import { placementFacts } from '../../observe/cause/facts.ts';
import { busyHostPort } from '../../observe/cause/host-port.ts';
import { isUnqueued } from '../../observe/cause/obstacles.ts';
import { isSameSlot } from '../../observe/same-slot.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, type NodeFindings, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { futureOf, type Milestone } from '../future/look-ahead.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { causesOf } from '../origins/causes.ts';
import { withOrigins } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { fitLine, list, quantity, quote } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { findingsOf } from './filter-findings.ts';
import { withDataWarning } from './local-data.ts';
import { lostNodeOf } from './lost-node.ts';
import { conflictOf, missedConstraint } from './near-misses.ts';
import { remedyText, rowsOf } from './node-rows.ts';
import { portHolders, reservationHolders, type SchedulerView, schedulerViewOf } from './scheduler-view.ts';

/** Explains why a task is waiting for a node, or for admission to its preassigned node. */
export function explainPendingTask(record: RunRecord, task: Task): Draft {
  const name = record.taskName(task);
  const changes = record.historyOf('task', task.id);
  const last = changes.at(-1);
  const links = causesOf(record, last);
  const view = schedulerViewOf(record.world);
  if (view === undefined) {
    return {
      subject: name,
      line: msg('pendingWithoutLeader', name),
      chain: chainOf(links),
    };
  }
  const all = evaluateNodes(view.scheduler, task, view.store, view.now);
  // A task of a global service can run only on its own node.
  const verdicts = task.nodeId === '' ? all : all.filter(({ nodeId }) => nodeId === task.nodeId);
  const rows = rowsOf(record, view, task, verdicts, '');
  if (isUnqueued(record.swarm, task))
    return { subject: name, chain: chainOf(links), nodes: rows, ...explainUnqueued(record, task) };
  const service = view.store.get('service', task.serviceId);
  const conflict = service && conflictOf(record, service);
  const lost = conflict ? undefined : lostNodeOf(record, task);
  const typo = conflict ?? (service && lost === undefined ? missedConstraint(record, service) : undefined);
  const blockers = findBlockers(record, view, task, verdicts);
  const advice = serviceRemedy(record, task.serviceId);
  const candidates = lost ? rows.filter(({ node }) => node === record.nodeName(lost.node.id)) : rows;
  const ifOnly = typo === undefined ? smallestChange(record, task, candidates) : undefined;
  const moment = last ?? record.present;
  const line = msg('pending', name, task.status.err || msg('notScheduledYet'));
  const draft: Draft = {
    subject: name,
    line: fitLine(line, msg('pendingOnAllNodes', name, quantity(verdicts.length, 'node'))),
    chain: chainOf([
      ...links,
      ...blockers.slice(0, 3).flatMap((blocker) => blockerLinks(moment, blocker)),
      ...(typo ? [linkAt(moment, 'scheduler', typo.sentence)] : []),
    ]),
    nodes: rows,
    rule: sourceRule('R-S26', msg('rulePending')),
    ...(ifOnly && { ifOnly }),
    ...(advice !== undefined && { youCan: advice }),
  };
  if (service === undefined || task.status.err === '') return draft;
  return withOrigins(
    record,
    draft,
    placementFacts({ swarm: record.swarm, state: view.store, service }, task, false),
  );
}

function explainUnqueued(record: RunRecord, task: Task): Omit<Draft, 'subject' | 'chain'> {
  const name = record.taskName(task);
  if (task.desiredState > TaskState.Complete) {
    return {
      line: msg('pendingNotLoaded', name),
      rule: sourceRule('R-S3', msg('ruleNotLoaded')),
    };
  }
  const youCan = serviceRemedy(record, task.serviceId);
  return {
    line: msg('pendingOutdated', name),
    rule: sourceRule('R-S38', msg('ruleOutdated')),
    ...(youCan && { youCan }),
  };
}

function blockerLinks(
  moment: Pick<Event, 'at' | 'seq'>,
  { sentence, held, facts }: Blocker,
): readonly ChainLink[] {
  const sentences = held === undefined ? [sentence] : [sentence, held];
  return sentences.map((text) => linkAt(moment, 'scheduler', text, facts));
}

/** The fewest changes with which one of these nodes would take the task; undefined if it gets a node anyway. */
function smallestChange(record: RunRecord, task: Task, rows: readonly NodeFindings[]): Message | undefined {
  const [best] = rows
    .flatMap(({ node, ifOnly }) => (ifOnly === undefined ? [] : [{ node, ifOnly }]))
    .sort((a, b) => a.ifOnly.changes.length - b.ifOnly.changes.length);
  const runsInSlot = ({ task: other }: Milestone) =>
    other?.status.state === TaskState.Running && isSameSlot(other, task);
  if (best === undefined || futureOf(record).milestones.some(runsInSlot)) return undefined;
  const suggestion = msg('ifOnlyTakes', remedyText(best.ifOnly), best.node, record.taskName(task));
  return withDataWarning(record, suggestion, task, best.node);
}

interface Blocker {
  readonly sentence: Message;
  readonly facts: ChainLink['facts'];
  /** A sentence that names the tasks holding the missing resource. */
  readonly held?: Message;
}

/**
 * Of the nodes with too few resources, the one that fails the fewest filters, and then is closest to fitting.
 */
function closestToFitting(
  { scheduler }: SchedulerView,
  { spec: { reservations } }: Task,
  rejecting: readonly NodeVerdict[],
): { readonly nodeId: string; readonly info: NodeInfo } {
  const share = (free: number, wanted: number) => (free >= wanted ? 1 : free / wanted);
  const [found] = rejecting
    .flatMap(({ nodeId, failing }) => {
      const info = scheduler.nodes.get(nodeId);
      if (info === undefined) return [];
      const room =
        share(info.nanoCpus, reservations.nanoCpus) + share(info.memoryBytes, reservations.memoryBytes);
      return [{ nodeId, info, failing: failing.length, room }];
    })
    .sort((a, b) => a.failing - b.failing || b.room - a.room);
  assert(found !== undefined, 'a filter that rejects has rejected a node');
  return found;
}

const blockerPhrases = {
  plugins: msg('blockerPlugin'),
  platform: msg('blockerPlatform'),
  volumes: msg('blockerVolume'),
} as const;

/**
 * The filters that block the task, with their numbers. The filter that rejects the most nodes comes first.
 */
function findBlockers(
  record: RunRecord,
  view: SchedulerView,
  task: Task,
  verdicts: readonly NodeVerdict[],
): readonly Blocker[] {
  const byFilter = new Map<FilterName, NodeVerdict[]>();
  for (const verdict of verdicts) {
    for (const filter of verdict.failing) {
      byFilter.set(filter, [...(byFilter.get(filter) ?? []), verdict]);
    }
  }
  return [...byFilter]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([filter, rejecting]) => describeBlocker(record, view, task, filter, rejecting));
}

/** Nodes by the reason why they take no tasks, like `worker1 (down); worker2 and worker3 (paused)`. */
function unavailableText(
  record: RunRecord,
  { store }: SchedulerView,
  nodes: readonly NodeVerdict[],
): Message {
  const reasonOf = ({ nodeId }: NodeVerdict) => {
    const node = store.get('node', nodeId);
    const inactive = node?.spec.availability === 'pause' ? 'paused' : 'drained';
    return node?.status.state === 'ready' ? inactive : (node?.status.state ?? 'unknown');
  };
  const parts = groupsOf(nodes, reasonOf).map((group) => {
    const names = group.map(({ nodeId }) => record.nodeName(nodeId)).sort(compareStrings);
    return msg('withDetail', list(names, 3), msg('state', reasonOf(group[0])));
  });
  return msg('semicolonSeparated', parts);
}

function describeBlocker(
  record: RunRecord,
  view: SchedulerView,
  task: Task,
  filter: FilterName,
  rejecting: readonly NodeVerdict[],
): Blocker {
  const names = list(rejecting.map(({ nodeId }) => record.nodeName(nodeId)).sort(compareStrings));
  const facts = { nodes: rejecting.length };
  switch (filter) {
    case 'ready':
      return { sentence: msg('nodesSkipped', unavailableText(record, view, rejecting)), facts };
    case 'constraints': {
      const [constraint = ''] = task.spec.placement.constraints;
      const all = task.spec.placement.constraints.length;
      return {
        sentence: msg(
          'constraintsNotMet',
          all === 1 ? msg('oneConstraint', quote(constraint)) : quantity(all, 'constraint'),
          names,
        ),
        facts: { ...facts, constraint },
      };
    }
    case 'resources': {
      const { nanoCpus, memoryBytes } = task.spec.reservations;
      const { nodeId, info } = closestToFitting(view, task, rejecting);
      const short = findingsOf({ task, info }, demandOf(task, view.store), () => '').find(
        (finding) => finding.filter === filter,
      );
      const holders = [
        ...(nanoCpus > info.nanoCpus ? reservationHolders(record, view, nodeId, 'cpu') : []),
        ...(memoryBytes > info.memoryBytes ? reservationHolders(record, view, nodeId, 'memory') : []),
      ];
      return {
        sentence: msg('blockerOn', short?.reason ?? '', record.nodeName(nodeId)),
        facts: {
          ...facts,
          nanoCpus: info.nanoCpus,
          wantedCpus: nanoCpus,
          memoryBytes: info.memoryBytes,
          wantedBytes: memoryBytes,
        },
        ...(holders.length > 0 && {
          held: msg('reservationsThere', list(holders, 3)),
        }),
      };
    }
    case 'host ports': {
      const nodes = rejecting.flatMap(({ nodeId }) => view.scheduler.nodes.get(nodeId) ?? []);
      const port = busyHostPort(task, nodes) ?? '';
      const holders = rejecting.flatMap(({ nodeId }) => portHolders(record, view, nodeId, port));
      return {
        sentence: msg('hostPortHeld', port, list(holders, 3)),
        facts: { ...facts, port },
      };
    }
    case 'max replicas':
      return {
        sentence: msg('maxReplicasReached', task.spec.placement.maxReplicas, names),
        facts: { ...facts, limit: task.spec.placement.maxReplicas },
      };
    default:
      return {
        sentence: msg('blockerOn', blockerPhrases[filter], names),
        facts,
      };
  }
}
