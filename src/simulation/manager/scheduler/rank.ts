// Node ranking: which of two nodes is better for a task (R-S14), and a heap that returns the best node first.

import { activeOf, failuresThatDownRank, type NodeInfo, recentFailures } from './nodes.ts';

/** What nodes are ranked for: one version of one service, at one time. */
export interface Ranking {
  readonly serviceId: string;
  readonly failureKey: string;
  readonly now: number;
}

/**
 * A node with its sort keys for one ranking. The keys are copied, most significant first, because they are
 * compared far more often than they change, and because a heap needs keys that do not change.
 */
export interface RankedNode {
  readonly info: NodeInfo;
  /** Failures, with fewer than five counted as none. */
  failures: number;
  /** Active tasks of the service on the node. */
  serviceTasks: number;
  /** Active tasks on the node. */
  totalTasks: number;
  /** The position of its ID among all nodes. */
  readonly order: number;
  /** A random number that orders equal nodes (R-S45). It is drawn whenever the node enters a heap. */
  tieBreak: number;
  /** How many tasks in the two counts belong to the group that is being placed. */
  gained: number;
  /**
   * Whether the node could take a task of the group before the first one was placed; false until that was
   * checked.
   */
  fits: boolean;
}

/** All nodes with their ranks. `nodes` are in ascending order of ID. */
export function rankNodes(nodes: Iterable<NodeInfo>, ranking: Ranking): RankedNode[] {
  return Array.from(nodes, (info, order) => rankNode(info, order, ranking));
}

/** One node with its rank. */
export function rankNode(info: NodeInfo, order: number, { serviceId, failureKey, now }: Ranking): RankedNode {
  return {
    info,
    failures: effectiveFailures(info, failureKey, now),
    serviceTasks: activeOf(info, serviceId),
    totalTasks: info.active,
    order,
    tieBreak: 0,
    gained: 0,
    fits: false,
  };
}

/** The failures of a service version on a node; 0 unless there are enough to rank the node below others. */
function effectiveFailures(info: NodeInfo, failureKey: string, now: number): number {
  const failures = recentFailures(info, failureKey, now);
  return failures < failuresThatDownRank ? 0 : failures;
}

/** True when `a` is strictly better than `b` (R-S14). Free resources do not matter. */
export function isBetter(a: RankedNode, b: RankedNode): boolean {
  if (a.failures !== b.failures) return a.failures < b.failures;
  if (a.serviceTasks !== b.serviceTasks) return a.serviceTasks < b.serviceTasks;
  return a.totalTasks < b.totalTasks;
}

/** Sorts the best first. No two nodes are equal. */
export function compareNodes(a: RankedNode, b: RankedNode): number {
  return (
    a.failures - b.failures ||
    a.serviceTasks - b.serviceTasks ||
    a.totalTasks - b.totalTasks ||
    a.tieBreak - b.tieBreak ||
    a.order - b.order
  );
}

/** A binary heap: no node is better than its parent. */
export type Heap = RankedNode[];

/** Reorders an array into a heap, in place. */
export function heapify(heap: Heap): void {
  for (let at = (heap.length >>> 1) - 1; at >= 0; at--) {
    const ranked = heap[at];
    if (ranked !== undefined) siftDown(heap, at, ranked);
  }
}

export function push(heap: Heap, ranked: RankedNode): void {
  let at = heap.length;
  heap.push(ranked);
  while (at > 0) {
    const parent = (at - 1) >>> 1;
    const above = heap[parent];
    if (above === undefined || compareNodes(above, ranked) < 0) break;
    heap[at] = above;
    at = parent;
  }
  heap[at] = ranked;
}

/** Removes the best and returns it. */
export function pop(heap: Heap): RankedNode | undefined {
  const best = heap[0];
  const last = heap.pop();
  if (last !== undefined && heap.length > 0) siftDown(heap, 0, last);
  return best;
}

/** Moves `ranked` down from position `from` to its place. */
export function siftDown(heap: Heap, from: number, ranked: RankedNode): void {
  let at = from;
  for (;;) {
    let below = 2 * at + 1;
    let better = heap[below];
    if (better === undefined) break;
    const right = heap[below + 1];
    if (right !== undefined && compareNodes(right, better) < 0) {
      below++;
      better = right;
    }
    if (compareNodes(ranked, better) < 0) break;
    heap[at] = better;
    at = below;
  }
  heap[at] = ranked;
}
