// Mutants of the data plane: gossip, routing mesh, containers that serve, names.

import type { Mutant } from '../mutant.ts';

const network = 'src/simulation/agent/network';

export const traffic: readonly Mutant[] = [
  {
    id: 'S-141',
    title: 'a stopping task still receives requests',
    file: `${network}/endpoints.ts`,
    anchor: ' || stopping !== undefined;\n',
    replacement: ';\n',
    caughtIn: 'test/lab/api/traffic.test.ts',
  },
  {
    id: 'S-142',
    title: 'a task is sent requests before its health check has passed',
    file: `${network}/endpoints.ts`,
    anchor: 'return state === TaskState.Running;',
    replacement: 'return state >= TaskState.Starting;',
    caughtIn: 'test/lab/api/traffic.test.ts',
  },
  {
    id: 'S-143',
    title: 'round robin never advances',
    file: `${network}/balancers.ts`,
    anchor: 'if (taskId === balancer.turn) next = newest;',
    replacement: 'if (taskId === balancer.turn) next = taskId;',
    caughtIn: 'test/simulation/agent/balancers.test.ts',
  },
  {
    id: 'S-144',
    title: "the routing mesh preserves the client's address",
    file: `${network}/forward.ts`,
    anchor: 'network.addresses.get(networkId) ?? client',
    replacement: 'client',
    caughtIn: 'test/lab/api/traffic.test.ts',
  },
  {
    id: 'S-145',
    title: 'an unresponsive node is never declared dead',
    file: `${network}/members.ts`,
    anchor: "  storeRecord(context, state, { ...record, state: 'failed' });\n",
    replacement: '',
    caughtIn: 'test/simulation/cluster/gossip.slow.test.ts',
  },
  {
    id: 'S-146',
    title: 'suspicions are never confirmed',
    file: `${network}/members.ts`,
    anchor: '    old.by.add(from);\n',
    replacement: '',
    caughtIn: 'test/simulation/cluster/gossip.slow.test.ts',
  },
  {
    id: 'S-147',
    title: 'a node is declared dead after one missed probe',
    file: `${network}/members.ts`,
    anchor: 'suspected.since + wait - context.now()',
    replacement: 'suspected.since - context.now()',
    caughtIn: 'test/simulation/cluster/gossip.slow.test.ts',
  },
  {
    id: 'S-148',
    title: 'a suspected node does not refute the suspicion',
    file: `${network}/gossip.ts`,
    anchor: '  if (version < (current?.version ?? 0)) return;\n',
    replacement: '  return;\n',
    caughtIn: 'test/simulation/cluster/gossip.slow.test.ts',
  },
  {
    id: 'S-149',
    title: 'a node serves requests before it has heard from any peer',
    file: `${network}/initial-sync.ts`,
    anchor: '  copyRecords(context, state, informed);\n',
    replacement: '  if (informed === state.network) copyRecords(context, state, informed);\n',
    caughtIn: 'test/lab/api/traffic.test.ts',
  },
  {
    id: 'S-150',
    title: 'service discovery works on the ingress network',
    file: `${network}/names.ts`,
    anchor: '[...task.networks].filter(({ networkId }) => networkId !== ingress)',
    replacement: '[...task.networks]',
    caughtIn: 'test/lab/api/names.test.ts',
  },
];
