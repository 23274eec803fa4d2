// A manager's Raft `Environment`: random numbers for the election timeout, and the size of an entry.

import type { Environment } from '../raft/index.ts';
import type { ManagerContext } from './context.ts';
import type { EntryData } from './peer.ts';

/** Estimated bytes of the member in a configuration change. */
const memberSize = 80;

const sizeOf = (data: EntryData): number => (data.kind === 'transaction' ? data.bytes : memberSize);

/**
 * Random numbers come from the manager's own stream, `election/<host>`. A class, because one is made for
 * every event of a manager.
 */
class HostEnvironment implements Environment<EntryData> {
  readonly sizeOf = sizeOf;
  readonly #context: ManagerContext;

  constructor(context: ManagerContext) {
    this.#context = context;
  }

  random(bound: number): number {
    return this.#context.random(electionStream(this.#context), bound);
  }
}

export function electionStream({ host }: ManagerContext): string {
  return `election/${host}`;
}

export function raftEnvironment(context: ManagerContext): Environment<EntryData> {
  return new HostEnvironment(context);
}
