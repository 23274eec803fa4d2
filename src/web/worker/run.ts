// One branch of time: a session, the terminals at its machines, what was typed there, and its past.

import type { Screen } from '../../base/screen.ts';
import { quoted } from '../../base/shell-words.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import type { Beginning } from '../../lab/world-setup.ts';
import { withInput } from '../../session/plan/input.ts';
import { Session } from '../../session/session.ts';
import { place } from '../../shell/machine-files.ts';
import { Terminals } from '../../shell/terminals.ts';
import { clickMark, maxFileLength, type UserFile } from '../protocol.ts';
import { Flights } from './messages.ts';
import { Past } from './past.ts';
import { Tally } from './request-counts.ts';
import { Requests } from './requests.ts';
import type { Heard } from './server-run.ts';
import { Chronicle } from './timeline.ts';
import { Transcript } from './transcript.ts';

/** What a run begins with. */
export type Base =
  | { readonly kind: 'cluster'; readonly beginning: Beginning }
  /** The text of a saved session. */
  | { readonly kind: 'session'; readonly text: string };

/** A line that was typed, virtual time in microseconds. */
export interface TypedLine {
  readonly at: number;
  readonly machine: string;
  readonly text: string;
  readonly clicked: boolean;
}

const runsScript = /^\s*(?:(?:bash|sh|source|\.)\s+\S|\.\/)/;
/** With what follows in the same line. */
const loadsWorld = /\blab\s+load-world\s+\S+\s*(?:;|&&)(.*)$/s;

/** The same on every page, whatever its width: a run gives the same texts everywhere. */
export const screen: Screen = { columns: () => 120, rows: () => 24, paint: (_colour, text) => text };

export class Run {
  readonly session: Session;
  readonly terminals: Terminals;
  /** By machine. */
  readonly transcripts = new Map<string, Transcript>();
  readonly flights = new Flights();
  base: Base;
  lines: TypedLine[] = [];
  /** What is heard of a run that goes on elsewhere: this one only follows it. */
  heard: Heard | undefined;
  /** Inputs that its world had before anything was heard. */
  #told: number | undefined;
  chronicle: Chronicle;
  requests: Requests;
  tally: Tally;
  past: Past;

  constructor(base: Base) {
    this.base = base;
    const first: Beginning = { seed: '1', cluster: { managers: 1 }, fresh: true };
    this.session = new Session(base.kind === 'cluster' ? base.beginning : first);
    if (base.kind === 'session') this.session.load(base.text);
    this.terminals = new Terminals({
      session: this.session,
      print: (machine, text) => this.print(machine, text),
      screen,
    });
    [this.chronicle, this.requests, this.tally, this.past] = this.#begin();
    // `lab cluster` and its like go on in another world, whose time begins anew.
    this.session.onWorld(() => {
      const { session } = this;
      this.base =
        session.swarm.world.origin === undefined
          ? { kind: 'cluster', beginning: session.beginning }
          : { kind: 'session', text: session.save() };
      this.lines = [...this.#linesThatWriteFiles(), ...this.#restOfLine()];
      for (const transcript of this.transcripts.values()) transcript.restartClock();
      [this.chronicle, this.requests, this.tally, this.past] = this.#begin();
    });
  }

  /**
   * What is still to come of the line that has begun this world. `lab cluster 5; docker node ls` is typed again whole: it begins the same world and
   * goes on. What stood before a saved world was loaded cannot be done again.
   */
  #restOfLine(): TypedLine[] {
    const { now } = this;
    if (this.base.kind === 'cluster') {
      const begun = this.session.typed?.until(now) ?? [];
      const machine = this.#firstMachine;
      const last = this.lines.at(-1);
      // A script has started the world, so the script is run again.
      if (last !== undefined && runsScript.test(last.text)) return [{ ...last, at: now, machine }];
      return begun.map(({ on = machine, type }) => ({ at: now, machine: on, text: type, clicked: false }));
    }
    const line = this.lines.findLast(({ text }) => loadsWorld.test(text));
    const rest = line && loadsWorld.exec(line.text)?.[1]?.trim();
    return line === undefined || !rest ? [] : [{ ...line, at: now, text: rest }];
  }

  /** Files outlive their world, so a replay of the new world has to write them first. */
  #linesThatWriteFiles(): TypedLine[] {
    return this.files.map(({ name, text }) => ({
      at: this.now,
      machine: this.#firstMachine,
      text: withInput(`cat > ${quoted(name)}`, text),
      clicked: false,
    }));
  }

  get #firstMachine(): string {
    return this.swarm.machines[0]?.name ?? '';
  }

  /** The files at the top of the folder that all machines share. */
  get files(): readonly UserFile[] {
    const folder = this.terminals.filesOf(this.#firstMachine).find(place);
    if (folder?.kind !== 'folder') return [];
    return [...folder.entries].flatMap(([name, node]) =>
      node.kind === 'file' && node.text.length <= maxFileLength ? [{ name, text: node.text }] : [],
    );
  }

  get swarm(): Swarm {
    return this.session.swarm;
  }

  get now(): number {
    return this.session.swarm.world.now;
  }

  type(machine: string, text: string, clicked: boolean): void {
    this.lines.push({ at: this.now, machine, text, clicked });
    this.chronicle.typed(machine, text, clicked);
    if (clicked && this.terminals.promptOf(machine) !== undefined) this.print(machine, clickMark);
    this.terminals.type(machine, text);
  }

  /** Lets time pass to `limit`, or until `mayGoOn` is false. @returns true once it is `limit` */
  advance(limit: number, mayGoOn: () => boolean = () => true): Promise<boolean> {
    return this.terminals.advance(limit, () => {
      this.past.keep(this.session.swarm.world);
      return mayGoOn();
    });
  }

  /** Goes on as far as the run has that this one follows, or until `mayGoOn` is false. */
  follow({ base, entries, machines, now }: Heard, mayGoOn: () => boolean): void {
    const { swarm } = this.session;
    const { world } = swarm;
    this.#told ??= base.kind === 'cluster' ? 0 : world.journal.length;
    swarm.registerMachines(machines);
    while (mayGoOn()) {
      const entry = entries[world.journal.length - this.#told];
      if (entry !== undefined) world.repeat(entry);
      else if (!world.step(now)) {
        world.runUntil(now);
        return;
      }
      this.past.keep(world);
    }
  }

  /** Types lines at their times, and goes on to `end`. */
  async repeat(lines: readonly TypedLine[], end: number): Promise<void> {
    await this.play(lines, end, () => true).next();
  }

  /** The same in pieces: each ends when `mayGoOn` is false. */
  async *play(
    lines: readonly TypedLine[],
    end: number,
    mayGoOn: () => boolean,
  ): AsyncGenerator<undefined, void, void> {
    for (const { at, machine, text, clicked } of lines) {
      if (at > end) break;
      while (!(await this.advance(at, mayGoOn))) yield;
      this.type(machine, text, clicked);
    }
    while (!(await this.advance(end, mayGoOn))) yield;
  }

  /** Watches the world that the session has just entered. */
  #begin(): readonly [Chronicle, Requests, Tally, Past] {
    const { swarm } = this.session;
    const watchers = [new Chronicle(swarm), new Requests(swarm.world), new Tally(swarm.world)] as const;
    for (const watcher of [...watchers, this.flights]) swarm.watch(watcher);
    return [...watchers, new Past(swarm.world)];
  }

  /** Adds text to a machine's transcript. */
  print(machine: string, text: string): void {
    const transcript = this.transcripts.get(machine) ?? new Transcript();
    this.transcripts.set(machine, transcript);
    transcript.append(this.now, text);
  }
}
