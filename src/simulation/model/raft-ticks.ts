// The Raft timers that a daemon's configuration sets, and the timeout that derives from them. A tick is one second.

import { defaultClusterSpec } from './defaults.ts';
import { second } from './duration.ts';

/** Each manager uses its own daemon's ticks. The cluster's spec only shows those of the first manager (R-R2). */
export interface RaftTicks {
  /** The shortest election timeout. The longest is `2 * electionTick - 1` (R-R3). */
  readonly electionTick: number;
  /** The time between two heartbeats of a leader. */
  readonly heartbeatTick: number;
}

export const defaultTicks: RaftTicks = {
  electionTick: defaultClusterSpec.electionTick,
  heartbeatTick: defaultClusterSpec.heartbeatTick,
};

/** The daemon reads both options as unsigned 32-bit integers. */
export const maxTick = 2 ** 32 - 1;

/** The ticks that a daemon derives from its options, where 0 selects the default (R-R2). */
export function daemonTicks(election = 0, heartbeat = 0): RaftTicks {
  const heartbeatTick = heartbeat || defaultTicks.heartbeatTick;
  return { electionTick: election || (10 * heartbeatTick) % (maxTick + 1), heartbeatTick };
}

export function areDefaultTicks({ electionTick, heartbeatTick }: RaftTicks): boolean {
  return electionTick === defaultTicks.electionTick && heartbeatTick === defaultTicks.heartbeatTick;
}

/** How long a manager waits for its join of the Raft group, or for a leadership transfer, in microseconds (R-R10). */
export function raftRequestTimeout({ electionTick }: RaftTicks): number {
  return (5 + 2 * electionTick) * second;
}
