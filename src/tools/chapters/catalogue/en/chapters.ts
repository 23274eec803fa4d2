// The generated texts of chapters in English.

import { count, listOf } from '../../../../lab/base/wording.ts';
import { eventSentence } from '../../../../lab/observe/catalogue/en/timeline.ts';
import type { BalancerViewModel } from '../../../../lab/observe/view-model/view-model.ts';
import type { TaskEntry } from '../../entries.ts';

const changes: Readonly<Record<TaskEntry['change'], string>> = {
  starts: 'Started',
  healthy: 'Healthy',
  unhealthy: 'Unhealthy',
  stops: 'Stopped',
  finishes: 'Finished',
  fails: 'Reported as failed',
  rejected: 'Rejected',
};

export const chapterTexts = {
  /** The author's text in this language, if that is not the original. */
  translated: (_: { readonly zh?: string | undefined }): string | undefined => undefined,
  legend: "Times count from a chapter's start. Its table shows its end, with an [image] for each container.",
  startingPoint: 'The starting point',
  pressEnter: 'Press Enter to continue.',
  tourPassed: (checks: number, seconds: number) =>
    `The tour passed: ${checks} checks held in ${seconds} s of simulated time. Try next:`,
  nextSteps: {
    play: 'watch this tour in your browser, and take over',
    learn: 'take the course',
    run: 'read another scenario, a chapter at a time',
  },
  headings: { timeline: 'Timeline', chapters: 'Chapters', caveats: 'Caveats' },

  event: eventSentence,
  repeated: (machine: string, times: number) => `${machine} (${times} times)`,
  tasks: (
    { change, error }: TaskEntry,
    tasks: readonly (readonly [task: string, machines: readonly string[]])[],
    seconds: number,
  ) => {
    const places = tasks.map(([task, machines]) => `${task} on ${listOf(machines)}`);
    // A list of machines within a list of tasks needs another separator.
    const list = tasks.some(([, { length }]) => length > 1)
      ? [...places.slice(0, 3), ...(places.length > 3 ? [count(places.length - 3, 'more task')] : [])].join(
          '; ',
        )
      : listOf(places, 3);
    return `${changes[change]}${seconds > 0 ? ` within ${seconds} s` : ''}: ${list}${error && ` (${error})`}.`;
  },
  commandFails: (line: string | undefined, output: string) =>
    `${line === undefined ? 'The command' : `"${line}"`} fails${output ? `: ${output}` : '.'}`,
  commandEnds: (line: string) => `"${line}" ends:`,
  ends: 'The chapter ends.',
  checksHeld: (checks: number) => `${count(checks, 'check')} held`,
  omitted: (lines: number) => `... ${count(lines, 'more line')}`,

  slots: (service: string, fewest: number, most: number) =>
    `The slots of ${service} over time, with ${fewest === most ? '' : `${fewest} to `}${count(most, 'task')} running:`,
  someSlots: (service: string, shown: number, all: number) =>
    `${shown} of the ${all} slots of ${service} over time:`,
  cells: {
    waiting: 'still runs, being replaced',
    both: 'both run',
    none: 'none runs',
    failed: 'fails',
  },
  spec: (image: string, number: number) => `${image} (spec ${number})`,
  rollbackStarts: 'rollback starts',
  pauses: 'paused',

  rows: {
    swarm: 'swarm',
    side: 'side',
    role: 'role',
    term: 'term',
    votes: 'votes',
    machine: 'machine',
    listed: 'listed as',
    closed: 'closed',
    memory: 'memory used',
    labels: 'labels',
    reserved: 'reserved',
    volumes: 'volumes',
    log: 'log',
  },
  roles: {
    leads: 'leader',
    follows: 'follower',
    asks: 'candidate',
    off: 'off',
    stopped: 'stopped',
    locked: 'locked',
    left: 'has left',
  },
  truths: { off: 'no power', stopped: 'Docker off', frozen: 'frozen', locked: 'locked', cut: 'cut off' },
  votes: (got: number, needed: number) => `${got}, needs ${needed}`,
  notJoined: 'in no swarm',
  notRunning: 'not running',
  excluded: 'excluded',
  empty: 'empty',
  logLegend: 'Each log index shows the term of its entry: [2] if known to be committed, else (2).',
  notDrawn: (machines: number, services: number) =>
    `Not drawn: ${listOf([machines > 0 ? count(machines, 'machine') : [], services > 0 ? count(services, 'service') : []].flat())}.`,
  partition: (side: string | undefined) =>
    `Partition: no message passes between the sides. ${side === undefined ? 'No side' : `Side ${side}`} has the quorum.`,
  quorum: (connected: number, needed: number) =>
    `${connected < needed ? 'No quorum' : 'Quorum'}: ${count(connected, 'manager')} up and connected, ${needed} needed.`,
  oldNodes: (nodes: readonly string[]) => `Still listed, without a machine: ${listOf(nodes)}.`,
  cutFrom: (machine: string, others: readonly string[]) => `${machine} cannot reach ${listOf(others)}.`,
  balancer: ({ name, backends }: BalancerViewModel) =>
    `The load balancer ${name} sees ${backends.map(({ machine, isUp }) => `${machine} ${isUp ? 'up' : 'down'}`).join(', ')}.`,
  constraints: (service: string, constraints: readonly string[]) =>
    `${service}: the excluded nodes do not meet ${constraints.join(' and ')}.`,
  pending: (service: string, tasks: number, reason: string) =>
    `${service}: ${count(tasks, 'task')} pending: ${reason}.`,
  believed: (service: string, replicas: string) => `${service}: the managers' records say ${replicas}.`,
  updateState: (service: string, state: string) => `${service}: the update status is "${state}".`,
};

export type ChapterTexts = typeof chapterTexts;
