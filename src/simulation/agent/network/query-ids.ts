// The IDs of queries. They are negative, so that they never collide with a client's, and they hold the call depth.

/** The maximum depth of nested calls for one request. Without it, a dependency cycle would never end. */
export const maxCallDepth = 8;
const depthUnit = 2 ** 40;

export function queryId(depth: number, serial: number): number {
  return -(depth * depthUnit + serial);
}

/** How many services a request has passed. */
export function depthOf(id: number): number {
  return id < 0 ? Math.floor(-id / depthUnit) : 0;
}
