// The list of all invariants. The core Raft invariants come first, because violating one of them soon
// violates others, and only the first violation is reported.

import { addressesAreOnRecord } from './addresses-are-on-record.ts';
import { agentsAreServedBySession } from './agents-are-served-by-session.ts';
import { agentsStopWhenTold } from './agents-stop-when-told.ts';
import { allocationsAreWhole } from './allocations-are-whole.ts';
import { answersAreCommitted } from './answers-are-committed.ts';
import { appendsAreAnsweredTruly } from './appends-are-answered-truly.ts';
import { campaignsInTime } from './campaigns-in-time.ts';
import { candidatesAreMembers } from './candidates-are-members.ts';
import { changesAreChecked } from './changes-are-checked.ts';
import { commitsAreAgreed } from './commits-are-agreed.ts';
import { commitsNeedAQuorum } from './commits-need-a-quorum.ts';
import { demotionsLeaveAMajority } from './demotions-leave-a-majority.ts';
import { dispatcherKnowsTheRecords } from './dispatcher-knows-the-records.ts';
import { entriesFit } from './entries-fit.ts';
import { equalStates } from './equal-states.ts';
import { forceKeepsWhatIsCommitted } from './force-keeps-what-is-committed.ts';
import { handedObjectsStay } from './handed-objects-stay.ts';
import { heartbeatsCommitWhatIsThere } from './heartbeats-commit-what-is-there.ts';
import { historyKeepsItsLimit } from './history-keeps-its-limit.ts';
import { hostPortsAreFree } from './host-ports-are-free.ts';
import { indexesInOrder } from './indexes-in-order.ts';
import type { Invariant } from './invariant.ts';
import { jobsRunOnce } from './jobs-run-once.ts';
import { leaderAppendsOnly } from './leader-appends-only.ts';
import { leaderCompleteness } from './leader-completeness.ts';
import { leadersAreAnnouncedOnce } from './leaders-are-announced-once.ts';
import { leadersAreElected } from './leaders-are-elected.ts';
import { leadersHearAMajority } from './leaders-hear-a-majority.ts';
import { leadersPropose } from './leaders-propose.ts';
import { leasesHold } from './leases-hold.ts';
import { logMatching } from './log-matching.ts';
import { logsAreWhole } from './logs-are-whole.ts';
import { lostNodesHaveTheirTime } from './lost-nodes-have-their-time.ts';
import { matchesAreDurable } from './matches-are-durable.ts';
import { maxReplicasHold } from './max-replicas-hold.ts';
import { membersChangeOneByOne } from './members-change-one-by-one.ts';
import { membersFollowTheLog } from './members-follow-the-log.ts';
import { namesAreUnique } from './names-are-unique.ts';
import { noMajorityNoHistory } from './no-majority-no-history.ts';
import { nodeStatesFollow } from './node-states-follow.ts';
import { nodesComeWithAToken } from './nodes-come-with-a-token.ts';
import { oneLeaderPerTerm } from './one-leader-per-term.ts';
import { oneVotePerTerm } from './one-vote-per-term.ts';
import { orphansWereAbandoned } from './orphans-were-abandoned.ts';
import { passesWaitForQuiet } from './passes-wait-for-quiet.ts';
import { probesAreAnswered } from './probes-are-answered.ts';
import { progressFollowsAnswers } from './progress-follows-answers.ts';
import { progressInBounds } from './progress-in-bounds.ts';
import { promisesAreSavedFirst } from './promises-are-saved-first.ts';
import { promisesSurviveRestarts } from './promises-survive-restarts.ts';
import { removedMembersStayOut } from './removed-members-stay-out.ts';
import { replacementsWaitTheirTurn } from './replacements-wait-their-turn.ts';
import { requestsGoToThoseThatServe } from './requests-go-to-those-that-serve.ts';
import { reservationsFit } from './reservations-fit.ts';
import { restartsFollowThePolicy } from './restarts-follow-the-policy.ts';
import { schedulerKnowsTheRecords } from './scheduler-knows-the-records.ts';
import { sessionsAreSingle } from './sessions-are-single.ts';
import { silenceEndsSessions } from './silence-ends-sessions.ts';
import { slotsAreFilledInOrder } from './slots-are-filled-in-order.ts';
import { snapshotsAreTrue } from './snapshots-are-true.ts';
import { statusesComeFromAgents } from './statuses-come-from-agents.ts';
import { statusesTellTheTruth } from './statuses-tell-the-truth.ts';
import { suspectsHaveTheirSay } from './suspects-have-their-say.ts';
import { takenAddressesHaveHolders } from './taken-addresses-have-holders.ts';
import { tasksAreWellFormed } from './tasks-are-well-formed.ts';
import { tasksGoForward } from './tasks-go-forward.ts';
import { tasksGoToOpenNodes } from './tasks-go-to-open-nodes.ts';
import { tasksGoToTheBestNode } from './tasks-go-to-the-best-node.ts';
import { tasksGoWhenEnded } from './tasks-go-when-ended.ts';
import { tasksKeepTheirPlace } from './tasks-keep-their-place.ts';
import { tasksMoveForAReason } from './tasks-move-for-a-reason.ts';
import { timeoutsAreDrawnAnew } from './timeouts-are-drawn-anew.ts';
import { transfersEnd } from './transfers-end.ts';
import { transitionsHaveOwners } from './transitions-have-owners.ts';
import { updatesKeepTheirPace } from './updates-keep-their-pace.ts';
import { updatesKeepToTheirParallelism } from './updates-keep-to-their-parallelism.ts';
import { updatesSeeTheNewest } from './updates-see-the-newest.ts';
import { updatesStopAtFailures } from './updates-stop-at-failures.ts';
import { versionsGrow } from './versions-grow.ts';
import { volumesAreSharedAsAllowed } from './volumes-are-shared-as-allowed.ts';
import { votesAreDeserved } from './votes-are-deserved.ts';
import { waitingTasksSayWhy } from './waiting-tasks-say-why.ts';
import { workersHoldNoVote } from './workers-hold-no-vote.ts';

export const allInvariants: readonly Invariant[] = [
  promisesSurviveRestarts,
  promisesAreSavedFirst,
  oneVotePerTerm,
  oneLeaderPerTerm,
  leaderCompleteness,
  leaderAppendsOnly,
  logMatching,
  commitsNeedAQuorum,
  commitsAreAgreed,
  indexesInOrder,
  equalStates,
  matchesAreDurable,
  progressInBounds,
  probesAreAnswered,
  heartbeatsCommitWhatIsThere,
  membersChangeOneByOne,
  membersFollowTheLog,
  removedMembersStayOut,
  leadersHearAMajority,
  leasesHold,
  transfersEnd,
  snapshotsAreTrue,
  campaignsInTime,
  candidatesAreMembers,
  votesAreDeserved,
  leadersAreElected,
  timeoutsAreDrawnAnew,
  appendsAreAnsweredTruly,
  progressFollowsAnswers,
  forceKeepsWhatIsCommitted,
  leadersPropose,
  leadersAreAnnouncedOnce,
  demotionsLeaveAMajority,
  workersHoldNoVote,
  noMajorityNoHistory,
  versionsGrow,
  updatesSeeTheNewest,
  namesAreUnique,
  entriesFit,
  answersAreCommitted,
  nodeStatesFollow,
  nodesComeWithAToken,
  silenceEndsSessions,
  sessionsAreSingle,
  tasksAreWellFormed,
  tasksGoForward,
  transitionsHaveOwners,
  tasksKeepTheirPlace,
  tasksGoWhenEnded,
  updatesKeepToTheirParallelism,
  statusesComeFromAgents,
  orphansWereAbandoned,
  tasksGoToOpenNodes,
  reservationsFit,
  hostPortsAreFree,
  maxReplicasHold,
  addressesAreOnRecord,
  schedulerKnowsTheRecords,
  dispatcherKnowsTheRecords,
  agentsStopWhenTold,
  agentsAreServedBySession,
  allocationsAreWhole,
  changesAreChecked,
  handedObjectsStay,
  historyKeepsItsLimit,
  jobsRunOnce,
  logsAreWhole,
  lostNodesHaveTheirTime,
  passesWaitForQuiet,
  replacementsWaitTheirTurn,
  requestsGoToThoseThatServe,
  restartsFollowThePolicy,
  slotsAreFilledInOrder,
  statusesTellTheTruth,
  suspectsHaveTheirSay,
  takenAddressesHaveHolders,
  tasksGoToTheBestNode,
  tasksMoveForAReason,
  updatesKeepTheirPace,
  updatesStopAtFailures,
  volumesAreSharedAsAllowed,
  waitingTasksSayWhy,
];
