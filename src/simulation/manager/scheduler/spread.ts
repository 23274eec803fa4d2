// The spread strategy: distributes the tasks of a group over the preference tree (R-S21, R-S22). As in
// SwarmKit, the counts of branches are not updated while tasks are placed, a request may exceed what remains,
// and the first sweep over a leaf never goes back. All three are visible to users.

import type { Task, TaskStatus } from '../../model/objects.ts';
import { inMapOrder } from '../../sim/map-order.ts';
import type { Decision } from './decision.ts';
import { countRejections, type Demand, firstRejection, laterRejection, type Tally } from './filter.ts';
import { activeOf, type NodeInfo, trackTask } from './nodes.ts';
import { compareNodes, isBetter, type RankedNode, type Ranking, rankNode } from './rank.ts';
import { type Branch, leafOf, type NodeSurvey, type Tree, takeNext } from './tree.ts';
import { attachVolumes } from './volumes.ts';

/** The placement of one group. */
export interface GroupPlacement {
  readonly tree: Tree;
  readonly demand: Demand;
  readonly tasks: readonly Task[];
  /** The decisions so far; they concern the first tasks of `tasks`, in order. */
  readonly placed: Decision[];
  /** The status of a placed task. */
  readonly status: TaskStatus;
  /** The rejections since the first task was placed, or since a node last passed a test after that. */
  readonly tally: Tally;
  /** Whether a node has passed a test since the first task was placed. */
  passed: boolean;
  /** Whether a round over some branches changed nothing. Docker Engine 28.2.2 repeats such a round forever. */
  wouldHang: boolean;
}

/** Places as many tasks of a group as possible. */
export function placeGroup(
  tree: Tree,
  demand: Demand,
  tasks: readonly Task[],
  status: TaskStatus,
): GroupPlacement {
  const placement: GroupPlacement = {
    tree,
    demand,
    tasks,
    placed: [],
    status,
    tally: new Map(),
    passed: false,
    wouldHang: false,
  };
  spread(placement, tree.root, tasks.length);
  return placement;
}

/**
 * The rejection counters for the error message when tasks are left over (R-S24). Before it places anything,
 * SwarmKit tests the nodes in map order; it skips a node once there are as many better ones that fit as
 * there are tasks. Here these tests run only when the message is needed.
 */
export function tallyOf(
  { tree, demand, tasks, placed, tally, passed }: GroupPlacement,
  { nodes }: NodeSurvey,
  ranking: Ranking,
): Tally {
  if (passed) return tally;
  const taken = new Map(tree.taken.map((ranked) => [ranked.order, ranked]));
  const best = new Map<Branch, RankedNode[]>();
  const before: Tally = new Map();
  // If no node fits, every order gives the same counters.
  const tested = placed.length === 0 ? nodes.entries() : inMapOrder(nodes.entries(), tree.mapOrder);
  for (const [order, info] of tested) {
    const known = taken.get(order);
    const ranked = known === undefined ? rankNode(info, order, ranking) : rankBeforePlacement(known);
    const leaf = leafOf(tree, order);
    const good = best.get(leaf) ?? [];
    const worst = good[tasks.length - 1];
    if (worst !== undefined && !isBetter(ranked, worst)) continue;
    const rejection = ranked.fits ? undefined : firstRejection(demand, info);
    if (rejection === undefined) {
      before.clear();
      good.push(ranked);
      good.sort(compareNodes);
      if (good.length > tasks.length) good.pop();
      best.set(leaf, good);
    } else {
      countRejections(before, rejection, 1);
    }
  }
  for (const [filter, rejected] of tally) countRejections(before, filter, rejected);
  return before;
}

function rankBeforePlacement(ranked: RankedNode): RankedNode {
  const { serviceTasks, totalTasks, gained } = ranked;
  return { ...ranked, serviceTasks: serviceTasks - gained, totalTasks: totalTasks - gained };
}

/**
 * Places up to `want` tasks in a part of the tree.
 * @returns how many were placed; on inner levels that can be more than `want`
 */
function spread(placement: GroupPlacement, branch: Branch, want: number): number {
  const { children } = branch;
  if (children.length === 0) return fill(placement, branch, want);
  const exhausted = new Set<Branch>();
  let placed = 0;
  let pool = branch.count;
  let changed = true;
  while (placed !== want && exhausted.size !== children.length && changed) {
    changed = false;
    const usable = children.length - exhausted.size;
    const total = pool + want - placed;
    const fair = Math.trunc(total / usable);
    let remainder = total % usable;
    for (const child of inMapOrder(children, placement.tree.mapOrder)) {
      if (exhausted.has(child)) continue;
      if (child.count > fair || (child.count === fair && remainder <= 0)) continue;
      changed = true;
      const requested = fair - child.count + (remainder > 0 ? 1 : 0);
      const got = spread(placement, child, requested);
      if (got < requested) {
        exhausted.add(child);
        pool -= child.count;
      } else if (remainder > 0) {
        remainder--;
      }
      placed += got;
    }
  }
  if (!changed) placement.wouldHang = true;
  return placed;
}

/** Places up to `want` tasks on the candidates of a leaf. */
function fill(placement: GroupPlacement, leaf: Branch, want: number): number {
  const { demand } = placement;
  if (leaf.used) reorder(placement, leaf);
  leaf.used = true;
  const full = new Set<RankedNode>();
  let placed = 0;
  let at = 0;
  for (;;) {
    const task = placement.tasks[placement.placed.length];
    const ranked = candidate(placement, leaf, at);
    if (task === undefined || ranked === undefined) break;
    const { info } = ranked;
    const volumes = attachVolumes(demand.volumes, task, info.node, placement.tree.mapOrder);
    placement.placed.push({
      task,
      nodeId: info.node.id,
      status: placement.status,
      held: trackTask(info, task),
      volumes,
    });
    const serviceTasks = activeOf(info, demand.serviceId);
    ranked.gained += serviceTasks - ranked.serviceTasks;
    ranked.serviceTasks = serviceTasks;
    ranked.totalTasks = info.active;
    placed++;
    if (placed === want) break;

    // First sweep: move to the next node once it is better than this one. After that: round robin over all
    // nodes.
    const next = hasCandidate(placement, leaf, at + 1) ? leaf.candidates[at + 1] : undefined;
    if (next === undefined || isBetter(next, ranked)) at++;

    let skipped = 0;
    while (isFull(placement, candidate(placement, leaf, at), full)) {
      at++;
      skipped++;
      if (skipped >= leaf.candidates.length && !hasCandidate(placement, leaf, leaf.candidates.length))
        return placed;
    }
  }
  return placed;
}

/** Sorts the nodes of a leaf that gets tasks again, best first, without those that no longer fit. */
function reorder(placement: GroupPlacement, leaf: Branch): void {
  while (hasCandidate(placement, leaf, leaf.candidates.length));
  leaf.candidates = leaf.candidates.filter(({ info }) => passes(placement, info));
  leaf.candidates.sort(compareNodes);
}

/** Candidate `at`, wrapping around; undefined when there are none. */
function candidate(placement: GroupPlacement, leaf: Branch, at: number): RankedNode | undefined {
  return leaf.candidates[hasCandidate(placement, leaf, at) ? at : at % leaf.candidates.length];
}

/**
 * Whether the leaf has more than `at` candidates. Takes further nodes from the leaf's heaps as needed, up to one
 * candidate for each task of the group.
 */
function hasCandidate({ tree, demand, tasks }: GroupPlacement, leaf: Branch, at: number): boolean {
  const { candidates } = leaf;
  if (at < candidates.length) return true;
  if (leaf.complete) return false;
  if (candidates.length === 0) tree.usedLeaves.push(leaf);
  while (candidates.length <= at && candidates.length < tasks.length) {
    const ranked = takeNext(tree, leaf);
    if (ranked === undefined) break;
    ranked.fits = firstRejection(demand, ranked.info) === undefined;
    if (ranked.fits) candidates.push(ranked);
  }
  leaf.complete = candidates.length <= at;
  return !leaf.complete;
}

function isFull(deal: GroupPlacement, contender: RankedNode | undefined, full: Set<RankedNode>): boolean {
  if (contender === undefined || (full.size > 0 && full.has(contender))) return true;
  if (passes(deal, contender.info)) return false;
  full.add(contender);
  return true;
}

/**
 * Whether a candidate can take another task. Also updates the rejection counters for the error message: a node that
 * passes resets all counters (R-S24).
 */
function passes(placement: GroupPlacement, info: NodeInfo): boolean {
  const rejection = laterRejection(placement.demand, info);
  if (rejection === undefined) {
    // Clearing a Map allocates, even if it is empty.
    if (placement.tally.size > 0) placement.tally.clear();
    placement.passed = true;
    return true;
  }
  countRejections(placement.tally, rejection, 1);
  return false;
}
