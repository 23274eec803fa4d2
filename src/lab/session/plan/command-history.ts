// The history of commands run in a world, stored as plan lines.

import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';
import { continuationPrompt } from '../../base/screen.ts';
import { namesOf } from '../../setup/cluster.ts';
import { setMember } from '../../setup/settings.ts';
import type { WorldSetup } from '../../setup/world-setup.ts';
import { racesMember } from '../races.ts';
import { recordedSeed } from '../seed-format.ts';
import type { Plan, PlanLine } from './plan.ts';

/** Lines that only start a new world, or only export the plan. Plans omit them. */
const onlyStartsWorld = /^\s*lab\s+(?:cluster|seed)\b[^;&|\n]*$/;
const onlyExportsPlan = /^\s*lab\s+plan\b[^;&|\n]*$/;

/** Ctrl-C and Ctrl-D, as lines. */
export const interruptLine = '^C';
export const endLine = '^D';

/** `cat > FILE` and `tee FILE`, which read what is typed up to Ctrl-D. */
export const readsLines = /^(?:cat\s*>>?\s*|tee\s+(?:-a\s+)?)[\w./-]+$/;

/** The machine of lines that have no `on`. */
const firstMachine = 'manager1';

export class CommandHistory {
  readonly #lines: PlanLine[];
  /** The last line that was entered at a shell's prompt, and not as a program's input. */
  #lastCommand: PlanLine | undefined;

  /** A script's commands that took time in the foreground. Other lines of their moment must not wait for them. */
  readonly #blocking = new WeakSet<PlanLine>();
  /** For each command of a script that has not ended, a function that records it as far as it has come. */
  readonly running = new Set<(history: CommandHistory) => void>();

  constructor(lines: readonly PlanLine[] = []) {
    this.#lines = [...lines];
  }

  get size(): number {
    return this.#lines.length;
  }

  /** The lines entered up to and including `moment`, in microseconds. */
  until(moment: number): readonly PlanLine[] {
    return this.#lines.filter(({ at }) => parseDuration(at) <= moment);
  }

  /** @param at microseconds */
  add(at: number, machine: string, type: string, isBlocking = false): void {
    const line = { at: formatDuration(at), ...(machine !== firstMachine && { on: machine }), type };
    this.#lines.push(line);
    if (isBlocking) this.#blocking.add(line);
  }

  /** Returns a function that changes the line that was added last, wherever it is by then. An empty text removes it. */
  editorOfLast(): (edit: (type: string) => string) => void {
    const line = this.#lines.at(-1);
    return (edit) => {
      const index = line === undefined ? -1 : this.#lines.lastIndexOf(line);
      if (line === undefined || index < 0) return;
      const edited = { ...line, type: edit(line.type) };
      this.#lines.splice(index, 1, ...(edited.type === '' ? [] : [edited]));
      if (this.#blocking.has(line)) this.#blocking.add(edited);
    };
  }

  /** Records input at a prompt. A multi-line command becomes one plan line, at the time of its last line. */
  addAtPrompt(at: number, machine: string, prompt: string, type: string): void {
    if (prompt === continuationPrompt) {
      const previous = this.#takeLast(machine)?.type ?? '';
      if (type !== interruptLine) this.add(at, machine, `${previous}\n${type}`);
    } else if (prompt === '' || type !== interruptLine) this.add(at, machine, type);
    if (prompt !== '') this.#lastCommand = this.#lines.at(-1);
  }

  /** Records a line that a replay must run before the command that is running now. */
  addBeforeLastCommand(type: string): void {
    const command = this.#lastCommand;
    if (command !== undefined) this.#lines.splice(this.#lines.lastIndexOf(command), 0, { ...command, type });
  }

  #takeLast(machine: string): PlanLine | undefined {
    const last = this.#lines.findLastIndex(({ on = firstMachine }) => on === machine);
    return last < 0 ? undefined : this.#lines.splice(last, 1)[0];
  }

  /** The history after `lab cluster` or `lab seed`: empty, unless that line also ran other commands. */
  inNewWorld(): CommandHistory {
    const previous = this.#lines.findLast(({ type }) => /\blab\s+(?:cluster|seed)\b/.test(type));
    const history = new CommandHistory(
      previous === undefined || onlyStartsWorld.test(previous.type) ? [] : [{ ...previous, at: '0s' }],
    );
    history.#lastCommand = history.#lines[0];
    return history;
  }

  /** @param now the end of the plan, in microseconds */
  plan(setup: WorldSetup, now: number): Plan {
    const { seed, cluster, fresh } = setup;
    // A line without `on` goes to the first machine, which need not be manager1 even if there is one.
    const isExplicit = namesOf(cluster).findIndex(({ name }) => name === firstMachine) > 0;
    const unfinished = new CommandHistory();
    for (const record of this.running) record(unfinished);
    const rank = (line: PlanLine): number =>
      Number(this.#blocking.has(line) || unfinished.#blocking.has(line));
    return {
      swarmlab: 'plan',
      version: 1,
      ...recordedSeed(seed),
      cluster,
      ...(fresh && { fresh }),
      ...racesMember(setup),
      ...setMember(setup),
      // A script's commands are recorded when they end, so they need sorting by start time.
      lines: [...this.#lines, ...unfinished.#lines]
        .sort((a, b) => parseDuration(a.at) - parseDuration(b.at) || rank(a) - rank(b))
        .filter(({ type }) => !onlyExportsPlan.test(type))
        .map((line) => (isExplicit ? { at: line.at, on: line.on ?? firstMachine, type: line.type } : line)),
      until: formatDuration(now),
    };
  }
}
