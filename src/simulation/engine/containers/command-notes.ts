// Passes the output and exits of the commands in a container to the attach and exec requests that wait for them. The
// node reports these as notes: notifications to code that watches the world from outside.

import type { CommandNote } from '../../agent/commands/state.ts';
import type { Container } from '../../agent/container.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import type { Engine } from '../node.ts';

type Listener = (note: CommandNote) => void;

/** The swarms that have a watcher. A watcher cannot be removed, so all listeners of a swarm share one. */
const watched = new WeakSet<Swarm>();
const listeners = new WeakMap<Container, Set<Listener>>();

/** @returns a function that removes the listener */
export function onCommandNote({ swarm }: Engine, container: Container, listener: Listener): () => void {
  if (!watched.has(swarm)) watch(swarm);
  const all = listeners.get(container) ?? new Set();
  listeners.set(container, all.add(listener));
  return () => all.delete(listener);
}

function watch(swarm: Swarm): void {
  watched.add(swarm);
  swarm.watch({
    note: (host, note) => {
      if (
        note.kind !== 'container.output' &&
        note.kind !== 'container.exec-ended' &&
        note.kind !== 'container.not-simulated'
      )
        return;
      const container = swarm.memoryOf(host)?.daemon.containers.get(note.container);
      for (const listener of (container && listeners.get(container)) ?? []) listener(note);
    },
  });
}
