// The shape of a cluster, as data: its machines and their properties.

import { defaultEngine } from '../model/engine-versions.ts';
import type { NodeDescription } from '../model/objects.ts';
import { defaultTicks, type RaftTicks } from '../model/raft-ticks.ts';
import type { GenericResource, Labels, Platform } from '../model/spec.ts';
import type { Availability, NodeRole } from '../model/state.ts';

/** A machine with a Docker Engine. Defaults: 4 CPUs, 8 GiB, linux/x86_64, no labels. */
export interface MachineShape {
  readonly name: string;
  readonly role: NodeRole;
  readonly cpus?: number;
  readonly memoryBytes?: number;
  /** How long it is off in a reboot, in microseconds. */
  readonly bootTime?: number;
  readonly platform?: Platform;
  readonly engineLabels?: Labels;
  /** Resources besides CPU and memory. */
  readonly generic?: readonly GenericResource[];
  /** Its topology as a CSI plugin reports it, by plugin. */
  readonly csi?: NonNullable<NodeDescription['csi']>;
  /** Labels of the node record; a manager sets them once the node has joined. */
  readonly labels?: Labels;
  /** The node's availability; a manager sets it once the node has joined. */
  readonly availability?: Availability;
  /** The reported version, such as `24.0.7`. The engine behaves like the nearest simulated release. */
  readonly engineVersion?: string;
  /** Plugins besides the built-in ones. */
  readonly plugins?: NodeDescription['plugins'];
  /** The Raft timers of its daemon. Absent if they are Docker's defaults. */
  readonly ticks?: RaftTicks;
}

export interface ClusterShape {
  readonly machines: readonly MachineShape[];
  /** Whether managers use pre-votes in elections (thesis 9.6). Default: false, as in SwarmKit (R-R4). */
  readonly preVote?: boolean;
}

/** The name of the registry's host. */
export const registryHost = 'registry';

/** The default source machine of requests. */
export const clientName = 'client';

/** The drivers that are built into the engine. */
const logDrivers = 'awslogs fluentd gcplogs gelf journald json-file local splunk syslog'.split(' ');
const networkDrivers = ['bridge', 'host', 'ipvlan', 'macvlan', 'null', 'overlay'];
const gibibyte = 1024 ** 3;

/** What a machine's agent reports about it. */
export function describeMachine(machine: MachineShape): NodeDescription {
  return {
    hostname: machine.name,
    platform: machine.platform ?? { architecture: 'x86_64', os: 'linux' },
    resources: {
      nanoCpus: (machine.cpus ?? 4) * 1_000_000_000,
      memoryBytes: machine.memoryBytes ?? 8 * gibibyte,
      generic: machine.generic ?? [],
    },
    engineVersion: machine.engineVersion ?? defaultEngine,
    engineLabels: machine.engineLabels ?? [],
    plugins: [
      ...logDrivers.map((name) => ({ type: 'Log', name })),
      ...networkDrivers.map((name) => ({ type: 'Network', name })),
      { type: 'Volume', name: 'local' },
      ...(machine.plugins ?? []),
    ],
    ...(machine.csi && { csi: machine.csi }),
  };
}

/** The IP address of the `number`th machine outside the swarm. */
export function outsideAddressOf(number: number): string {
  return `192.168.${97 - Math.floor(number / 100)}.${100 + (number % 100)}`;
}

/** The IP address of the `number`th machine, counted from 0. */
export function addressOf(number: number): string {
  return `192.168.${99 + Math.floor(number / 100)}.${100 + (number % 100)}`;
}

/** The longest of each Raft timer on these machines, and at least its default. Any machine can become a manager. */
export function slowestTicks(machines: readonly MachineShape[]): RaftTicks {
  let { electionTick, heartbeatTick } = defaultTicks;
  for (const { ticks = defaultTicks } of machines) {
    electionTick = Math.max(electionTick, ticks.electionTick);
    heartbeatTick = Math.max(heartbeatTick, ticks.heartbeatTick);
  }
  return { electionTick, heartbeatTick };
}

/** The version that the engine of a machine reports. */
export function engineVersionOf({ machines }: ClusterShape, host: string | undefined): string {
  return machines.find(({ name }) => name === host)?.engineVersion ?? defaultEngine;
}
