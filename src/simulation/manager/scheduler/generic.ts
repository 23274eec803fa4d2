// Generic resources: checking, claiming and returning them (R-G4 to R-G7). Pure functions on lists.

import type { GenericResource } from '../../model/spec.ts';

type ResourceList = readonly GenericResource[];

/** True when each entry of `request`, taken alone, could be claimed from `available` (R-G5). */
export function hasEnough(available: ResourceList, request: ResourceList): boolean {
  return request.every((wanted) => 'value' in wanted && enoughOf(available, wanted.kind, wanted.value));
}

/**
 * Claims what `request` asks for. Returns what is left and what was taken. If any kind is missing, nothing is
 * taken (R-G6).
 */
export function claim(
  available: ResourceList,
  request: ResourceList,
): { readonly left: ResourceList; readonly taken: ResourceList } {
  if (request.length === 0) return { left: available, taken: request };
  const taken: GenericResource[] = [];
  for (const wanted of request) {
    // Each entry chooses from the resources before the claim, without regard to the entries before it.
    const chosen = 'value' in wanted ? choose(available, wanted.kind, wanted.value) : undefined;
    if (chosen === undefined) return { left: available, taken: [] };
    taken.push(...chosen);
  }
  return { left: deduct(available, taken), taken };
}

/**
 * `available` without `held`. An amount that falls to 0 or less is removed, so that its kind counts as
 * missing (R-G6).
 */
export function deduct(available: ResourceList, held: ResourceList): ResourceList {
  if (held.length === 0) return available;
  const left: GenericResource[] = [];
  for (const offered of available) {
    if ('named' in offered) {
      const gone = held.some((h) => 'named' in h && h.kind === offered.kind && h.named === offered.named);
      if (!gone) left.push(offered);
      continue;
    }
    const amounts = held.filter((h) => 'value' in h && h.kind === offered.kind);
    const value = amounts.reduce((rest, h) => ('value' in h ? rest - h.value : rest), offered.value);
    if (amounts.length === 0) left.push(offered);
    else if (value > 0) left.push({ kind: offered.kind, value });
  }
  return left;
}

/** `available` with `held` returned, corrected by what the node reports (R-G7). */
export function reclaim(available: ResourceList, held: ResourceList, reported: ResourceList): ResourceList {
  let more = available;
  for (const resource of held) more = add(more, resource);
  return sanitize(more, reported);
}

function enoughOf(available: ResourceList, kind: string, value: number): boolean {
  const first = available.find((resource) => resource.kind === kind);
  if (first === undefined) return false;
  if ('value' in first) return value <= first.value;
  return value <= available.filter((resource) => resource.kind === kind).length;
}

/** Undefined when the node has no resource of that kind. */
function choose(available: ResourceList, kind: string, value: number): GenericResource[] | undefined {
  const names: GenericResource[] = [];
  for (const resource of available) {
    if (resource.kind !== kind) continue;
    if ('value' in resource) return resource.value >= value && value !== 0 ? [{ kind, value }] : [];
    names.push(resource);
    // The length is never 0 here, so a request of 0 takes all names.
    if (names.length === value) return names;
  }
  return names.length === 0 ? undefined : names;
}

function add(available: ResourceList, resource: GenericResource): ResourceList {
  if ('named' in resource) return [...available, resource];
  const same = available.filter((other) => other.kind === resource.kind);
  const [only] = same;
  if (only === undefined) return [...available, resource];
  // The kind has become a set of names: `sanitize` handles that.
  if (same.length > 1 || 'named' in only) return available;
  const sum = { kind: resource.kind, value: only.value + resource.value };
  return available.map((other) => (other === only ? sum : other));
}

/**
 * Replaces entries that differ from the node's report by the reported ones, at the end of the list, once for
 * each kind.
 */
function sanitize(available: ResourceList, reported: ResourceList): ResourceList {
  const kept: GenericResource[] = [];
  const replaced: GenericResource[] = [];
  const kinds = new Set<string>();
  for (const resource of available) {
    const offered = reported.filter((other) => other.kind === resource.kind);
    if (isSane(resource, offered)) {
      kept.push(resource);
    } else if (!kinds.has(resource.kind)) {
      kinds.add(resource.kind);
      const typeChanged = 'value' in resource || offered.some((other) => 'value' in other);
      if (typeChanged) replaced.push(...offered);
    }
  }
  return [...kept, ...replaced];
}

function isSane(resource: GenericResource, offered: ResourceList): boolean {
  if ('named' in resource) return offered.some((other) => 'named' in other && other.named === resource.named);
  const [only] = offered;
  return offered.length === 1 && only !== undefined && 'value' in only && resource.value <= only.value;
}
