// Lets tests and lessons force an election or a leadership transfer. Docker has no such commands.

import { campaign, transferLeadership } from '../raft/index.ts';
import type { ManagerContext } from './context.ts';
import { raftEnvironment } from './raft-environment.ts';
import { runRounds } from './round.ts';
import type { ManagerState } from './state.ts';

/** Starts an election as if the manager's election timeout had expired. Does nothing on a leader. */
export function expireElectionTimeout(context: ManagerContext, manager: ManagerState): void {
  const { raft } = manager;
  if (manager.expelled || raft.role === 'leader') return;
  raft.electionElapsed = 0;
  campaign(raft, raftEnvironment(context));
  runRounds(context, manager);
}

/** Makes a leader transfer its leadership, as one that is demoted does (R-R33). */
export function handOverTo(context: ManagerContext, manager: ManagerState, host: string): void {
  const successor = [...manager.members.values()].find((member) => member.host === host);
  if (manager.raft.role !== 'leader' || successor === undefined) return;
  transferLeadership(manager.raft, raftEnvironment(context), successor.raftId);
  runRounds(context, manager);
}
