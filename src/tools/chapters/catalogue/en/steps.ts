// The sentences of steps in English.

import { count, listOf } from '../../../../lab/base/wording.ts';
import type { EntryEvent, Exclusion, TaskEvent } from '../../steps/step.ts';

type Names = readonly string[];

/** Tasks of one service and image that have changed in the same way. If a slot changes repeatedly, each has changed at least `times` times in the run. */
export type TaskGroup = TaskEvent & {
  readonly all: readonly TaskEvent[];
  readonly names: Names;
  readonly machines: Names;
  readonly times: number;
};

const exclusions: Readonly<Record<Exclusion['reason'], (constraints: Names) => string>> = {
  ready: () => 'not marked as ready',
  down: () => 'marked as down',
  drain: () => 'drained',
  pause: () => 'paused',
  resources: () => 'too few free resources',
  plugins: () => 'a plugin is missing',
  constraints: (constraints) => `the constraint ${constraints.join(' or ')} is not met`,
  platform: () => 'another platform',
  'host ports': () => 'the host port is in use',
  'max replicas': () => 'the limit of replicas per node is reached',
  volumes: () => 'the cluster volume is not available',
};

const rules = {
  spread: () => 'follows the placement preferences',
  'fewest failures': (service: string) => `avoids nodes on which ${service} has failed repeatedly`,
  'fewest tasks': (service: string) => `prefers eligible nodes with few tasks of ${service}`,
};

/** The tasks of a global service have no numbers, so their machines tell them apart. */
function tasksText({ names, machines, rule }: TaskGroup): string {
  const hasPlace = rule === 'global' || machines.length === 1;
  return listOf(names) + (hasPlace ? ` on ${listOf(machines, 6)}` : '');
}

const verb = (names: Names, singular: string, plural: string) => (names.length === 1 ? singular : plural);
const has = (group: TaskGroup) => `${tasksText(group)} ${verb(group.names, 'has', 'have')}`;
const repeats = ({ times }: TaskGroup) => (times > 1 ? ` ${times} times by now` : '');

export const stepTexts = {
  sentences: (sentences: Names, others: number) =>
    [...sentences, ...(others > 0 ? [`(And ${count(others, 'more event')}.)`] : [])].join(' '),
  start: 'This is the swarm at the start.',
  end: 'The run ends here. What if something else had happened?',
  violated: (property: string) => `The property “${property}” is violated.`,
  result: (hasFailed: boolean): string =>
    hasFailed ? 'This command fails.' : 'A command prints its result.',
  longNote: 'The run prints this text.',

  timeout: (machine: string, term: number, isFirst: boolean) =>
    `The random election timeout of ${machine} runs out${isFirst ? ' first' : ''}, so it starts term ${term} as a candidate.`,
  asks: (machine: string, term: number) =>
    `${machine} votes for itself in term ${term}, and asks the other managers for their votes.`,
  timeouts: (machine: string, times: number, term: number) =>
    `The election timeout of ${machine} has run out ${times} more times since the first, and it is now a candidate in term ${term}.`,
  voted: (voters: Names, candidate: string, term: number) =>
    `${listOf(voters)} ${verb(voters, 'votes', 'vote')} for ${candidate}: ${verb(voters, 'it has', 'they have')} not voted in term ${term} yet, and the candidate's log is up to date.`,
  wins: (machine: string, term: number, votes: number, managers: number) =>
    `${machine} wins term ${term}, because it has the votes of a majority: ${votes} of ${managers} managers.`,
  follows: (machines: Names, leader: string, term: number) =>
    `${listOf(machines)} ${verb(machines, 'hears', 'hear')} from ${leader}, and ${verb(machines, 'follows', 'follow')} it in term ${term}.`,

  appended: ({ command, index, machine }: EntryEvent) =>
    `“${command}” becomes entry ${index} of the log, which only the leader ${machine} has so far.`,
  copied: (machines: Names, { index, holders, managers }: EntryEvent, isMajority: boolean) =>
    `A copy reaches ${listOf(machines)}, so entry ${index} is on ${holders} of ${managers} managers: ${isMajority ? 'a majority, but the leader does not know that yet' : 'no majority'}.`,
  committed: ({ index, machine }: EntryEvent) =>
    `${machine} hears that a majority has stored entry ${index}, and commits it: only now does the command take effect.`,

  excluded: (service: string, reasons: readonly Exclusion[], constraints: Names) =>
    `For ${service}, the scheduler excludes ${reasons.map(({ reason, machines }) => `${listOf(machines)}: ${exclusions[reason](constraints)}`).join('; and ')}.`,
  updateStarted: (service: string, from: string, to: string) =>
    `The update of ${service} starts${from === to ? '' : `, from ${from} to ${to}`}.`,
  tasks: {
    placed: ({ all, service, machines, rule }: TaskGroup) =>
      rule === 'global'
        ? `The global service ${service} gets a task on ${listOf(machines, 6)}.`
        : `The scheduler ${rules[rule](service)}, and places ${listOf([...new Set(all.map(({ task, machine }) => `${task} on ${machine}`))])}.`,
    started: (group: TaskGroup) =>
      group.replaced === undefined
        ? `${has(group)} started${repeats(group)}, with ${group.image}.`
        : `${tasksText(group)} ${verb(group.names, 'now runs', 'have started with')} ${group.image}, ${group.sharesSlot ? 'beside' : 'in place of'} ${group.replaced}.`,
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
