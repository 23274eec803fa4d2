// Builds the sentences of an explanation that are about the command or the health check command of a container.

import { quoted } from '../../base/shell-words.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Draft } from '../draft.ts';
import type { RunRecord } from '../record.ts';

/** Longer commands are cut. */
const maxCommandLength = 80;

/** Describes the container's command or health check that ended in event `seq`; undefined if none ended there. */
export function commandOutcome(record: RunRecord, seq: number): Message | undefined {
  const note = record.notes.find(
    (each) => each.seq === seq && each.note.kind === 'container.command-ended',
  )?.note;
  if (note?.kind !== 'container.command-ended') return undefined;
  const { container, role, command, exitCode } = note;
  const words = command.length > 1 ? command.map(quoted) : command;
  const line = words.join(' ').replace(/\s+/g, ' ');
  // Cut between words, because a part of a password would not be recognized and hidden.
  const shown =
    line.length > maxCommandLength ? `${line.slice(0, maxCommandLength).replace(/ \S*$/, ' ')}...` : line;
  const task = record.taskNameOf(container);
  if (role === 'command') return msg('commandExits', task, shown, exitCode);
  return exitCode < 0
    ? msg('healthCommandHangs', task, shown)
    : msg('healthCommandFails', task, shown, exitCode);
}

/** Adds a sentence to an explanation if a command or health check of its subject was not simulated. */
export function withUnsimulatedCommands(record: RunRecord, draft: Draft): Draft {
  const { subject, next } = draft;
  const found = new Map<string, Message>();
  for (const { note } of record.notes) {
    if (note.kind !== 'container.not-simulated') continue;
    const task = record.state()?.get('task', note.container);
    const names = task === undefined ? [] : [note.name, task.id, record.taskName(task)];
    if (!names.includes(subject) && record.standalone.get(note.container)?.container.config.name !== subject)
      continue;
    const key = note.role === 'command' ? 'commandNotSimulated' : 'healthCommandNotSimulated';
    found.set(note.role, msg(key, note.name, note.what));
  }
  if (found.size === 0) return draft;
  return { ...draft, next: msg('sentences', [...(next === undefined ? [] : [next]), ...found.values()]) };
}
