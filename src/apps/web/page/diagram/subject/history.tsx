// The tasks of a slot or a service, oldest first: when the container of each ran, or what it printed last.

import type { JSX } from 'preact';
import type { Downtime } from '../../../../../lab/observe/timeline/swarm-event.ts';
import type { TaskRecord } from '../../../../../lab/observe/view-model/view-model.ts';
import type { SubjectState } from '../../../../../tools/lessons/subject-state.ts';
import { machines, marks, now } from '../../state/world.ts';
import { texts } from '../../texts/texts.ts';
import { changedTasks } from '../changed-tasks.ts';
import { lookOf } from '../service-colours.ts';
import { servicesById } from '../swarms.ts';
import { TaskCard } from '../task-card.tsx';

/** The axis is longer than the past, so that a task that has just started has a bar. */
const axisLength = 1.07;

/** The position of a period on the time axis. Without an end, it lasts beyond the present. */
type Place = (from: number, to: number | undefined) => { readonly left: string; readonly right: string };

export function TaskHistory({
  state: { kind, name, tasks },
}: {
  readonly state: Extract<SubjectState, { readonly tasks: readonly TaskRecord[] }>;
}): JSX.Element {
  const t = texts.value;
  const start = Math.min(now.value, ...tasks.flatMap(({ container }) => container?.startedAt ?? []));
  const percent = (time: number): number => (100 * (time - start)) / (axisLength * (now.value - start) || 1);
  const place: Place = (from, to) => ({
    left: `${Math.max(0, percent(from))}%`,
    right: to === undefined ? '0' : `${100 - percent(to)}%`,
  });
  const outage = marks.value.downtimes?.findLast(
    ({ service, from, to }) => service === name && from >= start && to <= now.value,
  );
  const hasMachines = machines.value.length > 1;
  return (
    <table class="history">
      <thead>
        <tr>
          <th scope="col">{t.taskColumns.task}</th>
          {hasMachines && <th scope="col">{t.taskColumns.machine}</th>}
          <th scope="col">{t.taskColumns.container}</th>
          <th scope="col">{kind === 'logs' ? t.taskColumns.output : t.taskColumns.time}</th>
        </tr>
      </thead>
      <tbody>
        {tasks.map((task) => (
          <tr key={task.id} class={lookOf(task.service, task.id)}>
            <td>
              <TaskCard
                task={task}
                service={servicesById.value.get(task.service)}
                now={now.value}
                fresh={changedTasks.value.has(task.id)}
              />
            </td>
            {hasMachines && <td>{task.machine}</td>}
            <td>
              <code>{task.container?.id.slice(0, 6)}</code>
            </td>
            <LastCell task={task} showsOutput={kind === 'logs'} place={place} outage={outage} />
          </tr>
        ))}
      </tbody>
    </table>
  );
}

interface CellProps {
  readonly task: TaskRecord;
  readonly showsOutput: boolean;
  readonly place: Place;
  readonly outage: Downtime | undefined;
}

/** A task that never had a container has its error here. */
function LastCell({ task: { container, error }, showsOutput, place, outage }: CellProps): JSX.Element {
  if (container === undefined) return error === undefined ? <td /> : <td class="error">{error}</td>;
  const { startedAt, finishedAt, output } = container;
  if (showsOutput) return <td>{output && <samp>{output}</samp>}</td>;
  return (
    <td class="lifetime">
      {outage && <i class="outage" style={place(outage.from, outage.to)} />}
      <i class={finishedAt === undefined ? 'runs' : 'ran'} style={place(startedAt, finishedAt)} />
    </td>
  );
}
