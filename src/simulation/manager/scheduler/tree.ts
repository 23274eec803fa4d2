// The tree of placement preferences, with the nodes at its leaves (R-S16). One pass uses it for all of its
// groups. The cost of a group depends on its tasks and on the nodes that already run its service, not on the
// number of nodes: at each leaf, the nodes without tasks of the service are in a heap that is reused across
// groups, the others in a heap that lasts for one ranking (one service version).

import { type Constraint, fieldOf } from '../../model/constraint.ts';
import { lookupLabel, noLabels } from '../../model/labels.ts';
import type { Node } from '../../model/objects.ts';
import { assert } from '../../sim/assert.ts';
import type { MapOrder } from '../../sim/map-order.ts';
import { type Demand, passesStaticFilters, staticFilterKey } from './filter.ts';
import type { NodeInfo } from './nodes.ts';
import { type Heap, heapify, pop, push, type RankedNode, type Ranking, rankNode, siftDown } from './rank.ts';

export interface Branch {
  readonly parent: Branch | undefined;
  /**
   * Active tasks of the service on all nodes of the branch, whether they fit or not, before the group was
   * placed. Not updated while the group is placed (R-S21).
   */
  count: number;
  /** By label value; undefined at a leaf. */
  byValue: Map<string, Branch> | undefined;
  /** The same branches; empty at a leaf. */
  children: readonly Branch[];
  /**
   * At a leaf: nodes with no tasks of the service and too few failures to be ranked down, except those that
   * can never fit. Some may have got other tasks since they were added, or may be in `busy` by now.
   */
  readonly idle: Heap;
  /** At a leaf: the other nodes. All of them rank below every idle one. */
  readonly busy: Heap;
  /** At a leaf: the nodes that fit, best first. Added on demand, up to one for each task of the group. */
  candidates: RankedNode[];
  /** Whether no more candidates will come. */
  complete: boolean;
  /** Whether tasks of the group have been given to this leaf before. */
  used: boolean;
}

export interface Tree {
  readonly root: Branch;
  readonly mapOrder: MapOrder;
  /** The leaf of each node, by the position of the node. */
  readonly leaves: readonly Branch[];
  /** Whether each node is busy, by position; and the positions of the busy ones. */
  readonly isBusy: boolean[];
  readonly busy: number[];
  /** Nodes that are withheld from the idle heaps during the current ranking. */
  readonly withheld: RankedNode[];
  /** The nodes that the group has taken out of the heaps, and the leaves it has used. */
  readonly taken: RankedNode[];
  readonly usedLeaves: Branch[];
}

/** A pass's indexes over all nodes. */
export interface NodeSurvey {
  /** In ascending order of ID. */
  readonly nodes: readonly NodeInfo[];
  readonly mapOrder: MapOrder;
  /** By service, the positions of the nodes with active tasks of it. */
  readonly nodesByService: ReadonlyMap<string, Set<number>>;
  /** By `failureKey`, the positions of the nodes where that service version has failed lately. */
  readonly failures: ReadonlyMap<string, readonly number[]>;
  /** By placement preferences and `staticFilterKey`. */
  readonly trees: Map<string, Tree>;
  /** The tree whose heaps and counts are currently set up for a ranking. */
  current: { readonly tree: Tree; readonly ranking: Ranking } | undefined;
}

/** A label of the node or of its engine. */
type Preference = Pick<Constraint, 'field' | 'label'>;

/**
 * Collects what a pass over tasks of `services` must know of the nodes, which are in ascending order of ID.
 */
export function surveyNodes(
  nodes: readonly NodeInfo[],
  services: Iterable<string>,
  mapOrder: MapOrder,
): NodeSurvey {
  const nodesByService = new Map<string, Set<number>>();
  for (const serviceId of services) nodesByService.set(serviceId, new Set());
  const failures = new Map<string, number[]>();
  for (const [order, info] of nodes.entries()) {
    if (info.activeByService.size < nodesByService.size) {
      for (const serviceId of info.activeByService.keys()) nodesByService.get(serviceId)?.add(order);
    } else {
      for (const [serviceId, orders] of nodesByService)
        if (info.activeByService.has(serviceId)) orders.add(order);
    }
    for (const key of info.failures.keys()) {
      const orders = failures.get(key);
      if (orders === undefined) failures.set(key, [order]);
      else orders.push(order);
    }
  }
  return { nodes, mapOrder, nodesByService, failures, trees: new Map(), current: undefined };
}

/**
 * The size limit of the tree cache. Each tree is as large as the cluster, and every service of a pass may
 * need its own.
 */
const maxCachedTrees = 16;

/**
 * Returns the tree for placement preferences and a demand, with its heaps and counts set up for a ranking.
 */
export function prepareTree(
  field: NodeSurvey,
  spread: readonly string[],
  demand: Demand,
  ranking: Ranking,
): Tree {
  const { current } = field;
  // A descriptor can be any string, so each is prefixed with its length to keep the key unambiguous.
  let key = staticFilterKey(demand);
  for (const descriptor of spread) key += `${descriptor.length}:${descriptor}`;
  let tree = field.trees.get(key);
  if (tree === undefined) {
    if (field.trees.size >= maxCachedTrees) field.trees.clear();
    tree = buildTree(field, spread.flatMap(parsePreference), demand);
    field.trees.set(key, tree);
  }
  // Heaps and counts are reused across groups of the same ranking, so single tasks need no preparation.
  if (current?.tree !== tree || current.ranking.failureKey !== ranking.failureKey) {
    if (current !== undefined) endRanking(current.tree);
    beginRanking(field, tree, ranking);
    field.current = { tree, ranking };
  }
  return tree;
}

/** The next best node of a leaf, whether it fits or not; undefined when the group has had all of them. */
export function takeNext(tree: Tree, leaf: Branch): RankedNode | undefined {
  const ranked = takeIdle(tree, leaf) ?? pop(leaf.busy);
  if (ranked !== undefined) tree.taken.push(ranked);
  return ranked;
}

/** Ends the placement of a group: its changes go into counts and heaps. */
export function finishGroup({ nodesByService }: NodeSurvey, tree: Tree, { serviceId }: Ranking): void {
  const serviceNodes = nodesByService.get(serviceId);
  assert(serviceNodes !== undefined, 'the services of a pass are known from its start');
  for (const ranked of tree.taken) {
    const { order } = ranked;
    const leaf = leafOf(tree, order);
    count(leaf, ranked.gained);
    ranked.gained = 0;
    ranked.fits = false;
    if (ranked.serviceTasks === 0 && ranked.failures === 0) {
      enter(tree, leaf.idle, ranked);
      continue;
    }
    enter(tree, leaf.busy, ranked);
    serviceNodes.add(order);
    if (tree.isBusy[order] === true) continue;
    tree.isBusy[order] = true;
    tree.busy.push(order);
    tree.withheld.push(ranked);
  }
  tree.taken.length = 0;
  for (const leaf of tree.usedLeaves) {
    leaf.candidates = [];
    leaf.complete = false;
    leaf.used = false;
  }
  tree.usedLeaves.length = 0;
}

const tieBreakBound = 1 << 30;

/**
 * Adds a node to a heap with a new random tie-break, because SwarmKit iterates over its map of nodes again for each
 * group.
 */
function enter({ mapOrder }: Tree, heap: Heap, ranked: RankedNode): void {
  ranked.tieBreak = mapOrder(tieBreakBound);
  push(heap, ranked);
}

export function leafOf(tree: Tree, order: number): Branch {
  const leaf = tree.leaves[order];
  assert(leaf !== undefined, 'every node has a leaf');
  return leaf;
}

/**
 * Removes and returns the best idle node of a leaf. The top node's task count may be outdated. Counts only grow, so
 * such a node is updated and moved down the heap.
 */
function takeIdle(tree: Tree, { idle }: Branch): RankedNode | undefined {
  for (;;) {
    const best = idle[0];
    if (best === undefined) return undefined;
    const { active } = best.info;
    if (best.totalTasks !== active) {
      best.totalTasks = active;
      siftDown(idle, 0, best);
      continue;
    }
    pop(idle);
    if (tree.isBusy[best.order] !== true) return best;
    tree.withheld.push(best);
  }
}

function beginRanking({ nodes, nodesByService, failures }: NodeSurvey, tree: Tree, ranking: Ranking): void {
  for (const order of nodesByService.get(ranking.serviceId) ?? []) addBusy(nodes, tree, order, ranking);
  for (const order of failures.get(ranking.failureKey) ?? []) {
    if (tree.isBusy[order] !== true) addBusy(nodes, tree, order, ranking);
  }
}

function addBusy(nodes: readonly NodeInfo[], tree: Tree, order: number, ranking: Ranking): void {
  const info = nodes[order];
  assert(info !== undefined, 'every position belongs to a node');
  const ranked = rankNode(info, order, ranking);
  if (ranked.serviceTasks === 0 && ranked.failures === 0) return;
  tree.isBusy[order] = true;
  tree.busy.push(order);
  const leaf = leafOf(tree, order);
  enter(tree, leaf.busy, ranked);
  count(leaf, ranked.serviceTasks);
}

function endRanking(tree: Tree): void {
  for (const order of tree.busy) {
    tree.isBusy[order] = false;
    const leaf = leafOf(tree, order);
    leaf.busy.length = 0;
    for (let at: Branch | undefined = leaf; at !== undefined; at = at.parent) at.count = 0;
  }
  tree.busy.length = 0;
  for (const ranked of tree.withheld) {
    ranked.failures = 0;
    ranked.serviceTasks = 0;
    ranked.totalTasks = ranked.info.active;
    enter(tree, leafOf(tree, ranked.order).idle, ranked);
  }
  tree.withheld.length = 0;
}

function count(leaf: Branch, delta: number): void {
  if (delta === 0) return;
  for (let at: Branch | undefined = leaf; at !== undefined; at = at.parent) at.count += delta;
}

function buildTree(
  { nodes, mapOrder }: NodeSurvey,
  preferences: readonly Preference[],
  demand: Demand,
): Tree {
  const root = newBranch(undefined);
  const leaves: Branch[] = [];
  for (const [order, info] of nodes.entries()) {
    let at = root;
    for (const preference of preferences) at = childOf(at, labelValue(info.node, preference));
    leaves.push(at);
    // Leave out nodes that can never fit: they would get no tasks, and so stay at the top of the heap.
    if (!passesStaticFilters(demand, info)) continue;
    at.idle.push({
      info,
      failures: 0,
      serviceTasks: 0,
      totalTasks: info.active,
      order,
      tieBreak: mapOrder(tieBreakBound),
      gained: 0,
      fits: false,
    });
  }
  finishBranch(root);
  return {
    root,
    mapOrder,
    leaves,
    isBusy: leaves.map(() => false),
    busy: [],
    withheld: [],
    taken: [],
    usedLeaves: [],
  };
}

function newBranch(parent: Branch | undefined): Branch {
  return {
    parent,
    count: 0,
    byValue: undefined,
    children: [],
    idle: [],
    busy: [],
    candidates: [],
    complete: false,
    used: false,
  };
}

function childOf(parent: Branch, value: string): Branch {
  const known = parent.byValue?.get(value);
  if (known !== undefined) return known;
  const child = newBranch(parent);
  parent.byValue ??= new Map();
  parent.byValue.set(value, child);
  return child;
}

function finishBranch(branch: Branch): void {
  if (branch.byValue === undefined) {
    heapify(branch.idle);
    return;
  }
  branch.children = [...branch.byValue.values()];
  for (const child of branch.children) finishBranch(child);
}

/** A preference that is not a spread over a node or engine label adds no level. */
function parsePreference(descriptor: string): readonly Preference[] {
  const preference = fieldOf(descriptor);
  return preference.label === '' ? [] : [preference];
}

/** A missing label counts as an empty one. */
function labelValue(node: Node, { field, label }: Preference): string {
  const labels = field === 'node label' ? node.spec.labels : (node.description?.engineLabels ?? noLabels);
  return lookupLabel(labels, label) ?? '';
}
