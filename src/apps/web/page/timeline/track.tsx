// The timeline: past events, and a knob to drag back to them.

import { computed, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { plain } from '../../../../lab/base/sentence.ts';
import type { Marks } from '../../protocol.ts';
import { isUpdateInFocus } from '../../trial-focus.ts';
import { phone } from '../state/preferences.ts';
import { seek } from '../state/seek.ts';
import { shownTrial } from '../state/views.ts';
import { beside, end, marks, now } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { moment, second } from './format-time.ts';
import { laneHeight, PropertyLane } from './property-lane.tsx';
import { layOut, rangeOf, type TrackLayout } from './track-layout.ts';

const width = signal(0);

/** The length of the line in pixels. The layout is computed again only when it changes. */
const edge = computed(() => Math.round((end.value / rangeOf(end.value)) * width.value));

function layoutOf(shown: Marks): TrackLayout {
  const t = texts.value;
  edge.value;
  return layOut(shown, end.peek(), width.value, {
    flag: t.flag,
    title: (timelineEvent) => `${moment(timelineEvent.at, 1)} ${plain(t.timelineEvent(timelineEvent))}`,
    term: ({ term, leader }) => t.termLed(term, leader),
    noLeader: t.noLeaderFor,
  });
}

const layout = computed(() => {
  const timelineEvents = marks.value.timelineEvents.filter(
    (event) => event.what !== 'updated' || isUpdateInFocus(shownTrial.value, event.service, event.at),
  );
  return layoutOf({ ...marks.value, timelineEvents });
});

export function Track(): JSX.Element {
  const t = texts.value;
  const box = useRef<HTMLDivElement>(null);
  useEffect(() => {
    const element = box.current;
    if (element === null) return;
    const observer = new ResizeObserver(([entry]) => {
      width.value = Math.round(entry?.contentRect.width ?? 0);
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, []);
  const drag = (event: PointerEvent) => {
    const element = box.current;
    if (element === null || (event.type === 'pointermove' && event.buttons === 0)) return;
    if (event.type === 'pointerdown') element.setPointerCapture(event.pointerId);
    const { left, width: wide } = element.getBoundingClientRect();
    seek(((event.clientX - left) / wide) * layout.value.range);
  };
  return (
    <div
      ref={box}
      class="track-box"
      role="slider"
      tabIndex={0}
      aria-label={t.time}
      aria-valuemin={0}
      aria-valuemax={Math.round(end.value / second)}
      aria-valuenow={Math.round(now.value / second)}
      aria-valuetext={t.secondsAt(now.value)}
      onPointerDown={drag}
      onPointerMove={drag}
      onKeyDown={(event) => {
        const to = keyed(event.key, layout.value.range);
        if (to === undefined) return;
        event.preventDefault();
        event.stopPropagation();
        seek(to);
      }}
    >
      {width.value > 0 &&
        (beside.value === undefined || phone.value ? <Drawn layout={layout.value} /> : <Both />)}
    </div>
  );
}

/** The time that a key moves to. */
function keyed(key: string, range: number): number | undefined {
  const step = range / 100;
  const at = now.value;
  return {
    ArrowLeft: at - step,
    ArrowRight: at + step,
    ArrowDown: at - step,
    ArrowUp: at + step,
    PageDown: at - 10 * step,
    PageUp: at + 10 * step,
    Home: 0,
    End: end.value,
  }[key];
}

interface BandsProps {
  readonly layout: TrackLayout;
  readonly top: number;
  readonly thick: number;
  readonly words: boolean;
}

/** The leaders' terms, and below them the periods with work in progress or missing tasks. */
function Bands({ layout: { bands, busy, missing }, top, thick, words }: BandsProps): JSX.Element {
  return (
    <>
      {bands.map(({ key, x, width: long, term, text }) => (
        <g key={key}>
          <rect
            class={term === undefined ? 'none' : 'term'}
            x={x}
            y={top}
            width={long}
            height={thick}
            rx={4}
          />
          {text !== undefined && words && (
            <text class={`text ${term === undefined ? 'bad' : ''}`} x={x + 8} y={top + 14}>
              {text}
            </text>
          )}
        </g>
      ))}
      {busy.map(({ x, width: long }) => (
        <rect key={x} class="busy" x={x} y={top + thick + 3} width={long} height={3} rx={1.5} />
      ))}
      {missing.map(({ x, width: long }) => (
        <rect key={x} class="short" x={x} y={top + thick + 3} width={long} height={3} rx={1.5} />
      ))}
    </>
  );
}

function Ticks({ layout: { ticks }, y }: { readonly layout: TrackLayout; readonly y: number }): JSX.Element {
  return (
    <>
      {ticks.map(({ x, text }) => (
        <text
          key={text}
          class="tick"
          x={x}
          y={y}
          text-anchor={x < 16 ? 'start' : x > width.value - 16 ? 'end' : 'middle'}
        >
          {text}
        </text>
      ))}
    </>
  );
}

function Drawn({ layout: drawn }: { readonly layout: TrackLayout }): JSX.Element {
  const short = phone.value;
  const wide = width.value;
  const hasProperties = (marks.value.properties ?? []).length > 0;
  const lane = hasProperties ? laneHeight : 0;
  const high = short ? 44 : 76 + lane;
  // The band's upper edge and height.
  const [top, thick] = short ? [10, 16] : [24, 20];
  return (
    <svg class="track" width={wide} height={high} viewBox={`0 0 ${wide} ${high}`} aria-hidden="true">
      <Bands layout={drawn} top={top} thick={thick} words={!short} />
      {drawn.flags.map(({ key, x, bad, isCovered, label, title }) => (
        <g key={key} class="flagged">
          <title>{title}</title>
          {isCovered ? (
            <path class="flag" d={`M${x} ${top - 3}V${top}`} />
          ) : bad ? (
            <path class="flag bad" d={`M${x - 3.5} ${top - 13.5}l7 7m0-7l-7 7M${x} ${top - 3}v3`} />
          ) : (
            <path class="flag" d={`M${x} ${top - 14}V${top}`} />
          )}
          {label !== undefined && !short && (
            <text
              class={`text ${bad ? 'bad' : ''}`}
              x={label.x + (bad ? (label.anchor === 'end' ? -3 : 3) : 0)}
              y={18}
              text-anchor={label.anchor}
            >
              {label.text}
            </text>
          )}
        </g>
      ))}
      {!short && <Ticks layout={drawn} y={64 + lane} />}
      <Knob range={drawn.range} top={top} thick={thick} />
      {hasProperties && <PropertyLane range={drawn.range} width={wide} y={short ? 20 : 63} words={!short} />}
    </svg>
  );
}

interface KnobProps {
  readonly range: number;
  readonly top: number;
  readonly thick: number;
}

/** The knob at the current time. It is the only part that is redrawn with each frame. */
function Knob({ range, top, thick }: KnobProps): JSX.Element {
  const short = phone.value;
  const wide = width.value;
  const x = (now.value / range) * wide;
  return (
    <>
      {short && (
        <text class="text strong" x={Math.max(16, Math.min(wide - 16, x))} y={42} text-anchor="middle">
          {moment(now.value)}
        </text>
      )}
      <path class="head" d={`M${x} ${top - 2}V${top + thick + 6}`} />
      {/* It avoids the labels: those of flags are above the bands, and a phone has the time below. */}
      <circle class="knob" cx={x} cy={short ? top - 5 : top + thick + 3} r={short ? 5.5 : 6} />
    </>
  );
}

/** The timelines of two branches. The second begins where they diverge. */
function Both(): JSX.Element {
  const t = texts.value;
  const other = beside.value;
  const wide = width.value;
  const here = layout.value;
  const parted = other?.comparison.parted ?? 0;
  const x = (parted / here.range) * wide;
  const head = (now.value / here.range) * wide;
  const toRight = x < 110;
  return (
    <svg class="track" width={wide} height={118} viewBox={`0 0 ${wide} 118`} aria-hidden="true">
      <Bands layout={here} top={20} thick={20} words />
      {other !== undefined && (
        <Bands layout={layoutOf(between(other.marks, parted, here.range))} top={58} thick={20} words />
      )}
      <path class="ab-line" d={`M${x} 46V78`} />
      <path class="flag" d={`M${x} 3V20`} />
      <text class="text strong" x={toRight ? x + 7 : x - 7} y={13} text-anchor={toRight ? 'start' : 'end'}>
        {t.theyPart}
      </text>
      <Ticks layout={here} y={104} />
      <path class="head" d={`M${head} 14V88`} />
      <circle class="knob" cx={head} cy={13} r={6} />
      <text class="text strong" x={-14} y={34} text-anchor="end">
        A
      </text>
      <text class="text strong" x={-14} y={72} text-anchor="end">
        B
      </text>
    </svg>
  );
}

/** The part of a branch's timeline after it has diverged. */
function between({ terms, timelineEvents, busy, missing }: Marks, parted: number, range: number): Marks {
  const within = <T extends { readonly from: number; readonly to?: number }>(spans: readonly T[]) =>
    spans
      .filter(({ from, to }) => from < range && (to === undefined || to > parted))
      .map((span) => ({
        ...span,
        from: Math.max(parted, span.from),
        ...(span.to !== undefined && { to: Math.min(range, span.to) }),
      }));
  return {
    terms: within(terms),
    timelineEvents: timelineEvents.filter(({ at }) => at >= parted && at < range),
    busy: within(busy),
    missing: within(missing),
  };
}
