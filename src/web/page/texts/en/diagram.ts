// English texts of the diagram.

import type { MachineViewModel, TaskStateWord } from '../../../../observe/view-model.ts';
import type { Headline, Shortage } from '../../diagram/headline.ts';
import { capital, few, list, many, seconds } from './format.ts';

const taskStates: Readonly<Record<TaskStateWord, string>> = {
  new: 'new',
  pending: 'pending',
  assigned: 'assigned',
  accepted: 'accepted',
  preparing: 'preparing',
  ready: 'ready',
  starting: 'starting',
  running: 'running',
  silent: 'not running',
  stopping: 'stopping',
  complete: 'complete',
  shutdown: 'shutdown',
  failed: 'failed',
  rejected: 'rejected',
  remove: 'removed',
  orphaned: 'orphaned',
};

/** The summaries of log entries are already English. */
const logWords: Readonly<Record<string, string>> = {};

function membersUp(managers: number, machines: number): string {
  return `${capital(many(machines, 'node'))} ${machines === 1 ? 'is' : 'are'} up, with ${many(managers, 'manager')}.`;
}

function runningCount({ running, wanted }: { readonly running: number; readonly wanted: number }): string {
  return `${running} of ${wanted} ${wanted === 1 ? 'task' : 'tasks'} ${running === 1 || wanted === 1 ? 'runs' : 'run'}.`;
}

function unreachable(machines: readonly string[]): string {
  return `${list(machines)} ${machines.length === 1 ? 'is' : 'are'} unreachable`;
}

/** Why a service is down. */
function downReason(shortage: Shortage): string {
  if (shortage.why === 'lost') return unreachable(shortage.machines);
  const reasons = {
    pending: 'no node fits',
    restarting: 'its tasks exit',
    'not restarted': 'it is not restarted',
    starting: 'it is starting',
  };
  return reasons[shortage.why];
}

function missingReason(shortage: Shortage): string {
  switch (shortage.why) {
    case 'pending':
      return `${capital(many(shortage.tasks, 'task'))} ${shortage.tasks === 1 ? 'is' : 'are'} pending: no node fits.`;
    case 'lost':
      return `${unreachable(shortage.machines)}.`;
    case 'restarting':
      return 'Tasks have exited and are being replaced.';
    case 'not restarted':
      return 'Tasks have exited, and their restart policy allows no replacement.';
    case 'starting':
      return 'The others are starting.';
  }
}

export const diagramTexts = {
  // The headline.
  headline: (fact: Headline): readonly [head: string, more: string] => {
    switch (fact.what) {
      case 'no swarm':
        return [
          'There is no swarm yet.',
          `${capital(many(fact.machines, 'machine'))} wait${fact.machines === 1 ? 's' : ''} for docker swarm init.`,
        ];
      case 'no manager':
        return ['No manager is available.', 'Running tasks keep running. Nothing can be changed.'];
      case 'swarms':
        return [
          `There are ${many(fact.count, 'swarm')}.`,
          `Each has its own managers and services.${fact.withoutQuorum === 0 ? '' : ` ${capital(few(fact.withoutQuorum))} ${fact.withoutQuorum === 1 ? 'has' : 'have'} no quorum.`}`,
        ];
      case 'no quorum': {
        const missing = fact.needed - fact.reachable;
        const back =
          fact.reachable === 0
            ? many(missing, 'manager')
            : `${few(missing)} more manager${missing === 1 ? '' : 's'}`;
        return [
          'The quorum is lost.',
          `No leader can be elected until ${back} ${missing === 1 ? 'is' : 'are'} back.${fact.wanted === 0 ? '' : ` ${runningCount(fact)}`}`,
        ];
      }
      case 'asks':
        return [
          `${fact.machine} asks for votes.`,
          fact.silent === undefined
            ? 'There is no leader yet.'
            : `There has been no leader for ${seconds(fact.silent)}. Running tasks keep running.`,
        ];
      case 'no leader':
        return [
          fact.silent === undefined ? 'There is no leader yet.' : `No leader for ${seconds(fact.silent)}.`,
          'Running tasks keep running. Nothing can be changed.',
        ];
      case 'paused':
        return [
          `The ${fact.isRollback ? 'rollback' : 'update'} of ${fact.service} is paused.`,
          runningCount(fact),
        ];
      case 'down':
        return [
          fact.services.length === 1
            ? `${list(fact.services)} is down: ${downReason(fact.shortage)}.`
            : `${list(fact.services)} are down.`,
          runningCount(fact),
        ];
      case 'updating':
        return [
          `${fact.service} is being ${fact.isRollback ? 'rolled back' : 'updated'}.`,
          `${fact.updated} of ${fact.wanted} done. ${runningCount(fact)}`,
        ];
      case 'twice':
        return [
          `${list(fact.tasks)} ${fact.tasks.length === 1 ? 'runs' : 'run'} twice.`,
          `${fact.machine} is cut off and keeps ${fact.tasks.length === 1 ? 'its copy' : 'its copies'}.`,
        ];
      case 'missing':
        return [runningCount(fact), missingReason(fact.shortage)];
      case 'well':
        return [
          fact.tasks === 1
            ? 'The task runs.'
            : `${fact.tasks === 2 ? 'Both' : `All ${fact.tasks}`} tasks run.`,
          fact.lost.length > 0 ? `${unreachable(fact.lost)}.` : membersUp(fact.managers, fact.machines),
        ];
      case 'outside':
        return [
          `The swarm has ${many(fact.members, 'node')}.`,
          `${capital(many(fact.outside, 'machine'))} ${fact.outside === 1 ? 'has' : 'have'} not joined it.`,
        ];
      case 'empty':
        return ['The swarm is ready.', `${membersUp(fact.managers, fact.machines)} There are no tasks.`];
    }
  },

  // Managers.
  swarmNumber: (n: number) => `Swarm ${n}`,
  raft: 'Raft',
  hasLeft: 'left the swarm',
  leads: 'leads',
  term: (term: number) => `term ${term}`,
  follows: (term: number) => `follows, term ${term}`,
  hearsNobody: 'has no leader',
  hasVoted: (term: number) => `term ${term}, has voted`,
  asksForVotes: (term: number) => `asks for votes, term ${term}`,
  hasVotes: (got: number, needed: number) => `has ${got} of the ${needed} it needs`,
  alone: 'no quorum, cannot win',
  votesOf: (got: number, all: number) => `${got} of ${all}`,
  noPower: 'no power',
  noPowerFor: (time: number) => `no power for ${seconds(time)}`,
  locked: 'locked',
  diskLocked: 'its disk is locked',
  shortSeconds: (n: number) => `${n} s`,
  leaderLabel: 'Leader',
  nobodyLeads: 'No leader',
  up: (up: number, all: number) => `${up} of ${all} ${all === 1 ? 'manager' : 'managers'} reachable`,
  needed: (needed: number) => `quorum is ${needed}`,
  noOtherMayFail: 'No other may fail.',
  oneLog: 'Raft log',
  manager: 'Manager',
  /** Translations of the words in summaries of log entries. */
  logWords,
  noteClocks:
    'Each heartbeat of the leader resets the election timeouts of the followers. A follower whose timeout expires asks for votes.',
  noteLags: (machine: string, entry: number, have: number, all: number) =>
    `${machine} does not have entry ${entry} yet. ${have} of ${all} have it${have * 2 > all ? ': that is enough' : ''}.`,
  noteCut: (machine: string) =>
    `${machine} is cut off. It cannot reach a quorum, so it cannot commit anything.`,
  noteDisk: (machine: string) => `${machine} keeps its copy on its disk.`,
  noteVotes: 'A candidate needs the votes of a quorum. Only one with all committed entries can get them.',
  noteOne: 'A single manager is its own quorum. If its disk is lost, so is the state of the swarm.',
  messages: {
    heartbeat: 'heartbeat',
    'heartbeat-answer': 'acknowledged',
    entries: 'new entries',
    'entries-taken': 'written',
    'entries-refused': 'rejected',
    'vote?': 'vote for me?',
    yes: 'yes',
    no: 'no',
    snapshot: 'snapshot',
    tasks: 'tasks',
    report: 'report',
    other: 'message',
  },
  /** A request in flight. */
  requests: { request: 'request', answer: 'response', failure: 'failed', silence: 'timed out', lost: 'lost' },
  lostOf: (lost: number, all: number) => `${lost} of ${all} lost`,

  // Services, machines and tasks.
  services: 'Services',
  stackNamed: (stack: string) => `Stack ${stack}`,
  count: (running: number, wanted: number) => `${running} of ${wanted}`,
  completed: (done: number, total: number) => `${done} of ${total} completed`,
  managersBelieve: (running: number, wanted: number) => `(managers believe ${running}/${wanted})`,
  updatedCount: (updated: number, wanted: number) => `${updated} of ${wanted} done`,
  updateStates: {
    updating: 'updating',
    paused: 'update paused',
    completed: '',
    rollback_started: 'rolling back',
    rollback_paused: 'rollback paused',
    rollback_completed: 'rolled back',
  },
  machines: 'Machines',
  machinesOf: (swarm: string | undefined) => (swarm === undefined ? 'Machines' : `Machines of ${swarm}`),
  outside: 'Not in the swarm',
  machinesReady: (ready: number, all: number) => `${ready} of ${all} machines up`,
  leader: 'leader',
  roles: { manager: 'manager', worker: 'worker', none: 'not joined' },
  truths: { on: '', off: 'no power', frozen: 'frozen', cut: 'cut off' } satisfies Record<
    MachineViewModel['truth'],
    string
  >,
  availabilities: { active: '', pause: 'pause', drain: 'drain' },
  beliefs: { ready: 'ready', down: 'down', unknown: 'unknown', disconnected: 'disconnected' },
  swarmSays: (belief: string) => `managers say ${belief}`,
  unknownToManagers: 'no manager knows it',
  labels: 'Labels',
  reserved: 'Reserved',
  volumes: 'Volumes',
  volumeState: (inUse: boolean, hasData: boolean, share: string | undefined) =>
    [share && `shared on ${share}`, hasData && 'has data', !inUse && 'not in use'].filter(Boolean).join(', '),
  endedTasks: (failed: number, others: number) =>
    failed === 0 ? `${others} ended` : `${failed} failed${others === 0 ? '' : ` +${others}`}`,
  moreTasks: (n: number) => `and ${n} more`,
  /** The scheduler's error, such as `no suitable node (insufficient resources on 6 nodes)`. */
  pendingReason: (reason: string) => reason,
  noTasks: 'no tasks',
  tasksOf: (machine: string, tasks: number) =>
    `${machine === '' ? '' : `${machine}, `}${tasks} ${tasks === 1 ? 'task' : 'tasks'}`,
  taskStates,
  wantedStop: 'should stop',
  startsIn: (time: number) => `starts in ${Math.ceil(time / 1_000_000)} s`,
  exit: (code: string) => `exit ${code}`,
  withoutMachine: 'Pending',
  tasksOnMachine: 'tasks on a machine:',
  none: 'none',
  orMore: (n: number) => `${n} or more`,
  down: (n: number) => `down: ${n}`,
  allMachines: 'All machines',
  enter: (group: string) => `Enter ${group}`,
  find: 'Find a machine, task or service',
  nothingFound: 'Nothing has this name.',
};
