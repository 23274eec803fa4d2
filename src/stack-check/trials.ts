// What happens to swarms, as lines that somebody types: the cheapest and likeliest first.

import { quoted } from '../base/shell-words.ts';
import type { PlanLine } from '../session/plan/plan.ts';
import { imageLine } from './deploy-lines.ts';
import { type ImageNature, untagged } from './images.ts';
import type { TryGroup } from './result.ts';
import type { Member } from './services.ts';

export interface Try {
  /** `worker3 is drained, as for a reboot`: what people say of it. */
  readonly name: string;
  readonly group: TryGroup;
  /** Each is typed when the swarm has come to rest after the one before. */
  readonly steps: readonly (readonly TypedLine[])[];
  /** Machines that something is done to. */
  readonly touched: readonly string[];
}

/** A line, so many seconds after its step has begun. */
export interface TypedLine extends Pick<PlanLine, 'on' | 'type'> {
  readonly after?: number;
}

export interface Scene {
  readonly machines: readonly string[];
  /** Those of them that are managers. */
  readonly managers: readonly string[];
  readonly leader: string;
  readonly members: readonly Member[];
}

export function triesOf(scene: Scene): readonly Try[] {
  const { machines } = scene;
  if (machines.length === 1) return [newImage(scene), badImage(scene), powerCut(scene)];
  return [
    newImage(scene),
    badImage(scene),
    ...machines.map((machine) => drained(machine, scene)),
    ...machines.map((machine) => lost(machine, scene)),
    leaderLost(scene),
    powerCut(scene),
  ];
}

/** Another tag of the same repository. */
export function retagged(image: string, tag: string): string {
  return `${untagged(image)}:${tag}`;
}

/** The lines of an update to an image that is like the one before, or to one that never answers and ends soon. */
export function updateLines(members: readonly Member[], tag: 'next' | 'bad'): readonly TypedLine[] {
  const lineOf = (image: string, nature: ImageNature): string =>
    tag === 'next'
      ? imageLine(image, nature)
      : imageLine(image, { ...nature, answersAfter: '1h' }, ` --exit 1 --after ${badLife}`);
  const images = members.map((member) => ({ member, image: retagged(member.image, tag) }));
  return [
    ...new Set(images.map(({ member, image }) => lineOf(image, member.nature))),
    ...images.map(
      ({ member, image }) => `docker service update -d --image ${quoted(image)} ${member.fullName}`,
    ),
  ].map((type) => ({ type }));
}

/** Jobs are not updated while they run. */
function updated({ members }: Scene): readonly Member[] {
  return members.filter(({ spec: { mode } }) => mode.kind === 'replicated' || mode.kind === 'global');
}

function newImage(scene: Scene): Try {
  return {
    name: 'it gets a new image',
    group: 'new image',
    steps: [updateLines(updated(scene), 'next')],
    touched: [],
  };
}

/** How long a bad image lives: long enough to look well at first. */
export const badLife = '4s';

function badImage(scene: Scene): Try {
  return {
    name: `it gets a bad image, whose program ends after ${badLife}`,
    group: 'bad image',
    steps: [updateLines(updated(scene), 'bad')],
    touched: [],
  };
}

/** Somebody types at a machine that nothing happens to. */
function elsewhere(machine: string, { managers }: Scene): Pick<TypedLine, 'on'> {
  const on = managers.find((name) => name !== machine);
  return on === undefined ? {} : { on };
}

function drained(machine: string, scene: Scene): Try {
  return {
    name: `${machine} is drained, as for a reboot`,
    group: 'machine drained',
    steps: rebootOf(machine, scene),
    touched: [machine],
  };
}

function rebootOf(machine: string, scene: Scene): Try['steps'] {
  return ['drain', 'active'].map((availability) => [
    {
      ...elsewhere(machine, scene),
      type: `docker node update --availability ${availability} ${machine}`,
    },
  ]);
}

/** What operators do every month: nothing moves back by itself. */
export function rebooted(scene: Scene): Try {
  return {
    name: 'every machine is rebooted in turn',
    group: 'rebooted',
    steps: scene.machines.flatMap((machine) => rebootOf(machine, scene)),
    touched: [],
  };
}

export function lostAfterwards(machine: string, scene: Scene): Try {
  return {
    ...lost(machine, scene),
    name: `every machine has been rebooted in turn, and ${machine} is lost`,
    group: 'rebooted',
  };
}

function lost(machine: string, scene: Scene): Try {
  return {
    name: `${machine} is lost`,
    group: 'machine lost',
    steps: [[{ ...elsewhere(machine, scene), type: `lab crash ${machine}` }]],
    touched: [machine],
  };
}

function leaderLost(scene: Scene): Try {
  const { leader } = scene;
  const on = elsewhere(leader, scene);
  return {
    name: `the leader is lost 5 s after it gets a new image`,
    group: 'leader lost during an update',
    steps: [
      [
        ...updateLines(updated(scene), 'next').map((line) => ({ ...line, ...on })),
        { ...on, type: `lab crash ${leader}`, after: 5 },
      ],
    ],
    touched: [leader],
  };
}

/** The first machine has booted so long after the power is back, and the last: seconds. */
const boots = { first: 30, last: 90 };

/** Whoever needs a database may be up before it. */
function powerCut({ machines, members }: Scene): Try {
  const needing = members.filter(({ needs }) => needs.length > 0);
  const needs = needing.map(({ image, nature, needs }) =>
    imageLine(image, nature, needs.map((name) => ` --needs ${name}`).join('')),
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
