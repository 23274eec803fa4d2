// Classifies a message between two machines for display.

import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import type { FlightKind } from '../observe/view-model/view-model.ts';

export function messageKind(body: SwarmTypes['body']): FlightKind {
  switch (body.kind) {
    case 'raft':
      return raftKind(body.message);
    case 'call':
      return body.call.method.startsWith('dispatcher.') ? 'report' : 'other';
    case 'reply':
      return body.reply.method === 'dispatcher.assignments' ? 'tasks' : 'other';
    default:
      return 'other';
  }
}

function raftKind(message: Extract<SwarmTypes['body'], { readonly kind: 'raft' }>['message']): FlightKind {
  switch (message.kind) {
    case 'vote':
      return 'vote?';
    case 'vote-response':
      return message.granted ? 'yes' : 'no';
    case 'append':
      return 'entries';
    case 'append-response':
      return message.rejected ? 'entries-refused' : 'entries-taken';
    case 'heartbeat':
      return 'heartbeat';
    case 'heartbeat-response':
      return 'heartbeat-answer';
    case 'snapshot':
      return 'snapshot';
    default:
      return 'other';
  }
}
