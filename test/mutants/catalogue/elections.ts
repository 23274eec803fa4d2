// Mutants of elections: votes, terms, timeouts, leases.

import type { Mutant } from '../mutant.ts';

export const elections: readonly Mutant[] = [
  {
    id: 'M-1',
    title: 'the vote is kept in memory only',
    file: 'src/simulation/raft/ready.ts',
    anchor: '? { term, vote, commit: log.committed }',
    replacement: '? { term, vote: 0, commit: log.committed }',
  },
  {
    id: 'M-2',
    title: 'the term is not made durable',
    file: 'src/simulation/raft/ready.ts',
    anchor: 'entries.length > 0 || term !== handedOut.term || vote !== handedOut.vote',
    replacement: 'entries.length > 0',
  },
  {
    id: 'M-7',
    title: 'votes for a candidate whose log is behind',
    file: 'src/simulation/raft/election.ts',
    anchor: 'if (!free || !isUpToDate(raft.log, request.lastIndex, request.lastTerm))',
    replacement: 'if (!free)',
  },
  {
    id: 'M-8',
    title: 'compares the length of logs before their terms',
    file: 'src/simulation/raft/log.ts',
    anchor: 'return term > ownTerm || (term === ownTerm && index >= lastIndex(log));',
    replacement: 'return index > lastIndex(log) || (index === lastIndex(log) && term >= ownTerm);',
  },
  {
    id: 'M-9',
    title: "compares a candidate's log with the commit index instead of the last entry",
    file: 'src/simulation/raft/log.ts',
    anchor: `const ownTerm = lastTerm(log);
  return term > ownTerm || (term === ownTerm && index >= lastIndex(log));`,
    replacement: `const ownTerm = termAt(log, log.committed);
  return term > ownTerm || (term === ownTerm && index >= log.committed);`,
  },
  {
    id: 'M-10',
    title: 'votes although the leader of the term is known',
    file: 'src/simulation/raft/election.ts',
    anchor: '(raft.vote === NONE && raft.leader === NONE)',
    replacement: 'raft.vote === NONE',
  },
  {
    id: 'M-11',
    title: 'votes twice in one term',
    file: 'src/simulation/raft/election.ts',
    anchor: 'raft.vote === from ||',
    replacement: 'request.term >= raft.term ||',
  },
  {
    id: 'M-12',
    title: 'counts vote responses instead of voters',
    file: 'src/simulation/raft/election.ts',
    anchor: `if (raft.votes.every((vote) => vote.from !== response.from)) {
    raft.votes.push({ from: response.from, granted: response.granted });
  }
  const result = countVotes(raft.progress, (id) => raft.votes.find((vote) => vote.from === id)?.granted);`,
    replacement: `raft.votes.push({ from: response.from, granted: response.granted });
  const half = raft.configuration.voters.length / 2;
  const granted = raft.votes.filter((vote) => vote.granted).length;
  const result = granted > half ? 'won' : raft.votes.length - granted > half ? 'lost' : 'pending';`,
  },
  {
    id: 'M-13',
    title: 'a quorum is half of an even number of members',
    file: 'src/simulation/raft/quorum.ts',
    anchor: 'return (voters >> 1) + 1;',
    replacement: 'return (voters + 1) >> 1;',
  },
  {
    id: 'M-26',
    title: 'any message restarts the election timeout',
    file: 'src/simulation/raft/step.ts',
    anchor: 'if (message.term > raft.term) {',
    replacement: `raft.electionElapsed = 0;
  if (message.term > raft.term) {`,
  },
  {
    id: 'M-27',
    title: 'a vote does not restart the election timeout',
    file: 'src/simulation/raft/election.ts',
    anchor: `raft.electionElapsed = 0;
  raft.vote = from;`,
    replacement: 'raft.vote = from;',
  },
  {
    id: 'M-28',
    title: 'the election timeout is randomized only once',
    file: 'src/simulation/raft/role.ts',
    anchor: 'raft.randomizedElectionTimeout = drawElectionTimeout(raft, env);',
    replacement: 'raft.randomizedElectionTimeout ||= drawElectionTimeout(raft, env);',
  },
  {
    id: 'M-29',
    title: 'a candidate still remembers the previous leader',
    file: 'src/simulation/raft/role.ts',
    anchor: `raft.leader = NONE;
  raft.electionElapsed = 0;`,
    replacement: 'raft.electionElapsed = 0;',
  },
  {
    id: 'M-30',
    title: 'the leader lease is ignored',
    file: 'src/simulation/raft/step.ts',
    anchor: "if (isUnderLease(raft, message)) return 'ok';",
    replacement: '',
  },
  {
    id: 'M-31',
    title: 'the leader lease blocks a leadership transfer',
    file: 'src/simulation/raft/step.ts',
    anchor: '!message.transfer &&',
    replacement: '',
  },
  {
    id: 'M-32',
    title: 'the quorum check is never reset',
    file: 'src/simulation/raft/election.ts',
    anchor: 'for (const member of raft.progress) if (member.id !== raft.id) member.recentlyActive = false;',
    replacement: '',
  },
  {
    id: 'M-33',
    title: 'the quorum check does not count the leader',
    file: 'src/simulation/raft/election.ts',
    anchor: '(id) => findProgress(raft.progress, id)?.recentlyActive',
    replacement: '(id) => id !== raft.id && findProgress(raft.progress, id)?.recentlyActive',
  },
  {
    id: 'M-34',
    title: 'a heartbeat from a lower term gets no response',
    file: 'src/simulation/raft/step.ts',
    anchor: "if (message.kind === 'append' || message.kind === 'heartbeat') {",
    replacement: "if (message.kind === 'append') {",
  },
  {
    id: 'M-35',
    title: 'a snapshot from a lower term gets a response',
    file: 'src/simulation/raft/step.ts',
    anchor: "if (message.kind === 'append' || message.kind === 'heartbeat') {",
    replacement:
      "if (message.kind === 'append' || message.kind === 'heartbeat' || message.kind === 'snapshot') {",
  },
];
