// Draws the path of a request over the network map, as one line for each step of its trace. Inside a machine
// a line runs along the left edge. Between machines it runs along the "wire" above them, which stands for the
// machines' network.

import type { JSX } from 'preact';
import type { TraceStep } from '../../../../../lab/observe/view-model/network/network-view.ts';
import type { Place } from '../ring-layout.ts';
import { hostKey, type Route, routeOf, wireKey } from './route.ts';

/** The position of each element that has `data-place`: where a line meets it. */
export type Places = ReadonlyMap<string, Place>;

export interface Line {
  readonly step: TraceStep;
  readonly corners: readonly Place[];
  /** The segment that runs along the wire, if any. */
  readonly onWire: readonly [Place, Place] | undefined;
}

/** Pixels from the left edge of a machine to its lines. */
const inset = 7;
/** How far a packet for an unknown address is drawn along the wire. */
const strayLength = 90;
/** Pixels from the top of an element to where a line meets it, but at most half the element's height. */
const anchor = 12;
/** Pixels between the parallel lines of different requests. */
const trackGap = 5;

export function measure(map: HTMLElement): Places {
  const origin = map.getBoundingClientRect();
  // The stage may be zoomed.
  const scale = map.offsetWidth / (origin.width || 1);
  return new Map(
    [...map.querySelectorAll<HTMLElement>('[data-place]')].map((element) => {
      const { left, top, height } = element.getBoundingClientRect();
      const place = element.dataset.place ?? '';
      const x = (left - origin.left) * scale + (place.startsWith(hostKey('')) ? inset : 0);
      const y = (top - origin.top) * scale + Math.min(anchor, (height / 2) * scale);
      return [place, { x: Math.round(x), y: Math.round(y) }];
    }),
  );
}

/** The corners of a route, and its segment on the wire. Undefined if one of its places is not drawn. */
function cornersOf({ places: keys, crossing, isCutShort, isStray }: Route, host: string, places: Places) {
  const corners: Place[] = [];
  let onWire: readonly [Place, Place] | undefined;
  let currentHost = host;
  for (const key of keys) {
    const [place, last, wire] = [places.get(key), corners.at(-1), places.get(wireKey)];
    const edge = places.get(hostKey(currentHost));
    if (place === undefined || wire === undefined || edge === undefined) return undefined;
    // Follow the wire to the other machine, or only halfway if the packet is lost on the link (`isCutShort`).
    if (crossing !== undefined && key === hostKey(crossing[1])) {
      currentHost = crossing[1];
      const x = isCutShort ? (edge.x + place.x) / 2 : place.x;
      onWire = [
        { x: edge.x, y: wire.y },
        { x, y: wire.y },
      ];
      corners.push(...onWire);
      if (isCutShort) break;
    } else if (last !== undefined) corners.push({ x: edge.x, y: last.y }, { x: edge.x, y: place.y });
    corners.push(place);
    // A stray packet is for an address that no machine has. Its line goes up to the wire and ends there.
    if (isStray)
      corners.push(
        { x: edge.x, y: place.y },
        { x: edge.x, y: wire.y },
        { x: edge.x + strayLength, y: wire.y },
      );
  }
  return {
    corners: corners.filter(({ x, y }, i) => x !== corners[i - 1]?.x || y !== corners[i - 1]?.y),
    onWire,
  };
}

export function pathOf(corners: readonly Place[]): string {
  return corners.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');
}

/**
 * Returns a line for each step whose places are drawn.
 * @param track the request's index, which shifts its lines so that the paths of requests can be told apart
 */
export function linesOf(steps: readonly TraceStep[], all: Places, track: number): readonly Line[] {
  const shift = [0, 1, -1, 2][track % 4] ?? 0;
  const places = new Map(
    [...all].map(([key, { x, y }]) => [key, { x: x + shift * trackGap, y: y + shift * trackGap }]),
  );
  return steps.flatMap((step, i) => {
    const route = routeOf(steps, i);
    const line = route && cornersOf(route, step.from.host, places);
    return line === undefined ? [] : [{ step, ...line }];
  });
}

interface LinesProps {
  readonly all: readonly Line[];
  /** The lines to highlight. */
  readonly present: readonly Line[];
  /** The steps that are still to come. */
  readonly ahead: readonly TraceStep[];
}

export function Lines({ all, present, ahead }: LinesProps): JSX.Element {
  const highlight = present.map(({ corners }) => pathOf(corners)).join('');
  const last = present.at(-1);
  // Arrowheads end the last highlighted line and each `accept` step so far. A failure gets a cross instead.
  const arrivals = all.filter(
    (line) =>
      line.step.kind !== 'failure' &&
      (line === last || (line.step.kind === 'accept' && !ahead.includes(line.step))),
  );
  return (
    <svg class="net-lines" aria-hidden="true">
      {all.map(
        ({ step, onWire }, i) =>
          step.kind === 'tunnel' && onWire && <path key={i} class="tube" d={pathOf(onWire)} />,
      )}
      {all.map(({ step, corners }, i) => (
        <path key={i} class={ahead.includes(step) ? 'ahead' : 'passed'} d={pathOf(corners)} />
      ))}
      <path class="present edge" d={highlight} />
      <path class="present" d={highlight} />
      {arrivals.map(({ corners }, i) => (
        <Arrowhead key={i} corners={corners} />
      ))}
      {all.map(({ step, corners }, i) => {
        const at = corners.at(-1);
        return (
          step.kind === 'failure' &&
          at && (
            <g key={i} class="death" transform={`translate(${at.x} ${at.y})`}>
              <circle r="8" />
              <path d="M-3.5 -3.5l7 7m0 -7l-7 7" />
            </g>
          )
        );
      })}
    </svg>
  );
}

function Arrowhead({ corners }: { readonly corners: readonly Place[] }): JSX.Element | null {
  const [before, end] = [corners.at(-2), corners.at(-1)];
  if (before === undefined || end === undefined) return null;
  const angle = (Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI;
  return (
    <path class="head" d="M2 0l-9 -5.5v11z" transform={`translate(${end.x} ${end.y}) rotate(${angle})`} />
  );
}
