// A workload profile focuses a generated plan on one subject, such as elections or volumes. Picking from all
// templates rarely produces the five related steps that expose a bug, so most seeds follow a workload, with a
// few other actions mixed in.

import type { LineTemplate, Template } from '../templates.ts';

export interface Workload {
  readonly name: string;
  /** The relative probability that a seed uses this workload. */
  readonly weight: number;
  /** The numbers of managers and workers to pick from. */
  readonly managers: readonly number[];
  readonly workers: readonly number[];
  /** The CSI topologies that each machine picks from. Default: one machine in four has `zone=b`. */
  readonly topologies?: readonly string[];
  /** Commands that run first, in order, on the first manager. */
  readonly setup: readonly string[];
  /** The duration of the setup, in seconds. Default: 0. */
  readonly setupSeconds?: number;
  readonly actions: readonly LineTemplate[];
  /** The longest time between two actions, in seconds. */
  readonly maxGap: number;
  /** Placeholder tables that override those with the same name. */
  readonly tables: { readonly [name: string]: readonly Template[] };
}
