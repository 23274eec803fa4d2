// The IDs of queries, the requests that a container's program makes to other services (queries.ts). They are negative,
// so that they never collide with the ID of a client's request, and they encode how deeply the call is nested.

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
