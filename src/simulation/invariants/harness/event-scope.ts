// Classifies events by the part of a machine that they can change, so that only that part is checked.

import { swarmIdOf } from '../../cluster/membership/identity.ts';
import type { NodeMemory, SwarmTypes } from '../../cluster/types.ts';
import type { ControlCall } from '../../model/calls.ts';
import type { Delivery } from '../../sim/event.ts';

/** `engine` means both the manager and the tasks; `nothing` means nothing that an invariant checks. */
export type EventScope = 'manager' | 'tasks' | 'network' | 'engine' | 'nothing';

export function scopeOf(body: SwarmTypes['body']): EventScope {
  switch (body.kind) {
    case 'raft':
    case 'call':
    case 'manager.tick':
    case 'manager.saved':
    case 'manager.retry':
    case 'manager.reactor':
      return 'manager';
    case 'reply':
      // A reply with a route is only forwarded, and the reply to a report only releases the next report.
      if (body.route.length > 0 || body.reply.method === 'dispatcher.report') return 'nothing';
      return body.reply.method === 'dispatcher.heartbeat' ? 'tasks' : 'engine';
    case 'agent.heartbeat':
    case 'agent.description':
    case 'node.saved':
      return 'nothing';
    case 'agent.connect':
    case 'agent.limit':
    case 'agent.container':
    case 'agent.retry':
      return 'tasks';
    case 'agent.network':
    case 'request':
    case 'requests.start':
    case 'requests.next':
      return 'network';
    default:
      return body.kind.startsWith('gossip.') ? 'network' : 'engine';
  }
}

/** Whether a message only says that a connection was refused or closed, or that a call has failed. */
export function isRefusal(body: SwarmTypes['body']): boolean {
  if (body.kind === 'reply')
    return body.reply.method === 'control.failed' || body.reply.method === 'dispatcher.error';
  if (body.kind === 'raft.probed') return !body.listening;
  return body.kind === 'raft.closed' || (body.kind === 'raft.healthy' && body.refused === true);
}

/** Whether a machine gets a message from another swarm, other than a refusal or a request to a published port. */
export function isFromStranger(
  { body, credential }: Delivery<SwarmTypes>,
  receiver: NodeMemory | undefined,
): boolean {
  const own = receiver && swarmIdOf(receiver);
  if (credential === own || credential === undefined || own === undefined) return false;
  return !body.kind.startsWith('request') && !isRefusal(body);
}

/** The control call that a manager's node has just handled, if the event was one. */
export function controlCallOf(body: SwarmTypes['body'], { lastCall }: NodeMemory): ControlCall | undefined {
  if (body.kind === 'node.call') return { ...body.call, id: lastCall };
  if (body.kind !== 'call') return undefined;
  switch (body.call.method) {
    case 'dispatcher.heartbeat':
    case 'dispatcher.report':
    case 'dispatcher.session':
    case 'dispatcher.assignments':
    case 'dispatcher.publish':
    case 'logs':
    case 'logs.close':
      return undefined;
    default:
      return body.call;
  }
}

/** The task that a timer or a command is for. Such an event changes no other task of its node. */
export function taskOf(body: SwarmTypes['body']): string | undefined {
  return 'taskId' in body ? body.taskId : undefined;
}

/** The item for `taskId`, or all items if `taskId` is undefined. */
export function affectedItems<Item>(
  byTask: ReadonlyMap<string, Item>,
  taskId: string | undefined,
): Iterable<Item> {
  if (taskId === undefined) return byTask.values();
  const item = byTask.get(taskId);
  return item === undefined ? [] : [item];
}

/** Most messages in a swarm are Raft or agent heartbeats and their responses. */
export function isHeartbeat(body: SwarmTypes['body']): boolean {
  switch (body.kind) {
    case 'raft':
      return body.message.kind === 'heartbeat' || body.message.kind === 'heartbeat-response';
    case 'call':
      return body.call.method === 'dispatcher.heartbeat';
    case 'reply':
      return body.reply.method === 'dispatcher.heartbeat';
    default:
      return false;
  }
}
