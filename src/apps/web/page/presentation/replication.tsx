// Draws a step of the presentation (a run shown as slides) that is about an election or log replication: the ring of
// managers, the end of each log, the messages, and the sides of a partition.

import type { JSX } from 'preact';
import { logEndOf } from '../../../../lab/observe/view-model/log-end.ts';
import type { SwarmView } from '../../../../lab/observe/view-model/view-model.ts';
import { isEntryEvent, machinesOf, type Step, senderOf } from '../../../../tools/chapters/steps/step.ts';
import { classOf, type Dot } from '../diagram/messages.tsx';
import { Ring } from '../diagram/ring.tsx';
import { between, type Place } from '../diagram/ring-layout.ts';
import { phone } from '../state/preferences.ts';
import { now, speed } from '../state/world.ts';
import { cell, shapeOf, wallOf } from './replication-layout.ts';
import { words } from './steps.ts';

type Props = { readonly step: Step; readonly swarm: SwarmView };

export function Replication(props: Props): JSX.Element {
  const [{ step, swarm }, { managers, sides = [] }] = [props, props.swarm];
  const shape = shapeOf(managers.length, phone.value);
  const seatsOf = (names: readonly string[]) =>
    shape.places.filter((_, i) => names.includes(managers[i]?.name ?? ''));
  const regions = sides.map(({ machines, hasQuorum }) => {
    const corners = seatsOf(machines).map(({ x, y }) => `${x} ${y}`);
    const isPart = corners.length > 0 && corners.length < managers.length;
    return isPart && <path class={`region ${hasQuorum ? '' : 'minority'}`} d={`M${corners.join('L')}Z`} />;
  });
  const walls = new Set(sides.map(({ machines }) => wallOf(shape.places, seatsOf(machines))));
  const events = now.value < step.at ? [] : step.merged;
  // Draw the message that caused the step as an arrow, because it has arrived and is no longer in flight.
  const arrows = events.flatMap((event) => {
    const sender = senderOf(event);
    const [[from], [to]] = [seatsOf([sender]), seatsOf('machine' in event ? [event.machine ?? ''] : [])];
    const end = from && to && between(from, to, shape.radius + 6, 1);
    return end ? <path class="arrived" d={`M${from.x} ${from.y}L${end.x} ${end.y}`} /> : [];
  });
  const logs = managers.map((manager) => {
    const { entries, continues } = logEndOf(swarm, manager, step.subjects, shape.entries);
    const lost = events.find((event) => event.what === 'discarded' && event.machine === manager.name);
    const x = (entries.length - 1) * cell.step;
    const [left, top] = phone.value ? [-cell.step, 0] : [x, cell.step];
    return seatsOf([manager.name]).map(({ log }) => (
      <g key={manager.name} transform={`translate(${log.x} ${log.y})`}>
        {entries.map((entry, i) => entryAt(i * cell.step, 0, entry))}
        {continues && <path class="continues" d={`M${x + cell.step} ${cell.height / 2}h11`} />}
        {lost?.what === 'discarded' && entryAt(left, top, { ...lost, state: 'lost', index: lost.first })}
      </g>
    ));
  });
  return (
    <div class="replication">
      <Ring swarm={swarm} shape={shape} isNumbered symbolOf={(dot, at) => messageAt(at, dot, props)}>
        {regions}
        <path class="wall" d={[...walls].join('')} />
        <marker id="arrowhead" orient="auto" overflow="visible">
          <path d="M2 0l-5 -2.5v5z" />
        </marker>
        {arrows}
        {logs}
      </Ring>
      <ul class="legend">
        {Object.entries(words.value.ringKey).map(([look, text]) => (
          <li key={look} class={`for-${look}`}>
            <i class={`copy ${look}`} /> {text}
          </li>
        ))}
      </ul>
    </div>
  );
}

type Entry = { state: string; index: number | undefined; term?: number; isSubject?: boolean };

function entryAt(x: number, y: number, { state, index, term, isSubject }: Entry): JSX.Element {
  return (
    <g class={`log-entry ${state} ${isSubject ? 'marked' : ''}`} transform={`translate(${x} ${y})`}>
      <rect width={cell.width} height={cell.height} rx={4} />
      <text x={cell.width / 2} y={term === undefined ? 22 : 15}>{`${index ?? ''}`}</text>
      {term !== undefined && <text x={cell.width / 2} y={29}>{`T${term}`}</text>}
    </g>
  );
}

const voteSigns: Readonly<Record<string, string>> = { 'vote?': '?', yes: '✓', no: '✕' };
const entrySigns: Readonly<Record<string, string>> = { 'entries-taken': '✓', 'entries-refused': '✕' };

/** Draws a message in flight. While time is paused, a message that is unrelated to the step is left out. */
function messageAt({ x, y }: Place, dot: Dot, { step, swarm }: Props): JSX.Element | null {
  const [{ kind, from }, topic] = [dot.flight, step.subjects[0]?.kind];
  const message = swarm.messages[(dot.number ?? 0) - 1];
  const append = message?.type === 'append' ? message : undefined;
  const hasEntries = kind === 'entries' && append?.entries !== 0;
  const index = append ? append.index + 1 : swarm.managers.find(({ name }) => name === from)?.indexes?.last;
  const isLater = isEntryEvent(step.event) && (index ?? 0) > step.event.index;
  const isOnTopic = topic === 'entry' ? (hasEntries && !isLater) || kind in entrySigns : kind in voteSigns;
  const isNamed = classOf(dot) === 'reply' && machinesOf(step).includes(from);
  if (speed.value === 0 && topic !== 'message' && !isOnTopic && !isNamed) return null;
  const state = dot.isLost ? 'lost' : 'sent';
  if (hasEntries) return entryAt(x - cell.width / 2, y - cell.height / 2, { state, index });
  const sign = voteSigns[kind] ?? entrySigns[kind] ?? '';
  return (
    <>
      <circle class={classOf(dot)} cx={x} cy={y} r={sign === '' ? 6 : 11} />
      <text class="number" x={x} y={y + 4.5}>
        {sign}
      </text>
    </>
  );
}
