// Selects the fact that the headline above the diagram reports: the first one that is true, in a fixed order
// with the most serious first. headline-text.ts turns it into text. A machine's `truth` is its real
// state, which the managers may not know yet. A service's `shortage` says why some of its tasks do not run.

import {
  type DataLackView,
  hasQuorum,
  isRunning,
  type MachineViewModel,
  type OutageView,
  outagesOf,
  type ServiceViewModel,
  type Share,
  type Shortage,
  type SplitVote,
  type SwarmView,
  swarmsOf,
  totalTasks,
  type ViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import type { Marks, TimelineEvent } from '../../protocol.ts';
import { lastAction } from '../state/last-change.ts';
import { second } from '../timeline/format-time.ts';

/** A manager has discarded Raft log entries that conflict with the leader's log. */
export type Discard = Extract<TimelineEvent, { readonly what: 'discarded' }>;

/** How long the headline reports discarded log entries. */
const discardShown = 15 * second;

interface Count {
  readonly running: number;
  readonly wanted: number;
}

/** The nodes of a swarm. */
export interface Members {
  /** The number of machines without an outage, and how many of those are managers. */
  readonly machines: number;
  readonly managers: number;
  readonly outages: readonly OutageView[];
  /** The hostnames of node records that belong to no machine any more. */
  readonly oldNodes: readonly string[];
}

export type Headline =
  /** Slots run without their data. `rest` is the headline that the swarm would have otherwise. */
  | {
      readonly what: 'without data';
      readonly lacks: readonly [DataLackView, ...DataLackView[]];
      readonly rest: Headline;
    }
  /** All tasks run, and the last change has brought a slot back to its data. */
  | ({ readonly what: 'data back'; readonly slot: string; readonly machine: string } & Members)
  | { readonly what: 'no swarm'; readonly machines: number }
  /** Machines are still in a swarm, but all its managers have left or are locked. */
  | { readonly what: 'no manager' }
  | { readonly what: 'swarms'; readonly count: number; readonly withoutQuorum: number }
  | ({ readonly what: 'no quorum'; readonly reachable: number; readonly needed: number } & Count)
  /** `machine` is a candidate that asks for votes. `silent`: how long there has been no leader. */
  | { readonly what: 'asks'; readonly machine: string; readonly silent: number | undefined }
  | { readonly what: 'no leader'; readonly silent: number | undefined }
  | ({ readonly what: 'split' } & SplitVote)
  | Discard
  /** The machine has won the election, and leads once an entry of its term is committed. */
  | { readonly what: 'elected'; readonly machine: string }
  /** A new leader is elected, and the `old` leader, which is cut off, has not noticed. */
  | { readonly what: 'two leaders'; readonly machine: string; readonly old: string }
  /** The leader cannot act, and the other managers have not replaced it yet. */
  | { readonly what: 'leader lost'; readonly outage: OutageView }
  | ({
      readonly what: 'paused';
      readonly service: string;
      readonly isRollback: boolean;
      readonly shortage: Shortage | undefined;
    } & Count)
  /** Services without any healthy container. `shortage` says why the first of them lacks tasks. */
  | ({ readonly what: 'down'; readonly services: readonly string[]; readonly shortage: Shortage } & Count)
  /** Cut-off machines still run tasks that the managers have given up. `twice`: slots that run twice. */
  | ({
      readonly what: 'given up';
      readonly twice: readonly string[];
      readonly machines: readonly string[];
    } & Count)
  | ({
      readonly what: 'updating';
      readonly service: string;
      readonly isRollback: boolean;
      readonly updated: number;
    } & Count)
  | ({ readonly what: 'missing'; readonly shortage: Shortage } & Count)
  | ({ readonly what: 'well'; readonly tasks: number } & Members)
  /** There are only jobs. */
  | ({ readonly what: 'jobs'; readonly jobs: readonly string[]; readonly completed: Share } & Members)
  /** No task should run, and `outside` machines are in no swarm. */
  | ({ readonly what: 'outside'; readonly members: number; readonly outside: number } & Members)
  /** No task should run. `isIdle` is true if no task is still running either. */
  | ({ readonly what: 'empty'; readonly isIdle: boolean } & Members);

export function headlineOf(
  picture: Omit<ViewModel, 'machines'>,
  machines: readonly MachineViewModel[],
  marks: Pick<Marks, 'terms' | 'timelineEvents'>,
  now: number,
): Headline {
  const rest = swarmHeadline(picture, machines, marks, now);
  const [lack, ...otherLacks] = picture.dataLacks ?? [];
  if (lack !== undefined) return { what: 'without data', lacks: [lack, ...otherLacks], rest };
  if (rest.what !== 'well') return rest;
  const back = recentReturn(marks.timelineEvents, now);
  return back === undefined ? rest : { ...rest, what: 'data back', slot: back.slot, machine: back.machine };
}

/** The last return of a slot to its data, unless anything but the end of an update has happened since. */
function recentReturn(
  events: readonly TimelineEvent[],
  now: number,
): Extract<TimelineEvent, { readonly what: 'data-back' }> | undefined {
  const index = events.findLastIndex(({ what, at }) => what === 'data-back' && at <= now);
  const back = events[index];
  if (back?.what !== 'data-back') return undefined;
  const later = events.slice(index).filter(({ what }) => what !== 'update-ended');
  return lastAction(later, now) === undefined ? back : undefined;
}

/** The most serious fact about the managers, the tasks and the nodes. */
function swarmHeadline(
  picture: Omit<ViewModel, 'machines'>,
  machines: readonly MachineViewModel[],
  marks: Pick<Marks, 'terms' | 'timelineEvents'>,
  now: number,
): Headline {
  const swarms = swarmsOf(picture);
  if (swarms.length === 0) {
    return machines.some(({ role }) => role !== 'none')
      ? { what: 'no manager' }
      : { what: 'no swarm', machines: machines.length };
  }
  if (swarms.length > 1) {
    return {
      what: 'swarms',
      count: swarms.length,
      withoutQuorum: swarms.filter((each) => !hasQuorum(each)).length,
    };
  }
  const count = totalTasks(picture);
  if (!hasQuorum(picture)) return { what: 'no quorum', ...picture.quorum, ...count };
  const members = machines.filter(({ swarm }) => swarm !== undefined);
  const trouble =
    leaderHeadline(picture, members, timeWithoutLeader(marks, now)) ??
    serviceHeadline(picture, members, count) ??
    recentDiscard(marks.timelineEvents, now, discardShown);
  if (trouble !== undefined) return trouble;
  const nodes = membersOf(picture, members);
  if (count.wanted > 0) return { what: 'well', tasks: count.wanted, ...nodes };
  const jobs = picture.services.filter(({ completed }) => completed !== undefined);
  if (jobs.length > 0) {
    const sum = (i: 0 | 1) => jobs.reduce((total, { completed }) => total + (completed?.[i] ?? 0), 0);
    return { what: 'jobs', jobs: jobs.map(({ name }) => name), completed: [sum(0), sum(1)], ...nodes };
  }
  const outside = machines.filter(({ role }) => role === 'none').length;
  if (outside > 0) return { what: 'outside', members: members.length, outside, ...nodes };
  const isIdle = !machines.some(({ tasks }) => tasks.some((task) => isRunning(task) || task.health));
  return { what: 'empty', isIdle, ...nodes };
}

/** The last event in which a manager discarded log entries, if it is within `period` before `now`. */
export function recentDiscard(
  events: readonly TimelineEvent[],
  now: number,
  period: number,
): Discard | undefined {
  const last = events.findLast((event): event is Discard => event.what === 'discarded' && event.at <= now);
  return last !== undefined && now - last.at < period ? last : undefined;
}

function membersOf({ oldNodes = [] }: SwarmView, machines: readonly MachineViewModel[]): Members {
  const outages = outagesOf(machines);
  const lost = new Set(outages.flatMap((outage) => outage.machines));
  const up = machines.filter(({ name }) => !lost.has(name));
  return {
    machines: up.length,
    managers: up.filter(({ role }) => role === 'manager').length,
    outages,
    oldNodes: [...new Set(oldNodes.map(({ name }) => name))],
  };
}

/** Reports a problem with the leader of a swarm that has a quorum. @param silent how long there has been no leader */
function leaderHeadline(
  { leader, isLeaderStranded, managers, split }: SwarmView,
  machines: readonly MachineViewModel[],
  silent: number | undefined,
): Headline | undefined {
  const lost = machines.filter(({ truth }) => truth !== 'on');
  const workingManagers = managers.filter(({ name }) => !lost.some((machine) => machine.name === name));
  if (leader !== undefined && workingManagers.some(({ name }) => name === leader)) {
    // A closed port cuts the leader off from Raft, although its machine is still connected.
    if (isLeaderStranded) return { what: 'leader lost', outage: { state: 'cut', machines: [leader] } };
    const old = strandedLeader(managers, machines);
    return old === undefined ? undefined : { what: 'two leaders', machine: leader, old };
  }
  const winner = workingManagers.find(({ state }) => state === 'leads');
  if (winner !== undefined) return { what: 'elected', machine: winner.name };
  if (split !== undefined) return { what: 'split', ...split };
  const leaders = managers.filter(({ state }) => state === 'leads').map(({ name }) => name);
  const [outage] = outagesOf(lost.filter(({ name }) => leaders.includes(name)));
  if (outage !== undefined) return { what: 'leader lost', outage };
  const candidate = workingManagers.find(({ state }) => state === 'asks');
  return candidate === undefined
    ? { what: 'no leader', silent }
    : { what: 'asks', machine: candidate.name, silent };
}

function serviceHeadline(
  picture: SwarmView,
  machines: readonly MachineViewModel[],
  count: Count,
): Headline | undefined {
  const services = picture.services.filter(({ completed }) => completed === undefined);
  const updateFacts = ({ name, update, running, wanted }: ServiceViewModel) => ({
    service: name,
    isRollback: update?.startsWith('rollback') === true,
    running,
    wanted,
  });
  const paused = services.find(({ update }) => update === 'paused' || update === 'rollback_paused');
  if (paused !== undefined) return { what: 'paused', ...updateFacts(paused), shortage: paused.shortage };
  const troubled = services.filter(({ shortage }) => shortage !== undefined && !isStarting(shortage));
  const down = troubled.filter(({ running }) => running === 0);
  const cause = down[0]?.shortage;
  if (cause !== undefined)
    return { what: 'down', services: down.map(({ name }) => name), shortage: cause, ...count };
  const withGivenUpTasks = machines.filter((machine) => givenUpOn(machine).length > 0);
  if (withGivenUpTasks.length > 0) {
    // Counted by machine, because the service of such a task may have been removed.
    const running = machines.flatMap(({ tasks }) => tasks).filter(isRunning).length;
    const names = withGivenUpTasks.map(({ name }) => name);
    return {
      what: 'given up',
      twice: runningTwice(machines),
      machines: names,
      running,
      wanted: count.wanted,
    };
  }
  const updating = services.find(({ updated }) => updated !== undefined);
  if (updating !== undefined && troubled.length === 0)
    return { what: 'updating', ...updateFacts(updating), updated: updating.updated ?? 0 };
  const shortage = mainShortage(troubled.length > 0 ? troubled : services);
  return shortage && { what: 'missing', shortage, ...count };
}

function isStarting({ why }: Shortage): boolean {
  return why === 'starting' || why === 'checking';
}

/** One shortage that sums up the pending tasks of all services, or else the first shortage. */
function mainShortage(services: readonly ServiceViewModel[]): Shortage | undefined {
  const shortages = services.flatMap(({ shortage }) => shortage ?? []);
  const tasks = shortages.reduce((sum, each) => sum + (each.why === 'pending' ? each.tasks : 0), 0);
  return tasks > 0 ? { why: 'pending', tasks } : shortages[0];
}

function timeWithoutLeader({ terms }: Pick<Marks, 'terms'>, now: number): number | undefined {
  const last = terms.findLast(({ from }) => from <= now);
  return last?.to === undefined || last.to > now ? undefined : now - last.to;
}

/** The tasks that still run on a machine that cannot be told to stop them. */
function givenUpOn({ truth, tasks }: MachineViewModel): MachineViewModel['tasks'] {
  return truth === 'cut' ? tasks.filter(({ state, wanted }) => state === 'running' && wanted === 'stop') : [];
}

function runningTwice(machines: readonly MachineViewModel[]): readonly string[] {
  const elsewhere = new Set(
    machines
      .filter(({ truth }) => truth === 'on')
      .flatMap(({ tasks }) => tasks.filter(({ state }) => state === 'running').map(({ name }) => name)),
  );
  const names = machines.flatMap(givenUpOn).map(({ name }) => name);
  // The tasks of a global service have no slot number, and are not replaced on other machines.
  return [...new Set(names.filter((name) => /\.\d+$/.test(name) && elsewhere.has(name)))].sort();
}

/** A manager that is cut off from the quorum, and still believes that it leads. */
export function strandedLeader(
  managers: SwarmView['managers'],
  machines: readonly MachineViewModel[],
): string | undefined {
  return managers.find(
    ({ name, state }) =>
      state === 'leads' && machines.some((each) => each.name === name && each.truth === 'cut'),
  )?.name;
}
