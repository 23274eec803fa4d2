// The list of all invariants. The core Raft invariants come first, because violating one of them soon
// violates others, and only the first violation is reported.

import { containerRuns } from './agent/container-runs.ts';
import { containerStops } from './agent/container-stops.ts';
import { gossipSuspicion } from './agent/gossip-suspicion.ts';
import { loadBalancing } from './agent/load-balancing.ts';
import { nodeMatchesStore } from './agent/node-matches-store.ts';
import { serviceDiscovery } from './agent/service-discovery.ts';
import { serviceLogs } from './agent/service-logs.ts';
import { stableSessions } from './agent/stable-sessions.ts';
import { statusMatchesContainer } from './agent/status-matches-container.ts';
import { statusSource } from './agent/status-source.ts';
import { taskProgress } from './agent/task-progress.ts';
import type { Invariant } from './harness/invariant.ts';
import { messageImmutability } from './harness/message-immutability.ts';
import { demotionQuorum } from './membership/demotion-quorum.ts';
import { dispatcherSessions } from './membership/dispatcher-sessions.ts';
import { heartbeatTimeout } from './membership/heartbeat-timeout.ts';
import { membersMatchLog } from './membership/members-match-log.ts';
import { nodeGracePeriods } from './membership/node-grace-periods.ts';
import { nodeStateTransitions } from './membership/node-state-transitions.ts';
import { removedMembers } from './membership/removed-members.ts';
import { separateSwarms } from './membership/separate-swarms.ts';
import { singleServerChanges } from './membership/single-server-changes.ts';
import { uniqueSessions } from './membership/unique-sessions.ts';
import { validJoinTokens } from './membership/valid-join-tokens.ts';
import { workersAreNotMembers } from './membership/workers-are-not-members.ts';
import { immutableTaskFields } from './orchestration/immutable-task-fields.ts';
import { jobCompletions } from './orchestration/job-completions.ts';
import { monotonicTaskStates } from './orchestration/monotonic-task-states.ts';
import { orphanedTasks } from './orchestration/orphaned-tasks.ts';
import { restartDelay } from './orchestration/restart-delay.ts';
import { restartPolicy } from './orchestration/restart-policy.ts';
import { slotOrder } from './orchestration/slot-order.ts';
import { taskDeletion } from './orchestration/task-deletion.ts';
import { taskEviction } from './orchestration/task-eviction.ts';
import { taskHistoryLimit } from './orchestration/task-history-limit.ts';
import { taskTransitions } from './orchestration/task-transitions.ts';
import { updateFailureAction } from './orchestration/update-failure-action.ts';
import { updateOrderAndDelay } from './orchestration/update-order-and-delay.ts';
import { updateParallelism } from './orchestration/update-parallelism.ts';
import { wellFormedTasks } from './orchestration/well-formed-tasks.ts';
import { leaderProgress } from './progress/leader-progress.ts';
import { acknowledgedWrites } from './raft/acknowledged-writes.ts';
import { appendHandling } from './raft/append-handling.ts';
import { appendResponses } from './raft/append-responses.ts';
import { candidateMembership } from './raft/candidate-membership.ts';
import { checkQuorum } from './raft/check-quorum.ts';
import { commitAgreement } from './raft/commit-agreement.ts';
import { commitQuorum } from './raft/commit-quorum.ts';
import { electionQuorum } from './raft/election-quorum.ts';
import { electionTimeout } from './raft/election-timeout.ts';
import { entrySizeLimit } from './raft/entry-size-limit.ts';
import { forceNewCluster } from './raft/force-new-cluster.ts';
import { heartbeatCommitIndex } from './raft/heartbeat-commit-index.ts';
import { indexOrder } from './raft/index-order.ts';
import { leaderAnnouncement } from './raft/leader-announcement.ts';
import { leaderAppendOnly } from './raft/leader-append-only.ts';
import { leaderCompleteness } from './raft/leader-completeness.ts';
import { leaderLease } from './raft/leader-lease.ts';
import { leaderProposals } from './raft/leader-proposals.ts';
import { leadershipTransfer } from './raft/leadership-transfer.ts';
import { logMatching } from './raft/log-matching.ts';
import { matchIndexDurability } from './raft/match-index-durability.ts';
import { noCommitWithoutQuorum } from './raft/no-commit-without-quorum.ts';
import { noLostUpdates } from './raft/no-lost-updates.ts';
import { oneLeaderPerTerm } from './raft/one-leader-per-term.ts';
import { oneVotePerTerm } from './raft/one-vote-per-term.ts';
import { persistBeforeSend } from './raft/persist-before-send.ts';
import { probeFlowControl } from './raft/probe-flow-control.ts';
import { progressBounds } from './raft/progress-bounds.ts';
import { promptReplication } from './raft/prompt-replication.ts';
import { randomizedTimeouts } from './raft/randomized-timeouts.ts';
import { recordVersions } from './raft/record-versions.ts';
import { restartDurability } from './raft/restart-durability.ts';
import { snapshotContents } from './raft/snapshot-contents.ts';
import { uniqueNames } from './raft/unique-names.ts';
import { voteGranting } from './raft/vote-granting.ts';
import { addressAccounting } from './scheduling/address-accounting.ts';
import { allocatorMatchesStore } from './scheduling/allocator-matches-store.ts';
import { clusterVolumes } from './scheduling/cluster-volumes.ts';
import { completeAllocation } from './scheduling/complete-allocation.ts';
import { hostPortConflicts } from './scheduling/host-port-conflicts.ts';
import { maxReplicasPerNode } from './scheduling/max-replicas-per-node.ts';
import { nodeRanking } from './scheduling/node-ranking.ts';
import { pendingReasons } from './scheduling/pending-reasons.ts';
import { resourceReservations } from './scheduling/resource-reservations.ts';
import { schedulableNodes } from './scheduling/schedulable-nodes.ts';
import { schedulerDebounce } from './scheduling/scheduler-debounce.ts';
import { schedulerMatchesStore } from './scheduling/scheduler-matches-store.ts';
import { agentDisk } from './state/agent-disk.ts';
import { controlApi } from './state/control-api.ts';
import { managerDisk } from './state/manager-disk.ts';
import { storeMatchesLog } from './state/store-matches-log.ts';

export const allInvariants: readonly Invariant[] = [
  restartDurability,
  persistBeforeSend,
  oneVotePerTerm,
  oneLeaderPerTerm,
  leaderCompleteness,
  leaderAppendOnly,
  logMatching,
  commitQuorum,
  commitAgreement,
  indexOrder,
  storeMatchesLog,
  promptReplication,
  managerDisk,
  agentDisk,
  matchIndexDurability,
  progressBounds,
  probeFlowControl,
  heartbeatCommitIndex,
  singleServerChanges,
  membersMatchLog,
  removedMembers,
  checkQuorum,
  leaderLease,
  leadershipTransfer,
  snapshotContents,
  electionTimeout,
  candidateMembership,
  voteGranting,
  electionQuorum,
  randomizedTimeouts,
  appendHandling,
  appendResponses,
  forceNewCluster,
  leaderProposals,
  leaderAnnouncement,
  demotionQuorum,
  workersAreNotMembers,
  noCommitWithoutQuorum,
  recordVersions,
  noLostUpdates,
  uniqueNames,
  entrySizeLimit,
  acknowledgedWrites,
  nodeStateTransitions,
  validJoinTokens,
  separateSwarms,
  heartbeatTimeout,
  uniqueSessions,
  wellFormedTasks,
  monotonicTaskStates,
  taskTransitions,
  immutableTaskFields,
  taskDeletion,
  updateParallelism,
  statusSource,
  orphanedTasks,
  schedulableNodes,
  resourceReservations,
  hostPortConflicts,
  maxReplicasPerNode,
  allocatorMatchesStore,
  schedulerMatchesStore,
  nodeMatchesStore,
  containerStops,
  dispatcherSessions,
  completeAllocation,
  controlApi,
  messageImmutability,
  taskHistoryLimit,
  jobCompletions,
  serviceLogs,
  nodeGracePeriods,
  schedulerDebounce,
  restartDelay,
  loadBalancing,
  restartPolicy,
  slotOrder,
  statusMatchesContainer,
  gossipSuspicion,
  addressAccounting,
  nodeRanking,
  taskEviction,
  updateOrderAndDelay,
  updateFailureAction,
  clusterVolumes,
  pendingReasons,
  leaderProgress,
  taskProgress,
  containerRuns,
  stableSessions,
  serviceDiscovery,
];
