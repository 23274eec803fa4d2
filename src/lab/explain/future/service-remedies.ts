// Finds the remedy for a service that does not converge. An incident often has two causes, such as a bad release and a
// lost node, so each change of the service is tried alone, and then after each repair of its nodes and dependencies.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { isJob } from '../../../simulation/model/job.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { groupsOf } from '../../base/groups.ts';
import { allEdits, edits } from '../../fixes/catalogue.ts';
import type { Remedy } from '../../fixes/remedies.ts';
import { startupOf } from '../../fixes/values.ts';
import type { ServiceCause } from '../../observe/cause/cause.ts';
import { lostSuccessor, serviceCause } from '../../observe/cause/cause-of.ts';
import { isLostToFault } from '../../observe/cause/losses.ts';
import { isUnqueued } from '../../observe/cause/obstacles.ts';
import { msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { absenceOf, attachRemedy, dependencyOf } from '../network/dependencies.ts';
import { runningContainers } from '../origins/availability.ts';
import { missedConstraint } from '../placement/near-misses.ts';
import { nodeRepairs, placementRemedies } from '../placement/remedies.ts';
import { containerOf, type RunRecord, stateOf } from '../record.ts';
import { releaseExitsCleanly } from '../tasks/own-exit.ts';
import { earlierSettings, rollBack } from './release-remedies.ts';
import { registryRepair } from './repairs.ts';
import { runningTasks, standingOf } from './standing.ts';
import { forceUpdate, offerFor, remedyStep, removeNode, stepFor, unpause, withChangedSpec } from './steps.ts';
import { type Goal, hasSteps, type RemedyStep, type RemedySteps, testedRemedy } from './trial.ts';

/** Caches remedies by record and service ID, because the explanations of a service and its tasks need the same one. */
const remedyCache = new WeakMap<object, Map<string, readonly PrintedStep[] | undefined>>();

/** Undefined if the service converges by itself, or if nothing helps. */
export function serviceRemedy(record: RunRecord, serviceId: string): readonly PrintedStep[] | undefined {
  const advice = remedyCache.get(record.edition) ?? new Map<string, readonly PrintedStep[] | undefined>();
  remedyCache.set(record.edition, advice);
  if (!advice.has(serviceId)) {
    const state = record.state();
    const service = state?.get('service', serviceId);
    const scope = state && service && { swarm: record.swarm, state, service };
    // An update can wait for a lost task while another cause is more serious.
    advice.set(serviceId, scope && adviceFor(record, { ...serviceCause(scope), ...lostSuccessor(scope) }));
  }
  return advice.get(serviceId);
}

function adviceFor(record: RunRecord, cause: ServiceCause): readonly PrintedStep[] | undefined {
  const { service } = cause;
  const { mode } = service.spec;
  if (mode.kind === 'replicated' && mode.replicas === 0)
    return testedRemedy(record, [remedyStep(record, service, 'scaleUp')], {
      serviceId: service.id,
      tasks: 1,
    });
  if (cause.kind === 'update stopped' && service.updateStatus?.state === 'rollback_completed')
    return testedRemedy(record, limitRemedies(record, cause), withChangedSpec(service));
  const advice = testedRemedy(record, remediesOf(record, cause), goalOf(record, service));
  return hasSteps(advice) ? [...advice, ...removalWarning(record, cause)] : advice;
}

function goalOf(record: RunRecord, service: Service): Goal {
  // Require running tasks. This rejects a rollback of a one-off program, such as a migration, which would exit again.
  const keepsRunning = (world: SwarmWorld): boolean => {
    const standing = standingOf(record, world, service.id);
    return standing?.outlook === 'converged' && runningTasks(standing).length >= standing.wanted;
  };
  return {
    serviceId: service.id,
    ...(service.spec.mode.kind === 'global' && { tasks: 1 }),
    ...(releaseExitsCleanly(record, service) && { isMet: keepsRunning }),
  };
}

/**
 * Lists the candidate remedies, best first: repairs, then changes that keep the user's intent, then those that undo it.
 * @param clients the IDs of the dependent services that led to this one. They prevent endless recursion.
 */
function remediesOf(record: RunRecord, cause: ServiceCause, clients: readonly string[] = []): RemedySteps[] {
  const { service, lost } = cause;
  const obstacle = cause.kind === 'shortfall' ? cause.obstacle.kind : undefined;
  const dependency = 'loss' in cause || 'obstacle' in cause ? dependencyOf(record, cause) : undefined;
  const helped = [...clients, service.id];
  const absence = dependency && !helped.includes(dependency.id) ? absenceOf(record, dependency) : undefined;
  const otherRepairs = [
    registryRepair(record),
    unpauseAll(record, service),
    ...(absence ? remediesOf(record, absence, helped) : []),
  ];
  // The repair comes first, because the command waits until the service has converged.
  const afterRepairs = (change: RemedySteps, changed = service): readonly RemedySteps[] =>
    change === undefined
      ? []
      : [[], ...otherRepairs, ...nodeRepairs(record, changed)].map((repair) => [repair, change].flat());
  const force = isJob(service.spec.mode)
    ? undefined
    : forceUpdate(record, service, lost && msg('forceStuckUpdate'));
  // A task that the scheduler has dropped keeps its old error, and stays pending even if a node qualifies (R-S38).
  const isAbandoned =
    cause.kind === 'shortfall' &&
    cause.tasks.some((task) => task.status.state === TaskState.Pending && isUnqueued(record.swarm, task));
  const placement = placementRemedies(record, service);
  return [
    lost && force,
    ...otherRepairs,
    ...nodeRepairs(record, service),
    ...[
      missedConstraint(record, service)?.correction,
      dependency && attachRemedy(record, service, dependency),
      ...limitRemedies(record, cause),
      resumption(record, cause),
      lost || obstacle === 'not restarted' || isAbandoned ? force : undefined,
    ].flatMap((change) => afterRepairs(change)),
    ...placement.preferred,
    ...afterRepairs(rollBack(record, service), { ...service, spec: service.previousSpec ?? service.spec }),
    ...earlierSettings(record, service).flatMap(({ advice, spec }) =>
      afterRepairs(advice, { ...service, spec }),
    ),
    ...placement.others,
  ];
}

/** Resumes a paused update if its task failed because of a fault, and not because the new release is broken. */
function resumption(record: RunRecord, cause: ServiceCause): RemedyStep | undefined {
  const isBlameless =
    cause.kind === 'update stopped' && cause.loss !== undefined && isLostToFault(cause.loss);
  return isBlameless && cause.service.updateStatus?.state === 'paused'
    ? remedyStep(record, cause.service, 'resume')
    : undefined;
}

function unpauseAll(record: RunRecord, { id }: Service): readonly RemedyStep[] {
  const paused = runningContainers(record.world).filter(
    ({ task, container }) => task.serviceId === id && container.paused !== undefined,
  );
  return groupsOf(paused, ({ machine }) => machine).map((group) =>
    unpause(
      group[0].machine,
      group.map(({ container }) => container),
    ),
  );
}

/** Remedies for a program that is killed for lack of time or memory: raise that limit, and redo a rolled-back update. */
function limitRemedies(record: RunRecord, cause: ServiceCause): readonly RemedySteps[] {
  const { service } = cause;
  const failed = 'loss' in cause ? cause.loss?.task : undefined;
  const task = failed ?? (cause.kind === 'shortfall' ? cause.tasks[0] : undefined);
  const isRolledBack =
    service.updateStatus?.state === 'rollback_completed' && cause.kind === 'update stopped';
  const image = isRolledBack && task ? [edits.image(task.spec.container.image)] : [];
  const remedy = task !== undefined && limitRemedyFor(record, service, task);
  return [remedy ? stepFor(record, remedy, allEdits(...image, remedy.edit)) : undefined];
}

function limitRemedyFor(record: RunRecord, service: Service, task: Task): Remedy | false {
  const container = containerOf(record.world, record.nodeName(task.nodeId), task.id);
  if (container === undefined) return false;
  const offer = offerFor(record, { ...service, spec: { ...service.spec, task: task.spec } }, task);
  const { outOfMemory, health, healthCheck, lacks, behaviour } = container;
  const isStarting = health.failures > 0 || health.status === 'starting';
  const needsTime =
    healthCheck !== undefined && isStarting && lacks === undefined && startupOf(behaviour) > 0;
  return (outOfMemory && offer('moreMemory')) || (needsTime && offer('longerStartPeriod'));
}

/** Warns that removing the lost node would roll the update back, because the awaited task would count as failed. */
function removalWarning(record: RunRecord, { service, lost }: ServiceCause): readonly PrintedStep[] {
  const host = lost?.outages[0]?.machines[0] ?? '';
  const node = record.state()?.get('node', record.nodeId(host) ?? '');
  if (node === undefined || service.spec.update?.failureAction !== 'rollback') return [];
  const isRolledBack = (world: SwarmWorld): boolean =>
    stateOf(world)?.get('service', service.id)?.updateStatus?.state === 'rollback_completed';
  const removal = removeNode(record, node).filter((step) => step.host === undefined);
  const rollsBack =
    service.updateStatus?.state === 'updating' && testedRemedy(record, [removal], { isMet: isRolledBack });
  return rollsBack ? [{ text: msg('removalRollsBack', host) }] : [];
}
