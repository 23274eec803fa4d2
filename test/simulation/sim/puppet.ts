// A test program that performs the actions that commands give it, and reports every event as a note. For
// tests of a single effect.

import type { Context, Program } from '../../../src/simulation/sim/context.ts';
import type { WorldTypes } from '../../../src/simulation/sim/event.ts';
import type { Fault } from '../../../src/simulation/sim/fault.ts';
import { World } from '../../../src/simulation/sim/world.ts';

export type PuppetAction =
  | {
      readonly kind: 'send';
      readonly to: string;
      readonly label: string;
      readonly acts?: readonly PuppetAction[];
    }
  | {
      readonly kind: 'later';
      readonly delay: number;
      readonly label: string;
      readonly acts?: readonly PuppetAction[];
    }
  | { readonly kind: 'cancel'; readonly label: string }
  | { readonly kind: 'append'; readonly file: string; readonly record: number }
  | { readonly kind: 'replace'; readonly file: string; readonly records: readonly number[] }
  | { readonly kind: 'sync'; readonly label: string }
  | { readonly kind: 'draw'; readonly stream: string; readonly bound: number }
  | { readonly kind: 'mix'; readonly value: number }
  | { readonly kind: 'fail'; readonly message: string };

export interface Puppet extends WorldTypes {
  config: { readonly files: readonly string[] };
  state: { readonly timers: Map<string, number> };
  body: {
    readonly kind: 'do' | 'message' | 'timer' | 'synced';
    readonly label: string;
    readonly acts: readonly PuppetAction[];
  };
  record: number;
  note: { readonly kind: 'said'; readonly text: string; readonly clock: number };
}

function say(context: Context<Puppet>, text: string): void {
  context.note({ kind: 'said', text, clock: context.now() });
}

function perform(context: Context<Puppet>, state: Puppet['state'], act: PuppetAction): void {
  switch (act.kind) {
    case 'send':
      context.send(act.to, { kind: 'message', label: act.label, acts: act.acts ?? [] });
      return;
    case 'later': {
      const body = { kind: 'timer', label: act.label, acts: act.acts ?? [] } as const;
      state.timers.set(act.label, context.later(act.delay, body));
      return;
    }
    case 'cancel':
      context.cancel(state.timers.get(act.label) ?? 0);
      return;
    case 'append':
      context.append(act.file, act.record);
      return;
    case 'replace':
      context.replace(act.file, act.records);
      return;
    case 'sync':
      context.sync({ kind: 'synced', label: act.label, acts: [] });
      return;
    case 'draw':
      say(context, `${act.stream}: ${context.random(act.stream, act.bound)}`);
      return;
    case 'mix':
      context.mix(act.value);
      return;
    case 'fail':
      throw new Error(act.message);
  }
}

export const puppet: Program<Puppet> = {
  boot(context) {
    say(context, 'boot');
    for (const name of context.config.files) {
      const { records, torn } = context.read(name);
      say(context, `${name}: ${records.join(' ')}${torn ? ' torn' : ''}`);
    }
    return { timers: new Map() };
  },
  handle(context, state, { kind, label, acts }) {
    if (kind !== 'do')
      say(context, context.from === '' ? `${kind} ${label}` : `${kind} ${label} from ${context.from}`);
    for (const act of acts) perform(context, state, act);
  },
  portOf: ({ label }) => label,
};

/** A note of a puppet. */
export interface PuppetNote {
  readonly at: number;
  readonly host: string;
  readonly text: string;
  /** What the host's clock showed. */
  readonly clock: number;
}

/** A world of puppets that takes commands as it runs and collects their notes. */
export class PuppetWorld {
  readonly world: World<Puppet>;
  readonly notes: PuppetNote[] = [];

  constructor(hosts: readonly string[], files: readonly string[] = [], seed = 'stage') {
    this.world = new World<Puppet>(puppet, seed);
    const { world, notes } = this;
    world.watch({
      note: (host, { text, clock }) => {
        notes.push({ at: world.now, host, text, clock });
      },
    });
    for (const host of hosts) {
      world.inject({ kind: 'fault', fault: { kind: 'add', host, config: { files } } });
    }
    world.runUntil(0);
    notes.length = 0;
  }

  /** Sends `host` a command immediately. */
  command(host: string, ...acts: readonly PuppetAction[]): this {
    this.world.inject({ kind: 'command', host, body: { kind: 'do', label: '', acts } });
    this.world.runUntil(this.world.now);
    return this;
  }

  /** Applies faults immediately. */
  applyFaults(...faults: readonly Fault[]): this {
    for (const fault of faults) this.world.inject({ kind: 'fault', fault });
    this.world.runUntil(this.world.now);
    return this;
  }

  /** Advances virtual time by `time` microseconds. */
  advance(time: number): this {
    this.world.runUntil(this.world.now + time);
    return this;
  }

  /** The notes since the last call. */
  takeNotes(): string[] {
    return this.notes.splice(0).map(({ host, text }) => `${host} ${text}`);
  }
}
