// The limits of default properties, from Docker's timers. All are in microseconds.

import { type MachineShape, slowestTicks } from '../../simulation/cluster/shape.ts';
import { maxReconnectDelay } from '../../simulation/manager/connection.ts';
import { defaultClusterSpec, defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import { defaultTicks } from '../../simulation/model/raft-ticks.ts';

/** A new leader waits twice as long for a node to register as for a heartbeat. */
const registrationGrace = 2 * detectionLimit(defaultClusterSpec.dispatcherHeartbeat);

/** A slower election tick than Docker's default raises the limits. A faster one does not lower them. */
function electionRound(machines: readonly MachineShape[]): number {
  return 2 * slowestTicks(machines).electionTick * second;
}

/** After the loss of a leader. A split vote costs a round. */
export function electionLimit(machines: readonly MachineShape[]): number {
  return wholeMinutes(3 * electionRound(machines));
}

/**
 * After a manager has come back from a network fault. It disrupts the others until TCP has reconnected it. Then each
 * candidate with an outdated log costs a round, and among five managers most may have one.
 */
export function quorumLimit(machines: readonly MachineShape[]): number {
  return wholeMinutes(maxReconnectDelay + 6 * electionRound(machines));
}

/** For a task that is lost together with the leader. */
export function replacementLimit(machines: readonly MachineShape[]): number {
  return wholeMinutes(electionLimit(machines) + registrationGrace + defaultRestartDelay);
}

/** Until the leader marks a silent node down: three heartbeats, each with up to 0.5 s of jitter. */
export function detectionLimit(heartbeat: number): number {
  return 3 * (heartbeat + second / 2);
}

/** The same for the leader itself, without a split vote. */
export function leaderDetectionLimit(heartbeat: number, machines: readonly MachineShape[]): number {
  const ticks = machines.map(({ ticks = defaultTicks }) => ticks.electionTick);
  return 2 * Math.max(...ticks) * second + 2 * detectionLimit(heartbeat);
}

function wholeMinutes(time: number): number {
  return Math.ceil(time / minute) * minute;
}
