// Warns about local data that would stay behind if a task moved to another node.

import type { Task } from '../../../simulation/model/objects.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { RunRecord } from '../record.ts';

/** Adds a warning to a sentence that suggests `host` for a task, if the data of its slot is on another node. */
export function withDataWarning(record: RunRecord, suggestion: Message, task: Task, host: string): Message {
  const slot = record.taskName(task);
  const left = record.data
    .homesOf(task.serviceAnnotations.name)
    .find((home) => home.slot === slot && !home.isShared && !home.mount?.readOnly && home.source !== '');
  if (left === undefined || left.machine === host || record.data.fateOf(left) !== 'kept') return suggestion;
  return msg('sentences', [suggestion, msg('dataStaysBehind', left.source, left.machine)]);
}
