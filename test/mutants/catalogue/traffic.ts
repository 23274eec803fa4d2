// Mutants of the data plane: gossip, routing mesh, containers that serve, names.

import type { Mutant } from '../mutant.ts';

const network = 'src/agent/network';

export const traffic: readonly Mutant[] = [
  {
    id: 'S-141',
    title: 'a task is sent requests until its program is told to stop',
    file: `${network}/endpoints.ts`,
    anchor: '  return stopping !== undefined;\n',
    replacement: '  return false;\n',
    caughtIn: 'test/lab/traffic.test.ts',
  },
  {
    id: 'S-142',
    title: 'a task is sent requests before its health check has passed',
    file: `${network}/endpoints.ts`,
    anchor: 'task.status.state === TaskState.Running',
    replacement: 'task.status.state >= TaskState.Starting',
    caughtIn: 'test/lab/traffic.test.ts',
  },
  {
    id: 'S-143',
    title: 'the round robin stays where it is',
    file: `${network}/balancers.ts`,
    anchor: 'if (taskId === balancer.turn) next = newest;',
    replacement: 'if (taskId === balancer.turn) next = taskId;',
    caughtIn: 'test/agent/balancers.test.ts',
  },
  {
    id: 'S-144',
    title: 'the routing mesh keeps the address of the client',
    file: `${network}/forward.ts`,
    anchor: 'network.addresses.get(networkId) ?? client',
    replacement: 'client',
    caughtIn: 'test/lab/traffic.test.ts',
  },
  {
    id: 'S-145',
    title: 'a node that does not answer is never given up',
    file: `${network}/members.ts`,
    anchor: "  storeRecord(context, state, { ...known, state: 'failed' });\n",
    replacement: '',
    caughtIn: 'test/cluster/gossip.test.ts',
  },
  {
    id: 'S-146',
    title: 'nobody confirms a suspicion',
    file: `${network}/members.ts`,
    anchor: '    old.by.add(from);\n',
    replacement: '',
    caughtIn: 'test/cluster/gossip.test.ts',
  },
  {
    id: 'S-147',
    title: 'a node that is silent once is given up at once',
    file: `${network}/members.ts`,
    anchor: 'suspected.since + wait - context.now()',
    replacement: 'suspected.since - context.now()',
    caughtIn: 'test/cluster/gossip.test.ts',
  },
  {
    id: 'S-148',
    title: 'a node that is suspected does not say that it is alive',
    file: `${network}/gossip.ts`,
    anchor: '  if (version < (own?.version ?? 0)) return;\n',
    replacement: '  return;\n',
    caughtIn: 'test/cluster/gossip.test.ts',
  },
  {
    id: 'S-149',
    title: 'a node that has heard of no other serves requests at once',
    file: `${network}/outgoing.ts`,
    anchor: '    if (alone) {\n',
    replacement: '    if (alone && false) {\n',
    caughtIn: 'test/lab/traffic.test.ts',
  },
  {
    id: 'S-150',
    title: 'services find each other on the ingress network',
    file: `${network}/names.ts`,
    anchor: 'task.networks.filter(({ networkId }) => networkId !== ingress)',
    replacement: '[...task.networks]',
    caughtIn: 'test/lab/names.test.ts',
  },
];
