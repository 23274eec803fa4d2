// The built-in trials: common failures as command lines, the cheapest and likeliest first.

import { quoted } from '../base/shell-words.ts';
import type { PlanLine } from '../session/plan/plan.ts';
import { imageLine } from './deploy-lines.ts';
import { type ImageProfile, untagged } from './images.ts';
import type { TrialGroup } from './result.ts';
import type { StackService } from './services.ts';

export interface Trial {
  /** The description in the report, such as `worker3 is drained, as for a reboot`. */
  readonly name: string;
  readonly group: TrialGroup;
  /** Each step starts when the swarm has settled after the previous one. */
  readonly steps: readonly (readonly TrialCommand[])[];
  /** The machines that the trial affects. */
  readonly touched: readonly string[];
}

/** A command line, which runs `after` seconds from the start of its step. */
export interface TrialCommand extends Pick<PlanLine, 'on' | 'type'> {
  readonly after?: number;
}

export interface Topology {
  readonly machines: readonly string[];
  /** The machines that are managers. */
  readonly managers: readonly string[];
  readonly leader: string;
  readonly services: readonly StackService[];
}

export function trialsOf(topology: Topology): readonly Trial[] {
  const { machines } = topology;
  if (machines.length === 1) return [newImage(topology), badImage(topology), powerCut(topology)];
  return [
    newImage(topology),
    badImage(topology),
    ...machines.map((machine) => drained(machine, topology)),
    ...machines.map((machine) => lost(machine, topology)),
    leaderLost(topology),
    powerCut(topology),
  ];
}

/** Another tag of the same repository. */
export function retagged(image: string, tag: string): string {
  return `${untagged(image)}:${tag}`;
}

/** The commands of an update. `next` behaves like the current image; `bad` never responds and exits soon. */
export function updateLines(services: readonly StackService[], tag: 'next' | 'bad'): readonly TrialCommand[] {
  const lineOf = (image: string, profile: ImageProfile): string =>
    tag === 'next'
      ? imageLine(image, profile)
      : imageLine(image, { ...profile, respondsAfter: '1h' }, ` --exit 1 --after ${badImageLifetime}`);
  const images = services.map((service) => ({ service, image: retagged(service.image, tag) }));
  return [
    ...new Set(images.map(({ service, image }) => lineOf(image, service.profile))),
    ...images.map(
      ({ service, image }) => `docker service update -d --image ${quoted(image)} ${service.fullName}`,
    ),
  ].map((type) => ({ type }));
}

/** Jobs are not updated while they run. */
function updated({ services }: Topology): readonly StackService[] {
  return services.filter(({ spec: { mode } }) => mode.kind === 'replicated' || mode.kind === 'global');
}

function newImage(topology: Topology): Trial {
  return {
    name: 'it gets a new image',
    group: 'new image',
    steps: [updateLines(updated(topology), 'next')],
    touched: [],
  };
}

/** How long a bad image runs: long enough to look healthy at first. */
export const badImageLifetime = '4s';

function badImage(topology: Topology): Trial {
  return {
    name: `it gets a bad image, whose program ends after ${badImageLifetime}`,
    group: 'bad image',
    steps: [updateLines(updated(topology), 'bad')],
    touched: [],
  };
}

/** Commands run on a manager that the trial does not affect. */
function elsewhere(machine: string, { managers }: Topology): Pick<TrialCommand, 'on'> {
  const on = managers.find((name) => name !== machine);
  return on === undefined ? {} : { on };
}

function drained(machine: string, topology: Topology): Trial {
  return {
    name: `${machine} is drained, as for a reboot`,
    group: 'machine drained',
    steps: rebootOf(machine, topology),
    touched: [machine],
  };
}

function rebootOf(machine: string, topology: Topology): Trial['steps'] {
  return ['drain', 'active'].map((availability) => [
    {
      ...elsewhere(machine, topology),
      type: `docker node update --availability ${availability} ${machine}`,
    },
  ]);
}

/** Rolling maintenance. Swarm does not move tasks back afterwards. */
export function rebooted(topology: Topology): Trial {
  return {
    name: 'every machine is rebooted in turn',
    group: 'rebooted',
    steps: topology.machines.flatMap((machine) => rebootOf(machine, topology)),
    touched: [],
  };
}

export function lostAfterwards(machine: string, topology: Topology): Trial {
  return {
    ...lost(machine, topology),
    name: `every machine has been rebooted in turn, and ${machine} is lost`,
    group: 'rebooted',
  };
}

function lost(machine: string, topology: Topology): Trial {
  return {
    name: `${machine} is lost`,
    group: 'machine lost',
    steps: [[{ ...elsewhere(machine, topology), type: `lab crash ${machine}` }]],
    touched: [machine],
  };
}

function leaderLost(topology: Topology): Trial {
  const { leader } = topology;
  const on = elsewhere(leader, topology);
  return {
    name: `the leader is lost 5 s after it gets a new image`,
    group: 'leader lost during an update',
    steps: [
      [
        ...updateLines(updated(topology), 'next').map((line) => ({ ...line, ...on })),
        { ...on, type: `lab crash ${leader}`, after: 5 },
      ],
    ],
    touched: [leader],
  };
}

/** When the first and the last machine have booted, in seconds after the power cut. */
const boots = { first: 30, last: 90 };

/** A service may start before the database that it needs. */
function powerCut({ machines, services }: Topology): Trial {
  const needing = services.filter(({ needs }) => needs.length > 0);
  const needs = needing.map(({ image, profile, needs }) =>
    imageLine(image, profile, needs.map((name) => ` --needs ${name}`).join('')),
  );
  const gap = (boots.last - boots.first) / Math.max(1, machines.length - 1);
  return {
    name: `the power of all machines is cut, and they boot within ${boots.last} s`,
    group: 'power cut',
    steps: [
      [
        ...[...new Set(needs)].map((type) => ({ type })),
        { type: `lab crash ${machines.join(' ')}` },
        ...machines.map((machine, i) => ({
          type: `lab restart ${machine}`,
          after: Math.round(boots.first + i * gap),
        })),
      ],
    ],
    touched: machines,
  };
}
