// The Raft messages in flight between managers.

import type { SwarmTypes, SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { RaftMessage } from '../../../simulation/manager/peer.ts';
import type { RaftMessageFields, RaftMessageViewModel } from '../view-model/view-model.ts';

/** In the order of their arrival. */
export function raftMessages(world: SwarmWorld): readonly RaftMessageViewModel[] {
  return world
    .messagesInFlight((body) => raftFields(body) !== undefined)
    .flatMap(({ seq, cause, from, to, at, body }) => {
      const fields = raftFields(body);
      return fields === undefined ? [] : [{ seq, event: cause, from, to, due: at, ...fields }];
    });
}

/** Undefined for any other message, such as the health check that precedes a vote. */
function raftFields(body: SwarmTypes['body']): RaftMessageFields | undefined {
  return body.kind === 'raft' ? fieldsOf(body.message) : undefined;
}

function fieldsOf(message: RaftMessage): RaftMessageFields | undefined {
  const { term } = message;
  switch (message.kind) {
    case 'vote':
      return { type: 'vote-request', term, index: message.lastIndex, indexTerm: message.lastTerm };
    case 'vote-response':
      return { type: 'vote-response', term, isAccepted: message.granted };
    case 'append': {
      const { previousIndex: index, previousTerm: indexTerm, entries, commit } = message;
      return { type: 'append', term, index, indexTerm, entries: entries.length, commit };
    }
    case 'append-response':
      return { type: 'append-response', term, index: message.index, isAccepted: !message.rejected };
    case 'heartbeat':
      return { type: 'heartbeat', term, commit: message.commit };
    case 'heartbeat-response':
    case 'timeout-now':
      return { type: message.kind, term };
    case 'snapshot':
      return { type: 'snapshot', term, index: message.snapshot.index, indexTerm: message.snapshot.term };
    default:
      return undefined;
  }
}

/** Returns a test of whether a Raft message has been sent, has arrived or was lost since this call. */
export function messageChange(world: SwarmWorld): () => boolean {
  const key = (): string =>
    raftMessages(world)
      .map(({ seq }) => seq)
      .join();
  const before = key();
  return () => key() !== before;
}
