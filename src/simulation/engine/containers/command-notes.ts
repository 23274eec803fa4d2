// Delivers the world's notes about the commands of a container to the requests that follow them.

import type { CommandNote } from '../../agent/commands/state.ts';
import type { Container } from '../../agent/container.ts';
import type { Swarm } from '../../cluster/swarm.ts';
import type { Engine } from '../node.ts';

type Listener = (note: CommandNote) => void;

/** Watchers cannot be removed, so each swarm gets one, and the listeners go away with their container. */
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
