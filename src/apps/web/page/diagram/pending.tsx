// Tasks that are on no machine, grouped by service, with the scheduler's reason.

import type { JSX } from 'preact';
import type {
  ServiceViewModel,
  SwarmView,
  TaskViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import { Term } from '../panels/term.tsx';
import { stepSubjects } from '../state/chapters.ts';
import { now, speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { TaskCard } from './task-card.tsx';

/** From this speed on, briefly pending tasks are hidden. Every task is pending at first, so the page would jump. */
const fast = 0.1;

export function Pending({ swarm }: { readonly swarm: SwarmView }): JSX.Element | null {
  const t = texts.value;
  const isLasting = ({ error, since }: TaskViewModel) => error !== undefined || now.peek() - since > second;
  const waiting = swarm.waiting.filter(
    (task) => task.wanted === 'run' && (speed.value < fast || isLasting(task)),
  );
  const rows = swarm.services
    .map((service) => ({ service, tasks: waiting.filter((task) => task.service === service.id) }))
    .filter(({ service, tasks }) => tasks.length > 0 || service.pending !== undefined);
  if (rows.length === 0) return null;
  return (
    <div class="pending">
      <h2>
        <Term of="pending">{t.withoutMachine}</Term>
      </h2>
      <ul>
        {rows.map(({ service, tasks }) => (
          <Row key={service.id} service={service} tasks={tasks} />
        ))}
      </ul>
    </div>
  );
}

function Row({
  service,
  tasks,
}: {
  readonly service: ServiceViewModel;
  readonly tasks: readonly TaskViewModel[];
}): JSX.Element {
  const t = texts.value;
  // Draw more cards while a step of a lesson or presentation is shown, because its text names the tasks.
  const maxCards = stepSubjects.value === undefined ? 4 : 12;
  const more = Math.max(0, tasks.length - maxCards) + (service.unlisted ?? 0);
  return (
    <li>
      {tasks.slice(0, maxCards).map((task) => (
        <TaskCard key={task.id} task={task} service={service} now={0} fresh={false} />
      ))}
      {more > 0 && <span>{t.moreTasks(more)}</span>}
      {service.pending !== undefined && (
        <p>
          {/* The tasks of a global service wait on the cards of their machines. */}
          {tasks.length === 0 && <b>{service.name} </b>}
          {t.pendingReason(service.pending)}
        </p>
      )}
      {service.pending?.constraints !== undefined && (
        <span>
          {t.constraints} <code>{service.pending.constraints.join(', ')}</code>
        </span>
      )}
    </li>
  );
}
