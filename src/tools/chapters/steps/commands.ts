// Finds the docker command behind a step (an event that a presentation stops at, see step.ts). A command counts as the
// cause of a change only if it was waiting for the answer to a write at that moment, names the changed object, and was
// the only command to do so.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { SwarmTypes } from '../../../simulation/cluster/types.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { JournalEntry } from '../../../simulation/sim/event.ts';
import { masked } from '../../io/hiding/masks.ts';
import { isEntryEvent, type Step, type StepEvent } from './step.ts';

/** A request of a docker command that changes the swarm, from when it was sent until its answer. */
export interface Write {
  readonly words: readonly string[];
  readonly machine: string;
  readonly from: number;
  readonly to: number;
}

const queries = ['get', 'list', 'swarm.root'];

/**
 * @param replayed a swarm that is about to replay the `journal`
 * @returns a function that lists the writes, to be called after the replay
 */
export function watchWrites(
  replayed: Swarm,
  journal: readonly JournalEntry<SwarmTypes>[],
): () => readonly Write[] {
  const start = replayed.world.journal.length;
  const answers = new Map<number, number>();
  replayed.watch({
    note: (_host, note) => {
      if (note.kind === 'answer') answers.set(note.command, replayed.world.now);
    },
  });
  return () =>
    journal.slice(start).flatMap(({ at, input, sender }) => {
      if (input.kind !== 'command' || sender?.words[0] !== 'docker') return [];
      const { body, host: machine } = input;
      const isWrite =
        body.kind === 'node.init' ||
        body.kind === 'node.join' ||
        body.kind === 'node.leave' ||
        (body.kind === 'node.call' && !queries.includes(body.call.method));
      const to = isWrite ? (answers.get(body.command) ?? Number.POSITIVE_INFINITY) : undefined;
      return to === undefined ? [] : { words: sender.words, machine, from: at, to };
    });
}

/**
 * Adds to each step the commands that caused it. A step that has none, and is only about services or Raft entries,
 * inherits the commands of the previous step in its chapter.
 */
export function withCommands(
  steps: readonly Step[],
  events: readonly StepEvent[],
  writes: readonly Write[],
): readonly Step[] {
  const result: Step[] = [];
  for (const step of steps) {
    const own = [...new Set(step.merged.flatMap((event) => commandOf(event, events, writes) ?? []))];
    const previous = result.at(-1);
    const isAboutEffects = step.merged.every(
      (event) => 'service' in event || isEntryEvent(event) || ['caption', 'chapter-end'].includes(event.what),
    );
    const earlier =
      previous?.chapter === step.chapter && isAboutEffects ? previous.commands?.lines : undefined;
    const lines = own.length > 0 ? own : earlier;
    result.push({ ...step, ...(lines && { commands: { lines, areCause: own.length > 0 } }) });
  }
  return result;
}

function commandOf(
  event: StepEvent,
  events: readonly StepEvent[],
  writes: readonly Write[],
): string | undefined {
  // The updater starts after the command has had its answer.
  if (event.what === 'update-started') {
    const change = events.findLast(
      (each) =>
        (each.what === 'updated' || each.what === 'reconfigured') &&
        each.service === event.service &&
        each.at <= event.at &&
        event.at - each.at < second,
    );
    return change && commandOf(change, events, writes);
  }
  const open = writes.filter(
    (write) => write.from <= event.at && event.at <= write.to && concerns(write, event),
  );
  const [line, ...others] = new Set(open.map(({ words }) => masked(words.map(quoted).join(' '))));
  return others.length === 0 ? line : undefined;
}

function concerns({ words, machine }: Write, event: StepEvent): boolean {
  const names = (name: string): boolean =>
    words.some(
      (word) => word.split('=').includes(name) || (words.includes('stack') && name.startsWith(`${word}_`)),
    );
  switch (event.what) {
    case 'rolled-back':
      return event.by === 'user' && names(event.service);
    case 'created':
    case 'removed':
    case 'scaled':
    case 'updated':
    case 'reconfigured':
      return names(event.service);
    case 'availability':
    case 'labels':
    case 'role':
    case 'node-removed':
      return names(event.machine);
    case 'object':
      return names(event.name);
    case 'appended':
      return names(event.subject);
    case 'initialized':
    case 'forced':
    case 'joined':
    case 'left':
      return words.includes('swarm') && machine === event.machine;
    default:
      return false;
  }
}
