// Joining the Raft group, one manager at a time (R-R121): the leader checks that it can reach the new
// manager, then proposes the configuration change that makes it a member, or that changes the address of a
// member.

import type { Member, RaftJoinCall } from '../../model/calls.ts';
import { second } from '../../model/duration.ts';
import type { CallError } from '../../model/messages.ts';
import { parseIp } from '../../model/networking/ip.ts';
import { raftRequestTimeout } from '../../model/raft-ticks.ts';
import { type ConfigurationChange, proposeConfigurationChange } from '../../raft/index.ts';
import type { ManagerContext } from '../context.ts';
import { connectionRefused, lostLeadership, proposalDropped } from '../error-messages.ts';
import type { EntryData } from '../peer.ts';
import { sendToAddress } from '../peers.ts';
import { raftEnvironment } from '../raft-environment.ts';
import { sendReply } from '../reply.ts';
import type { Join, ManagerState } from '../state.ts';
import { ticksOf } from '../state.ts';

/** How long a new manager may take to respond to the health check. */
const healthCheckTimeout = 5 * second;
/** How often Linux repeats the first packet of the health check's connection (R-R240). */
const retransmissionInterval = second;
/** The upper bound of random Raft IDs. R-R11 says 2^63; a double holds integers up to 2^53. */
const raftIdBound = 2 ** 52;

/** Generates a random Raft ID that no member has or had. */
export function generateRaftId(context: ManagerContext, taken: (raftId: number) => boolean): number {
  for (;;) {
    const raftId = 1 + context.random('raft-ids', raftIdBound);
    if (!taken(raftId)) return raftId;
  }
}

/** The change that adds a member or changes its address. */
export function memberChange(
  type: 'add-voter' | 'update',
  member: Member,
  by: number,
): ConfigurationChange<EntryData> {
  return {
    form: 'single',
    transition: 'auto',
    operations: [{ type, id: member.raftId }],
    context: { kind: 'member', by, request: 0, member },
  };
}

/** The change that removes a member. */
export function memberRemoval(raftId: number): ConfigurationChange<EntryData> {
  return {
    form: 'single',
    transition: 'auto',
    operations: [{ type: 'remove', id: raftId }],
    context: null,
  };
}

/** Handles the request of a manager to become a member, or to change its address. */
export function requestJoin(
  context: ManagerContext,
  manager: ManagerState,
  { id, nodeId, host, addr }: RaftJoinCall,
  route: readonly string[],
): void {
  const { leadership } = manager;
  const caller = { callId: id, route };
  if (leadership === undefined) {
    fail(context, caller, { code: 'FailedPrecondition', message: lostLeadership });
    return;
  }
  if (!isAddress(addr)) {
    const message = `invalid address ${addr} in raft join request`;
    fail(context, caller, { code: 'InvalidArgument', message });
    return;
  }
  const isRetransmission = leadership.joins.some((join) => join.host === host && join.callId === id);
  if (isRetransmission) return;
  const check = manager.nextCheck;
  manager.nextCheck += 1;
  leadership.joins.push({ ...caller, check, nodeId, host, addr, phase: 'waiting' });
  nextJoin(context, manager);
}

/** `ip:port`. */
function isAddress(addr: string): boolean {
  const [, ip, port] = /^(.+):(\d{1,5})$/.exec(addr) ?? [];
  return ip !== undefined && parseIp(ip) !== undefined && Number(port) < 65_536;
}

/** Starts the next join in the queue. A member whose address has not changed gets its response at once. */
function nextJoin(context: ManagerContext, manager: ManagerState): void {
  const joins = manager.leadership?.joins;
  for (;;) {
    const join = joins?.[0];
    if (joins === undefined || join === undefined || join.phase !== 'waiting') return;
    const known = memberOf(manager, join);
    if (known?.addr !== join.addr) {
      sendCheck(context, manager, join, healthCheckTimeout / retransmissionInterval - 1);
      return;
    }
    joins.shift();
    succeed(context, manager, join, known.raftId);
  }
}

function memberOf(manager: ManagerState, { nodeId }: Join): Member | undefined {
  for (const member of manager.members.values()) if (member.nodeId === nodeId) return member;
  return undefined;
}

function sendCheck(
  context: ManagerContext,
  manager: ManagerState,
  join: Join,
  retransmissions: number,
): void {
  join.retransmissions = retransmissions;
  join.phase = 'checking';
  const { check } = join;
  sendToAddress(context, join, { kind: 'raft.check', purpose: 'join', check });
  context.later(retransmissionInterval, {
    kind: 'manager.join-limit',
    life: manager.life,
    check,
    phase: 'checking',
  });
}

/** Proposes the configuration change once the new manager has responded to the health check. */
export function handleJoinerHealthy(
  context: ManagerContext,
  manager: ManagerState,
  check: number,
  isRefused = false,
): void {
  const joins = manager.leadership?.joins;
  const join = joins?.[0];
  if (joins === undefined || join === undefined || join.check !== check || join.phase !== 'checking') return;
  const { nodeId, host, addr } = join;
  // The node's role is not checked: a demoted node is admitted by its old certificate (R-R134).
  if (isRefused) {
    joins.shift();
    fail(context, join, unreachableJoiner(connectionRefused(addr)));
    nextJoin(context, manager);
    return;
  }
  const known = memberOf(manager, join);
  const raftId =
    known?.raftId ?? generateRaftId(context, (id) => manager.members.has(id) || manager.removed.has(id));
  const type = known === undefined ? 'add-voter' : 'update';
  const change = memberChange(type, { raftId, nodeId, host, addr }, manager.self.raftId);
  if (proposeConfigurationChange(manager.raft, raftEnvironment(context), change) === 'ok') {
    join.phase = 'changing';
    join.raftId = raftId;
    // The joining node sets the deadline (R-R10). This assumes that it has the same election tick.
    const timeout = raftRequestTimeout(ticksOf(manager));
    context.later(timeout, { kind: 'manager.join-limit', life: manager.life, check, phase: 'changing' });
  } else {
    joins.shift();
    fail(context, join, { code: 'Unknown', message: proposalDropped });
    nextJoin(context, manager);
  }
}

/** Responds to the manager whose change has been applied, with its Raft ID and the members (R-R121). */
export function memberChanged(context: ManagerContext, manager: ManagerState, raftId: number): void {
  const joins = manager.leadership?.joins;
  const join = joins?.[0];
  if (joins === undefined || join === undefined || join.raftId !== raftId) return;
  joins.shift();
  succeed(context, manager, join, raftId);
  nextJoin(context, manager);
}

/**
 * Fails a join whose current phase has timed out. That includes a change that Raft replaced by an empty entry
 * (R-R124).
 */
export function handleJoinTimeout(
  context: ManagerContext,
  manager: ManagerState,
  check: number,
  phase: Join['phase'],
): void {
  const joins = manager.leadership?.joins;
  const join = joins?.[0];
  if (joins === undefined || join === undefined || join.check !== check || join.phase !== phase) return;
  if (phase === 'checking' && join.retransmissions) {
    sendCheck(context, manager, join, join.retransmissions - 1);
    return;
  }
  joins.shift();
  const rejection: CallError =
    phase === 'checking'
      ? unreachableJoiner({
          code: 'DeadlineExceeded',
          message: 'received context error while waiting for new LB policy update: context deadline exceeded',
        })
      : { code: 'DeadlineExceeded', message: 'context deadline exceeded' };
  fail(context, join, rejection);
  nextJoin(context, manager);
}

function unreachableJoiner({ code, message }: CallError): CallError {
  return {
    code,
    message: `could not connect to prospective new cluster member using its advertised address: rpc error: code = ${code} desc = ${message}`,
  };
}

type Caller = Pick<Join, 'callId' | 'route'>;

function succeed(
  context: ManagerContext,
  manager: ManagerState,
  { callId, route }: Caller,
  raftId: number,
): void {
  const members = [...manager.members.values()];
  sendReply(context, route, {
    method: 'control.done',
    id: callId,
    result: { kind: 'member', raftId, members },
  });
}

function fail(context: ManagerContext, { callId, route }: Caller, error: CallError): void {
  sendReply(context, route, { method: 'control.failed', id: callId, error });
}
