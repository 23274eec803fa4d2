// A task's card: the frame is what the swarm wants, the tile is what was reported.

import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { ServicePicture, TaskPicture, TaskStateWord } from '../../../observe/view-model.ts';
import { BranchBeside, chosen, explain } from '../state/explanation.ts';
import { phone, tab } from '../state/preferences.ts';
import { texts } from '../texts/texts.ts';
import { Name } from './name.tsx';
import { colourOf, serviceMarks } from './service-colours.ts';

type Reported = 'early' | 'running' | 'silent' | 'failed' | 'ended';

/** How the tile shows a state; for an early one also how far it has come. */
const reports: Readonly<Record<TaskStateWord, readonly [reported: Reported, stage?: number]>> = {
  new: ['early', 0.06],
  pending: ['early', 0.12],
  assigned: ['early', 0.25],
  accepted: ['early', 0.35],
  preparing: ['early', 0.5],
  ready: ['early', 0.7],
  starting: ['early', 0.85],
  running: ['running'],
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
  return reports[state][0];
}

interface CardProps {
  readonly task: TaskPicture;
  readonly service: ServicePicture | undefined;
  /** The moment that is shown; matters only while a task waits for its start. */
  readonly now: number;
  /** It has just changed, or is what differs between two branches. */
  readonly fresh: boolean;
}

export function TaskCard({ task, service, now, fresh }: CardProps): JSX.Element {
  const t = texts.value;
  const branch = useContext(BranchBeside);
  const mark = serviceMarks.value.get(task.service);
  const [reported, stage] = reports[task.state];
  const more = secondLine(task, service, now);
  const word =
    task.wanted === 'stop' && task.state === 'running' ? t.taskStates.running : t.taskStates[task.state];
  return (
    <button
      type="button"
      class={`task ${colourOf(mark)} ${chosen.value?.task === task.id && chosen.value.branch === branch && (tab.value === 'why' || phone.value) ? 'is-chosen' : ''} ${fresh ? 'is-new' : ''}`}
      data-task={task.id}
      data-wanted={task.wanted}
      data-reported={reported}
      style={stage === undefined ? undefined : { '--stage': stage }}
      onClick={() =>
        void explain({ name: task.name, task: task.id, ...(branch !== undefined && { branch }) })
      }
    >
      <b class={`tile ${mark?.hatched === true ? 'hatched' : ''}`} aria-hidden="true">
        {mark?.letter}
      </b>
      <span class="name">
        <span class="id" title={task.name}>
          <Name text={task.name} />
        </span>{' '}
        <span class="state">{word}</span>
      </span>
      {more !== undefined && <span class="more">{more}</span>}
    </button>
  );
}

/** What a card says where wanted and reported differ, or something is in the way. */
function secondLine(task: TaskPicture, service: ServicePicture | undefined, now: number): string | undefined {
  const t = texts.value;
  const { state, wanted, error, startsAt, image } = task;
  if (state === 'running' && wanted === 'stop') return t.wantedStop;
  if (state === 'silent') return wanted === 'stop' ? t.wantedStop : t.wasRunning;
  if (startsAt !== undefined && startsAt > now) return t.startsIn(startsAt - now);
  if (error !== undefined && error !== '') {
    const code = /non-zero exit \((\d+)\)/.exec(error)?.[1];
    return code === undefined ? error : t.exit(code);
  }
  const renewed =
    service?.formerImage !== undefined && image === service.image && service.formerImage !== image;
  return state === 'running' && renewed ? image.replace(/@sha256:.*/, '') : undefined;
}
