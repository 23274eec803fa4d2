// Mutants of service logs.

import type { Mutant } from '../mutant.ts';

export const logs: readonly Mutant[] = [
  {
    id: 'S-105',
    title: 'a log stream ends when the first node has finished',
    file: 'src/simulation/manager/dispatcher/logs.ts',
    anchor: 'for (const parts of nodes.values()) if (parts !== undefined) return;',
    replacement: 'if ([...nodes.values()].every((parts) => parts !== undefined)) return;',
  },
  {
    id: 'S-106',
    title: 'an agent resends log lines',
    file: 'src/simulation/agent/logs.ts',
    anchor: 'told.set(task.id, container.written);\n    const lines = filterLines(',
    replacement: 'const lines = filterLines(',
  },
  {
    id: 'S-107',
    title: 'logs of tasks created later are not followed',
    file: 'src/simulation/manager/dispatcher/logs.ts',
    anchor: 'if (follow && concerned && !subscription.nodes.has(nodeId)) {',
    replacement: 'if (follow && concerned && subscription.nodes.has(nodeId)) {',
  },
  {
    id: 'S-108',
    title: 'following stdout or stderr also delivers the other',
    file: 'src/simulation/agent/logs.ts',
    anchor: 'at >= since && streams.includes(stream)',
    replacement: 'at >= since && (streams.length > 0 || stream === null)',
  },
  {
    id: 'S-109',
    title: 'agents are not notified when a log stream is closed',
    file: 'src/simulation/agent/session.ts',
    anchor: 'state.followed.delete(reply.subscription);',
    replacement: '',
  },
  {
    id: 'S-110',
    title: 'a lost log message is not detected',
    file: 'src/simulation/cluster/logs.ts',
    anchor: 'if (sequence > stream.sequence + 1) {',
    replacement: 'if (sequence < stream.sequence) {',
  },
];
