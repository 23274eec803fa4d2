// The caption of a subject: one sentence about its state.

import type { TaskRecord } from '../../lab/observe/view-model/view-model.ts';
import { second } from '../../simulation/model/duration.ts';
import type { Captions, TaskOutcome } from './catalogue/en/captions.ts';
import { packetCaption, requestCaption } from './subject-network.ts';
import type { VoteState } from './subject-raft.ts';
import type { SubjectState } from './subject-state.ts';

type State<Kind> = SubjectState & { readonly kind: Kind };

export function captionOf(state: SubjectState, t: Captions): string {
  switch (state.kind) {
    case 'missing':
      return missingCaption(state, t);
    case 'service':
      return serviceCaption(state, t);
    case 'stack':
      return t.stack(state.name, state.services);
    case 'task':
      return taskCaption(state, t);
    case 'logs':
      return logsCaption(state, t);
    case 'image':
      return imageCaption(state, t);
    case 'node':
      return nodeCaption(state, t);
    case 'volume':
      return volumeCaption(state, t);
    case 'config':
    case 'secret':
      return objectCaption(state, t);
    case 'file':
      return t.file(state.name, state.text.trimEnd().split('\n').at(-1) ?? '');
    case 'quorum':
      return t.quorum(state.managers, state.reachable, state.needed, state.leader);
    case 'update':
      return t.update(state.service);
    case 'settings':
      return t.settings(state);
    case 'vote':
      return voteCaption(state, t);
    case 'message':
      return messageCaption(state, t);
    case 'entry':
      return t.entry(state);
    case 'network':
      return t.network(state.name, state.machines);
    case 'request':
      return requestCaption(state, t);
    case 'packet':
      return packetCaption(state, t);
  }
}

function machinesOf(items: readonly { readonly machine: string }[]): readonly string[] {
  return items.map(({ machine }) => machine);
}

function missingCaption({ subject: { kind, name }, placements }: State<'missing'>, t: Captions): string {
  // A log has an entry as soon as there is a swarm.
  if (name === '') return t.noneYet(kind === 'entry' ? 'quorum' : kind);
  const missing = t.noneNamed(kind, name);
  if (kind !== 'service') return t.sentence(missing);
  if (placements.length === 0) return t.andNoContainer(missing);
  return t.butStillRuns(missing, machinesOf(placements));
}

/** More machines than this are counted. */
const maxNamedMachines = 3;

function serviceCaption({ service, placements }: State<'service'>, t: Captions): string {
  const { name, wanted, completed, shortage } = service;
  if (completed !== undefined) return t.job(name, ...completed);
  const running = placements.reduce((sum, { containers }) => sum + containers, 0);
  const counts = t.wants(name, wanted, running);
  if (shortage !== undefined && running < wanted) return t.shortage(counts, shortage.why);
  const [first] = placements;
  if (first === undefined) return t.sentence(counts);
  if (placements.length === 1) return t.onOne(counts, first.machine);
  if (placements.length > maxNamedMachines) return t.onMany(counts, placements.length);
  return t.onEach(counts, placements);
}

const outcomeOrder: readonly TaskOutcome[] = ['failed', 'complete', 'stopped', 'lost', 'running', 'starting'];

function outcomeOf({ state }: TaskRecord): TaskOutcome {
  if (state === 'failed' || state === 'rejected' || state === 'unhealthy') return 'failed';
  if (state === 'shutdown' || state === 'remove') return 'stopped';
  if (state === 'silent' || state === 'orphaned') return 'lost';
  if (state === 'running' || state === 'stopping' || state === 'paused') return 'running';
  return state === 'complete' ? 'complete' : 'starting';
}

function taskCaption({ name, tasks }: State<'task' | 'logs'>, t: Captions): string {
  const groups = outcomeOrder.flatMap((outcome) => {
    const { length } = tasks.filter((task) => outcomeOf(task) === outcome);
    return length === 0 ? [] : t.tasksThatAre(length, outcome);
  });
  return t.tasks(name, tasks.length, groups);
}

function logsCaption({ name, tasks }: State<'task' | 'logs'>, t: Captions): string {
  const line = tasks.findLast(({ container }) => container?.output !== undefined)?.container?.output;
  return line === undefined ? t.noOutput(name) : t.lastOutput(name, line);
}

function imageCaption({ service: { name, digest }, pushed, running }: State<'image'>, t: Captions): string {
  if (pushed === undefined) return t.imageMissing(name, running.length);
  const current = running.filter((each) => each === pushed).length;
  const pin = digest === undefined ? t.noDigest(name) : t.pinned(name, digest);
  return t.pushedRuns(pin, pushed, current, running.length);
}

function nodeCaption({ machine, oldEntries }: State<'node'>, t: Captions): string {
  const { name, truth, belief, availability } = machine;
  if (belief === undefined) return t.inNoSwarm(name);
  if (truth !== 'on') return t.nodeFault(name, truth, belief);
  const [old] = oldEntries;
  if (old !== undefined) return t.listedAgain(name, oldEntries.length + 1, old.belief, belief);
  if (availability !== 'active') return t.unavailable(name, availability);
  return t.node(machine, belief);
}

function volumeCaption({ name, copies }: State<'volume'>, t: Captions): string {
  const full = machinesOf(copies.filter(({ hasData }) => hasData));
  const empty = machinesOf(copies.filter(({ hasData }) => !hasData));
  if (full.length === 0) return t.volumeEmpty(name, empty);
  const isShared = copies.every(({ share }) => share !== undefined && share === copies[0]?.share);
  if (isShared) return t.volumeShared(name, full);
  if (empty.length === 0) return t.volumeFull(name, full);
  const used = machinesOf(copies.filter(({ hasData, inUse }) => !hasData && inUse));
  return used.length > 0 ? t.emptyInUse(name, full, used) : t.volumeMixed(name, full, empty);
}

function objectCaption({ kind, object }: State<'config' | 'secret'>, t: Captions): string {
  const users = object.users.map(({ service }) => service);
  return t.object(kind, object.name, object.content, users);
}

function voteCaption({ leader, leaderless, candidacies, split }: VoteState, t: Captions): string {
  if (split !== undefined) {
    const candidates = split.candidates.map(({ name }) => name);
    return t.splitVote(candidates, split.term);
  }
  if (leader === undefined) {
    const last = candidacies.at(-1);
    return last === undefined ? t.nobodyLeads : t.tooFewVotes(last.candidate, last.term);
  }
  const leads = t.leads(leader.name, leader.term);
  const behind = candidacies.find(({ refusals }) =>
    refusals.some(({ refusal }) => refusal.reason === 'old log'),
  );
  if (behind !== undefined && behind.candidate !== leader.name) return t.logBehind(leads, behind.candidate);
  if (leaderless === undefined) return t.sentence(leads);
  return t.afterNoLeader(leads, Math.round(leaderless / second));
}

function messageCaption({ messages }: State<'message'>, t: Captions): string {
  if (messages.length === 0) return t.noMessage;
  return t.messages(messages.length, [...new Set(messages.map(({ from }) => from))]);
}
