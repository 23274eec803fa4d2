// English messages for messages between machines.

export const messages = {
  messageLost: (sentence: string) => `${sentence} The message is lost.`,
  senderNotNotified: (sender: string) => `Nothing: ${sender} is not notified of the loss.`,
  sendsHeartbeat: (from: string, to: string) => `${from} sends ${to} a leader heartbeat.`,
  electionTimerReset: (host: string) => `${host} resets its election timer.`,
  ruleLeaderHeartbeat: (interval: number, shortest: number, longest: number) =>
    `A leader sends a heartbeat every ${interval === 1 ? 'second' : `${interval} s`}. A follower that gets none for ${shortest} to ${longest} s requests votes.`,
  acknowledgesHeartbeat: (from: string, to: string) => `${from} acknowledges the heartbeat of ${to}.`,
  staysLeader: (host: string) => `${host} stays the leader as long as a majority of the managers responds.`,
  sendsEntries: (from: string, to: string) => `${from} sends ${to} new log entries.`,
  persistsEntries: (host: string) => `${host} writes them to disk and acknowledges them.`,
  acknowledgesEntries: (from: string, to: string) =>
    `${from} tells ${to} that it has written the entries to disk.`,
  entriesCommit: () => 'They are committed when a majority of the managers has them.',
  rejectsEntries: (from: string, to: string) => `${from} tells ${to} that its log lacks earlier entries.`,
  resendsEntries: (host: string) => `${host} sends the missing entries.`,
  requestsVote: (from: string, to: string) => `${from} asks ${to} for its vote.`,
  majorityWins: () => 'With a majority of the votes, the candidate becomes the leader.',
  ruleRequestVote: () =>
    'A candidate requests a vote from every voter, and includes the position of its last log entry.',
  grantsVote: (from: string, to: string) => `${from} gives ${to} its vote.`,
  ruleOneVote: () =>
    'A manager votes once per term, for the first candidate whose log is not behind its own.',
  deniesVote: (from: string, to: string) => `${from} refuses ${to} its vote.`,
  needsOtherVotes: (host: string) =>
    `${host} becomes the leader only if it still gets a majority of the votes.`,
  sendsSnapshot: (from: string, to: string) => `${from} sends ${to} a snapshot of the whole state.`,
  restoresSnapshot: (host: string) =>
    `${host} continues from the snapshot: earlier entries have been compacted.`,
  sendsAssignments: (from: string, to: string) => `${from} sends ${to} its task assignments.`,
  appliesAssignments: (host: string) =>
    `The agent of ${host} starts new tasks and stops those that are no longer assigned.`,
  sendsReport: (from: string, to: string) => `The agent of ${from} reports to ${to}.`,
  forwardsReport: (host: string) =>
    `${host} forwards the report to the leader, or handles it if it is the leader.`,
  sendsMessage: (from: string, to: string) => `${from} sends ${to} a message.`,
  nothingVisible: () => 'Nothing that the diagram shows.',
};
