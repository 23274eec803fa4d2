// Mutants of log replication, commit and flow control.

import type { Mutant } from '../mutant.ts';

export const replication: readonly Mutant[] = [
  {
    id: 'M-5',
    title: 'the leader counts its own entry before it is durable',
    file: 'src/simulation/raft/replication.ts',
    anchor: 'acceptAppend(raft, raft.id, index);',
    replacement: `for (const member of raft.progress) if (member.id === raft.id) acknowledge(member, index);
  advanceCommit(raft);`,
  },
  {
    id: 'M-6',
    title: 'commits an entry of an earlier term by counting',
    file: 'src/simulation/raft/replication.ts',
    anchor: 'if (index <= raft.log.committed || termAt(raft.log, index) !== raft.term) return false;',
    replacement: 'if (index <= raft.log.committed) return false;',
  },
  {
    id: 'M-14',
    title: 'a quorum is a majority of the members that respond',
    file: 'src/simulation/raft/quorum.ts',
    anchor: 'for (const member of members) if (votesIn(member, outgoing)) voters += 1;',
    replacement: `for (const member of members) if (votesIn(member, outgoing) && member.recentlyActive) voters += 1;`,
  },
  {
    id: 'M-15',
    title: 'a follower truncates its log after every append',
    file: 'src/simulation/raft/follower.ts',
    anchor: 'merge(log, entries);',
    replacement: `merge(log, entries);
    log.entries.length = previousIndex + entries.length - log.baseIndex;
    log.saving = Math.min(log.saving, previousIndex + entries.length);`,
  },
  {
    id: 'M-16',
    title: 'a follower acknowledges all of its log',
    file: 'src/simulation/raft/follower.ts',
    anchor: 'acceptAppend(raft, from, matched);',
    replacement: 'acceptAppend(raft, from, lastIndex(log));',
  },
  {
    id: 'M-17',
    title: 'a follower commits a tail that may not match',
    file: 'src/simulation/raft/follower.ts',
    anchor: 'Math.min(append.commit, matched)',
    replacement: 'Math.min(append.commit, lastIndex(log))',
  },
  {
    id: 'M-18',
    title: "a heartbeat carries the leader's commit index without capping it",
    file: 'src/simulation/raft/heartbeat.ts',
    anchor: 'Math.min(member.match, raft.log.committed)',
    replacement: 'raft.log.committed',
  },
  {
    id: 'M-19',
    title: 'the entry before an append need not match',
    file: 'src/simulation/raft/follower.ts',
    anchor: 'termAt(log, previousIndex) !== previousTerm',
    replacement: 'previousIndex > lastIndex(log)',
  },
  {
    id: 'M-20',
    title: 'an acknowledgement of an earlier term counts',
    file: 'src/simulation/raft/step.ts',
    anchor: 'message.term < raft.term && message.term !== 0',
    replacement: "message.term < raft.term && message.term !== 0 && message.kind !== 'append-response'",
  },
  {
    id: 'M-21',
    title: 'a rejection moves the next index below the match index',
    file: 'src/simulation/raft/progress.ts',
    anchor: 'Math.max(Math.min(rejectedIndex, hint + 1), member.match + 1)',
    replacement: 'Math.min(rejectedIndex, hint + 1)',
  },
  {
    id: 'M-22',
    title: 'a stale rejection of a probe counts',
    file: 'src/simulation/raft/progress.ts',
    anchor: 'if (member.next - 1 !== rejectedIndex) return false;',
    replacement: '',
  },
  {
    id: 'M-23',
    title: 'the conflict hint is off by one',
    file: 'src/simulation/raft/progress.ts',
    anchor: 'Math.min(rejectedIndex, hint + 1)',
    replacement: 'hint + 2',
  },
  {
    id: 'M-24',
    title: 'the in-flight window is never freed',
    file: 'src/simulation/raft/replication.ts',
    anchor: "if (member.state === 'replicate') freeWindow(member, response.index);",
    replacement: "if (member.state === 'replicate') void freeWindow;",
  },
  {
    id: 'M-25',
    title: 'a heartbeat response does not resume a paused follower',
    file: 'src/simulation/raft/replication.ts',
    anchor: `member.recentlyActive = true;
  member.paused = false;`,
    replacement: 'member.recentlyActive = true;',
  },
  {
    id: 'M-43',
    title: 'a snapshot older than the commit index is installed',
    file: 'src/simulation/raft/follower.ts',
    anchor: 'if (index > log.committed && concernsMe) {',
    replacement: 'if (concernsMe) {',
  },
  {
    id: 'M-44',
    title: 'a snapshot leaves the old tail of the log',
    file: 'src/simulation/raft/log.ts',
    anchor: `log.baseIndex = snapshot.index;
  log.baseTerm = snapshot.term;
  log.entries.length = 0;`,
    replacement: `log.entries.splice(0, snapshot.index - log.baseIndex);
  log.baseIndex = snapshot.index;
  log.baseTerm = snapshot.term;`,
  },
  {
    id: 'M-45',
    title: 'a failed snapshot counts as delivered',
    file: 'src/simulation/raft/replication.ts',
    anchor: 'if (!arrived) member.pendingSnapshot = 0;',
    replacement: '',
  },
  {
    id: 'M-49',
    title: 'a new leader appends no empty entry',
    file: 'src/simulation/raft/replication.ts',
    anchor: "appendProposal(raft, env, { kind: 'normal', data: null });",
    replacement: '',
  },
];
