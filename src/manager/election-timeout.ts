// Makes a manager's election timeout expire early, for experiments with Raft. Docker has no such command.

import { campaign } from '../raft/index.ts';
import type { ManagerContext } from './context.ts';
import { raftEnvironment } from './raft-environment.ts';
import { runRounds } from './round.ts';
import type { ManagerState } from './state.ts';

/** Does what the last tick of the timeout does. A leader has no election timeout. */
export function expireElectionTimeout(context: ManagerContext, manager: ManagerState): void {
  const { raft } = manager;
  if (manager.expelled || raft.role === 'leader') return;
  raft.electionElapsed = 0;
  campaign(raft, raftEnvironment(context));
  runRounds(context, manager);
}
