// Mutants of Raft membership changes.

import type { Mutant } from '../mutant.ts';

export const members: readonly Mutant[] = [
  {
    id: 'M-36',
    title: 'a follower adopts a configuration when its entry is appended',
    file: 'src/simulation/raft/follower.ts',
    anchor: 'merge(log, entries);',
    replacement: `merge(log, entries);
    for (const entry of entries) {
      for (const { type, id } of (entry.kind === 'configuration' && entry.change?.operations) || []) {
        const others = raft.configuration.voters.filter((voter) => voter !== id);
        const voters = type === 'add-voter' ? [...others, id].sort((a, b) => a - b) : others;
        restoreConfiguration(raft, { ...raft.configuration, voters });
      }
    }`,
  },
  {
    id: 'M-37',
    title: 'a second configuration change may be pending',
    file: 'src/simulation/raft/proposal.ts',
    anchor: 'if (raft.pendingChangeIndex > raft.log.applied) return false;',
    replacement: '',
  },
  {
    id: 'M-38',
    title: 'a new leader ignores a pending configuration change in its log',
    file: 'src/simulation/raft/role.ts',
    anchor: 'raft.pendingChangeIndex = lastIndex(raft.log);',
    replacement: '',
  },
  {
    id: 'M-39',
    title: 'starts an election before a committed configuration change is applied',
    file: 'src/simulation/raft/election.ts',
    anchor: '&& !hasUnappliedChange(raft.log)',
    replacement: '',
  },
  {
    id: 'M-40',
    title: 'a removed leader still counts itself',
    file: 'src/simulation/raft/membership.ts',
    anchor: `const progress = allMembers(configuration).map((id) => findProgress(known, id) ?? newProgress(id, last));
  for (const member of progress) {
    member.voter = configuration.voters.includes(member.id);`,
    replacement: `const ids = new Set([...allMembers(configuration), ...(raft.role === 'leader' ? [raft.id] : [])]);
  const before = raft.progress;
  const progress = [...ids]
    .sort((a, b) => a - b)
    .map((id) => findProgress(id === raft.id ? before : known, id) ?? newProgress(id, last));
  for (const member of progress) {
    member.voter = configuration.voters.includes(member.id) || (raft.role === 'leader' && member.id === raft.id);`,
  },
  {
    id: 'M-41',
    title: 'a new member counts as up to date',
    file: 'src/simulation/raft/progress.ts',
    anchor: `match: 0,
    next: Math.max(lastIndex, 1),`,
    replacement: `match: lastIndex,
    next: lastIndex + 1,`,
  },
  {
    id: 'M-42',
    title: 'a new member counts as inactive',
    file: 'src/simulation/raft/progress.ts',
    anchor: 'recentlyActive: true,',
    replacement: 'recentlyActive: false,',
  },
];
