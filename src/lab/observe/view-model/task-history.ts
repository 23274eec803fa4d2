// The tasks that `docker service ps` lists, with what their containers have done.

import type { Container } from '../../../simulation/agent/container.ts';
import type { Task } from '../../../simulation/model/objects.ts';
import type { Reader } from '../../../simulation/store/reader.ts';
import { taskView } from './task-view.ts';
import type { MachineViewModel, TaskRecord } from './view-model.ts';

/** A swarm with more tasks has no history. */
const maxTasks = 60;
/** Characters. */
const maxOutputLength = 60;

export function taskHistory(
  state: Reader,
  machines: readonly MachineViewModel[],
  containerOf: (task: Task) => Container | undefined,
): readonly TaskRecord[] {
  const tasks = state.list('task');
  if (tasks.length > maxTasks) return [];
  const cards = new Map(machines.flatMap((machine) => machine.tasks.map((card) => [card.id, card])));
  return tasks
    .toSorted((a, b) => a.meta.createdAt - b.meta.createdAt || a.slot - b.slot)
    .map((task): TaskRecord => {
      const machine = state.get('node', task.nodeId)?.description?.hostname;
      const container = containerOf(task);
      return {
        ...(cards.get(task.id) ?? taskView(task)),
        ...(machine !== undefined && { machine }),
        ...(container !== undefined && container.startedAt > 0 && { container: containerRecord(container) }),
      };
    });
}

function containerRecord(container: Container): NonNullable<TaskRecord['container']> {
  const { id, phase, startedAt, finishedAt, lines } = container;
  const text = lines.at(-1)?.text.trim() ?? '';
  // A part of a word could be the part of a password, which no mask would recognise.
  const output = text.length > maxOutputLength ? text.slice(0, maxOutputLength).replace(/\S*$/, '…') : text;
  return { id, startedAt, ...(phase === 'exited' && { finishedAt }), ...(output && { output }) };
}
