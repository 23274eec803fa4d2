// The reference model of what an accepted control call does: afterwards, the store has what the caller wrote.
// It shares no code with `src/simulation/manager/control`.

import type { ManagerState } from '../../manager/state.ts';
import type { ControlChange, ControlResult } from '../../model/calls.ts';
import { equalData } from '../../model/equal.ts';
import type { Cluster, Kind, Records, Service } from '../../model/objects.ts';
import { TaskState } from '../../model/state.ts';
import type { StoreEvent } from '../../store/event.ts';

type Tables = ManagerState['store']['tables'];
type CallOf<Method> = Extract<ControlChange, { readonly method: Method }>;

/** A statement about the state after a call, and whether it is true. */
type Postcondition = readonly [statement: string, holds: boolean];

/**
 * The first postcondition of a successful call that is false.
 * @param tables the state after the call
 * @param actions what the call has written
 */
export function findMissingEffect(
  call: ControlChange,
  result: ControlResult,
  tables: Tables,
  actions: readonly StoreEvent[],
): string | undefined {
  const id = result.kind === 'done' ? result.recordId : result.kind === 'certificate' ? result.nodeId : '';
  return postconditions(call, id, result, tables, actions).find(([, holds]) => !holds)?.[0];
}

function postconditions(
  call: ControlChange,
  id: string,
  result: ControlResult,
  tables: Tables,
  actions: readonly StoreEvent[],
): readonly Postcondition[] {
  const [cluster] = tables.cluster.values();
  const [first] = actions;
  const hasSpec = (kind: Kind, spec: unknown): Postcondition => [
    `the ${kind} has the spec of the call`,
    equalData(tables[kind].get(id)?.spec, spec),
  ];
  const isGone = (kind: Kind): Postcondition => [
    `the ${kind} is removed`,
    !tables[kind].has(id) && actions.some((action) => action.id === id),
  ];
  switch (call.method) {
    case 'service.create': {
      const isJob = call.spec.mode.kind.endsWith('job');
      const iteration = tables.service.get(id)?.jobStatus?.iteration;
      return [
        hasSpec('service', call.spec),
        ['only a job has an iteration', iteration === (isJob ? 0 : undefined)],
      ];
    }
    case 'service.update': {
      const after = tables.service.get(id);
      const before = first?.kind === 'service' && first.action === 'update' ? first.before : after;
      return before === undefined || after === undefined
        ? [['it exists', false]]
        : serviceUpdate(call, before, after);
    }
    case 'node.update':
      return [hasSpec('node', call.spec)];
    case 'network.create':
      return [hasSpec('network', call.spec)];
    case 'config.create':
      return [hasSpec('config', call.spec)];
    case 'secret.create':
      return [hasSpec('secret', call.spec)];
    case 'volume.create':
    case 'volume.update':
      return [hasSpec('volume', call.spec)];
    case 'config.update':
    case 'secret.update': {
      const file = tables[call.method === 'config.update' ? 'config' : 'secret'].get(id);
      return [['it has the labels of the call', equalData(file?.spec.labels, call.spec.labels)]];
    }
    case 'service.remove':
      return [isGone('service')];
    case 'network.remove':
      return [isGone('network')];
    case 'network.detach':
      return [isGone('task')];
    case 'config.remove':
      return [isGone('config')];
    case 'secret.remove':
      return [isGone('secret')];
    case 'volume.remove':
      return [
        call.force ? isGone('volume') : ['it is marked', tables.volume.get(id)?.pendingDelete === true],
      ];
    case 'node.remove':
      return [
        isGone('node'),
        ['it is blacklisted', cluster?.blacklist.includes(id) === true],
        ...orphans(id, tables, actions),
      ];
    case 'network.attach': {
      const task = tables.task.get(id);
      return [
        ['the attachment exists', task?.nodeId === call.nodeId && task.spec.attachment === call.containerId],
      ];
    }
    case 'cluster.update': {
      const before = first?.kind === 'cluster' && first.action === 'update' ? first.before : cluster;
      return [
        hasSpec('cluster', call.spec),
        ...(before && cluster ? clusterUpdate(call, before, cluster) : []),
      ];
    }
    case 'swarm.join':
    case 'swarm.renew':
      return certificate(call, result, tables.node.get(id), cluster);
  }
}

/** The postconditions of a service update or a manual rollback (R-O58, R-O101, R-O104, R-O105). */
function serviceUpdate(call: CallOf<'service.update'>, before: Service, after: Service): Postcondition[] {
  const isRollback = call.rollback !== undefined;
  const iteration = before.jobStatus && before.jobStatus.iteration + 1;
  return [
    ['it has the requested spec', equalData(after.spec, isRollback ? before.previousSpec : call.spec)],
    [
      'its spec has the right version',
      after.specVersion === (isRollback ? (before.previousSpecVersion ?? 0) : call.version),
    ],
    ['it keeps its previous spec', equalData(after.previousSpec, before.spec)],
    ['it keeps the version of its previous spec', after.previousSpecVersion === before.specVersion],
    [
      'its update status is reset',
      after.updateStatus?.state === (isRollback ? 'rollback_started' : undefined),
    ],
    ['a job starts its next iteration', after.jobStatus?.iteration === iteration],
  ];
}

/** Removing a node orphans its unfinished tasks, and changes no other task (R-R140). */
function orphans(nodeId: string, tables: Tables, actions: readonly StoreEvent[]): Postcondition[] {
  const isActive = ({ status }: Records['task']): boolean => status.state < TaskState.Complete;
  return [
    [
      'its tasks have ended',
      ![...tables.task.values()].some((task) => task.nodeId === nodeId && isActive(task)),
    ],
    [
      'tasks that had ended are unchanged',
      actions.every(
        (action) => action.kind !== 'task' || (action.action === 'update' && isActive(action.before)),
      ),
    ],
  ];
}

/** A cluster update rotates join tokens, the unlock key and the root CA only on request (R-R117, R-R153, R-R247). */
function clusterUpdate(
  { spec, rotate }: CallOf<'cluster.update'>,
  before: Cluster,
  after: Cluster,
): Postcondition[] {
  const rotatesCa =
    (spec.forceRotate ?? 0) !== (before.spec.forceRotate ?? 0) ||
    (spec.signingCa !== undefined && !equalData(spec.signingCa, before.spec.signingCa));
  const keepsKey = before.unlockKey !== '' && !rotate.includes('unlock-key');
  return [
    ['the root CA stays until a rotation ends', after.rootCaDigest === before.rootCaDigest],
    [
      'a rotation starts exactly on request',
      (after.rootRotation?.digest !== before.rootRotation?.digest) === rotatesCa,
    ],
    ...(['worker', 'manager'] as const).map(
      (role): Postcondition => [
        `the ${role} token changes exactly on request`,
        (after.joinTokens[role] !== before.joinTokens[role]) === rotate.includes(`${role}-token`),
      ],
    ),
    ['there is an unlock key exactly with autolock', (after.unlockKey !== '') === spec.autoLock],
    [
      'the unlock key changes exactly on request',
      !spec.autoLock || (after.unlockKey === before.unlockKey) === keepsKey,
    ],
  ];
}

/** The postconditions of issuing or renewing a node's certificate (R-R116, R-R118). */
function certificate(
  call: CallOf<'swarm.join' | 'swarm.renew'>,
  result: ControlResult,
  node: Records['node'] | undefined,
  cluster: Cluster | undefined,
): Postcondition[] {
  const hasRole: Postcondition = [
    'the certificate has the role of the node',
    result.kind === 'certificate' && result.role === node?.role,
  ];
  if (call.method === 'swarm.renew') return [hasRole];
  return [
    hasRole,
    ['the token decides the role', node !== undefined && cluster?.joinTokens[node.role] === call.token],
    ['the node has the requested availability', node?.spec.availability === call.availability],
  ];
}
