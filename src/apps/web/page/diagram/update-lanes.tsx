// Draws a rolling update on a time axis, with one "lane" for each slot of the service: old tasks above, new
// tasks below, with batches, delays and monitor periods. A task's `verdict` says whether its end counted as a
// failure of the update and, if not, why. `unwatched` means that no updater created the task.

import type { JSX } from 'preact';
import type {
  RequestSample,
  SlotLane,
  TaskBar,
  UpdateViewModel,
} from '../../../../lab/observe/view-model/update-view.ts';
import { phone } from '../state/preferences.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { shortImage } from './name.tsx';

/** The seconds between two ticks of the axis. */
const tickSteps = [2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600];
const maxTicks = 8;

/** The position of a period on the axis. */
type Place = (from: number, to: number) => { readonly left: string; readonly width: string };

/** The axis grows a whole tick at a time, so that the bars stand still. 12% is added for the last label. */
export function axisOf(from: number, to: number): { ticks: JSX.Element[]; place: Place } {
  const seconds = Math.max(12, ((to - from) / second) * 1.12);
  const step =
    tickSteps.find((each) => each * maxTicks >= seconds) ?? 3_600 * Math.ceil(seconds / 3_600 / maxTicks);
  const count = Math.ceil(seconds / step);
  const length = count * step * second;
  const place: Place = (start, stop) => ({
    left: `${(100 * (start - from)) / length}%`,
    width: `${(100 * Math.max(0, Math.min(stop, from + length) - start)) / length}%`,
  });
  const ticks = Array.from({ length: count }, (_, i) => (
    <span key={i} style={{ left: `${(100 * i) / count}%` }}>
      {texts.value.tick(i * step)}
    </span>
  ));
  return { ticks, place };
}

interface LanesProps {
  readonly update: UpdateViewModel;
  /** Whether to add a note on why a task that has ended was not counted as a failure of the update. */
  readonly hasNote: boolean;
}

export function Lanes({ update, hasNote }: LanesProps): JSX.Element {
  const t = texts.value;
  const { from, to, lanes, transitions, otherSlots, requests = [] } = update;
  const { ticks, place } = axisOf(from, Math.max(to, requests.at(-1)?.at ?? 0));
  const tasks = lanes.flatMap((lane) => lane.tasks);
  const imagesOf = (areNew: boolean): string[] => [
    ...new Set(tasks.filter(({ isNew }) => isNew === areNew).map(({ image }) => image)),
  ];
  const firstUncounted = lanes
    .flatMap((lane) => lane.tasks.map((task) => ({ name: lane.name, task })))
    .filter(
      ({ task }) => task.verdict !== undefined && task.verdict !== 'counted' && task.verdict !== 'unwatched',
    )
    .sort((a, b) => (a.task.ended ?? 0) - (b.task.ended ?? 0))[0];
  return (
    <>
      <div
        class="lanes"
        style={{
          '--letters': Math.max(0, ...tasks.map(({ image }) => shortImage(image).length)),
          '--name-letters': Math.max(8, ...lanes.map(({ name }) => name.length)),
        }}
      >
        <ul aria-label={t.slots}>
          {lanes.map((lane) => (
            <Lane key={lane.name} lane={lane} now={to} place={place} />
          ))}
          {requests.length > 0 && <RequestLane requests={requests} place={place} />}
        </ul>
        <div class="axis" aria-hidden="true" style={{ '--lanes': lanes.length }}>
          {transitions
            .slice(1)
            .map(({ at, to: state }) => at <= to && <i key={`${at} ${state}`} style={place(at, at)} />)}
          {ticks}
        </div>
      </div>
      <ul class="legend" aria-label={t.legend}>
        <li>
          <i class="bar" />
          {t.oldTasks(imagesOf(false))}
        </li>
        <li>
          <i class="bar new" />
          {t.newTasks(imagesOf(true))}
        </li>
        <li>
          <i class="bar new starting" />
          {t.lanes.starting}
        </li>
        <li>
          <i class="monitor" />
          {t.lanes.monitor}
        </li>
        {lanes.some(({ delays }) => delays.length > 0) && (
          <li>
            <i class="rest" />
            {t.lanes.delay}
          </li>
        )}
        {requests.length > 0 && (
          <li>
            <i class="request" />
            {t.lanes.answered}
          </li>
        )}
        {requests.some(({ hasFailure }) => hasFailure) && (
          <li>
            <i class="request lost" />
            {t.lanes.failed}
          </li>
        )}
        {update.passes.map(({ isRollback }) => (
          <li key={isRollback}>
            <i class={`batch ${isRollback ? 'back' : ''}`}>1</i>
            {isRollback ? t.lanes.rollbackBatch : t.lanes.batch}
          </li>
        ))}
        {otherSlots > 0 && <li>{t.otherSlots(otherSlots)}</li>}
      </ul>
      {firstUncounted !== undefined && hasNote && (
        <p class="verdict-note">{t.notCounted(firstUncounted.name, firstUncounted.task)}</p>
      )}
    </>
  );
}

interface LaneProps {
  readonly lane: SlotLane;
  readonly now: number;
  readonly place: Place;
}

function Lane({ lane, now, place }: LaneProps): JSX.Element {
  const t = texts.value;
  const { name, batches, delays, tasks } = lane;
  const current =
    tasks.findLast(({ running, ended }) => running !== undefined && ended === undefined) ?? tasks.at(-1);
  return (
    <li>
      <b>{name}</b>
      <div class="lane" role="img" aria-label={tasks.map(t.taskBar).join(' ')}>
        {tasks.map(
          ({ id, monitor }) =>
            monitor && <i key={id} class="monitor" style={place(monitor.from, monitor.to)} />,
        )}
        {delays.map(({ from, to }) => (
          <i key={from} class="rest" style={place(from, to)} />
        ))}
        {tasks.map((task) => (
          <Task key={task.id} task={task} now={now} place={place} />
        ))}
        {batches.map(({ at, number, isRollback }) => (
          <i key={at} class={`batch ${isRollback ? 'back' : ''}`} style={{ left: place(at, at).left }}>
            {number}
          </i>
        ))}
      </div>
      <code>{current && shortImage(current.image)}</code>
    </li>
  );
}

function RequestLane({
  requests,
  place,
}: {
  readonly requests: readonly RequestSample[];
  readonly place: Place;
}): JSX.Element {
  const t = texts.value;
  const label = requests.some(({ hasFailure }) => hasFailure) ? t.lanes.failed : t.lanes.answered;
  return (
    <li class="request-lane">
      <b>{t.lanes.requests}</b>
      <div class="lane" role="img" aria-label={label}>
        {requests.map(({ at, hasFailure }) => (
          <i key={at} class={`request ${hasFailure ? 'lost' : ''}`} style={{ left: place(at, at).left }} />
        ))}
      </div>
    </li>
  );
}

function Task({ task, now, place }: Omit<LaneProps, 'lane'> & { readonly task: TaskBar }): JSX.Element {
  const t = texts.value;
  const { created, running, ended = now, verdict } = task;
  const row = task.isNew ? 'new' : '';
  const title = t.taskBar(task);
  const { left } = place(ended, ended);
  const words = verdict === undefined || verdict === 'unwatched' ? '' : t.verdicts[verdict];
  // Where there is room, the words cover the task that has ended, and not its replacement.
  const isOnLeft = Number.parseFloat(left) > (phone.value ? 35 : 14);
  return (
    <>
      <i class={`bar starting ${row}`} title={title} style={place(created, running ?? ended)} />
      {running !== undefined && <i class={`bar ${row}`} title={title} style={place(running, ended)} />}
      {verdict !== undefined && (
        <span class={`verdict ${verdict} ${row} ${isOnLeft ? 'before' : ''}`} title={title} style={{ left }}>
          {isOnLeft ? `${words} ✕` : `✕ ${words}`}
        </span>
      )}
    </>
  );
}
