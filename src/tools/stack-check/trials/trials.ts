// Defines the built-in trials of the stack check, the cheapest and likeliest first. A trial is one common
// failure or operation, such as a crash or an update, that runs on a copy of the deployed swarm.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { PlanLine } from '../../../lab/session/plan/plan.ts';
import { raceLine } from '../../../lab/session/races.ts';
import { programLine } from '../../../lab/setup/program.ts';
import { second } from '../../../simulation/model/duration.ts';
import { tagOf, untagged } from '../../../simulation/model/images/image.ts';
import type { ImageProfile } from '../../../simulation/model/images/image-profile.ts';
import type { RaceName } from '../../../simulation/model/races.ts';
import { pushLine } from '../../project/deploy/lines.ts';
import type { ProjectAddress } from '../../project/routes/addresses.ts';
import { dataLockOf, programOf } from '../../project/services/behaviour.ts';
import type { StackService } from '../../project/services/services.ts';
import { inEnglish, type Message, msg } from '../catalogue/message.ts';
import type { TrialGroup } from '../result.ts';

export interface Trial {
  /** The description in the report, such as `worker3 is drained`. */
  readonly name: string;
  readonly message: Message;
  readonly group: TrialGroup;
  /** Each step starts when the swarm has settled after the previous one. */
  readonly steps: readonly (readonly TrialAction[])[];
  /** The machines that the trial affects. */
  readonly touched: readonly string[];
  /** The manager that takes over before the trial begins. Default: the leader stays. */
  readonly leader?: string;
  /** Steps that move tasks before the trial. Such a trial only supplies the outage times of addresses. */
  readonly arrangement?: Trial['steps'];
  /** Set if the trial is not judged, and the later trials start from its end. */
  readonly isPreparation?: true;
  /** Only the services that answer addresses are updated, and only those addresses are judged. */
  readonly isRelease?: true;
  /** Set if a trial is repeated with the harmful side of a race. If the repeat has no verdict, the first trial counts. */
  readonly isRepeat?: true;
  /** The names of the services that are judged. Default: all. */
  readonly judges?: readonly string[];
}

/**
 * A command line, or faults such as `crash worker1`. It runs `after` seconds from the start of its step.
 */
export type TrialAction = (Pick<PlanLine, 'on' | 'type'> | { readonly faults: string }) & {
  readonly after?: number;
  /** The full name of the service that the command updates. */
  readonly updates?: string;
};

export interface Topology {
  readonly machines: readonly string[];
  /** The machines that are managers. */
  readonly managers: readonly string[];
  readonly leader: string;
  readonly services: readonly StackService[];
}

export function named(message: Message): Pick<Trial, 'name' | 'message'> {
  return { name: inEnglish(message), message };
}

/** The deployed swarm without a failure. */
export const deployTrial: Trial = {
  ...named(msg('deployed')),
  group: 'deploy',
  steps: [[]],
  touched: [],
};

export function trialsOf(topology: Topology): readonly Trial[] {
  const { machines } = topology;
  if (machines.length === 1)
    return [newImage(topology), badImage(topology), ...engineRestarts(topology), powerCut(topology)];
  return [
    newImage(topology),
    badImage(topology),
    ...machines.map((machine) => drained(machine, topology)),
    ...machines.map((machine) => lost(machine)),
    leaderLost(topology),
    ...engineRestarts(topology),
    powerCut(topology),
  ];
}

/** How long a bad image runs: long enough to look healthy at first. */
export const badImageLifetime = '4s';

/** An image whose program never responds, and exits soon. */
function badImageLine(image: string, { stopsIn, hasHealthCheck }: ImageProfile): string {
  const health = hasHealthCheck ? ' --unhealthy' : '';
  return `lab image ${quoted(image)} --listens-after 1h --stop ${stopsIn} --exit 1 --after ${badImageLifetime}${health}`;
}

/** The tag suffix of the bad image, which never responds and exits soon. */
export const badTag = 'swarmlab-bad';
/** The tag suffix of the good image, which behaves like the current one. */
const goodTag = 'swarmlab-next';

/** The tag starts with the current one, which selects the variant of a well-known image. */
function nextImage(image: string, suffix: string): string {
  return `${untagged(image)}:${(tagOf(image) || 'latest').slice(0, 100)}-${suffix}`;
}

/** The commands that update all services to another tag, as a deployment with new images does. */
function updateLines(services: readonly StackService[], tag: string): readonly TrialAction[] {
  const lineOf = tag === badTag ? badImageLine : pushLine;
  const images = services.map((service) => ({ service, image: nextImage(service.image, tag) }));
  // Do not describe the good image of a program that locks its data. A stand-in would ignore the old container's lock.
  const described = images.filter(({ service }) => tag === badTag || dataLockOf(service) === undefined);
  const pushes = new Set(described.map(({ service, image }) => lineOf(image, service.profile)));
  return [
    ...Array.from(pushes, (type) => ({ type })),
    ...images.map(({ service: { fullName }, image }) => ({
      type: `docker service update -d --image ${quoted(image)} ${fullName}`,
      updates: fullName,
    })),
  ];
}

function newImage(topology: Topology): Trial {
  return {
    ...named(msg('newImage')),
    group: 'new image',
    steps: [updateLines(topology.services, goodTag)],
    touched: [],
  };
}

/**
 * A release is an ordinary deploy, which leaves the proxies and databases alone. Trials begin just after a
 * proxy has polled the swarm for tasks. Its next poll may come at a lucky moment, so the release is also
 * tried halfway between two polls.
 */
export function releases({ services }: Topology, addresses: readonly ProjectAddress[]): readonly Trial[] {
  const answering = services.filter(
    ({ name, routing, profile }) =>
      addresses.some(({ service }) => service === name) &&
      !profile.isDatabase &&
      !routing?.sites.some(({ service }) => service !== name),
  );
  const halfway = answering.map(({ routing }) =>
    Math.floor((routing?.link?.labels?.interval ?? 0) / 2 / second),
  );
  return [...new Set(answering.length === 0 ? [] : [0, ...halfway])].map((after) => ({
    ...named(msg('release', after !== 0)),
    group: 'new image',
    isRelease: true,
    steps: [updateLines(answering, goodTag).map((line) => ({ ...line, after }))],
    touched: [],
  }));
}

function badImage(topology: Topology): Trial {
  return {
    ...named(msg('badImage', badImageLifetime)),
    group: 'bad image',
    steps: [updateLines(topology.services, badTag)],
    touched: [],
  };
}

export function onHarmfulSide(trial: Trial, name: RaceName): Trial {
  const [first = [], ...later] = trial.steps;
  return {
    ...trial,
    ...named(msg('onHarmfulSide', trial.message, name)),
    isRepeat: true,
    steps: [[{ type: raceLine({ name, mode: 'always' }) }, ...first], ...later],
  };
}

/** Commands run on a manager that the trial does not affect. */
function elsewhere(machine: string, { managers }: Topology): Pick<PlanLine, 'on'> {
  const on = managers.find((name) => name !== machine);
  return on === undefined ? {} : { on };
}

function drained(machine: string, topology: Topology): Trial {
  return {
    ...named(msg('drained', machine)),
    group: 'machine drained',
    steps: rebootOf(machine, topology),
    touched: [machine],
  };
}

/** Simulates a planned reboot: drains the machine, and then makes it active again. */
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
    ...named(msg('rebooted')),
    isPreparation: true,
    group: 'rebooted',
    steps: topology.machines.flatMap((machine) => rebootOf(machine, topology)),
    touched: [],
  };
}

export function lostAfterwards(machine: string): Trial {
  return {
    ...lost(machine),
    ...named(msg('lostAfterReboots', machine)),
    group: 'rebooted',
  };
}

export function lost(machine: string): Trial {
  return {
    ...named(msg('lost', machine, true)),
    group: 'machine lost',
    steps: [[{ faults: `crash ${machine}` }]],
    touched: [machine],
  };
}

/** Restarts engines, as a Docker upgrade does. Only a program's exit matters, so one machine per service is enough. */
export function engineRestarts(topology: Topology): readonly Trial[] {
  const chosen: string[] = [];
  for (const { hosts } of topology.services.toSorted((a, b) => a.hosts.length - b.hosts.length))
    if (!hosts.some((host) => chosen.includes(host))) chosen.push(...hosts.slice(-1));
  return chosen.map((machine) => ({
    ...named(msg('engineRestarts', machine)),
    group: 'engine restart',
    steps: [[{ faults: `daemon-restart ${machine}` }]],
    touched: [machine],
  }));
}

function leaderLost(topology: Topology): Trial {
  const { leader } = topology;
  const on = elsewhere(leader, topology);
  return {
    ...named(msg('leaderLost')),
    group: 'leader lost during an update',
    steps: [
      [
        ...updateLines(topology.services, goodTag).map((line) => ({ ...line, ...on })),
        { faults: `crash ${leader}`, after: 5 },
      ],
    ],
    touched: [leader],
  };
}

/** When the first and the last machine have booted, in seconds after the power cut. */
const boots = { first: 30, last: 90 };

/** The databases and queues that a service names and can reach. */
export function storesNeededBy(service: StackService, all: readonly StackService[]): readonly string[] {
  const isStore = ({ role, profile }: StackService): boolean =>
    (role === 'single writer' || role === 'quorum member') && profile.embeddedDatabase === undefined;
  if (isStore(service) || service.role === 'proxy' || service.profile.stated.retriesConnections) return [];
  return service.dependencies
    .filter(
      ({ service: name, sharesNetwork }) =>
        sharesNetwork && all.some((other) => other.name === name && isStore(other)),
    )
    .map(({ service: name }) => name);
}

/** All machines crash, and boot one by one. A service that starts before its database then exits. */
function powerCut({ machines, services }: Topology): Trial {
  const programLines = services.flatMap((service) => {
    const stores = storesNeededBy(service, services);
    const names = services.filter(({ name }) => stores.includes(name)).map(({ fullName }) => fullName);
    return names.length === 0
      ? []
      : programLine(service.fullName, { ...programOf(service, services), needs: names, startsAlone: false });
  });
  const bootInterval = (boots.last - boots.first) / Math.max(1, machines.length - 1);
  return {
    ...named(msg('powerCut', boots.last)),
    group: 'power cut',
    steps: [
      [
        ...programLines.map((type) => ({ type })),
        {
          faults: machines
            .map((each, i) => `crash ${each} for ${Math.round(boots.first + i * bootInterval)}s`)
            .join('; '),
        },
      ],
    ],
    touched: machines,
  };
}
