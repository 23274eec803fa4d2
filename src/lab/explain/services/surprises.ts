// Finds "surprises" for the explanation of a service: things that Swarm did by design, but that the user
// probably did not expect, such as leaving a new node empty or ignoring changed volume options.

import { shortImage } from '../../../simulation/docker/output/tasks.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import { changedSettings } from '../../observe/cause/settings.ts';
import { shouldRun } from '../../observe/converged.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type PrintedStep, sourceRule } from '../draft.ts';
import { isUserCause, maxRoots } from '../explanation.ts';
import { forceUpdate } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { couldRun, isHeartbeatTimeout, returnLinks } from '../nodes/node.ts';
import { causesOf } from '../origins/causes.ts';
import { changeLink, endsWaitForOldTask, linkAt } from '../origins/links.ts';
import { changeThatMade, commandedChanges } from '../origins/spec-origins.ts';
import { list } from '../phrases.ts';
import { branchOf } from '../placement/decision.ts';
import { skippedNodes } from '../placement/global-service.ts';
import { type RunRecord, stateOf } from '../record.ts';
import { lastReaching } from './circumstances.ts';

export interface Surprise {
  readonly clause: Message;
  readonly links: readonly ChainLink[];
  /** The commands and faults that caused the surprise. */
  readonly origins?: readonly ChainLink[];
  readonly rule?: CitedRule;
  readonly youCan?: readonly PrintedStep[] | undefined;
}

/** Returns the most serious surprise, if there is any. */
export function surpriseOf(record: RunRecord, service: Service): Surprise | undefined {
  const running = record.state()?.tasksOfService(service.id).filter(shouldRun) ?? [];
  return (
    overlapOf(record, service) ??
    oldVolume(record, running) ??
    skippedNodes(record, service) ??
    emptyNode(record, running, service) ??
    lastRollback(record, service) ??
    changeInPlace(record, service) ??
    unlabelledGroup(record, running, service)
  );
}

/** Detects an old and a new task that ran side by side, where the user would not expect it. */
export function overlapOf(record: RunRecord, service: Service): Surprise | undefined {
  return slowStop(record, service);
}

/** Detects a task that was started although the task before it was still stopping. */
function slowStop(record: RunRecord, { id }: Service): Surprise | undefined {
  const current = new Set(
    record
      .state()
      ?.tasksOfService(id)
      .flatMap((task) => (shouldRun(task) ? task.id : [])),
  );
  const start = record
    .changesOf('task')
    .findLast((change) => current.has(change.event.id) && endsWaitForOldTask(record, change));
  const link = start && changeLink(record, start);
  return (
    link && {
      clause: msg('stoppedTooSlowly'),
      links: [],
      origins: [link],
      rule: sourceRule('R-O82', msg('ruleOldTaskTimeout')),
    }
  );
}

/** Detects a mount whose volume options were ignored, because the engine had already created the volume. */
export function oldVolume(record: RunRecord, running: readonly Task[]): Surprise | undefined {
  for (const task of running) {
    const host = record.nodeName(task.nodeId);
    const volumes = record.world.hasHost(host) ? record.swarm.memoryOf(host)?.volumeInfo : undefined;
    const mount = task.spec.container.mounts.find(
      ({ source, options }) =>
        options.length > 0 && !equalData(volumes?.get(source)?.options ?? options, options),
    );
    const started = mount && lastReaching(record, [task], TaskState.Running);
    if (mount === undefined || started === undefined) continue;
    const links = [linkAt(started, 'agent', msg('reusesVolume', host, mount.source))];
    return { clause: msg('keepsOldOptions', host, mount.source), links };
  }
  return undefined;
}

/** Detects that the service still has the image that its last rollback restored, and says what the rollback undid. */
function lastRollback(record: RunRecord, { id, spec }: Service): Surprise | undefined {
  const changes = record.historyOf('service', id);
  const rollback = changeThatMade(changes, ({ updateStatus }) => updateStatus?.state === 'rollback_started');
  if (rollback?.event.action !== 'update') return undefined;
  const [undone, restored] = [rollback.event.before.spec, rollback.event.after.spec];
  const { image } = restored.task.container;
  if (image !== spec.task.container.image) return undefined;
  const settings = changedSettings(undone, restored);
  const made = commandedChanges(record, id).findLast(({ index }) => index < rollback.index);
  const origins = [made, rollback].flatMap((change) => causesOf(record, change).filter(isUserCause));
  const clause = msg(
    'rollbackUndid',
    settings.length > 0 ? list(settings, 2) : '',
    settings.includes('image') ? '' : shortImage(image),
  );
  return { clause, links: [], origins: origins.slice(0, maxRoots) };
}

/**
 * The command behind the last change of the service, other than `--force` and its own labels. It is left out if
 * the chain has a later cause from outside the service, such as a crash or a drain.
 */
export function lastSettingLinks(
  record: RunRecord,
  { id }: Service,
  chain: readonly ChainLink[],
): readonly ChainLink[] {
  const changes = commandedChanges(record, id);
  const change = changes.findLast(
    ({ event }) =>
      event.action === 'update' &&
      changedSettings(event.before.spec, event.after.spec).some(
        (name) => name !== 'force' && name !== 'labels',
      ),
  );
  const changedAt = changes.at(-1)?.at ?? 0;
  const hasLaterCause = chain.some(
    ({ root, at }) => (root === 'command' || root === 'fault') && at > changedAt,
  );
  return change === undefined || hasLaterCause ? [] : causesOf(record, change).slice(0, 1);
}

/** Detects that the last change of the service's spec replaced no task. */
function changeInPlace(record: RunRecord, { id, spec, previousSpec }: Service): Surprise | undefined {
  const change = record.changes.findLast(({ event }) =>
    event.kind === 'task'
      ? event.action === 'create' && event.after.serviceId === id
      : event.kind === 'service' &&
        event.id === id &&
        event.action === 'update' &&
        !equalData(event.before.spec, event.after.spec),
  );
  const settings = previousSpec === undefined ? [] : changedSettings(previousSpec, spec);
  if (change?.event.kind !== 'service' || settings.length === 0 || settings.includes('replicas'))
    return undefined;
  // Rule out that an updater ran: an update that only stops a surplus task creates no task either.
  if (record.updates.some(({ at, update }) => update.service.id === id && at >= change.at)) return undefined;
  return { clause: msg('changedInPlace', list(settings, 2)), links: causesOf(record, change) };
}

/** Detects a node with no task while another has several, because it became available after the placement. */
function emptyNode(record: RunRecord, running: readonly Task[], service: Service): Surprise | undefined {
  const used = new Set(running.map(({ nodeId }) => nodeId));
  const placed = lastReaching(record, running, TaskState.Assigned);
  if (placed === undefined || used.size === running.length) return undefined;
  const change = record.changesOf('node').findLast(({ event, index }) => {
    const node =
      index > placed.index && !used.has(event.id) ? record.state()?.get('node', event.id) : undefined;
    if (node === undefined || event.action === 'remove' || !couldRun(record, service, node)) return false;
    return (
      event.action === 'create' ||
      event.before.status.state === 'down' ||
      !equalData(event.before.spec, event.after.spec)
    );
  });
  if (change === undefined) return undefined;
  const host = record.nodeName(change.event.id);
  const link = linkAt(change, 'scheduler', msg('leavesEmpty', host, service.spec.name));
  const isOnNode = ({ nodeId, serviceId }: Task) => nodeId === change.event.id && serviceId === service.id;
  const hadTask = record
    .changesOf('task')
    .some(({ event }) => event.action === 'update' && isOnNode(event.after));
  const youCan = testedRemedy(record, [forceUpdate(record, service, msg('rebalance'))], {
    serviceId: service.id,
    isMet: (world) =>
      (stateOf(world)?.tasksOfService(service.id) ?? []).some((task) => isOnNode(task) && shouldRun(task)),
  });
  const links = [...returnLinks(record, change), link];
  const timeouts = hadTask ? links.filter(isHeartbeatTimeout) : [];
  return {
    clause: msg(hadTask ? 'staysEmptyAfterReturn' : 'staysEmpty', host),
    links,
    ...(timeouts.length > 0 && { origins: timeouts }),
    youCan,
  };
}

/** Detects tasks on nodes without the spread label. Such nodes are not excluded, but form one more group. */
function unlabelledGroup(
  record: RunRecord,
  running: readonly Task[],
  { spec }: Service,
): Surprise | undefined {
  const [descriptor = ''] = spec.task.placement.spread;
  const valueIn = branchOf(descriptor);
  const values = running
    .flatMap(({ nodeId }) => record.state()?.get('node', nodeId) ?? [])
    .map((node) => valueIn?.(node));
  return values.includes('') ? { clause: msg('unlabelledShare', descriptor), links: [] } : undefined;
}
