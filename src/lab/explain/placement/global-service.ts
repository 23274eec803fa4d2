// Explains which nodes have a task of a global service, and why the others do not. The orchestrator decides
// this before the scheduler does, with fewer checks.

import { isUnusable } from '../../../simulation/manager/orchestrator/placement.ts';
import { evaluateNodes } from '../../../simulation/manager/scheduler/verdict.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { isTerminal, TaskState, taskStateName } from '../../../simulation/model/state.ts';
import { eligibilityFacts } from '../../observe/cause/facts.ts';
import { isYetToComplete } from '../../observe/converged.ts';
import { msg, type Text } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, type NodeFindings, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { forceUpdate } from '../future/steps.ts';
import { type Goal, type RemedySteps, testedRemedy } from '../future/trial.ts';
import { causesOf } from '../origins/causes.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { commandedChanges } from '../origins/spec-origins.ts';
import { fitLine, list } from '../phrases.ts';
import type { RunRecord } from '../record.ts';
import type { Surprise } from '../services/surprises.ts';
import { missedConstraint } from './near-misses.ts';
import { remedyText, rowsOf } from './node-rows.ts';
import {
  activate,
  dropConstraints,
  labelKind,
  labelNode,
  labelsFor,
  nodeRepairs,
  unmetConstraints,
  withNodeRepairs,
} from './remedies.ts';
import { schedulerViewOf } from './scheduler-view.ts';

/** Whether a service is global or a global job, as opposed to replicated. */
export function isGlobal({ spec }: Service): boolean {
  return spec.mode.kind === 'global' || spec.mode.kind === 'global-job';
}

/** On which nodes a global service has tasks, and why not on the others. */
export function explainGlobalService(record: RunRecord, service: Service): Draft {
  const { name } = service.spec;
  const statuses = nodeStatuses(record, service);
  const without = statuses.filter(({ nodeStatus }) => nodeStatus.task === undefined);
  const summary = msg('globalCoverage', name, statuses.length - without.length, statuses.length);
  const skipped = list(
    without.map(({ node, nodeStatus }) => msg('withDetail', record.nodeName(node.id), nodeStatus.reason)),
  );
  const [created] = record.historyOf('service', service.id);
  const typo = missedConstraint(record, service);
  const youCan = serviceRemedy(record, service.id) ?? skippedNodes(record, service)?.youCan;
  return {
    subject: name,
    line:
      without.length === 0
        ? msg('sentence', summary)
        : fitLine(msg('notOn', summary, skipped), msg('skipsNodes', summary, without.length)),
    chain: chainOf([
      ...causesOf(record, created),
      ...without
        .slice(0, 4)
        .flatMap(({ node, nodeStatus }) => absenceLinks(record, service, node, nodeStatus)),
      ...(typo ? [linkAt(record.last, 'scheduler', typo.sentence)] : []),
    ]),
    ...(youCan && { youCan }),
    nodes: statuses.map(({ row }) => row),
    rule: ruleOf(service),
  };
}

/** Explains why one node has no task of a global service. Returns undefined if it has one. */
export function explainAbsent(record: RunRecord, service: Service, nodeId: string): Draft | undefined {
  if (record.state()?.get('node', nodeId) === undefined) return explainRemovedNode(record, service, nodeId);
  const found = nodeStatuses(record, service).find(({ node }) => node.id === nodeId);
  if (found === undefined || found.nodeStatus.task !== undefined) return undefined;
  const { node, nodeStatus, row } = found;
  const host = record.nodeName(node.id);
  const advice = testedRemedy(
    record,
    remediesOf(record, service, node, nodeStatus.fixable),
    moreTasks(record, service, 1),
  );
  const { name } = service.spec;
  return {
    subject: `${host} for ${name}`,
    line: fitLine(msg('noGlobalTaskBecause', name, host, nodeStatus.reason), msg('noGlobalTask', name, host)),
    chain: chainOf(absenceLinks(record, service, node, nodeStatus)),
    nodes: [row],
    rule: ruleOf(service),
    ...(row.ifOnly && { ifOnly: msg('ifOnlyQualifiesFor', remedyText(row.ifOnly), host, name) }),
    ...(advice !== undefined && { youCan: advice }),
  };
}

/** The goal that the service runs on `count` more nodes than now. */
function moreTasks(record: RunRecord, { id: serviceId }: Service, count: number): Goal {
  const nodes = record
    .state()
    ?.tasksOfService(serviceId)
    .filter(isYetToComplete)
    .map(({ nodeId }) => nodeId);
  return { serviceId, tasks: new Set(nodes).size + count };
}

function explainRemovedNode(record: RunRecord, service: Service, nodeId: string): Draft {
  const host = record.nodeName(nodeId);
  const { name } = service.spec;
  const removed = record.historyOf('node', nodeId).findLast(({ event }) => event.action === 'remove');
  return {
    subject: `${host} for ${name}`,
    line: msg('nodeNotInSwarm', host, name),
    chain: chainOf(causesOf(record, removed)),
    rule: ruleOf(service),
  };
}

/** The newest node of every machine, with its status for the service and the scheduler's filter results for it. */
function nodeStatuses(
  record: RunRecord,
  service: Service,
): readonly { readonly node: Node; readonly nodeStatus: NodeStatus; readonly row: NodeFindings }[] {
  const view = schedulerViewOf(record.world);
  if (view === undefined) return [];
  const task = nextTask(service);
  const verdicts = evaluateNodes(view.scheduler, task, view.store, view.now);
  const rows = rowsOf(record, view, task, verdicts, '');
  return verdicts.flatMap(({ nodeId }, i) => {
    const node = view.store.get('node', nodeId);
    const found = rows[i];
    const latestId = record.nodeId(record.nodeName(nodeId)) ?? nodeId;
    const hasJoinedAgain = latestId !== nodeId && view.store.get('node', latestId) !== undefined;
    if (node === undefined || found === undefined || hasJoinedAgain) return [];
    const tasks = [...view.store.tasksOfService(service.id)].filter((each) => each.nodeId === nodeId);
    const nodeStatus = nodeStatusOf(service, node, tasks);
    const { ifOnly, ...row } = found;
    return nodeStatus.task === undefined
      ? [
          {
            node,
            nodeStatus,
            row: { ...found, rejected: row.rejected.length > 0 ? row.rejected : [nodeStatus.reason] },
          },
        ]
      : [{ node, nodeStatus, row: { ...row, rejected: [] } }];
  });
}

/** The task that the orchestrator would create next. */
function nextTask({ id, meta, spec, specVersion }: Service): Task {
  return {
    id: '',
    meta,
    annotations: { name: spec.name, labels: [] },
    serviceAnnotations: { name: spec.name, labels: spec.labels },
    serviceId: id,
    slot: 0,
    nodeId: '',
    spec: spec.task,
    specVersion,
    desiredState: TaskState.Running,
    status: { state: TaskState.Pending, timestamp: 0, message: '', err: '' },
    networks: [],
    assignedGenericResources: [],
  };
}

/** The status of a global service on one node. */
interface NodeStatus {
  /** The task that is meant to run there or, for a job, the task that completed. */
  readonly task?: Task;
  /** Why there is no task, or else the task's state. */
  readonly reason: Text;
  /** The cause, if the user can fix it. */
  readonly fixable?: 'constraints' | 'availability' | 'restarts';
}

function remediesOf(
  record: RunRecord,
  service: Service,
  node: Node,
  fixable: NodeStatus['fixable'],
): readonly RemedySteps[] {
  switch (fixable) {
    case 'constraints':
      return [
        missedConstraint(record, service)?.correction,
        labelNode(record, service, node),
        dropConstraints(record, service, [node]),
      ];
    case 'availability':
      return [activate(record, node)];
    case 'restarts':
      return [forceUpdate(record, service)];
    default:
      return [];
  }
}

function nodeStatusOf(service: Service, node: Node, tasks: readonly Task[]): NodeStatus {
  const { mode } = service.spec;
  const job = mode.kind === 'global-job';
  const current = tasks.findLast(
    ({ desiredState, jobIteration }) =>
      desiredState <= TaskState.Complete && (!job || jobIteration === service.jobStatus?.iteration),
  );
  if (current !== undefined) {
    return {
      task: current,
      reason: msg('state', taskStateName(current.status.state)),
    };
  }
  const { state } = node.status;
  const { availability } = node.spec;
  const unmet = unmetConstraints(service, node).map((each) => msg('constraint', each));
  if (unmet.length > 0) return { reason: msg('allOf', unmet), fixable: 'constraints' };
  if (isUnusable(node) || (job && (state !== 'ready' || availability !== 'active'))) {
    const up = availability === 'active';
    return {
      reason: msg('state', up ? state : availability),
      ...(up ? {} : { fixable: 'availability' }),
    };
  }
  if (availability === 'pause') {
    return {
      reason: msg('state', 'pause'),
      fixable: 'availability',
    };
  }
  const dead = tasks.findLast(({ status }) => isTerminal(status.state));
  if (dead !== undefined && !job) {
    return {
      reason: msg('restartsNotAllowed'),
      fixable: 'restarts',
    };
  }
  return { reason: msg('notReconciledYet') };
}

/** The origins of what keeps the service off a node, and then the orchestrator's decision. */
function absenceLinks(
  record: RunRecord,
  service: Service,
  node: Node,
  { reason }: NodeStatus,
): readonly ChainLink[] {
  const state = record.state();
  const origins = state
    ? originsOf(record, eligibilityFacts({ swarm: record.swarm, state, service }, [node]))
    : [];
  const [created] = commandedChanges(record, service.id);
  const links = origins.length > 0 || created === undefined ? origins : causesOf(record, created);
  return [
    ...links,
    linkAt(record.last, 'orchestrator', msg('nodeSkipped', record.nodeName(node.id), reason)),
  ];
}

/** Reports the nodes on which a global service should probably run but does not. Undefined if there are none. */
export function skippedNodes(record: RunRecord, service: Service): Surprise | undefined {
  const state = record.state();
  if (state === undefined || service.spec.mode.kind !== 'global') return undefined;
  const without = nodeStatuses(record, service).filter(({ nodeStatus }) => nodeStatus.task === undefined);
  const used = new Set(
    record
      .changesOf('task')
      .flatMap(({ event }) =>
        event.action === 'create' && event.after.serviceId === service.id ? event.after.nodeId : [],
      ),
  );
  const [created] = commandedChanges(record, service.id);
  // A node that joins later and only lacks a label was probably meant to get a task.
  const joins = record
    .changesOf('node')
    .filter(
      ({ event, index }) =>
        event.action === 'create' &&
        index > (created?.index ?? 0) &&
        !used.has(event.id) &&
        without.some(({ node }) => node.id === event.id && labelsFor(service, node) !== undefined),
    );
  const lost = without.filter(
    ({ node, nodeStatus }) =>
      used.has(node.id) ||
      nodeStatus.fixable !== 'constraints' ||
      joins.some(({ event }) => event.id === node.id),
  );
  const nodes = lost.map(({ node }) => node);
  const hosts = [...new Set(nodes.map(({ id }) => record.nodeName(id)))];
  const origins = [
    ...originsOf(record, eligibilityFacts({ swarm: record.swarm, state, service }, nodes)),
    ...joins.slice(-1).flatMap((join) => causesOf(record, join).slice(0, 1)),
  ];
  if (hosts.length === 0 || origins.length === 0) return undefined;
  const links = lost
    .slice(0, 3)
    .map(({ node, nodeStatus }) =>
      linkAt(record.last, 'orchestrator', msg('nodeSkipped', record.nodeName(node.id), nodeStatus.reason)),
    );
  const candidates = [
    ...withNodeRepairs(record, service, [missedConstraint(record, service)?.correction]),
    ...nodeRepairs(record, service, nodes),
    // Skip the nodes whose labels show that the user meant to keep the service off them.
    ...lost
      .filter(({ node }) => labelKind(record, service, node) !== 'untrue')
      .slice(0, 1)
      .flatMap(({ node, nodeStatus }) => remediesOf(record, service, node, nodeStatus.fixable)),
  ];
  const youCan = testedRemedy(record, candidates, moreTasks(record, service, lost.length));
  return { clause: msg('hasNoTaskOn', list(hosts, 2)), links, origins, youCan };
}

function ruleOf({ spec }: Service): CitedRule {
  return isJob(spec.mode)
    ? sourceRule('R-O65', msg('ruleGlobalJob'))
    : sourceRule('R-O49', msg('ruleGlobalService'));
}
