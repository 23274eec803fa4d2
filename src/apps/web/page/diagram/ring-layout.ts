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
}

/** `large` leaves room for the labels of vote messages. `stage` has a name and two lines for any number of managers. */
export type RingSize = 'normal' | 'large' | 'phone' | 'stage';

/** @param isNarrow on a phone */
export function ringOf(count: number, size: RingSize, isNarrow = false): RingShape {
  if (size === 'stage') return stageRing(count, isNarrow);
  if (count > 5) {
    const width = size === 'phone' ? 358 : 384;
    return { width, height: 124, radius: 16, small: true, places: around(count, width / 2 - 6, 61, 125, 42) };
  }
  const { width, height, radius, x, y, rx, ry } = sizes[size];
  const shape = { width, height, radius, small: false };
  if (count === 1) return { ...shape, height: radius * 2 + 52, places: [{ x, y: radius + 6 }] };
  if (count === 2) {
    const places = [-1, 1].map((side) => ({ x: x + side * rx * 0.75, y: radius + 6 }));
    return { ...shape, height: radius * 2 + 52, places };
  }
  const many = count > 3;
  return {
    ...shape,
    radius: many ? radius * 0.8 : radius,
    height: many ? height + 26 : height,
    places: around(count, x, y, rx, ry),
  };
}

/** The height of a name and its two lines, above or below a manager. */
const labelHeight = 52;

/** The labels are outside the ring, where no message covers them. */
function stageRing(count: number, isNarrow: boolean): RingShape {
  const width = isNarrow ? 358 : 436;
  const radius = count > 7 ? 17 : count > 3 ? 24 : 30;
  const ry = count === 1 ? 0 : count === 3 ? 62 : count > 5 && isNarrow ? 140 : 98;
  // The first of three has its label beside it, which leaves room for the logs.
  const top = count === 3 ? 8 : labelHeight;
  const places = around(count, width / 2, top + radius + ry, width / 2 - 58, ry);
  const height = Math.max(...places.map(({ y }) => y)) + radius + labelHeight;
  return { width, height, radius, small: count > 7, places };
}

const sizes = {
  normal: { width: 384, height: 212, radius: 28, x: 180, y: 108.7, rx: 145.5, ry: 74.7 },
  large: { width: 560, height: 272, radius: 36, x: 274, y: 138, rx: 217, ry: 96 },
  phone: { width: 358, height: 146, radius: 26, x: 179, y: 74, rx: 135, ry: 44 },
};

function around(count: number, x: number, y: number, rx: number, ry: number): Place[] {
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
