// The path of a request, drawn over the map between the positions of its elements. Inside a machine it runs along the
// left edge, and between machines along the wire above them.

import type { JSX } from 'preact';
import type { TraceStep } from '../../../../../lab/observe/view-model/network/network-view.ts';
import type { Place } from '../ring-layout.ts';
import { hostKey, type Route, routeOf } from './route.ts';

/** The position of each element that has `data-place`: where a line meets it. */
export type Places = ReadonlyMap<string, Place>;

/** The key of the network between the machines. */
export const wireKey = 'wire';

/** From the left edge of a machine to its lines. */
const inset = 7;

export function measure(map: HTMLElement): Places {
  const origin = map.getBoundingClientRect();
  // The stage may be zoomed.
  const scale = map.offsetWidth / (origin.width || 1);
  return new Map(
    [...map.querySelectorAll<HTMLElement>('[data-place]')].map((element) => {
      const { left, top, height } = element.getBoundingClientRect();
      const place = element.dataset.place ?? '';
      const x = (left - origin.left) * scale + (place.startsWith(hostKey('')) ? inset : 0);
      return [place, { x: Math.round(x), y: Math.round((top + height / 2 - origin.top) * scale) }];
    }),
  );
}

/** The corners of a route, and the part of it that is on the wire. Undefined if one of its places is not drawn. */
function cornersOf({ places: keys, crossing, isCutShort }: Route, host: string, places: Places) {
  const corners: Place[] = [];
  let onWire: readonly [Place, Place] | undefined;
  let here = host;
  for (const key of keys) {
    const [place, last, wire] = [places.get(key), corners.at(-1), places.get(wireKey)];
    const edge = places.get(hostKey(here));
    if (place === undefined || wire === undefined || edge === undefined) return undefined;
    if (crossing !== undefined && key === hostKey(crossing[1])) {
      here = crossing[1];
      const x = isCutShort ? (edge.x + place.x) / 2 : place.x;
      onWire = [
        { x: edge.x, y: wire.y },
        { x, y: wire.y },
      ];
      corners.push(...onWire);
      if (isCutShort) break;
    } else if (last !== undefined) corners.push({ x: edge.x, y: last.y }, { x: edge.x, y: place.y });
    corners.push(place);
  }
  return {
    corners: corners.filter(({ x, y }, i) => x !== corners[i - 1]?.x || y !== corners[i - 1]?.y),
    onWire,
  };
}

function pathOf(corners: readonly Place[]): string {
  return corners.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('');
}

interface LinesProps {
  readonly steps: readonly TraceStep[];
  readonly current: number;
  readonly places: Places;
}

export function Lines({ steps, current, places }: LinesProps): JSX.Element {
  const lines = steps.map((step, i) => {
    const route = routeOf(steps, i);
    return route && cornersOf(route, step.from.host, places);
  });
  const [step, line] = [steps[current], lines[current]];
  const [before, end] = [line?.corners.at(-2), line?.corners.at(-1)];
  const isFailure = step?.kind === 'failure';
  return (
    <svg class="net-lines" aria-hidden="true">
      {steps.map(({ kind }, i) => {
        const onWire = lines[i]?.onWire;
        return kind === 'tunnel' && onWire && <path key={i} class="tube" d={pathOf(onWire)} />;
      })}
      {lines.map(
        (each, i) =>
          each && <path key={i} class={i > current ? 'ahead' : 'passed'} d={pathOf(each.corners)} />,
      )}
      {line && !isFailure && <path class="present edge" d={pathOf(line.corners)} />}
      {line && !isFailure && <path class="present" d={pathOf(line.corners)} />}
      {before && end && !isFailure && (
        <path
          class="head"
          d="M2 0l-9 -5.5v11z"
          transform={`translate(${end.x} ${end.y}) rotate(${(Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI})`}
        />
      )}
      {steps.map(({ kind }, i) => {
        const at = lines[i]?.corners.at(-1);
        return (
          kind === 'failure' &&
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
