// English messages for elections and quorum.

import type { VoteRefusal } from '../../../../simulation/manager/context.ts';
import { discardClause, refusalAction, refusalReason } from '../../../observe/raft/text.ts';

const refusals: Readonly<Record<VoteRefusal['reason'], string>> = {
  voted: 'it has already voted',
  'old log': "the candidate's log is behind its own",
  'has leader': 'that term has a leader',
  lease: 'it still has a leader',
  'later term': 'that term is over',
};

export const raft = {
  reachesFewManagers: (reached: number, members: number) => `reaches only ${reached} of ${members} managers`,
  staleLeader: (host: string, reason: string) => `${host} still acts as the leader, but ${reason}.`,
  ruleCheckQuorum: () => 'A leader that has had no response from a quorum for 10 ticks of 1 s steps down.',
  onlyManager: (host: string) => `${host} is the leader: it is the only manager.`,
  leaderWithQuorum: (host: string, followers: number, members: number, reason: string) =>
    `${host} leads with ${followers} of ${members} managers: ${reason}.`,
  electedAlone: () => 'it was the only manager at the election',
  electedByTransfer: (from: string) => `${from} transferred leadership to it`,
  electedInTerm: (term: number) => `it won the election of term ${term}`,
  electionWonWith: (host: string, term: number, votes: number, members: number, voters: string) =>
    `${host} wins the election of term ${term} with ${votes} of ${members} votes: ${voters}.`,
  otherTimeout: (host: string, seconds: number) => `${host} has ${seconds} s`,
  electionTimeout: (host: string, seconds: number, range: string) =>
    `${host} has a random election timeout of ${seconds} s, from ${range} s.`,
  electionTimeouts: (host: string, seconds: number, range: string, others: string) =>
    `${host} has a random election timeout of ${seconds} s, from ${range} s. Meanwhile, ${others}.`,
  singleManagerElected: (host: string, term: number) =>
    `${host} leads in term ${term}: as the only manager, it elects itself immediately.`,
  ruleSingleManager: () => 'A manager that is the only Raft member starts an election immediately.',
  wonByTransfer: (host: string, term: number, votes: number, members: number, from: string) =>
    `${host} wins term ${term} with ${votes} of ${members} votes: ${from} transfers leadership to it.`,
  timeoutNow: (from: string, to: string) => `${from} tells ${to} to start an election immediately.`,
  ruleTransfer: () => 'A leader that is demoted transfers its leadership first.',
  failedElections: (host: string, repeats: string, timeouts: string, term: number) =>
    `${host} starts an election ${repeats} without winning (timeouts ${timeouts} s), up to term ${term}.`,
  deposedAndElected: (
    previous: string,
    term: number,
    higherTerm: number,
    winner: string,
    wonTerm: number,
    votes: number,
    members: number,
  ) =>
    `${previous} leaves term ${term} for term ${higherTerm}; ${winner === previous ? 'it' : winner} wins term ${wonTerm}, ${votes} of ${members} votes.`,
  steppedDownForTerm: (host: string, term: number, sender: string, higherTerm: number) =>
    `${host} steps down in term ${term}: a message${sender && ` from ${sender}`} has term ${higherTerm}.`,
  ruleHigherTerm: () =>
    'A leader that sees a higher term becomes a follower; Swarm runs Raft without pre-vote.',
  unavailableFor: (elapsed: string) => `No commands for ${elapsed}.`,
  unavailableRepeatedly: (longest: string, outages: number, total: string) =>
    `No commands for ${longest} in the longest of ${outages} outages, and ${total} in all.`,
  timedOutFirst: () => 'it timed out first',
  timedOutFirstAfter: (previous: string, event: string) => `it timed out first after ${event} (${previous})`,
  lastLeaderContact: (host: string, leader: string) =>
    `${host} receives the last message from its leader ${leader}.`,
  electionStarts: (host: string, term: number) =>
    `${host} times out waiting for a leader and requests votes in term ${term}.`,
  wonByTimeout: (host: string, term: number, votes: number, members: number) =>
    `${host} wins term ${term} with ${votes} of ${members} votes: its election timeout expires first.`,
  ruleElectionTimeout: (shortest: number, longest: number) =>
    `A follower requests votes after ${shortest} to ${longest} ticks of 1 s without a leader. A majority of votes wins.`,
  electionWon: (host: string, term: number) => `${host} wins the election of term ${term}.`,
  electionTimeoutExpires: (host: string, silent: string) =>
    `${host} reaches its election timeout: no message from a leader for ${silent}.`,
  electionDue: (available: number, members: number) =>
    `There is no leader yet: ${available} of ${members} managers are available, and an election is due.`,
  electionFails: (available: number, members: number) =>
    `There is no leader: ${available} of ${members} managers are available, but no election succeeds.`,
  leaderLost: (host: string, outage: string, available: number, members: number) =>
    `The leader ${host} ${outage}; ${available} of ${members} managers remain and elect another.`,
  quorumLost: (available: number, members: number, needed: number) =>
    `There is no leader: ${available} of ${members} managers ${available === 1 ? 'is' : 'are'} reachable; a quorum needs ${needed}.`,
  steppedDownWithoutQuorum: (host: string, members: number, needed: number) =>
    `${host} fails its quorum check and steps down: it needs ${needed} of ${members} managers.`,
  votesWithoutQuorum: (hosts: string, candidates: number, repeats: string, term: number) =>
    `${hosts} ${candidates === 1 ? 'requests' : 'request'} votes ${repeats} without winning, up to term ${term}.`,
  notReconnected: (host: string, peer: string) =>
    `There is no leader yet: ${host} has not reconnected to ${peer}.`,
  ruleReconnect: () =>
    'A connection to a silent manager recovers at the next TCP retransmission. These come up to 53 s apart.',
  ruleQuorum: () => 'All changes and queries go through the leader, which needs a quorum of the managers.',
  withoutQuorum: () =>
    'Without a quorum, running containers keep their published ports. Rescheduling, scaling and joining stop.',
  oldMemberCannotVote: (host: string) =>
    `${host} has joined again as a new node. Its old entry never votes, but still counts in Raft.`,
  managersUnreachable: (hosts: string, causes: string) => `${hosts} become unreachable: ${causes}.`,
  staleRead: (host: string) =>
    `${host} answers a list request from its local store: it still acts as the leader.`,
  operatorExpiresTimeout: (host: string) => `The operator makes the election timeout of ${host} expire.`,
  voteIsSplit: (term: number, candidates: string) =>
    `The vote of term ${term} is split between ${candidates}: nobody wins.`,
  splitTheVote: (candidates: string, term: number, votes: string, needed: number) =>
    `${candidates} split the vote of term ${term}, ${votes}. A winner needs ${needed}.`,
  wonAfterSplit: (host: string, term: number, votes: number, members: number, splitTerm: number) =>
    `${host} wins term ${term} with ${votes} of ${members} votes, after a split vote in term ${splitTerm}.`,
  voteRefused: (host: string, candidate: string, term: number, reason: string) =>
    `${host} does not vote for ${candidate} in term ${term}: ${reason}.`,
  refusalInBrief: (reason: VoteRefusal['reason']) => refusals[reason],
  refusesVote: (host: string, candidate: string, term: number, refusal: VoteRefusal) => {
    const reason = refusalReason(host, candidate, refusal);
    // This reason compares the last entries of two logs, which is long enough for a sentence of its own.
    const rest =
      refusal.reason === 'old log' ? `. ${reason.charAt(0).toUpperCase()}${reason.slice(1)}` : `: ${reason}`;
    return `${host} ${refusalAction(candidate, term, refusal)}${rest}.`;
  },
  ruleUpToDate: () =>
    'A manager votes only for a log that is not behind its own. The last term decides, then the length.',
  ruleLease: () => 'A manager that has heard from a leader within 10 ticks of 1 s ignores vote requests.',
  ruleOldTerm: () => 'A manager ignores a vote request of an earlier term.',
  appendsUncommitted: (host: string, index: number, term: number) =>
    `${host} appends entry ${index} in term ${term}, but no majority stores it.`,
  discardsEntry: (host: string, index: number, term: number, leader: string) =>
    `${host} ${discardClause({ first: index, last: index, term }, leader)}.`,
  commandDiscarded: (command: string, host: string, index: number) =>
    `${command} is lost: ${host} discarded entry ${index}.`,
  ruleOverwrite: () =>
    "A follower replaces entries that conflict with the leader's. Committed entries never conflict.",
  entryNumber: (index: number) => `Entry ${index}`,
  committedUnknown: (entry: string, host: string) =>
    `${entry} is committed, but ${host} does not know that yet.`,
  canBeLost: (entry: string, host: string) => `${entry} is in the log of ${host}, and can still be lost.`,
  ruleCommit: () =>
    'A leader commits an entry of its term once a majority stores it, and tells the others later.',
  commandRejected: (host: string, error: string) => `${host} rejects a command: ${error}.`,
  severalLeaders: (hosts: string) => `${hosts} are leaders of separate swarms, and each accepts writes.`,
  leadsOwnGroup: (host: string, followers: number, members: number) =>
    `${host} leads with ${followers} of ${members} managers in its own member list.`,
  swarmsNeverMerge: () =>
    'The swarms never merge their state. To keep one, let the other machines leave, and join it.',
  inOtherSwarm: (hosts: string, count: number) =>
    `${hosts} ${count === 1 ? 'is' : 'are'} in another swarm, which shares no votes, commands or routes with this one.`,
  stillClaimsToLead: (host: string) =>
    `${host} also takes itself for the leader, but cannot commit anything.`,
};
