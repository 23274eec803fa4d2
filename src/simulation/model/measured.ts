// Times and probabilities that depend on the speed of real machines. Most were recorded on Docker Engine 28.5.2, on a
// machine with two cores (test/conformance/real-swarm/overlays): the odds while it was idle, and the times while it was
// busy.

import type { Ratio } from '../sim/fault.ts';
import { millisecond, second } from './duration.ts';
import type { DurationRange } from './images/image-behaviour.ts';

/** A stopping daemon in a swarm spends at least this long on its containers, however fast they are. */
export const leastContainerStopTime = 600 * millisecond;
/** How long a stopping daemon needs to exit after its containers have stopped. */
export const daemonStopTime: DurationRange = { min: 1_450 * millisecond, spread: 250 * millisecond };
/** The time from the exit of a daemon, or the end of a boot, until the next daemon runs. */
export const daemonStartTime: DurationRange = { min: second, spread: 2 * second };
/**
 * The time from the start of a shutdown until the containers on overlays are removed: a pause of 2 s, plus the removal
 * of their networks.
 */
export const containerRemovalTime = 2_250 * millisecond;

/** How long the new gossip name of a restarted engine may take to reach all workers. */
export const newNameTime = second;
/**
 * The probability that a worker does not know that name yet when the engine's bulk sync arrives
 * (agent/network/bulk-sync.ts). The number of workers made little difference.
 */
export const unheardNameOdds: Ratio = { num: 6, den: 8 };
/** For a node that joins two overlays at once, the probability that their bulk syncs with a given peer collide. */
export const syncCollisionOdds: Ratio = { num: 17, den: 144 };

/**
 * The time from the start of a container until its engine can report an exit, however soon the program ends. Recorded
 * on Docker Engine 26.1.5, as the time between the events `start` and `die`.
 */
export const earliestExitReport: DurationRange = { min: 100 * millisecond, spread: 70 * millisecond };

/**
 * Equally likely times that a manager needs to stop while agents are looking for sessions. Of 16 demoted leaders on
 * Docker Engine 26.1.5, nine needed up to 150 ms, two 1 s, and five 5 s.
 */
export const managerStopTimes = [100, 100, 100, 100, 1_000, 5_000, 5_000].map((time) => time * millisecond);
