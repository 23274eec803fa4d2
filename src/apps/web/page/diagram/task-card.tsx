// A task's card. The frame shows its desired state, and the tile (the square with its service's letter) its
// real state.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type {
  ServiceViewModel,
  TaskStateWord,
  TaskViewModel,
} from '../../../../lab/observe/view-model/view-model.ts';
import { BranchBeside, chosen, explain } from '../state/explanation.ts';
import { namedClass } from '../state/lesson.ts';
import { phone, tab } from '../state/preferences.ts';
import { taskVersions } from '../state/presentation.ts';
import { texts } from '../texts/texts.ts';
import { Name, shortImage, withoutStack } from './name.tsx';
import { Version } from './registry.tsx';
import { lookOf, serviceMarks } from './service-colours.ts';

/** The styles of a tile. `early`: not running yet. `silent`: paused, or no longer known to run. */
type Reported = 'early' | 'running' | 'silent' | 'failed' | 'ended';

/** How the tile shows each state, with the progress of a task that is starting. */
const tileStyles: Readonly<Record<TaskStateWord, readonly [reported: Reported, stage?: number]>> = {
  new: ['early', 0.06],
  pending: ['early', 0.12],
  assigned: ['early', 0.25],
  accepted: ['early', 0.35],
  preparing: ['early', 0.5],
  ready: ['early', 0.7],
  starting: ['early', 0.85],
  running: ['running'],
  unhealthy: ['failed'],
  paused: ['silent'],
  silent: ['silent'],
  stopping: ['running'],
  complete: ['ended'],
  shutdown: ['ended'],
  remove: ['ended'],
  failed: ['failed'],
  rejected: ['failed'],
  orphaned: ['silent'],
};

export function reportedOf(state: TaskStateWord): Reported {
  return tileStyles[state][0];
}

export function hasEnded({ state }: TaskViewModel): boolean {
  return state !== 'unhealthy' && (reportedOf(state) === 'failed' || reportedOf(state) === 'ended');
}

interface CardProps {
  readonly task: TaskViewModel;
  readonly service: ServiceViewModel | undefined;
  /** The moment that is shown; matters only while a task waits for its start. */
  readonly now: number;
  /** Highlights the card: the task has just changed, or differs between two compared branches. */
  readonly fresh: boolean;
}

export function TaskCard({ task, service, now, fresh }: CardProps): JSX.Element {
  const t = texts.value;
  const branch = useContext(BranchBeside);
  const mark = serviceMarks.value.get(task.service);
  const [reported, stage] = tileStyles[task.state];
  const detail = detailOf(task, now);
  const isUpdated = service?.formerImage !== undefined && task.wanted === 'run';
  const version = taskVersions.value.get(task.id)?.name ?? (isUpdated && shortImage(task.image));
  // Hide the state's name for a running task, and for a lost task that was given up, which is struck through.
  const hidesState =
    task.state === (task.wanted === 'run' ? 'running' : 'silent') && task.health === undefined;
  const isExplained =
    chosen.value?.task === task.id && chosen.value.branch === branch && (tab.value === 'why' || phone.value);
  const word = task.state === 'running' && task.health !== undefined ? t.healthy : t.taskStates[task.state];
  return (
    <button
      type="button"
      class={`task ${lookOf(task.service, task.id)} ${isExplained ? 'is-chosen' : ''} ${fresh ? 'is-new' : ''} ${namedClass(task.name)}`}
      title={`${task.name}: ${task.error ?? t.taskStates[task.state]}`}
      data-task={task.id}
      data-slot={task.name}
      data-wanted={task.wanted}
      data-reported={reported}
      style={stage === undefined ? undefined : { '--stage': stage }}
      onClick={() => explain({ name: task.name, task: task.id, ...(branch !== undefined && { branch }) })}
    >
      <b class="tile" aria-hidden="true">
        {mark?.letter}
      </b>
      <span class="name">
        <Name text={withoutStack(task.name, service)} />
      </span>{' '}
      <span class={hidesState ? 'unseen' : 'state'}>{word}</span> <Check task={task} />{' '}
      {detail !== undefined && <span class="more">{detail}</span>}{' '}
      {version && <span class="more version">{version}</span>}{' '}
      <Version image={task.image} digest={task.digest} />
    </button>
  );
}

/** The results of a health check that has not passed. */
function Check({ task: { health } }: { readonly task: TaskViewModel }): JSX.Element | null {
  const t = texts.value;
  if (health === undefined) return null;
  if (health.failures[0] > 0)
    return <span class="more check alarm">{t.failedChecks(...health.failures)}</span>;
  return health.status === 'starting' ? <span class="more check">{t.awaitsCheck}</span> : null;
}

/** The line below the state: what the task waits for, or its error. */
function detailOf(task: TaskViewModel, now: number): string | undefined {
  const t = texts.value;
  const { state, wanted, error, startsAt } = task;
  if (state === 'running' && wanted === 'stop') return t.wantedStop;
  if (task.awaitsOldTask) return t.awaitsOldTask;
  if (startsAt !== undefined && startsAt > now) return t.startsIn(startsAt - now);
  // The reason of a pending task is shown once for its service.
  if (error === undefined || state === 'pending') return undefined;
  const code = /non-zero exit \((\d+)\)/.exec(error)?.[1];
  return code === undefined ? error : t.exit(code);
}
