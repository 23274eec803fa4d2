// The positions of the presented ring: the managers, their labels and their logs.

import { around, between, type Place, type RingShape } from '../diagram/ring-layout.ts';

/** The size of a log entry, and the distance between two. */
export const cell = { width: 36, height: 34, step: 39 };

/** `log` is the top left corner of a manager's log. */
type Seat = Place & { readonly log: Place };

type Shape = Omit<RingShape, 'places'> & { readonly places: readonly Seat[]; readonly entries: number };

/** Labels and logs are outside the ring: beside their managers, or on a phone above and below them. */
export function shapeOf(count: number, isNarrow: boolean): Shape {
  const [width, height, top, bottom, entries] = isNarrow ? [380, 560, 125, 420, 2] : [900, 370, 42, 292, 4];
  const [radius, middle, logWidth] = [30, width / 2, entries * cell.step];
  const lowest = Math.max(...around(count, 0, 0, 0, 1).map(({ y }) => y));
  const ry = count === 1 ? 0 : (bottom - top) / (1 + lowest);
  const seat = ({ x, y }: Place): Seat => {
    if (isNarrow) {
      const y0 = y < height / 2 ? y - radius - 80 : y + radius + 18;
      return { x, y, label: [x, y0, 'middle'], log: { x: x - logWidth / 2, y: y0 + 39 } };
    }
    const [left, right] = [x - radius - 14, x + radius + 14];
    if (Math.abs(x - middle) < 1) return { x, y, label: [left, y - 18, 'end'], log: { x: right, y: y - 28 } };
    return x < middle
      ? { x, y, label: [left, y - 34, 'end'], log: { x: left - logWidth, y: y + 6 } }
      : { x, y, label: [right, y - 34, 'start'], log: { x: right, y: y + 6 } };
  };
  const centre = count === 1 ? height / 2 : top + ry;
  const places = around(count, middle, centre, isNarrow ? 130 : 205, ry).map(seat);
  return { width, height, radius, small: false, places, entries };
}

/** The path of a wall across the ring, which separates a side from the rest. Empty if the side is scattered. */
export function wallOf(places: readonly Place[], side: readonly Place[]): string {
  const [a, b, ...more] = places.flatMap((place, i) => {
    const next = places[(i + 1) % places.length] ?? place;
    return side.includes(place) === side.includes(next) ? [] : between(place, next, 0, 0.5);
  });
  if (a === undefined || b === undefined || more.length > 0) return '';
  const angle = Math.atan2(b.y - a.y, b.x - a.x);
  const [dx, dy] = [50 * Math.cos(angle), 50 * Math.sin(angle)];
  return `M${a.x - dx} ${a.y - dy}L${b.x + dx} ${b.y + dy}`;
}
