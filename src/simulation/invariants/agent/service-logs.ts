// `docker service logs` delivers each line once, from all nodes that have tasks, or reports an error. Agents
// stop publishing when the client stops reading.

import type { OpenLogs } from '../../cluster/types.ts';
import type { Subscription } from '../../manager/dispatcher/logs.ts';
import type { LogLine } from '../../model/messages.ts';
import type { Invariant } from '../harness/invariant.ts';
import { occupiesNode } from '../scheduling/assigned-tasks.ts';

export const serviceLogs: Invariant = {
  id: 'agent/service-logs',
  name: 'a log stream delivers the lines of all nodes exactly once, or fails',
  watch(assert) {
    /** The sequence number of the last message that the client has read. */
    const lastRead = new WeakMap<OpenLogs, number>();
    return {
      node({ agent, logs }, host, body) {
        if (body.kind !== 'reply') return;
        const { reply } = body;
        if (reply.method === 'dispatcher.unsubscribe' && agent?.session.phase === 'open') {
          const isProcessed = agent.session.call === reply.id && agent.session.sequence === reply.sequence;
          assert(
            !isProcessed || !agent.followed.has(reply.subscription),
            () => `${host} keeps publishing logs after the subscription ended`,
          );
        }
        const stream = reply.method === 'control.lines' ? logs.get(reply.id) : undefined;
        if (stream === undefined) return;
        const last = lastRead.get(stream) ?? stream.sequence;
        assert(
          stream.sequence <= last + 1,
          () => `${host} reads message ${stream.sequence} after message ${last}`,
        );
        lastRead.set(stream, stream.sequence);
      },
      leadership({ host, state, components: { dispatcher } }) {
        /** By subscription number: the subscription, and the lines forwarded so far from each node. */
        const open = new Map<
          number,
          { readonly subscription: Subscription; readonly forwarded: Map<string, Set<LogLine>> }
        >();
        return {
          served(call, replies) {
            if (call.method === 'logs') {
              for (const [number, subscription] of dispatcher.subscriptions) {
                if (!open.has(number)) open.set(number, { subscription, forwarded: new Map() });
              }
            }
            if (call.method !== 'dispatcher.publish') return;
            const stream = open.get(call.subscription);
            if (stream === undefined) return;
            if (replies.some(({ method }) => method === 'control.done')) {
              assert(
                [...stream.subscription.nodes.values()].every((parts) => parts === undefined),
                () => `${host} ends a stream while a node still has lines to send`,
              );
            }
            if (replies[0]?.method !== 'control.lines') return;
            // In a new session, a node sends all lines again.
            const forwarded = (call.part > 1 && stream.forwarded.get(call.nodeId)) || new Set();
            stream.forwarded.set(call.nodeId, forwarded);
            for (const line of call.logs.flatMap(({ lines }) => lines)) {
              assert(
                !forwarded.has(line),
                () => `node ${call.nodeId} sends the line logged at ${line.at} us twice`,
              );
              forwarded.add(line);
            }
          },
          settled() {
            for (const [number, { subscription }] of open) {
              const { request, nodes } = subscription;
              if (!dispatcher.subscriptions.has(number)) open.delete(number);
              else if (request.follow) {
                const missed = state
                  .tasksOfService(request.of.id)
                  .find((task) => occupiesNode(task) && !nodes.has(task.nodeId));
                assert(missed === undefined, () => `${host} does not follow task ${missed?.id}`);
              }
            }
          },
        };
      },
    };
  },
};
