// English messages for messages between machines.

export const messages = {
  sendsHeartbeat: (from: string, to: string) => `${from} sends ${to} a leader heartbeat.`,
  ruleLeaderHeartbeat: (interval: number, shortest: number, longest: number) =>
    `A leader sends a heartbeat every ${interval === 1 ? 'second' : `${interval} s`}. A follower that gets none for ${shortest} to ${longest} s requests votes.`,
  acknowledgesHeartbeat: (from: string, to: string) => `${from} acknowledges the heartbeat of ${to}.`,
  sendsEntries: (from: string, to: string) => `${from} sends ${to} an update of the log.`,
  acknowledgesEntries: (from: string, to: string) =>
    `${from} tells ${to} that it has accepted the update of the log.`,
  rejectsEntries: (from: string, to: string) => `${from} tells ${to} that its log lacks earlier entries.`,
  requestsVote: (from: string, to: string) => `${from} asks ${to} for its vote.`,
  ruleRequestVote: () =>
    'A candidate requests a vote from every voter, and includes the position of its last log entry.',
  grantsVote: (from: string, to: string) => `${from} gives ${to} its vote.`,
  ruleOneVote: () =>
    'A manager votes once per term, for the first candidate whose log is not behind its own.',
  deniesVote: (from: string, to: string) => `${from} refuses ${to} its vote.`,
  sendsSnapshot: (from: string, to: string) => `${from} sends ${to} a snapshot of the whole state.`,
  sendsAssignments: (from: string, to: string) => `${from} sends ${to} its task assignments.`,
  sendsReport: (from: string, to: string) => `The agent of ${from} reports to ${to}.`,
  sendsMessage: (from: string, to: string) => `${from} sends ${to} a message.`,
};
