// Notes when things happen in the worlds of a test, independently of the recorder of chapters.

import { onTestFinished, vi } from 'vitest';
import { Swarm } from '../../../src/simulation/cluster/swarm.ts';
import { type Entry, isFaultEntry } from '../../../src/tools/chapters/entries.ts';

/** The note that a manager makes at each kind of event. */
const notes: Readonly<Record<string, string>> = {
  asks: 'raft.campaign',
  leads: 'raft.announced',
  refused: 'raft.refused',
  'steps-down': 'raft.deposed',
  discarded: 'raft.discarded',
};

export class Witness {
  /** By virtual time: the kinds of events and notes, and the machines that have handled an event. */
  readonly #seen = new Map<number, string[]>();

  /** Watches the worlds that are created until the test ends. */
  constructor() {
    const { create } = Swarm;
    const spy = vi.spyOn(Swarm, 'create').mockImplementation((...args) => {
      const swarm = create(...args);
      const see = (...facts: string[]) =>
        this.#seen.set(swarm.world.now, [...(this.#seen.get(swarm.world.now) ?? []), ...facts]);
      swarm.watch({
        event: ({ kind, to }) => see(kind, to),
        note: (host, { kind }) => see(`${host} ${kind}`),
      });
      return swarm;
    });
    onTestFinished(() => spy.mockRestore());
  }

  /** Whether the world had a matching event in the entry's microsecond. The script's own steps need none. */
  hasSeen(entry: Entry): boolean {
    const facts = this.#seen.get(entry.at) ?? [];
    if (isFaultEntry(entry)) return facts.includes('fault');
    if (entry.what === 'task' && ['starts', 'stops'].includes(entry.change))
      return facts.includes(entry.machine) || facts.includes('fault');
    if (entry.what === 'event' && 'machine' in entry.event && entry.event.what in notes)
      return facts.includes(`${entry.event.machine} ${notes[entry.event.what]}`);
    return facts.length > 0 || (entry.what !== 'task' && entry.what !== 'event');
  }
}
