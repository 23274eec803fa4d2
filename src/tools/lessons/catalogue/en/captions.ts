// The English captions above a lesson's picture. subject-text.ts picks one for the state of the pictured object.

import { count, joinWords } from '../../../../lab/base/wording.ts';
import type { SubjectKind } from '../../../../lab/observe/view-model/subject.ts';
import type {
  MachineViewModel,
  NodeStatus,
  ServiceViewModel,
  Shortage,
} from '../../../../lab/observe/view-model/view-model.ts';
import { second } from '../../../../simulation/model/duration.ts';
import type { EntryState } from '../../subject-raft.ts';
import type { SettingsState } from '../../subject-settings.ts';
import type { Placement } from '../../subject-state.ts';

export type Captions = typeof captions;
export type TaskOutcome = 'failed' | 'complete' | 'stopped' | 'lost' | 'running' | 'starting';
type Names = readonly string[];

/** The noun for a subject that does not exist, as in "There is no service web". */
const nouns: Readonly<Record<SubjectKind, string>> = {
  service: 'service',
  image: 'service',
  update: 'service',
  'update-settings': 'service',
  'rollback-settings': 'service',
  stack: 'stack',
  task: 'task of',
  logs: 'task of',
  node: 'machine',
  volume: 'volume',
  config: 'config',
  secret: 'secret',
  file: 'file',
  network: 'network',
  entry: 'log entry for',
  request: 'request',
  packet: 'packet',
  quorum: 'swarm',
  vote: 'swarm',
  message: 'swarm',
};

const shortages: Readonly<Record<Shortage['why'], string>> = {
  pending: 'no node fits',
  lost: 'a machine is lost',
  stranded: 'a node has left',
  unhealthy: 'the health check fails',
  rejected: 'a node rejects its task',
  'not restarted': 'a task has ended and is not replaced',
  restarting: 'a task has ended and is being replaced',
  stopped: 'a task has stopped',
  unallocated: 'no address is free',
  checking: 'a health check has not passed yet',
  paused: 'a container is paused',
  starting: 'a task is still starting',
};

const outcomes: Readonly<Record<TaskOutcome, string>> = {
  failed: 'failed',
  complete: 'complete',
  stopped: 'shut down',
  lost: 'lost',
  running: 'running',
  starting: 'starting',
};

const faults: Readonly<Record<Exclude<MachineViewModel['truth'], 'on'>, string>> = {
  off: 'has no power',
  stopped: 'has stopped Docker',
  frozen: 'is frozen',
  locked: 'is locked',
  cut: 'is cut off',
};

const availabilities = {
  drain: 'is drained, and gets no tasks',
  pause: 'is paused, and gets no new tasks',
};

const updateStates: Readonly<Record<NonNullable<ServiceViewModel['update']>, string>> = {
  updating: 'is being updated to',
  paused: 'has paused its update to',
  completed: 'has completed its update to',
  rollback_started: 'is being rolled back to',
  rollback_paused: 'has paused its rollback to',
  rollback_completed: 'is rolled back to',
};

const failureActions = { pause: 'pauses', continue: 'continues', rollback: 'rolls back' };

const to = (target: string | undefined): string => (target === undefined ? '' : ` to ${target}`);

export const captions = {
  sentence: (clause: string) => `${clause}.`,
  notMet: (goal: string) => `The goal is not met yet: ${goal}`,
  noneYet: (kind: SubjectKind) => `There is no ${nouns[kind]} yet.`,
  noneNamed: (kind: SubjectKind, name: string) => `There is no ${nouns[kind]} ${name}`,
  andNoContainer: (clause: string) => `${clause}, and no container of it.`,
  butStillRuns: (clause: string, machines: Names) =>
    `${clause}, but it still runs on ${joinWords(machines)}.`,

  job: (name: string, done: number, total: number) =>
    `The job ${name} has completed ${done} of ${count(total, 'task')}.`,
  wants: (name: string, wanted: number, running: number) =>
    `${name} wants ${count(wanted, 'task')} and runs ${running}`,
  shortage: (clause: string, why: Shortage['why']) => `${clause}: ${shortages[why]}.`,
  onOne: (clause: string, machine: string) => `${clause}, on ${machine}.`,
  onMany: (clause: string, machines: number) => `${clause}, on ${machines} machines.`,
  onEach: (clause: string, placements: readonly Placement[]) =>
    `${clause}: ${joinWords(placements.map(({ machine, containers }) => `${containers} on ${machine}`))}.`,
  stack: (name: string, services: readonly Pick<ServiceViewModel, 'name' | 'running'>[]) =>
    `The stack ${name} runs ${joinWords(services.map((each) => `${count(each.running, 'task')} of ${each.name}`))}.`,
  tasksThatAre: (tasks: number, outcome: TaskOutcome) => `${tasks} ${outcomes[outcome]}`,
  tasks: (name: string, total: number, groups: Names) =>
    `The swarm lists ${count(total, 'task')} for ${name}: ${joinWords(groups)}.`,
  noOutput: (name: string) => `${name} has printed nothing.`,
  lastOutput: (name: string, line: string) => `${name} last printed “${line}”.`,

  imageMissing: (name: string, tasks: number) =>
    `The registry lacks the image of ${name}, which runs ${count(tasks, 'task')}.`,
  noDigest: (name: string) => `${name} has no digest`,
  pinned: (name: string, digest: string) => `${name} is pinned to @${digest}`,
  pushedRuns: (clause: string, pushed: string, current: number, tasks: number) =>
    `${clause}, and the registry's @${pushed} runs in ${current} of ${count(tasks, 'task')}.`,
  update: ({ name, image, update }: ServiceViewModel) =>
    update === undefined
      ? `${name} has the image ${image}, and no task is being replaced.`
      : `${name} ${updateStates[update]} ${image}.`,
  settings({ of, service, config }: SettingsState): string {
    const { parallelism, monitor = 0, failureAction, maxFailureRatio } = config;
    const batch = parallelism === 0 ? 'all tasks' : count(parallelism, 'task');
    const when = maxFailureRatio === 0 ? 'a failure' : 'too many failures';
    return `${of === 'update' ? 'An update' : 'A rollback'} of ${service} replaces ${batch} at a time, monitors each for ${monitor / second} s, and ${failureActions[failureAction]} after ${when}.`;
  },

  inNoSwarm: (name: string) => `${name} is in no swarm.`,
  nodeFault: (name: string, fault: keyof typeof faults, belief: NodeStatus) =>
    `${name} ${faults[fault]}, and the managers list it as ${belief}.`,
  listedAgain: (name: string, times: number, old: NodeStatus, belief: NodeStatus) =>
    `${name} is listed ${times} times: an old entry is ${old}, and the new one is ${belief}.`,
  unavailable: (name: string, availability: keyof typeof availabilities) =>
    `${name} ${availabilities[availability]}.`,
  node: ({ name, role, leads }: MachineViewModel, belief: NodeStatus) =>
    `${name} is a ${role}${leads ? ' and the leader' : ''}, and is ${belief}.`,

  volumeEmpty: (name: string, empty: Names) => `The volume ${name} is empty on ${joinWords(empty)}.`,
  volumeShared: (name: string, full: Names) =>
    `The volume ${name} is on a file server, so it has the same files on ${joinWords(full)}.`,
  volumeFull: (name: string, full: Names) => `The volume ${name} has files on ${joinWords(full)}.`,
  emptyInUse: (name: string, full: Names, used: Names) =>
    `The files are on ${joinWords(full)}, but ${joinWords(used)} ${used.length === 1 ? 'uses' : 'use'} an empty volume called ${name}.`,
  volumeMixed: (name: string, full: Names, empty: Names) =>
    `The volume ${name} has files on ${joinWords(full)}, and is empty on ${joinWords(empty)}.`,
  object: (kind: 'config' | 'secret', name: string, content: string | undefined, users: Names) =>
    `The ${kind} ${name}${content === undefined ? '' : ` holds ${content}, and`} is used by ${joinWords(users) || 'no service'}.`,
  file: (name: string, lastLine: string) => `${name} ends with “${lastLine}”.`,

  quorum: (managers: number, reachable: number, needed: number, leader: string | undefined) =>
    `With ${reachable} of ${count(managers, 'manager')} reachable and a quorum of ${needed}, ${leader === undefined ? 'there is no leader' : `${leader} leads`}.`,
  splitVote: (candidates: Names, term: number) =>
    `${joinWords(candidates)} split the vote of term ${term}, so nobody leads.`,
  nobodyLeads: 'Nobody leads.',
  tooFewVotes: (candidate: string, term: number) =>
    `Nobody leads: ${candidate} has asked for votes in term ${term}, and has too few.`,
  leads: (leader: string, term: number) => `${leader} leads term ${term}`,
  logBehind: (clause: string, candidate: string) =>
    `${clause}: ${candidate} was refused the vote, because its log was behind.`,
  afterNoLeader: (clause: string, seconds: number) => `${clause}, after ${seconds} s without a leader.`,
  noMessage: 'No Raft message is in flight.',
  messages: (messages: number, senders: Names) =>
    `${count(messages, 'Raft message')} from ${joinWords(senders)} ${messages === 1 ? 'is' : 'are'} in flight.`,
  entry({ index, name, fate, holders, managers }: EntryState): string {
    const entry = name === undefined ? index : `${index} (${name})`;
    const share = `${holders.length} of ${count(managers, 'manager')}`;
    return {
      committed: `Entry ${entry} is on ${share}, and is committed.`,
      uncommitted: `Entry ${entry} is on ${share}, and is not committed.`,
      conflict: `Entry ${entry} is only on ${joinWords(holders)}, and conflicts with a newer log.`,
      discarded: `${joinWords(holders)} has deleted entry ${entry}, and holds the leader's entry in its place.`,
    }[fate];
  },

  network: (name: string, machines: Names) =>
    machines.length === 0
      ? `No machine has set up the network ${name}.`
      : `The network ${name} is set up on ${joinWords(machines)}.`,
  onItsWay: (target?: string) => `A request${to(target)} is on its way.`,
  requestFails: (target?: string) => `The request${to(target)} fails.`,
  requestSucceeds: (target?: string) => `The request${to(target)} gets an answer.`,
  allSucceed: (target?: string) => `Every request${to(target)} gets an answer.`,
  allFail: (target?: string) => `Every request${to(target)} fails.`,
  someFail: (target?: string) => `Some requests${to(target)} fail.`,
  shareFails: (failed: number, all: number, target?: string) =>
    `${failed} of ${all} requests${to(target)} ${failed === 1 ? 'fails' : 'fail'}.`,
  undeliverable: (address: string) => `The machines' network cannot deliver to ${address}.`,
  tunnel: 'The packet travels inside another packet.',
};
