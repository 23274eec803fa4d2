// Machines as cards, with their ports, labels and tasks, and the node entries that have no machine.
// A machine's `truth` is its real state, and its `belief` is the node status that the managers have stored.

import type { ComponentChildren, JSX } from 'preact';
import { useContext, useState } from 'preact/hooks';
import type {
  MachineViewModel,
  OldNodeViewModel,
  ServiceViewModel,
  SwarmView,
  TaskViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import { machineOpener } from '../panels/machine-menu.ts';
import { Term } from '../panels/term.tsx';
import { stepSubjects } from '../state/chapters.ts';
import { BranchBeside } from '../state/explanation.ts';
import { namedClass } from '../state/lesson.ts';
import { isCaptioned, subjects } from '../state/subject.ts';
import { now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { beliefText } from './belief.ts';
import { changedTasks } from './changed-tasks.ts';
import { Name } from './name.tsx';
import { Resources } from './resources.tsx';
import { servicesById } from './swarms.ts';
import { hasEnded, reportedOf, TaskCard } from './task-card.tsx';

interface CardsProps {
  readonly title: string;
  readonly machines: readonly MachineViewModel[];
  readonly oldNodes?: readonly OldNodeViewModel[];
  readonly showsTitle?: boolean;
}

/** Draws an old node entry after the machine with the same name, or last if there is no such machine. */
export function Cards({ title, machines, oldNodes = [], showsTitle = false }: CardsProps): JSX.Element {
  const cards = machines.length + oldNodes.length;
  const oldCard = (node: OldNodeViewModel) => <OldNode key={node.id} node={node} />;
  return (
    <section
      class="nodes"
      data-first-row={machines.findIndex(({ role }) => role === 'worker')}
      data-cards={cards}
      aria-label={title}
      style={{ '--cards': cards, '--halved': cards > 4 ? Math.ceil(cards / 2) : cards }}
    >
      <h2 class={showsTitle ? 'label' : 'unseen'}>{title}</h2>
      {machines.flatMap((machine) => [
        <Machine
          key={machine.name}
          machine={machine}
          services={servicesById.value}
          fresh={changedTasks.value}
        />,
        ...oldNodes.filter(({ name }) => name === machine.name).map(oldCard),
      ])}
      {oldNodes.filter(({ name }) => !machines.some((machine) => machine.name === name)).map(oldCard)}
    </section>
  );
}

/** The machines of one swarm, by the sides of a partition if there is one. */
export function SwarmCards({
  title,
  swarm: { sides, oldNodes = [] },
  machines,
}: Pick<CardsProps, 'title' | 'machines'> & { readonly swarm: SwarmView }): JSX.Element {
  const t = texts.value;
  if (sides === undefined) return <Cards title={title} machines={machines} oldNodes={oldNodes} />;
  // Only the managers that have a quorum keep the node list up to date.
  const main = sides.find(({ hasQuorum }) => hasQuorum) ?? sides[0];
  return (
    <div class="sides">
      {sides.map(
        (side, i) =>
          machines.some(({ name }) => side.machines.includes(name)) && (
            <Cards
              key={side.machines[0]}
              title={t.side(i + 1, side.hasQuorum)}
              machines={machines.filter(({ name }) => side.machines.includes(name))}
              oldNodes={side === main ? oldNodes : []}
              showsTitle
            />
          ),
      )}
    </div>
  );
}

function OldNode({ node: { id, name, belief } }: { readonly node: OldNodeViewModel }): JSX.Element {
  const t = texts.value;
  return (
    <article class={`node old ${namedClass(name)}`} aria-label={t.oldEntryOf(name)}>
      <header>
        <h3>
          <Name text={name} />
        </h3>
        <p class="status">
          <Term of="oldEntry">{t.oldEntry}</Term>
        </p>
        <p class="belief">{beliefText(belief)}</p>
        <p class="belief">ID {id.slice(0, 8)}</p>
      </header>
    </article>
  );
}

/** With more ports than this, a card shows only the first port and the number of the others. */
const maxPorts = 2;

function Ports({ ports }: { readonly ports: NonNullable<MachineViewModel['ports']> }): JSX.Element {
  const t = texts.value;
  const shown = ports.length > maxPorts ? ports.slice(0, 1) : ports;
  const all = ports.map(({ port, mode }) => t.listensOn(port, mode)).join('\n');
  return (
    <span class="ports" title={all}>
      {shown.map(({ port, mode }) => (
        <span key={port} class={`port ${mode}`} aria-hidden="true">
          :{port}
          {mode === 'host' && ` ${t.hostPort}`}
        </span>
      ))}
      {shown.length < ports.length && <span aria-hidden="true">+{ports.length - shown.length}</span>}
      <span class="unseen">{all}</span>
    </span>
  );
}

interface MachineProps {
  readonly machine: MachineViewModel;
  readonly services: ReadonlyMap<string, ServiceViewModel>;
  /** The IDs of the tasks to highlight. */
  readonly fresh: ReadonlySet<string>;
  /** In a comparison: whether the machine is the same in both branches. */
  readonly same?: boolean;
  /** Further notes for its header. */
  readonly children?: ComponentChildren;
  readonly footer?: ComponentChildren;
}

export function Machine({
  machine,
  services,
  fresh,
  same = false,
  children,
  footer,
}: MachineProps): JSX.Element {
  const t = texts.value;
  const { name, truth, belief, availability, role, leads, tasks, ports, cutFrom } = machine;
  const [showsEnded, setShowsEnded] = useState(false);
  const opener = machineOpener(name, useContext(BranchBeside));
  const isBelievedNotReady = belief !== undefined && belief !== 'ready';
  const stateClass =
    truth !== 'on'
      ? truth
      : isBelievedNotReady
        ? 'unsure'
        : availability === 'drain'
          ? 'drain'
          : role === 'none'
            ? 'outside'
            : '';
  const ended = tasks.filter(hasEnded).reverse();
  const failed = ended.filter(({ state }) => reportedOf(state) === 'failed').length;
  // Ended tasks are folded behind a button, except for a single task that has failed, and those of a step.
  const isFolded = stepSubjects.value === undefined && (ended.length > 1 || ended.length > failed);
  const living = tasks
    .filter((task) => !hasEnded(task))
    .sort((a, b) => Number(a.wanted === 'stop') - Number(b.wanted === 'stop'));
  const card = (task: TaskViewModel) => (
    <li key={task.id}>
      <TaskCard
        task={task}
        service={services.get(task.service)}
        now={task.startsAt === undefined ? 0 : now.value}
        fresh={fresh.has(task.id)}
      />
    </li>
  );
  return (
    <article
      class={`node ${stateClass} ${same ? 'same' : ''} ${namedClass(name)}`}
      aria-label={name}
      data-machine={name}
    >
      <header>
        <h3>
          <button type="button" class="of-machine" {...opener}>
            <Name text={name} />
          </button>
        </h3>
        <p class="status">
          {truth !== 'on' && <b>{t.truths[truth]}</b>}
          {truth === 'on' && role === 'none' && t.roles.none}
          {(truth === 'on' || leads) && role !== 'none' && (
            <span class={!leads && name.startsWith(role) ? 'implied' : ''}>
              {leads && <i class="lead" />}
              <Term of={leads ? 'leader' : role}>{leads ? t.leader : t.roles[role]}</Term>
            </span>
          )}
          {/* Whether a lost machine is a manager matters, and its name may not tell. */}
          {truth !== 'on' && !leads && role === 'manager' && !name.startsWith(role) && t.roles.manager}
          {availability !== 'active' && (
            <b class="availability">
              <Term of="availability">{t.availabilities[availability]}</Term>
            </b>
          )}
          {ports !== undefined && <Ports ports={ports} />}
        </p>
        {cutFrom !== undefined && <p class="belief alarm">{t.cannotReach(cutFrom)}</p>}
        {belief !== undefined && (truth !== 'on' || isBelievedNotReady) && (
          <p class="belief">{truth === 'on' && belief === 'unknown' ? t.reconnects : beliefText(belief)}</p>
        )}
        {belief === undefined && role !== 'none' && <p class="belief">{t.unknownToManagers}</p>}
        {children}
      </header>
      {machine.labels !== undefined && (
        <ul class="labels" aria-label={t.labels}>
          {machine.labels.map((label) => (
            <li key={label} title={label}>
              {label}
            </li>
          ))}
        </ul>
      )}
      {tasks.length === 0 ? (
        // Omit "no tasks" in a focused scene, because the machine may have tasks that were filtered out.
        role !== 'none' &&
        !isCaptioned.value &&
        !subjects.value.some(({ kind }) => kind === 'service') && <p class="none-yet">{t.noTasks}</p>
      ) : (
        <ul class="tasks">
          {living.map(card)}
          {isFolded && (
            <li>
              <button
                type="button"
                class={`fold ${failed > 0 ? 'alarm' : ''}`}
                aria-expanded={showsEnded}
                onClick={() => setShowsEnded(!showsEnded)}
              >
                {t.endedTasks(failed, ended.length - failed)}
              </button>
            </li>
          )}
          {(showsEnded || !isFolded) && ended.map(card)}
        </ul>
      )}
      <Resources machine={machine} />
      {footer}
    </article>
  );
}
