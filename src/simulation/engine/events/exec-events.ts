// Emits the events of `docker exec` for `docker events`. An engine records no events until a client asks for them. It
// then gets the earlier ones from a replay of the run, which has a watcher of its own.

import type { CommandNote, ExecSpec } from '../../agent/commands/state.ts';
import { type LocalContainer, labelsOf, listLocalContainers } from '../containers/local-containers.ts';
import type { Engine } from '../node.ts';
import { type Attributes, createEvent, type RecordingEngine } from './emit-event.ts';
import type { EngineEvent } from './event-log.ts';

type ExecEnd = Extract<CommandNote, { readonly kind: 'container.exec-ended' }>;

export class ExecEventWatcher {
  readonly #engine: RecordingEngine;
  /** The containers of running execs, by exec ID. */
  readonly #running = new Map<string, LocalContainer>();
  /** The ends that `poll` has yet to emit. They wait, so that the start of an exec that fails at once comes first. */
  readonly #ends: ExecEnd[] = [];

  constructor(engine: RecordingEngine) {
    this.#engine = engine;
  }

  /** Adopts the running execs that the watcher of a replay has seen start. */
  takeOver(replayed: ExecEventWatcher): void {
    for (const [id, local] of replayed.#running) this.#running.set(id, local);
  }

  onStart(key: string, { id, argv: [program, ...args] }: ExecSpec): void {
    const local = listLocalContainers(this.#engine).find(({ container }) => container.key === key);
    if (local === undefined) return;
    this.#running.set(id, local);
    for (const action of ['exec_create', 'exec_start']) {
      this.#emit(local, `${action}: ${program} ${args.join(' ')}`, [['execID', id]]);
    }
  }

  onEnd(end: ExecEnd): void {
    this.#ends.push(end);
  }

  /** Emits the ends noted during the last world event. */
  poll(): void {
    if (this.#ends.length === 0) return;
    for (const { session: execId, exitCode } of this.#ends.splice(0)) {
      const local = this.#running.get(execId);
      if (local === undefined) continue;
      this.#running.delete(execId);
      this.#emit(local, 'exec_die', [
        ['execID', execId],
        ['exitCode', String(exitCode)],
      ]);
    }
  }

  #emit(local: LocalContainer, action: string, more: Attributes): void {
    this.#engine.events.add(containerEvent(this.#engine, local, action, more));
  }
}

export function containerEvent(
  engine: Engine,
  local: LocalContainer,
  action: string,
  more: Attributes = [],
): EngineEvent {
  const { id, config } = local.container;
  const attributes: Attributes = [
    ...Object.entries(labelsOf(local)),
    ['image', config.image],
    ['name', config.name],
    ...more,
  ];
  return createEvent(engine.swarm.world.now, { type: 'container', action, id, scope: 'local', attributes });
}
