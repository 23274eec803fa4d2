// Draws the timeline of a run: a lane each for faults, the leader, replicas, updates and requests, on one
// time axis. Positions are percentages, so the chart fits any width without a script, and its text keeps its
// size.

import { formatTime } from '../../../lab/base/time.ts';
import { count, listOf } from '../../../lab/base/wording.ts';
import type { FailedVerdict } from '../../../lab/properties/failure.ts';
import type { PropertyResult } from '../../../lab/properties/result.ts';
import { endOf, type ScheduledFault } from '../../../lab/session/faults/schedule.ts';
import { lasts } from '../../../simulation/faults/inject.ts';
import { faultKindRecords } from '../../../simulation/faults/kinds.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { UpdateState } from '../../../simulation/model/state.ts';
import { rounded } from '../../sweep/evidence-text.ts';
import { type Content, type Html, html, percent } from './html.ts';
import { folded, legend, note, notMeasured, preformatted, swatch } from './page.ts';
import {
  type Leader,
  type Replicas,
  type RequestCounts,
  requestPeriod,
  type Timeline,
  type TimelineEvent,
} from './timeline.ts';
import {
  type Axis,
  axisBetween,
  merged,
  resolution,
  type Span,
  shareOf,
  sinceFirstFault,
  spansOf,
  totalTime,
} from './timeline-axis.ts';

export interface Violation {
  readonly verdict: FailedVerdict;
  /** Microseconds. */
  readonly at: number;
  /** Absent if an assertion, an invariant or the workload has failed. */
  readonly property: PropertyResult | undefined;
}

interface Lane {
  readonly label: string;
  /**
   * What the lane shows, in a few words. Screen readers get it instead of the content, unless it is empty.
   */
  readonly summary: string;
  readonly content: Content;
}

/** The maximum number of lanes for each of faults, services and request targets. */
const maxLanes = 8;
const maxEvents = 30;

/** @param isWhole whether to draw the run from its start, as for a run without a violation */
export function timelineChart(timeline: Timeline, violation: Violation | undefined, isWhole = false): Html {
  const { start, end } = timeline;
  const axis =
    violation === undefined || isWhole ? axisBetween(start, end, start) : axisOf(timeline, violation);
  const events = timeline.events.filter(({ at }) => at >= axis.first && at <= axis.to);
  const leaders = spansOf(timeline.leaders, axis);
  const services = servicesOf(timeline, violation?.property?.service, axis);
  const requests = requestLanes(timeline, axis);
  const lanes = [
    ...faultLanes(timeline.faults, axis),
    ...(events.length > 0 ? [eventLane(events, axis)] : []),
    leaderLane(leaders, axis),
    ...services
      .slice(0, maxLanes)
      .flatMap(([name, spans]) => [replicaLane(name, spans, axis), ...updateLane(name, timeline, axis)]),
    ...requests.slice(0, maxLanes),
    ...(violation === undefined ? [] : outageLane(violation, axis)),
  ];
  const at = shareOf(violation?.at ?? 0, axis);
  const ticks = Array.from({ length: axis.range / axis.step + 1 }, (_, i) => {
    const time = axis.from + i * axis.step;
    return html`<span class="tick${i % 2 === 1 && ' minor'}" style="left:${percent(shareOf(time, axis))}">${formatTime(time).slice(0, -4)}</span>`;
  });
  const omitted = [
    ...services.slice(maxLanes).map(([name]) => `the replicas of ${name}`),
    ...requests.slice(maxLanes).map(({ label }) => `the ${label}`),
  ];
  return html`<figure class="timeline${violation === undefined && ' passed'}" style="--at:${percent(at)};--step:${percent(axis.step / axis.range)};--end:${percent(shareOf(axis.to, axis))}">
      ${violation && html`<div class="lane axis"><p></p><div class="track"><span class="moment${at < 0.5 && ' early'}">${violation.verdict} at ${formatTime(violation.at)}</span></div></div>`}
      ${lanes.map(({ label, summary, content }) => html`<div class="lane"><p>${label} <small>${summary}</small></p><div class="track" aria-hidden="${String(summary !== '')}">${content}</div></div>`)}
      <div class="lane axis" aria-hidden="true"><p></p><div class="track">${ticks}</div></div>
    </figure>
    ${legendOf(timeline, events, services)}
    ${omitted.length > 0 && note(`Not drawn: ${listOf(omitted)}.`)}
    <div class="screen-only">${folded('The timeline as text', preformatted(eventLines(timeline.faults, events, leaders, services.slice(0, maxLanes), axis).join('\n')))}</div>`;
}

/** The axis spans from shortly before the first fault to shortly after the violation. */
function axisOf({ start, end, faults, events }: Timeline, { at, property }: Violation): Axis {
  const causes = [
    ...faults.map((fault) => fault.start),
    ...events
      .filter(({ kind }) => kind === 'fault')
      .slice(0, 1)
      .map((event) => event.at),
  ].filter((time) => time <= at);
  const first = causes.length === 0 ? start : Math.min(...causes, property?.outages.at(-1)?.from ?? at);
  const margin = Math.max(2 * second, (at - first) / 20);
  return axisBetween(
    Math.max(start, first - margin),
    Math.max(at, Math.min(end, at + timeAfterViolation(at - first))),
    first,
  );
}

/**
 * How long a chart goes on after a violation, so that the violation has a visible width beside the time
 * `before` it.
 */
export function timeAfterViolation(before: number): number {
  return Math.max(5 * second, Math.round(before / 8));
}

function bar(
  kind: string,
  { from, to }: Omit<Span<unknown>, 'value'>,
  axis: Axis,
  text = '',
  style = '',
): Html {
  const [left, right] = [shareOf(from, axis), shareOf(Math.min(to, axis.to), axis)];
  const label = text !== '' && html`<span${text.length > 5 && html` class="long"`}>${text}</span>`;
  return html`<div class="bar ${kind}" style="left:${percent(left)};width:${percent(right - left)}${style}">${label}</div>`;
}

function faultLabel({ kind, targets, service }: ScheduledFault): string {
  return faultKindRecords[kind].text(listOf(targets), service);
}

function isInstant({ kind, duration }: ScheduledFault): boolean {
  return !lasts(kind) || duration === 0;
}

function faultLanes(all: readonly ScheduledFault[], axis: Axis): readonly Lane[] {
  const faults = all.filter(({ start }) => start <= axis.to);
  const draw = (fault: ScheduledFault): Html => {
    if (isInstant(fault)) return mark('fault', fault.start, axis);
    const to = fault.duration === undefined ? axis.to : endOf(fault);
    return bar('fault', { from: fault.start, to }, axis, `${marks.fault} ${fault.kind}`);
  };
  const length = (fault: ScheduledFault): string => {
    if (isInstant(fault)) return '';
    return fault.duration === undefined || endOf(fault) >= axis.to
      ? ' to the end'
      : ` for ${rounded(fault.duration)}`;
  };
  const own = faults.length > maxLanes ? faults.slice(1 - maxLanes) : faults;
  const earlier = faults.slice(0, faults.length - own.length);
  return [
    ...(earlier.length > 0
      ? [
          {
            label: count(earlier.length, 'earlier fault'),
            summary: `from ${formatTime(earlier[0]?.start ?? 0).slice(0, -2)}`,
            content: earlier.slice(-1 / resolution).map(draw),
          },
        ]
      : []),
    ...own.map((fault) => ({
      label: faultLabel(fault),
      summary: `${isInstant(fault) ? 'at' : 'from'} ${formatTime(fault.start).slice(0, -2)}${length(fault)}`,
      content: draw(fault),
    })),
  ];
}

const marks: Readonly<Record<TimelineEvent['kind'], string>> = { fault: '✕', repair: '○', command: '▾' };

function mark(kind: TimelineEvent['kind'], at: number, axis: Axis): Html {
  return html`<span class="mark ${kind}-mark" style="left:${percent(shareOf(at, axis))}">${marks[kind]}</span>`;
}

function eventLane(events: readonly TimelineEvent[], axis: Axis): Lane {
  const apart = new Map(
    events.map((each) => [`${each.kind} ${Math.floor(shareOf(each.at, axis) / resolution)}`, each]),
  );
  const summary = Object.keys(marks).flatMap((kind) => {
    const { length } = events.filter((each) => each.kind === kind);
    return length > 0 ? count(length, kind) : [];
  });
  return {
    label: 'other events',
    summary: summary.join(', '),
    content: Array.from(apart.values(), ({ kind, at }) => mark(kind, at, axis)),
  };
}

function leaderText(leader: Leader): string {
  if (leader === undefined) return 'no leader';
  return leader.hasQuorum ? leader.machine : `${leader.machine}, without a quorum`;
}

function leaderLane(spans: readonly Span<Leader>[], axis: Axis): Lane {
  const isMissing = (leader: Leader) => leader?.hasQuorum !== true;
  const missing = sinceFirstFault(spans, axis).filter(({ value }) => isMissing(value));
  const machines = [...new Set(spans.flatMap(({ value }) => value?.machine ?? []))];
  return {
    label: 'leader',
    summary: missing.length > 0 ? `none with a quorum for ${rounded(totalTime(missing))}` : listOf(machines),
    content: merged(spans, axis, (leader) => Number(isMissing(leader))).map((span) =>
      bar(isMissing(span.value) ? 'trouble' : 'steady', span, axis, leaderText(span.value)),
    ),
  };
}

type ServiceSpans = readonly [service: string, spans: readonly Span<Replicas>[]];

/** 0 if the desired number runs, below 1 if more do, and from 1 to 2 if some are missing. */
function deviation({ running, desired }: Replicas): number {
  if (running === desired) return 0;
  return running < desired ? 2 - running / desired : 1 - (desired + 1) / (running + 1);
}

function worstOf(spans: readonly Span<Replicas>[]): Replicas {
  return spans.reduce(
    (worst, { value }) => (deviation(value) > deviation(worst) ? value : worst),
    spans.at(-1)?.value ?? { running: 0, desired: 0 },
  );
}

/** The service of the property comes first, then those that lost the most. */
function servicesOf({ replicas }: Timeline, first: string | undefined, axis: Axis): readonly ServiceSpans[] {
  const rank = ([name, spans]: ServiceSpans) =>
    name === first ? 3 : deviation(worstOf(sinceFirstFault(spans, axis)));
  return Array.from(replicas, ([name, steps]): ServiceSpans => [name, spansOf(steps, axis)])
    .filter(([, spans]) => spans.some(({ value }) => value.desired + value.running > 0))
    .sort((one, other) => rank(other) - rank(one));
}

function replicaLane(service: string, spans: readonly Span<Replicas>[], axis: Axis): Lane {
  // The first start of a service is no outage.
  const started = spans.findIndex(({ value }) => value.desired > 0 && deviation(value) === 0);
  const isNew = (spans[0]?.from ?? 0) > axis.from;
  const worst = worstOf(sinceFirstFault(spans.slice(isNew ? Math.max(0, started) : 0), axis));
  const draw = (span: Span<Replicas>): Html => {
    const { running, desired } = span.value;
    const text = `${running}/${desired}`;
    if (running >= desired) return bar(running > desired ? 'steady surplus' : 'steady', span, axis, text);
    return bar('trouble level', span, axis, text, `;--level:${percent(running / desired)}`);
  };
  const direction = worst.running < worst.desired ? 'down' : 'up';
  return {
    label: `replicas of ${service}`,
    summary:
      deviation(worst) === 0
        ? 'unaffected by faults'
        : `${direction} to ${worst.running} of ${worst.desired} running`,
    content: merged(spans, axis, deviation).map(draw),
  };
}

/** No lane if the service has no update in the time that is drawn. */
function updateLane(service: string, { updates }: Timeline, axis: Axis): readonly Lane[] {
  const spans = spansOf(updates.get(service) ?? [], axis).flatMap(({ value, ...span }) =>
    value === undefined ? [] : { ...span, value },
  );
  const last = spans.at(-1);
  if (last === undefined) return [];
  const content = spans.map((span) => bar(updateStyles[span.value], span, axis, span.value));
  return [{ label: `update of ${service}`, summary: `ends as ${last.value}`, content }];
}

const updateStyles: Readonly<Record<UpdateState, string>> = {
  updating: 'changing',
  rollback_started: 'changing',
  paused: 'trouble',
  rollback_paused: 'trouble',
  completed: 'steady',
  rollback_completed: 'steady',
};

/** One lane for each request target. The targets with the most failed requests come first. */
function requestLanes({ requests }: Timeline, axis: Axis): readonly Lane[] {
  const lanes = [...requests].flatMap(([target, counts]) => {
    const spans = requestSpans(counts, axis);
    const total = (key: keyof RequestCounts) => spans.reduce((sum, { value }) => sum + value[key], 0);
    const [sent, failed] = [total('sent'), total('failed')];
    const content = spans.map(({ value, ...span }) =>
      value.failed === 0
        ? bar('served', span, axis)
        : bar('lost', span, axis, '', `;--share:${(value.failed / value.sent).toFixed(2)}`),
    );
    return sent === 0
      ? []
      : { label: `requests to ${target}`, summary: `${failed} of ${sent} failed`, content, failed };
  });
  if (lanes.length > 0) return lanes.sort((one, other) => other.failed - one.failed);
  return [{ label: 'requests', summary: '', content: notMeasured('no requests were sent') }];
}

/**
 * Joins request counts into bars. Conditions send requests once a second, so a bar extends to the next
 * request. A longer pause is left empty.
 */
function requestSpans(
  counts: ReadonlyMap<number, RequestCounts>,
  axis: Axis,
): readonly Span<RequestCounts>[] {
  const width = Math.max(requestPeriod, axis.range * resolution);
  const spans: Span<RequestCounts>[] = [];
  for (const [from, value] of [...counts].sort(([one], [other]) => one - other)) {
    if (from < axis.from || from > axis.to) continue;
    const last = spans.pop();
    const next = { from, to: from + width, value };
    if (last === undefined) spans.push(next);
    else if (from > last.to + second) spans.push(last, next);
    else if (from - last.from >= width && last.value.failed + value.failed > 0)
      spans.push({ ...last, to: from }, next);
    else
      spans.push({
        ...next,
        from: last.from,
        value: { sent: last.value.sent + value.sent, failed: last.value.failed + value.failed },
      });
  }
  return spans;
}

function outageLane({ at, property }: Violation, axis: Axis): readonly Lane[] {
  const spans = (property?.outages ?? [])
    .map(({ from, to = at }) => ({ from, to, value: undefined }))
    .filter(({ from, to }) => to >= axis.from && from <= Math.min(to, axis.to));
  if (property === undefined || spans.length === 0) return [];
  const length = ({ from, to }: Span<unknown>) => (to > from ? rounded(to - from) : '');
  return [
    {
      label: 'outages of the property',
      summary: property.within === 0 ? 'none is allowed' : `each may last ${rounded(property.within)}`,
      content: spans.map((span) => bar('trouble', span, axis, length(span))),
    },
  ];
}

function legendOf(
  { requests }: Timeline,
  events: readonly TimelineEvent[],
  services: readonly ServiceSpans[],
): Html {
  const hasSurplus = services.some(([, spans]) => spans.some(({ value }) => value.running > value.desired));
  const kinds = new Set(events.map(({ kind }) => kind));
  return legend([
    [swatch('steady'), 'as desired'],
    [swatch('trouble'), 'outage, or replicas missing (running/desired)'],
    ...(hasSurplus ? [[swatch('steady surplus'), 'more replicas than desired'] as const] : []),
    ...(requests.size === 0
      ? []
      : ([
          [swatch('served'), 'requests succeed; in a gap, none was sent'],
          [swatch('lost'), 'requests fail; the height is their share'],
        ] as const)),
    ...Array.from(kinds, (kind) => [swatch('', marks[kind]), kind] as const),
  ]);
}

/** The last changes in the timeline, as lines of text. */
function eventLines(
  faults: readonly ScheduledFault[],
  events: readonly TimelineEvent[],
  leaders: readonly Span<Leader>[],
  services: readonly ServiceSpans[],
  axis: Axis,
): readonly string[] {
  const all = [
    ...faults.flatMap((fault) => [
      { at: fault.start, text: faultLabel(fault) },
      ...(fault.duration === undefined
        ? []
        : [{ at: endOf(fault), text: `end of the ${faultLabel(fault)}` }]),
    ]),
    ...events,
    ...leaders.map(({ from: at, value }) => ({ at, text: `${value ? 'leader: ' : ''}${leaderText(value)}` })),
    ...services.flatMap(([name, spans]) =>
      spans.map(({ from: at, value }) => ({
        at,
        text: `${name}: ${value.running} of ${value.desired} running`,
      })),
    ),
  ]
    .filter(({ at }) => at <= axis.to)
    .sort((one, other) => one.at - other.at);
  return [
    ...(all.length > maxEvents ? [`(${count(all.length - maxEvents, 'earlier line')} left out)`] : []),
    ...all.slice(-maxEvents).map(({ at, text }) => `${formatTime(at)}  ${text}`),
  ];
}
