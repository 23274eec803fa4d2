// The positions of the managers in their ring.

export interface RingShape {
  readonly width: number;
  readonly height: number;
  readonly radius: number;
  readonly places: readonly Place[];
  /** There is no room for names, so the circles show numbers. */
  readonly small: boolean;
}

export interface Place {
  readonly x: number;
  readonly y: number;
  /** The position of a manager's name, if it is not the usual one. */
  readonly label?: readonly [x: number, y: number, anchor: 'start' | 'middle' | 'end'];
}

/** The height of a name and its two lines, above or below a manager. */
const labelHeight = 52;

/** Lays out a ring. Labels go outside it, where no message covers them. @param isNarrow true on a phone */
export function ringOf(count: number, isNarrow: boolean): RingShape {
  const width = isNarrow ? 358 : 436;
  const radius = count > 7 ? 17 : count > 3 ? 24 : 30;
  const ry = count === 1 ? 0 : count === 3 ? 62 : count > 5 && isNarrow ? 140 : 98;
  // With three managers, the top manager's label is beside it, which leaves room for the logs.
  const top = count === 3 ? 8 : labelHeight;
  const places = around(count, width / 2, top + radius + ry, width / 2 - 58, ry);
  const height = Math.max(...places.map(({ y }) => y)) + radius + labelHeight;
  return { width, height, radius, small: count > 7, places };
}

export function around(count: number, x: number, y: number, rx: number, ry: number): Place[] {
  return Array.from({ length: count }, (_, i) => {
    const angle = (2 * Math.PI * i) / count - Math.PI / 2;
    return { x: x + rx * Math.cos(angle), y: y + ry * Math.sin(angle) };
  });
}

/** The point at `part` of the distance between the edges of two circles. */
export function between(from: Place, to: Place, radius: number, part: number): Place {
  const length = Math.hypot(to.x - from.x, to.y - from.y) || 1;
  const way = radius + 4 + (length - 2 * radius - 8) * part;
  return { x: from.x + ((to.x - from.x) * way) / length, y: from.y + ((to.y - from.y) * way) / length };
}
