// English texts of the diagram.

import type { MachinePicture, TaskStateWord } from '../../../../observe/view-model.ts';
import type { Headline } from '../../diagram/headline.ts';
import { b, type Sentence, say } from '../sentence.tsx';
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
  silent: 'silent',
  stopping: 'stopping',
  complete: 'complete',
  shutdown: 'shutdown',
  failed: 'failed',
  rejected: 'rejected',
  remove: 'removed',
  orphaned: 'orphaned',
};

/** The lab's words for what an entry of the log does are English. */
const logWords: Readonly<Record<string, string>> = {};

function agreement(managers: number, machines: number): string {
  const agree = managers === 1 ? 'One manager decides' : `${capital(few(managers))} managers agree`;
  return `${agree}, ${many(machines, 'machine')} work${machines === 1 ? 's' : ''}.`;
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
      case 'asks':
        return [
          `${fact.machine} asks for votes.`,
          fact.silent === undefined
            ? 'There is no leader yet.'
            : `There has been no leader for ${seconds(fact.silent)}. What runs, runs on.`,
        ];
      case 'no leader':
        return [
          fact.silent === undefined ? 'There is no leader yet.' : `No leader for ${seconds(fact.silent)}.`,
          'What runs, runs on. Nothing can be changed.',
        ];
      case 'paused':
        return [
          `The update of ${fact.service} is paused.`,
          `${fact.running} of ${fact.wanted} tasks ${fact.running === 1 ? 'runs' : 'run'}.`,
        ];
      case 'twice':
        return [
          `${list(fact.tasks)} ${fact.tasks.length === 1 ? 'runs' : 'run'} twice.`,
          `${fact.machine} is cut off and keeps ${fact.tasks.length === 1 ? 'its copy' : 'its copies'}.`,
        ];
      case 'missing':
        return [
          `${fact.running} of ${fact.wanted} tasks ${fact.running === 1 ? 'runs' : 'run'}.`,
          fact.lost.length > 0
            ? `${list(fact.lost)} ${fact.lost.length === 1 ? 'is' : 'are'} not heard.`
            : fact.waiting > 0
              ? `${capital(many(fact.waiting, 'task'))} ${fact.waiting === 1 ? 'waits' : 'wait'} for a machine.`
              : 'The others are on their way.',
        ];
      case 'well':
        return [
          fact.tasks === 1 ? 'The task runs.' : `All ${fact.tasks} tasks run.`,
          fact.lost.length > 0
            ? `${list(fact.lost)} ${fact.lost.length === 1 ? 'is' : 'are'} not heard.`
            : agreement(fact.managers, fact.machines),
        ];
      case 'empty':
        return ['The swarm is ready.', `${agreement(fact.managers, fact.machines)} No task is wanted.`];
    }
  },

  // Managers.
  managers: 'Managers',
  leads: 'leads',
  term: (term: number) => `term ${term}`,
  follows: (term: number) => `follows, term ${term}`,
  hearsNobody: 'hears no leader',
  hasVoted: (term: number) => `term ${term}, has voted`,
  asksForVotes: (term: number) => `asks for votes, term ${term}`,
  hasVotes: (got: number, needed: number) => `has ${got} of the ${needed} it needs`,
  alone: 'alone, cannot win',
  votesOf: (got: number, all: number) => `${got} of ${all}`,
  noPower: 'no power',
  noPowerFor: (time: number) => `no power for ${seconds(time)}`,
  locked: 'locked',
  diskLocked: 'its disk is locked',
  shortSeconds: (n: number) => `${n} s`,
  leadsIn: (machine: string, term: number): Sentence => say`${b(`${machine} leads`)}, term ${term}`,
  nobodyLeads: 'nobody leads',
  up: (up: number, all: number) => `${up} of ${all} up`,
  hearEachOther: (up: number, all: number) => `${up} of ${all} hear each other`,
  needed: (needed: number) => `${needed} needed`,
  noOtherMayFail: 'No other may fail.',
  nothingCanChange: 'Nothing can be changed.',
  oneLog: 'Managers keep one log',
  manager: 'Manager',
  /** What an entry of the log does, by the lab's word for it. */
  logWords,
  noteClocks:
    'Each heartbeat of the leader winds up the clocks of the others. A manager whose clock runs out asks for votes.',
  noteLags: (machine: string, entry: number, have: number, all: number) =>
    `${machine} does not have entry ${entry} yet. ${have} of ${all} have it${have * 2 > all ? ': that is enough' : ''}.`,
  noteCut: (machine: string) =>
    `${machine} is cut off. Nobody hears it, so nothing that it could decide would count.`,
  noteDisk: (machine: string) => `${machine} keeps its copy on its disk.`,
  noteVotes: 'The one with more than half of all votes leads. Only a manager with the whole log can win.',
  noteOne: 'One manager needs nobody’s votes. If it is lost, so is the swarm’s memory.',
  messages: {
    heartbeat: 'heartbeat',
    'heartbeat-answer': 'heard',
    entries: 'new entries',
    'entries-taken': 'written',
    'entries-refused': 'does not fit',
    'vote?': 'vote for me?',
    yes: 'yes',
    no: 'no',
    snapshot: 'snapshot',
    tasks: 'tasks',
    report: 'report',
    other: 'message',
  },
  /** A request on its way. */
  requests: { request: 'request', answer: 'answer', failure: 'failed', silence: 'no answer', lost: 'lost' },
  lostOf: (lost: number, all: number) => `${lost} of ${all} lost`,

  // Services, machines and tasks.
  services: 'Services',
  count: (running: number, wanted: number, silent: number) =>
    `${running} of ${wanted}${silent > 0 ? `, ${silent} silent` : ''}`,
  updateStates: {
    updating: 'updates',
    paused: 'update paused',
    completed: '',
    rollback_started: 'rolls back',
    rollback_paused: 'rollback paused',
    rollback_completed: 'rolled back',
  },
  machines: 'Machines',
  machinesReady: (ready: number, all: number) => `${ready} of ${all} machines ready`,
  leader: 'leader',
  roles: { manager: 'manager', worker: '', none: 'in no swarm' },
  truths: { on: '', off: 'no power', frozen: 'frozen', cut: 'cut off' } satisfies Record<
    MachinePicture['truth'],
    string
  >,
  availabilities: { active: '', pause: 'paused', drain: 'drains' },
  beliefs: { ready: 'ready', down: 'down', unknown: 'unknown', disconnected: 'disconnected' },
  swarmSays: (belief: string) => `swarm says: ${belief}`,
  takesNoTasks: 'takes no new tasks',
  noTasks: 'no tasks yet',
  tasksOf: (machine: string, tasks: number) =>
    `${machine === '' ? '' : `${machine}, `}${tasks} ${tasks === 1 ? 'task' : 'tasks'}`,
  taskStates,
  wasRunning: 'was running',
  wantedStop: 'wanted: stop',
  startsIn: (time: number) => `starts in ${Math.ceil(time / 1_000_000)} s`,
  exit: (code: string) => `exit ${code}`,
  withoutMachine: 'Without a machine',
  tasksOnMachine: 'tasks on a machine:',
  none: 'none',
  orMore: (n: number) => `${n} or more`,
  down: (n: number) => `down: ${n}`,
  allMachines: 'All machines',
  enter: (group: string) => `Enter ${group}`,
  find: 'Find a machine, task or service',
  nothingFound: 'Nothing has this name.',
};
