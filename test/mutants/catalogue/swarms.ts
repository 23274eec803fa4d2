// Mutants that let one channel carry messages between swarms.

import type { Mutant } from '../mutant.ts';

const file = 'src/simulation/cluster/membership/admission.ts';
const caughtIn = 'test/lab/shell/separate-swarms.test.ts';

export const swarms: readonly Mutant[] = [
  {
    id: 'M-76',
    title: 'Raft accepts messages of another swarm',
    file,
    anchor: "['raft', 'gossip', 'overlay']",
    replacement: "['gossip', 'overlay']",
    caughtIn,
  },
  {
    id: 'M-77',
    title: 'a manager serves commands that another swarm forwards',
    file,
    anchor: 'return !asksForCertificate(body);',
    replacement: 'return !asksForCertificate(body) && /^(dispatcher|raft|swarm)[.]/.test(body.call.method);',
    caughtIn,
  },
  {
    id: 'M-78',
    title: 'the dispatcher serves agents of another swarm',
    file,
    anchor: 'return !asksForCertificate(body);',
    replacement: "return !asksForCertificate(body) && !body.call.method.startsWith('dispatcher.');",
    caughtIn,
  },
  {
    id: 'M-79',
    title: 'a manager of another swarm can join the Raft group',
    file,
    anchor: 'return !asksForCertificate(body);',
    replacement: "return !asksForCertificate(body) && body.call.method !== 'raft.join';",
    caughtIn,
  },
  {
    id: 'M-80',
    title: 'nodes gossip with another swarm',
    file,
    anchor: "['raft', 'gossip', 'overlay']",
    replacement: "['raft', 'overlay']",
    caughtIn,
  },
  {
    id: 'M-81',
    title: 'the routing mesh carries requests of another swarm',
    file,
    anchor: "['raft', 'gossip', 'overlay']",
    replacement: "['raft', 'gossip']",
    caughtIn,
  },
];
