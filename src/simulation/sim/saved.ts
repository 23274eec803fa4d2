// The format of a saved world (docs/dev/determinism.md). It has two parts. The durable part (`lasting`) does not
// depend on the programs and has a stable schema: changing it needs a migration. The programs' volatile state
// (`memory`) is saved as it is, and only programs with the same schema can resume from it.

import { decodeGraph, type EncodedGraph, encodeGraph } from './codec.ts';
import type { Program, SharedStorage } from './context.ts';
import { copyPlain, isMarkedImmutable, markImmutable } from './copy.ts';
import type { Delivery, JournalEntry, SimEvent, WorldTypes } from './event.ts';
import type { Host } from './host.ts';
import type { LinkState } from './network.ts';
import type { PendingEventsState } from './pending-events.ts';
import type { SavedRaces } from './races.ts';
import type { StreamState } from './random.ts';

/** The complete state of a world: everything that can affect its future. */
export interface WorldParts<T extends WorldTypes>
  extends Pick<
    LastingWorld<T>,
    | 'seed'
    | 'now'
    | 'handled'
    | 'digest'
    | 'links'
    | 'streams'
    | 'journal'
    | 'shared'
    | 'races'
    | 'currentSeed'
    | 'focus'
  > {
  readonly hosts: readonly Host<T>[];
  readonly agenda: PendingEventsState<T>;
}

interface WorldData<T extends WorldTypes> {
  readonly lasting: LastingWorld<T>;
  readonly memory: WorldMemory<T>;
}

/** A saved world as JSON data. */
export type SavedWorld<T extends WorldTypes> = EncodedGraph<WorldData<T>>;

interface LastingWorld<T extends WorldTypes> {
  readonly seed: string;
  readonly now: number;
  readonly handled: number;
  /** The sequence number of the last event that was created. */
  readonly seq: number;
  /** The state of the hash over all events so far. */
  readonly digest: readonly [number, number];
  readonly hosts: readonly LastingHost<T>[];
  readonly links: readonly LinkState[];
  readonly streams: readonly (readonly [name: string, state: StreamState])[];
  readonly journal: readonly JournalEntry<T>[];
  /** The storage outside all hosts, such as file servers. Absent if it is empty. */
  readonly shared?: SharedStorage;
  /** Absent if no race was met or set. */
  readonly races?: SavedRaces;
  /** The seed of `streams`. Absent if it is `seed`. */
  readonly currentSeed?: string;
  /** The ID of the swarm that observers report on, if one is chosen. */
  readonly focus?: string;
  /** Inputs that are not due yet. */
  readonly inputs: readonly SimEvent<T>[];
}

export type LastingHost<T extends WorldTypes> = Omit<Host<T>, 'state' | 'backlog'> & {
  /** The state that the host's program keeps if a newer version of it has to start in its place. */
  readonly kept: T['kept'] | undefined;
};

interface WorldMemory<T extends WorldTypes> {
  /** In the same order as the hosts. */
  readonly programs: readonly ProgramMemory<T>[];
  readonly queue: readonly SimEvent<T>[];
  /** The events that a pause of their host has deferred, and that are due now. */
  readonly resumed: readonly Delivery<T>[];
  readonly cancelled: readonly number[];
}

interface ProgramMemory<T extends WorldTypes> {
  readonly state: T['state'] | undefined;
  /** The events that wait while the host is paused. */
  readonly backlog: Delivery<T>[];
}

function splitHosts<T extends WorldTypes>(
  hosts: Iterable<Host<T>>,
  program: Program<T>,
): { readonly hosts: readonly LastingHost<T>[]; readonly programs: readonly ProgramMemory<T>[] } {
  const lasting: LastingHost<T>[] = [];
  const programs: ProgramMemory<T>[] = [];
  for (const { state, backlog, ...host } of hosts) {
    lasting.push({ ...host, kept: state === undefined ? undefined : program.keep?.(state) });
    programs.push({ state, backlog });
  }
  return { hosts: lasting, programs };
}

/** Inputs go into the durable part. Pending timers, messages and syncs go into the volatile part. */
function splitQueue<T extends WorldTypes>({
  queue,
}: PendingEventsState<T>): Pick<LastingWorld<T>, 'inputs'> & Pick<WorldMemory<T>, 'queue'> {
  const isInput = ({ kind }: SimEvent<T>): boolean => kind === 'fault' || kind === 'command';
  return { inputs: queue.filter(isInput), queue: queue.filter((event) => !isInput(event)) };
}

export function encodeWorld<T extends WorldTypes>(
  { agenda, hosts: all, ...parts }: WorldParts<T>,
  program: Program<T>,
): SavedWorld<T> {
  const { seq, resumed, cancelled } = agenda;
  const { hosts, programs } = splitHosts(all, program);
  const { inputs, queue } = splitQueue(agenda);
  return encodeGraph<WorldData<T>>({
    lasting: { ...parts, seq, hosts, inputs },
    memory: { programs, queue, resumed, cancelled },
  });
}

/**
 * Decodes a saved world.
 * @param restart drop the programs' volatile state, and leave `parts.hosts` empty
 * @returns the parts of the world, and its hosts without their volatile state
 */
export function decodeWorld<T extends WorldTypes>(
  saved: SavedWorld<T>,
  restart: boolean,
): { readonly parts: WorldParts<T>; readonly lasting: readonly LastingHost<T>[] } {
  const { lasting, memory } = decodeGraph(saved);
  const { seq, inputs, hosts, ...parts } = lasting;
  if (restart) {
    const agenda = { seq, queue: inputs, resumed: [], cancelled: [] };
    return { parts: { ...parts, agenda, hosts: [] }, lasting: hosts };
  }
  const { queue, resumed, cancelled } = memory;
  const agenda = { seq, queue: [...inputs, ...queue], resumed, cancelled };
  const restored = hosts.map(({ kept, ...host }, i) => {
    const { state, backlog = [] } = memory.programs[i] ?? {};
    return { ...host, state, backlog };
  });
  return { parts: { ...parts, agenda, hosts: restored }, lasting: hosts };
}

/**
 * Copies the mutable state of a world. Data that was sent, written to disk or given as an input is shared.
 */
export function copyWorld<T extends WorldTypes>(parts: WorldParts<T>): WorldParts<T> {
  for (const { body } of parts.agenda.queue) markImmutable(body);
  for (const { disk } of parts.hosts) {
    for (const { records } of disk.synced.values()) markNewItems(records);
    for (const write of disk.unsynced) markImmutable(write);
  }
  const { journal } = parts;
  markNewItems(journal);
  return { ...copyPlain({ ...parts, journal: [] }), journal };
}

/** Marks the items of a growing list as immutable. It stops at the items that an earlier copy has marked. */
function markNewItems(items: readonly unknown[]): void {
  for (const item of items.slice(items.findLastIndex(isMarkedImmutable) + 1)) markImmutable(item);
}
