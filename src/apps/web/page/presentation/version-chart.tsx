// Which version runs in each slot of a service. The axis is that of the whole update, and the bars grow with the time.

import type { JSX } from 'preact';
import type { UpdateViewModel } from '../../../../lab/observe/view-model/update-view.ts';
import { chartRows, keyOf, type VersionBar } from '../../../../lab/observe/view-model/version-chart.ts';
import { lookOf } from '../diagram/service-colours.ts';
import { axisOf } from '../diagram/update-lanes.tsx';
import { taskVersions } from '../state/presentation.ts';
import { now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { words } from './steps.ts';

export function VersionChart({ update }: { readonly update: UpdateViewModel }): JSX.Element {
  const [t, w, present] = [texts.value, words.value, Math.min(now.value, update.to)];
  const { ticks, place } = axisOf(update.from, update.to);
  const rows = chartRows(update, present, taskVersions.value);
  const bar = ({ kind, task, from, to }: VersionBar) => (
    <i class={`${kind} ${lookOf(update.serviceId, task)}`} style={place(from, to)} />
  );
  const turn = update.transitions.findLast(({ at, cause }) => cause === 'failures' && at <= present);
  return (
    <figure class="chart" style={{ '--rows': rows.length }}>
      <figcaption>
        {w.chartOf(update.service)} {update.otherSlots > 0 && `(+ ${t.otherSlots(update.otherSlots)})`}
      </figcaption>
      <span>{w.runsNow}</span>
      {rows.map(({ title, slots, running }, i) => (
        <div key={i} class="slots">
          <b>{typeof title === 'string' ? title : w.batches(...title)}</b>
          <div>
            {slots.map((bars, j) => (
              <p key={j}>{bars.map(bar)}</p>
            ))}
          </div>
          <span class={running.length === 0 ? 'alarm' : ''}>{running.join(' + ') || t.none}</span>
        </div>
      ))}
      <div class="ticks">{ticks}</div>
      <div class="turns">{turn?.to && <b style={place(turn.at, turn.at)}>{t.updateStates[turn.to]}</b>} </div>
      <ul class="legend">
        {keyOf(rows).map((each, i) => (
          <li key={i}>
            {bar(each)} {each.version || (each.kind === 'starting' ? t.lanes.starting : t.taskStates.failed)}
          </li>
        ))}
      </ul>
    </figure>
  );
}
