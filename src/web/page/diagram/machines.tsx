// The machines, and what runs on them: cards while there are few, small plates for some hundred, a map for thousands.

import type { JSX } from 'preact';
import type { MachinePicture, ServicePicture, TaskPicture } from '../../../observe/view-model.ts';
import { openMachine } from '../panels/machine-menu.ts';
import { machines, now, swarm } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { changedTasks } from './changed-tasks.ts';
import { Name } from './name.tsx';
import { TaskCard } from './task-card.tsx';

export function Cards(): JSX.Element {
  const services = new Map(swarm.value?.services.map((service) => [service.id, service]));
  return (
    <section class="nodes" aria-label={texts.value.machines}>
      <h2 class="unseen">{texts.value.machines}</h2>
      {machines.value.map((machine) => (
        <Machine key={machine.name} machine={machine} services={services} fresh={changedTasks.value} />
      ))}
      <Waiting services={services} />
    </section>
  );
}

interface MachineProps {
  readonly machine: MachinePicture;
  readonly services: ReadonlyMap<string, ServicePicture>;
  readonly fresh: ReadonlySet<string>;
  /** In a comparison: it is the same in both branches. */
  readonly same?: boolean;
}

export function Machine({ machine, services, fresh, same = false }: MachineProps): JSX.Element {
  const t = texts.value;
  const { name, truth, belief, availability, role, leads, tasks } = machine;
  const unsure = truth === 'on' && belief !== undefined && belief !== 'ready';
  const look = truth !== 'on' ? truth : unsure ? 'unsure' : availability === 'drain' ? 'drain' : '';
  const word =
    truth !== 'on'
      ? t.truths[truth]
      : unsure
        ? t.beliefs[belief]
        : availability === 'active'
          ? undefined
          : t.availabilities[availability];
  return (
    <article class={`node ${look} ${same ? 'same' : ''}`} aria-label={name} data-machine={name}>
      <header>
        <h3>
          <button
            type="button"
            class="of-machine"
            aria-haspopup="menu"
            onClick={(event) => openMachine(event.currentTarget, name)}
          >
            <Name text={name} />
          </button>
        </h3>
        {word !== undefined ? (
          <span>{word}</span>
        ) : leads ? (
          <span class="role">
            <i class="lead" />
            {t.leader}
          </span>
        ) : (
          <span class="role">{t.roles[role]}</span>
        )}
      </header>
      <ul class="stack tight">
        {tasks.map((task) => (
          <li key={task.id}>
            <TaskCard
              task={task}
              service={services.get(task.service)}
              now={waits(task) ? now.value : 0}
              fresh={fresh.has(task.id)}
            />
          </li>
        ))}
      </ul>
      {truth !== 'on' && belief !== undefined ? (
        <p class="past">{t.swarmSays(t.beliefs[belief])}</p>
      ) : availability === 'pause' ? (
        <p class="past">{t.takesNoTasks}</p>
      ) : (
        tasks.length === 0 && <p class="none-yet">{t.noTasks}</p>
      )}
    </article>
  );
}

function waits({ startsAt }: TaskPicture): boolean {
  return startsAt !== undefined;
}

/** Tasks that have no machine. */
function Waiting({
  services,
}: {
  readonly services: ReadonlyMap<string, ServicePicture>;
}): JSX.Element | null {
  const t = texts.value;
  const waiting = swarm.value?.waiting ?? [];
  if (waiting.length === 0) return null;
  return (
    <article class="node waiting" aria-label={t.withoutMachine}>
      <header>
        <h3>{t.withoutMachine}</h3>
      </header>
      <ul class="stack tight">
        {waiting.slice(0, 12).map((task) => (
          <li key={task.id}>
            <TaskCard task={task} service={services.get(task.service)} now={0} fresh={false} />
          </li>
        ))}
      </ul>
      {waiting.length > 12 && <p class="past">+ {waiting.length - 12}</p>}
    </article>
  );
}
