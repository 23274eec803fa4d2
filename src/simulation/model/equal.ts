// Compares plain data by value. It never compares references, because a world that was saved and loaded
// shares no objects with the original.

import { isObject } from './is-record.ts';
import type { Task } from './objects.ts';

/**
 * Whether two values of plain data (no Maps or Sets) are equal. A member that is undefined counts as absent
 * (R-O18).
 */
export function equalData(a: unknown, b: unknown): boolean {
  if (!isObject(a) || !isObject(b)) return Object.is(a, b);
  if (a === b) return true;
  if (Array.isArray(a)) {
    return Array.isArray(b) && a.length === b.length && a.every((item, index) => equalData(item, b[index]));
  }
  if (Array.isArray(b)) return false;
  let members = 0;
  for (const key in a) {
    const member = a[key];
    if (member === undefined) continue;
    if (!equalData(member, b[key])) return false;
    members += 1;
  }
  for (const key in b) if (b[key] !== undefined) members -= 1;
  return members === 0;
}

/**
 * Whether the two versions of a task are the same for an agent: they differ only in status or meta (R-R177,
 * R-R180).
 */
export function equalAssignments(a: Task, b: Task): boolean {
  // Compared field by field for speed, because this runs on every task change. A test checks that no field is
  // missing.
  return (
    a.desiredState === b.desiredState &&
    a.id === b.id &&
    a.serviceId === b.serviceId &&
    a.slot === b.slot &&
    a.nodeId === b.nodeId &&
    a.specVersion === b.specVersion &&
    a.jobIteration === b.jobIteration &&
    a.lacksEndpointSpec === b.lacksEndpointSpec &&
    equalData(a.annotations, b.annotations) &&
    equalData(a.serviceAnnotations, b.serviceAnnotations) &&
    equalData(a.spec, b.spec) &&
    equalData(a.endpoint, b.endpoint) &&
    equalData(a.networks, b.networks) &&
    equalData(a.assignedGenericResources, b.assignedGenericResources) &&
    equalData(a.volumes, b.volumes) &&
    equalData(a.logDriver, b.logDriver)
  );
}
