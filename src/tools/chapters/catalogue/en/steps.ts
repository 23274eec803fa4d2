// The sentences of steps in English.

import { timeText } from '../../../../lab/base/time.ts';
import { count, listOf } from '../../../../lab/base/wording.ts';
import { networkLabels } from '../../../../lab/observe/catalogue/en/network.ts';
import type { RequestTrace, TraceOutcome } from '../../../../lab/observe/view-model/network/network-view.ts';
import { defaultUpdateMonitor } from '../../../../simulation/model/defaults.ts';
import type { UpdateConfig } from '../../../../simulation/model/spec.ts';
import type { EntryEvent, Exclusion, Spread, TaskEvent, TimeoutEvent } from '../../steps/step.ts';

type Names = readonly string[];

/** Tasks of one service and image that have changed in the same way. `nth` is the lowest of theirs. */
export type TaskGroup = TaskEvent & {
  readonly all: readonly TaskEvent[];
  readonly names: Names;
  readonly machines: Names;
};

/** A task, with the number of requests that it has answered. */
type Server = { readonly task: string; readonly machine: string; readonly requests: number };
type Totals = readonly (readonly [outcome: TraceOutcome, requests: number])[];

const requestsText = ({ client, target }: RequestTrace, number: number) =>
  `${number === 1 ? 'A request' : `${number} requests`} from ${client} to ${target}`;

const exclusions: Readonly<Record<Exclusion['reason'], (constraints: Names) => string>> = {
  ready: () => 'not marked as ready',
  down: () => 'marked as down',
  drain: () => 'drained',
  pause: () => 'paused',
  resources: () => 'too few free resources',
  plugins: () => 'a plugin is missing',
  constraints: (constraints) =>
    `the ${verb(constraints, 'constraint', 'constraints')} ${listOf(constraints)} ${be(constraints)} not met`,
  platform: () => 'another platform',
  'host ports': () => 'the host port is in use',
  'max replicas': () => 'the limit of replicas per node is reached',
  volumes: () => 'the cluster volume is not available',
};

const exclusion = ({ reason, constraints }: Exclusion) => exclusions[reason](constraints);

const places = ({ all }: TaskGroup) =>
  listOf([...new Set(all.map(({ task, machine }) => `${task} on ${machine}`))]);

function placement(group: TaskGroup): string {
  const { names, service, machines, rule, spread } = group;
  if (rule === 'global') return `The global service ${service} gets a task on ${listOf(machines, 6)}.`;
  if (rule === 'only node')
    return `The scheduler places ${listOf(names)} on ${listOf(machines)}, the only node that is eligible now.`;
  if (spread !== undefined)
    return `The scheduler places ${places(group)}. It spreads ${service} by ${spread.label}, which now gives ${shares(spread)}.`;
  const preference =
    rule === 'fewest failures'
      ? `avoids nodes on which ${service} has failed repeatedly`
      : `prefers eligible nodes with few tasks of ${service}`;
  return `The scheduler ${preference}, and places ${places(group)}.`;
}

const shares = (spread: Spread) =>
  listOf(
    spread.shares.map(
      ({ value, tasks }) => `${count(tasks, 'task')} to ${value || 'the nodes without that label'}`,
    ),
  );

/** The tasks of a global service have no numbers, so their machines tell them apart. */
function tasksText({ names, machines, rule }: TaskGroup): string {
  const hasPlace = rule === 'global' || machines.length === 1;
  return listOf(names) + (hasPlace ? ` on ${listOf(machines, 6)}` : '');
}

const verb = (names: Names, singular: string, plural: string) => (names.length === 1 ? singular : plural);
const be = (names: Names) => verb(names, 'is', 'are');
const has = (group: TaskGroup) => `${tasksText(group)} ${verb(group.names, 'has', 'have')}`;
const repeats = ({ nth, names }: TaskGroup) =>
  nth > 1 ? ` again (${verb(names, '', 'at least ')}${nth} times by now)` : '';

export const stepTexts = {
  sentences: (sentences: Names, others: number) =>
    [...sentences, ...(others > 0 ? [`(And ${count(others, 'more event')}.)`] : [])].join(' '),
  start: 'This is the swarm at the start.',
  end: 'The run ends here. What if something else had happened?',
  failedEnd: 'The run has failed, and ends here.',
  violated: (property: string) => `The property “${property}” is violated.`,
  result: (hasFailed: boolean, machine = ''): string =>
    hasFailed ? `This command fails${machine && ` on ${machine}`}.` : 'A command prints its result.',
  longNote: 'The run prints this text.',

  power: (machines: Names, isBack: boolean) =>
    `${listOf(machines, 6)} ${isBack ? `${verb(machines, 'has', 'have')} power again` : `${verb(machines, 'loses', 'lose')} power`}.`,
  tasksLost: (tasks: Names, machines: Names) =>
    `The ${verb(tasks, 'task', 'tasks')} ${listOf(tasks)} ${be(tasks)} lost with ${machines.length > 1 ? 'these machines' : listOf(machines)}.`,
  believed: (machines: Names, isDown: boolean) =>
    `The managers mark ${listOf(machines, 6)} as ${isDown ? 'down' : 'ready'}.`,
  likewise: (machines: Names) => `The same goes for ${listOf(machines)}.`,

  timeout: ({ machine, term, isFirst, isRepeated, reachable, managers }: TimeoutEvent, canWin: boolean) =>
    `The random election timeout of ${machine} runs out${isRepeated ? ' again' : isFirst ? ' first' : ''}, so it starts term ${term} as a candidate.${canWin ? '' : ` It cannot win: it reaches only ${reachable} of ${managers} managers, itself included.`}`,
  unconnected: (machines: Names) =>
    `Its ${verb(machines, 'connection', 'connections')} to ${listOf(machines)} ${verb(machines, 'has', 'have')} not recovered yet, so it cannot ask ${verb(machines, 'that manager', 'them')}.`,
  higherTerm: (leader: string, sender: string, term: number, isReply: boolean) =>
    isReply
      ? `${sender} answers a message of ${leader} with term ${term}.`
      : `${leader} gets a message of term ${term} from ${sender}.`,
  asks: (machine: string, term: number) =>
    `${machine} votes for itself in term ${term}, and asks the other managers for their votes.`,
  voted: (voters: Names, candidate: string, term: number) =>
    `${listOf(voters)} ${verb(voters, 'votes', 'vote')} for ${candidate}: ${verb(voters, 'it has', 'they have')} not voted in term ${term} yet, and the candidate's log is not older than ${verb(voters, 'its own', 'theirs')}.`,
  wins: (machine: string, term: number, votes: number, managers: number) =>
    `${machine} wins term ${term}, because it has the votes of a majority: ${votes} of ${managers} managers.`,
  oldLog: 'A candidate with an older log gets no vote.',
  twoLeaders: (machine: string, term: number, rival: string, rivalTerm: number) =>
    `There are two leaders now: ${rival} has not heard of term ${term}, and still leads in term ${rivalTerm}. Only ${machine} has a majority, so only it can commit.`,
  follows: (machines: Names, leader: string, term: number) =>
    `${listOf(machines)} ${verb(machines, 'hears', 'hear')} from ${leader}, and ${verb(machines, 'follows', 'follow')} it in term ${term}.`,

  appended: ({ command, index, machine }: EntryEvent) =>
    `“${command}” becomes entry ${index} of the log, which only the leader ${machine} has so far.`,
  copied: (machines: Names, { index, holders, managers }: EntryEvent, isMajority: boolean) =>
    `A copy reaches ${listOf(machines)}, so entry ${index} is on ${holders} of ${managers} managers: ${isMajority ? 'a majority, but the leader does not know that yet' : 'no majority'}.`,
  committed: ({ index, machine, command, holders, reachable, managers }: EntryEvent) =>
    reachable < managers
      ? `${machine} commits entry ${index}, “${command}”, although it cannot reach ${managers - reachable} of the managers: ${holders} of ${managers} have stored it, and a majority is enough.`
      : `${machine} hears that a majority has stored entry ${index}, and commits it: only now does the command take effect.`,

  excluded: (service: string, reasons: readonly Exclusion[]) =>
    `For ${service}, the scheduler excludes ${reasons.map((each) => `${listOf(each.machines)}: ${exclusion(each)}`).join('; and ')}.`,
  excludedMachines: (service: string, machines: Names) =>
    `For ${service}, the scheduler excludes ${listOf(machines, 8)}.`,
  exclusion,
  updateStarted: (service: string, from: string, to: string) =>
    `The update of ${service} starts${from === to ? '' : `, from ${from} to ${to}`}.`,
  pace: ({ parallelism, delay, order, monitor = defaultUpdateMonitor }: UpdateConfig) =>
    `It replaces ${parallelism > 0 ? `${count(parallelism, 'task')} at a time` : 'all tasks at once'}, ${order}${delay > 0 && parallelism > 0 ? `, with pauses of ${timeText(delay)}` : ''}. Its monitor period is ${timeText(monitor)}.`,
  notReached: (tasks: Names, isRollback: boolean) =>
    `The ${isRollback ? 'rollback' : 'update'} has not reached ${listOf(tasks)} yet.`,
  outage: (service: string, replicas: number | undefined) =>
    `${service} is down: ${replicas === undefined ? 'none of its tasks runs' : `it falls to 0 of ${count(replicas, 'task')}`}.`,
  misplaced: ({ names, machines }: TaskGroup, isOff: boolean) =>
    `${listOf(machines)} ${be(machines)} ${isOff ? 'off' : 'unreachable'}, but not marked as down yet, so ${listOf(names)} cannot start there.`,
  duplicates: (tasks: Names, machines: Names) =>
    `${listOf(tasks)} now ${verb(tasks, 'runs', 'run')} twice: ${listOf(machines)} ${be(machines)} marked as down, but ${verb(machines, 'has', 'have')} not heard of that, and still ${verb(machines, 'runs', 'run')} the old ${verb(tasks, 'task', 'tasks')}.`,
  requestsAnswered: (trace: RequestTrace, number: number, servers: readonly Server[]) => {
    const names = servers.map(
      ({ task, machine, requests }) => `${task} on ${machine}${servers.length > 1 ? ` (${requests})` : ''}`,
    );
    return `${requestsText(trace, number)} ${number === 1 ? 'is' : 'are'} answered${names.length > 0 ? ` by ${listOf(names, 4)}` : ''}.`;
  },
  requestsFail: (trace: RequestTrace, number: number) =>
    `${requestsText(trace, number)} ${number === 1 ? 'fails' : 'fail'}: ${networkLabels.outcome(trace.outcome)}.`,
  load: ({ client, target }: RequestTrace, sent: number, failures: Totals) => {
    const requests = `${sent} requests from ${client} to ${target}`;
    if (failures.length === 0) return `All ${requests} were answered.`;
    return `Of ${requests}, ${listOf(failures.map(([outcome, number]) => `${number} failed (${networkLabels.outcome(outcome)})`))}.`;
  },
  tasks: {
    placed: placement,
    checking: (group: TaskGroup) =>
      `${tasksText(group)} ${verb(group.names, 'waits for its health check', 'wait for their health checks')}, with ${group.image}, and ${verb(group.names, 'does', 'do')} not count as running yet.${group.sharesSlot ? ` The old ${verb(group.names, 'task keeps', 'tasks keep')} running.` : ''}`,
    started: (group: TaskGroup) => {
      const { names, image, replaced, sharesSlot } = group;
      if (replaced === undefined && group.nth > 1)
        return `${verb(names, 'A replacement has', 'Replacements have')} started, with ${image}: ${places(group)}.`;
      if (replaced === undefined) return `${has(group)} started, with ${image}.`;
      return names.length === 1
        ? `${tasksText(group)} now runs ${image}, ${sharesSlot ? 'beside' : 'in place of'} ${replaced}.`
        : `${has(group)} started with ${image}, ${sharesSlot ? 'each while it still ran' : 'in place of'} ${replaced}.`;
    },
    unhealthy: (group: TaskGroup) =>
      `${has(group)} failed the health check of ${group.image} too often, and ${be(group.names)} being stopped.`,
    stopped: (group: TaskGroup) =>
      group.sharesSlot
        ? `The old ${verb(group.names, 'task', 'tasks')} of ${has(group)} stopped, and ${verb(group.names, 'its replacement runs', 'their replacements run')}.`
        : `${has(group)} stopped running ${group.image}.`,
    finished: (group: TaskGroup) => `${has(group)} finished${repeats(group)}.`,
    failed: (group: TaskGroup) =>
      `${has(group)} ${group.isRejected ? 'been rejected' : 'failed'}${repeats(group)}, with ${group.image}: “${group.error}”.`,
  },
};

export type StepTexts = typeof stepTexts;
