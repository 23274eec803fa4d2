// The client side of log streams: the node opens a stream at the leader's log broker and relays its lines,
// until either side ends it. On a real connection a stream arrives complete or breaks. Here single messages
// can be lost, so they are numbered, and a gap breaks the stream.

import { callManager } from '../manager/manager.ts';
import type { ControlReply, LinesReply } from '../model/calls.ts';
import { second } from '../model/duration.ts';
import { type CallError, callFrom } from '../model/messages.ts';
import { answerError, type NodeContext, nextCallId } from './membership/identity.ts';
import type { NodeCommand, NodeMemory, OpenLogs } from './types.ts';

/** The timeout for a stream to open and, without `follow`, to end. */
const streamTimeout = 20 * second;

const transportClosing: CallError = { code: 'Unavailable', message: 'transport is closing' };

/** Opens a stream at the leader, through this node's manager, which must exist. */
export function openLogs(
  context: NodeContext,
  memory: NodeMemory,
  { command, request }: Extract<NodeCommand, { readonly kind: 'node.logs' }>,
): void {
  const id = nextCallId(memory);
  const limit = context.later(streamTimeout, { kind: 'node.logs-limit', call: id });
  memory.logs.set(id, { command, follow: request.follow, sequence: 0, leader: undefined, limit });
  send(context, memory, { method: 'logs', id, request });
}

/** Closes a stream at its client's request. */
export function closeLogs(context: NodeContext, memory: NodeMemory, command: number): void {
  for (const [id, stream] of memory.logs) {
    if (stream.command !== command) continue;
    removeStream(context, memory, id, stream);
    send(context, memory, { method: 'logs.close', id });
  }
}

/** Relays lines to the client. If the stream is already closed, the close is sent to the broker again. */
export function relayLines(context: NodeContext, memory: NodeMemory, reply: LinesReply): void {
  const { id, sequence, logs } = reply;
  const stream = memory.logs.get(id);
  if (stream === undefined) {
    send(context, memory, { method: 'logs.close', id });
    return;
  }
  if (sequence <= stream.sequence) return;
  if (sequence > stream.sequence + 1) {
    breakStream(context, memory, id, stream);
    return;
  }
  stream.sequence = sequence;
  stream.leader ??= memory.manager?.raft.leader;
  if (stream.follow) context.cancel(stream.limit);
  if (logs.length > 0) context.note({ kind: 'lines', command: stream.command, logs });
}

/** Handles the broker's end of a stream. Returns false if the reply is to another call. */
export function logsAnswered(context: NodeContext, memory: NodeMemory, reply: ControlReply): boolean {
  const stream = memory.logs.get(reply.id);
  if (stream === undefined) return false;
  if (reply.method === 'control.failed') {
    removeStream(context, memory, reply.id, stream);
    answerError(context, stream.command, reply.error);
  } else if (reply.result.kind === 'logs' && reply.result.messages === stream.sequence) {
    removeStream(context, memory, reply.id, stream);
    const { warning } = reply.result;
    context.note({ kind: 'answer', command: stream.command, logs: { warning } });
  } else breakStream(context, memory, reply.id, stream);
  return true;
}

/** Ends a stream that has not opened, or not ended, in time. */
export function logsTimedOut(context: NodeContext, memory: NodeMemory, call: number): void {
  const stream = memory.logs.get(call);
  if (stream === undefined) return;
  memory.logs.delete(call);
  send(context, memory, { method: 'logs.close', id: call });
  answerError(context, stream.command, { code: 'DeadlineExceeded', message: 'context deadline exceeded' });
}

/**
 * Breaks the streams whose broker is no longer the leader in this node's view, which is all of them if the
 * node has no manager any more.
 */
export function breakStaleStreams(context: NodeContext, memory: NodeMemory): void {
  for (const [id, stream] of memory.logs) {
    if (stream.leader !== undefined && stream.leader !== memory.manager?.raft.leader) {
      breakStream(context, memory, id, stream);
    }
  }
}

function breakStream(context: NodeContext, memory: NodeMemory, id: number, stream: OpenLogs): void {
  removeStream(context, memory, id, stream);
  answerError(context, stream.command, transportClosing);
  send(context, memory, { method: 'logs.close', id });
}

function removeStream(context: NodeContext, memory: NodeMemory, id: number, stream: OpenLogs): void {
  memory.logs.delete(id);
  context.cancel(stream.limit);
}

function send(
  context: NodeContext,
  memory: NodeMemory,
  call: Extract<Parameters<typeof callManager>[2]['call'], { readonly method: 'logs' | 'logs.close' }>,
): void {
  if (memory.manager === undefined) return;
  callManager(context, memory.manager, callFrom(context.host, call));
}
