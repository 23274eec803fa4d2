// The default time limits of properties, which are derived from Docker's timers. All are in microseconds.

import { type MachineShape, slowestTicks } from '../../simulation/cluster/shape.ts';
import { maxReconnectDelay } from '../../simulation/manager/connection.ts';
import { defaultClusterSpec, defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { defaultTicks } from '../../simulation/model/raft-ticks.ts';

/** A new leader waits twice as long for a node to register as for a heartbeat. */
const registrationGrace = 2 * detectionLimit(defaultClusterSpec.dispatcherHeartbeat);

/** The longest election timeout: twice the slowest election tick, but no less than with Docker's default tick. */
function electionRound(machines: readonly MachineShape[]): number {
  return 2 * slowestTicks(machines).electionTick * second;
}

/** The limit for electing a leader after the loss of one. It allows three rounds, because each split vote costs one. */
export function electionLimit(machines: readonly MachineShape[]): number {
  return wholeMinutes(3 * electionRound(machines));
}

/**
 * The limit for regaining a quorum after a manager's network fault is repaired. That manager disrupts the others until
 * TCP has reconnected it. Then each candidate with an outdated log costs a round, and most of five managers may have
 * one.
 */
export function quorumLimit(machines: readonly MachineShape[]): number {
  return wholeMinutes(maxReconnectDelay + 6 * electionRound(machines));
}

/** The limit for replacing a task that is lost together with the leader. */
export function replacementLimit(machines: readonly MachineShape[]): number {
  return wholeMinutes(electionLimit(machines) + registrationGrace + defaultRestartDelay);
}

/** The longest time until the leader marks a silent node down: three heartbeats, each with up to 0.5 s of jitter. */
export function detectionLimit(heartbeat: number): number {
  return 3 * (heartbeat + second / 2);
}

/** The longest time until a lost leader's own node is marked down, if the election has no split vote. */
export function leaderDetectionLimit(heartbeat: number, machines: readonly MachineShape[]): number {
  const ticks = machines.map(({ ticks = defaultTicks }) => ticks.electionTick);
  return 2 * Math.max(...ticks) * second + 2 * detectionLimit(heartbeat);
}

function wholeMinutes(time: number): number {
  return Math.ceil(time / minute) * minute;
}
