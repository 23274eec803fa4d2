// Which version runs in each slot of a service. The axis is that of the whole update, and the bars grow with the time.

import type { JSX } from 'preact';
import type { RequestSample, UpdateViewModel } from '../../../../lab/observe/view-model/update-view.ts';
import { chartRows, keyOf, type VersionBar } from '../../../../lab/observe/view-model/version-chart.ts';
import { taskVersions } from '../state/presentation.ts';
import { now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { versionLook } from './service-colours.ts';

/** The seconds between two ticks of the axis. */
const tickSteps = [2, 5, 10, 15, 30, 60, 120, 300, 600, 1_800, 3_600];
const maxTicks = 8;

/** The position of a period on the axis. */
type Place = (from: number, to: number) => { readonly left: string; readonly width: string };

/** The axis grows a whole tick at a time, so that the bars stand still. 12% is added for the last label. */
function axisOf(from: number, to: number): { ticks: JSX.Element[]; place: Place } {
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

export function VersionChart({ update }: { readonly update: UpdateViewModel }): JSX.Element {
  const [t, present, { requests = [] }] = [texts.value, Math.min(now.value, update.to), update];
  const { ticks, place } = axisOf(update.from, Math.max(update.to, requests.at(-1)?.at ?? 0));
  const rows = chartRows(update, present, taskVersions.value);
  const bar = ({ kind, version, isAtStart, from, to }: VersionBar) => (
    <i
      class={`${kind} ${isAtStart ? 'at-start' : ''} ${versionLook(update.serviceId, version?.number)}`}
      style={place(from, to)}
    />
  );
  const turn = update.transitions.findLast(({ at, cause }) => cause === 'failures' && at <= present);
  const passes = update.passes.filter(({ from }) => from <= present);
  return (
    <figure class="chart" style={{ '--rows': rows.length + Math.min(1, requests.length) }}>
      <figcaption>
        {t.chart.title(update.service)} {update.otherSlots > 0 && `(+ ${t.otherSlots(update.otherSlots)})`}
      </figcaption>
      <span>{now.value - present > second ? t.chart.ranLast : t.chart.runsNow}</span>
      {rows.map(({ title, slots, running }, i) => (
        <div key={i} class="slots">
          <b>{typeof title === 'string' ? title : t.chart.batches(...title)}</b>
          <div>
            {slots.map((bars, j) => (
              <p key={j}>{bars.map(bar)}</p>
            ))}
          </div>
          <span class={running.length === 0 ? 'alarm' : ''}>{running.join(' + ') || t.none}</span>
        </div>
      ))}
      {requests.length > 0 && <Requests requests={requests} place={place} />}
      <div class="ticks">{ticks}</div>
      <div class="turns">
        {turn?.to && (
          <b class={2 * turn.at > update.from + update.to ? 'late' : ''} style={place(turn.at, turn.at)}>
            {t.updateStates[turn.to]}
          </b>
        )}{' '}
      </div>
      <ul class="legend">
        {keyOf(rows).map((each, i) => (
          <li key={i}>
            {bar(each)} {each.kind === 'running' ? each.version?.name : t.chart.signs[each.kind]}
            {each.kind === 'monitor' && ` ${t.chart.monitorLengths(passes)}`}
          </li>
        ))}
      </ul>
    </figure>
  );
}

interface RequestsProps {
  readonly requests: readonly RequestSample[];
  readonly place: Place;
}

function Requests({ requests, place }: RequestsProps): JSX.Element {
  const [t, hasFailures] = [texts.value.chart, requests.some(({ hasFailure }) => hasFailure)];
  return (
    <div class="slots clients">
      <b>{t.clients}</b>
      <div>
        <p>
          {requests.map(({ at, hasFailure }) => (
            <i key={at} class={`request ${hasFailure ? 'lost' : ''}`} style={{ left: place(at, at).left }} />
          ))}
        </p>
      </div>
      <span class={hasFailures ? 'alarm' : ''}>{hasFailures ? t.someFailed : t.allAnswered}</span>
    </div>
  );
}
