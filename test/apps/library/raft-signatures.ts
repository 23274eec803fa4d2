// Valid arguments for each function of swarmlab/raft.

import * as raft from '../../../src/simulation/raft/index.ts';
import type { Signatures } from '../../lab/api/signatures.ts';

export const env = { random: () => 0, sizeOf: () => 1 };
const configuration = raft.votersOnly([1, 2, 3]);
const snapshot = { index: 1, term: 1, configuration, data: '' };
export const durable = { id: 1, config: raft.SWARM_CONFIG, hardState: null, snapshot, entries: [] };
const entry = { kind: 'normal', term: 1, index: 2, data: '' };
const message = { kind: 'timeout-now', from: 2, to: 1, term: 1 };
const progress = { id: 1, match: 0, state: 'probe' };

/** Valid arguments. The data of a proposal may be anything. */
export function argumentsFor(node: raft.RaftState<string, string>): Signatures {
  const change = raft.leaveJoint();
  return {
    advance: [node, env],
    applyConfigurationChange: [node, env],
    awaitElection: [node, env, 1],
    campaign: [node, env],
    compact: [node, 1],
    encodedSize: [entry, env.sizeOf],
    findProgress: [[progress], 1],
    firstIndex: [node.log],
    forgetLeader: [node],
    hasReady: [node],
    isJoint: [configuration],
    isLearner: [progress],
    isPaused: [progress],
    isVoter: [configuration, 1],
    keepSnapshot: [node, snapshot],
    lastIndex: [node.log],
    lastTerm: [node.log],
    leaveJoint: [],
    propose: [node, env],
    proposeConfigurationChange: [node, env, change],
    readIndex: [node, 'a'],
    reportSnapshot: [node, 2, true],
    reportUnreachable: [node, 2],
    restart: [durable, env],
    step: [node, env, message],
    takeReady: [node, env],
    termAt: [node.log, 1],
    tick: [node, env],
    ticksToElection: [node],
    transferLeadership: [node, env, 2],
    votersOnly: [[1]],
  };
}
