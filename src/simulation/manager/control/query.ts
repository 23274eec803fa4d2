// Control API: reads of the committed state. A manager that believes it is the leader responds without
// checking its quorum, so a partitioned leader returns stale data (R-R27). So does a former leader that
// receives a forwarded read (R-R31).

import type { ControlQuery, ControlResult, ManagerView, RecordTables } from '../../model/calls.ts';
import { CallFailure } from '../../model/failure.ts';
import type { Kind, Records } from '../../model/objects.ts';
import type { Reader } from '../../store/reader.ts';
import { reader } from '../../store/store.ts';
import type { ManagerContext } from '../context.ts';
import { isMemberReachable } from '../peers.ts';
import { sendReply } from '../reply.ts';
import type { ManagerState } from '../state.ts';

/** Responds to a request for one record, for whole tables, or for the root certificate. */
export function handleQuery(
  context: ManagerContext,
  manager: ManagerState,
  call: ControlQuery,
  route: readonly string[],
): void {
  const from = reader(manager.store);
  if (call.method === 'swarm.root') {
    const [cluster] = from.list('cluster');
    const result = {
      kind: 'root',
      caDigest: cluster?.rootCaDigest ?? '',
      ...(cluster && { createdAt: cluster.meta.createdAt }),
      ...(call.presented && { presented: call.presented }),
    } as const;
    sendReply(context, route, { method: 'control.done', id: call.id, result });
    return;
  }
  if (call.method === 'list') {
    const result = readTables(manager, [call.kind, ...(call.also ?? [])]);
    sendReply(context, route, { method: 'control.done', id: call.id, result });
    return;
  }
  const record = from.get(call.kind, call.recordId);
  if (record === undefined) {
    const error = { code: 'NotFound', message: `${call.kind} ${call.recordId} not found` } as const;
    sendReply(context, route, { method: 'control.failed', id: call.id, error });
    return;
  }
  const result = records(manager, { [call.kind]: [record] });
  sendReply(context, route, { method: 'control.done', id: call.id, result });
}

/** Reads whole tables from this manager's store. */
export function readTables(manager: ManagerState, kinds: readonly Kind[]): ControlResult {
  const from = reader(manager.store);
  return records(manager, Object.fromEntries(kinds.map((kind) => [kind, from.list(kind)])));
}

/** @throws CallFailure NotFound */
export function requireRecord<K extends Kind>(from: Reader, kind: K, id: string): Records[K] {
  const record = from.get(kind, id);
  if (record === undefined) throw new CallFailure('NotFound', `${kind} ${id} not found`);
  return record;
}

function records(manager: ManagerState, tables: RecordTables): ControlResult {
  return { kind: 'records', tables, managers: tables.node !== undefined ? managerViews(manager) : [] };
}

/** The status of all managers as this one sees them; it always counts itself as reachable (R-R40). */
function managerViews(manager: ManagerState): (readonly [nodeId: string, view: ManagerView])[] {
  const { raft } = manager;
  return [...manager.members.values()]
    .sort((a, b) => a.raftId - b.raftId)
    .map((member) => [
      member.nodeId,
      {
        leader: member.raftId === raft.leader,
        reachable: isMemberReachable(manager, member.raftId),
        addr: member.addr,
      },
    ]);
}
