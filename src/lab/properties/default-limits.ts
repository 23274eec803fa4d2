// The limits of default properties, from Docker's timers. All are in microseconds.

import { maxReconnectDelay } from '../../simulation/manager/connection.ts';
import { defaultClusterSpec, defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { minute, second } from '../../simulation/model/duration.ts';

/** A follower asks for votes after 10 to 19 ticks of 1 s (R-R3). */
const electionRound = 20 * second;
/** A new leader waits twice as long for a node to register as for a heartbeat. */
const registrationGrace = 2 * detectionLimit(defaultClusterSpec.dispatcherHeartbeat);

/** After the loss of a leader. A split vote costs a round. */
export const electionLimit = wholeMinutes(3 * electionRound);

/**
 * After a manager has come back from a network fault. It disrupts the others until TCP has reconnected it. Then each
 * candidate with an outdated log costs a round, and among five managers most may have one.
 */
export const quorumLimit = wholeMinutes(maxReconnectDelay + 6 * electionRound);

/** For a task that is lost together with the leader. */
export const replacementLimit = wholeMinutes(electionLimit + registrationGrace + defaultRestartDelay);

/** Until the leader marks a silent node down: three heartbeats, each with up to 0.5 s of jitter. */
export function detectionLimit(heartbeat: number): number {
  return 3 * (heartbeat + second / 2);
}

/** The same for the leader itself, without a split vote. */
export function leaderDetectionLimit(heartbeat: number): number {
  return electionRound + 2 * detectionLimit(heartbeat);
}

function wholeMinutes(time: number): number {
  return Math.ceil(time / minute) * minute;
}
