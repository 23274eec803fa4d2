// The gRPC connection from a manager to one peer, as a state machine (R-R231 to R-R235). It decides how soon
// Raft's messages get through again after an outage. Each direction between two managers has its own
// connection. Durations are in microseconds and advance with the manager's ticks, so a clock that is set does
// not affect them. The managers share one network segment, where a silent peer also stops answering ARP.

import { millisecond, second } from '../model/duration.ts';
import { agentCallTimeout } from '../model/messages.ts';
import { unreachable } from '../sim/assert.ts';

export type Connection =
  /** Everything sent is acknowledged. */
  | { readonly state: 'idle' }
  /** Not used since either manager restarted. If the peer is silent, the connection counts as never established. */
  | { readonly state: 'new'; readonly elapsed: number | undefined }
  /**
   * Data has been unacknowledged for `elapsed`, and TCP retransmits it. `slow` selects the slower retransmission
   * schedule. `early` is set if all that data belongs to the first session of this manager's own agent (see
   * `earlyStallCorrectedAt`).
   */
  | {
      readonly state: 'unacknowledged';
      readonly elapsed: number;
      readonly slow?: true;
      readonly early?: true;
    }
  /** A connection attempt has been running for `elapsed`, after `failures` earlier ones. */
  | { readonly state: 'dialing'; readonly elapsed: number; readonly failures: number }
  /** gRPC waits before the next attempt. */
  | { readonly state: 'backoff'; readonly remaining: number; readonly failures: number };

/** A random integer in [0, bound). */
type Random = (bound: number) => number;

/** The retransmission timeout on a fast network: Linux's TCP_RTO_MIN of 200 ms, and the slack of its timers. */
const minRetransmissionTimeout = 208 * millisecond;
/** With the default tcp_retries2, Linux gives up on unacknowledged data at the first timeout after this time. */
const retryLimit = 924_600 * millisecond;
/** Linux sends three ARP requests, one second apart, before it reports a host as unreachable. */
const arpInterval = second;
const arpTimeout = 3 * arpInterval;
/** gRPC's default backoff, with the maximum that SwarmKit sets. */
const backoff = { base: second, multiplier: 1.6, max: 8 * second, jitter: 0.2 };

/**
 * The earliest time of a simulated retransmission. Silence is only noticed after the send timeout (R-R38), because
 * Raft's responses stand in for TCP's acknowledgements. The retransmissions before that are not simulated.
 */
const firstProbe = 3 * second;

/**
 * The times of TCP's retransmissions, and when it gives up. The timeout doubles each time, but once the ARP entry
 * has failed, the resulting "host unreachable" undoes each doubling (R-R232).
 */
function retransmissionSchedule(longestTimeout: number): {
  readonly times: readonly number[];
  readonly giveUpAt: number;
} {
  const times: number[] = [];
  let timeout = minRetransmissionTimeout;
  let at = timeout;
  for (; at < retryLimit; at += timeout) {
    if (at >= firstProbe) times.push(at);
    timeout = Math.min(2 * timeout, longestTimeout);
  }
  return { times, giveUpAt: at };
}

/**
 * The two limits of the retransmission timeout. The ARP entry fails after a random time: before the eighth
 * retransmission, or else before the ninth.
 */
const longestTimeouts = { fast: 128 * minRetransmissionTimeout, slow: 256 * minRetransmissionTimeout };
const eighthRetransmission = 255 * minRetransmissionTimeout;
const retransmissions = {
  fast: retransmissionSchedule(longestTimeouts.fast),
  slow: retransmissionSchedule(longestTimeouts.slow),
};

/**
 * When a stall that is marked `early` has lasted this long, its elapsed time is reduced by one agent call timeout.
 *
 * A real agent's first session has its own connection (R-R187), so the real connection between the managers stalls only
 * with the agent's next session, one call timeout later. The correction falls between two retransmissions. Until then,
 * the stalled connection stands in for the first session's own retransmissions. The delay was recorded only after a
 * leader had been replaced, so the correction is skipped on a manager that still has no leader.
 */
const earlyStallCorrectedAt = 40 * second;

/** The longest that a connection stays unusable after its peer is reachable again, in whole ticks. */
export const maxReconnectDelay = Math.ceil(longestTimeouts.slow / second) * second;

export const idle: Connection = { state: 'idle' };
export const unused: Connection = { state: 'new', elapsed: undefined };

/** Whether a message gets onto the network. A message behind an unanswered retransmission times out (R-R231). */
export function isUsable(connection: Connection): boolean {
  if (connection.state === 'unacknowledged') return connection.elapsed <= firstProbe;
  return connection.state === 'idle' || connection.state === 'new';
}

/** Whether the connection is still open, but its peer has stopped acknowledging data (R-R231). */
export function isStalled(connection: Connection): boolean {
  return connection.state === 'unacknowledged' && !isUsable(connection);
}

/** Whether an attempt to connect has failed, so that gRPC fails calls at once (R-R239). */
export function hasFailed(connection: Connection): boolean {
  return connection.state === 'backoff' || connection.state === 'dialing';
}

/** The connection after a message was sent that the peer will respond to. */
export function afterSend(connection: Connection, early?: true): Connection {
  if (connection.state === 'idle') return { state: 'unacknowledged', elapsed: 0, ...(early && { early }) };
  if (connection.state === 'unacknowledged' && connection.early && !early)
    return { state: 'unacknowledged', elapsed: connection.elapsed };
  return connection.state === 'new' ? { state: 'new', elapsed: connection.elapsed ?? 0 } : connection;
}

/** The connection after the peer's machine has answered that nothing listens on the port (R-R234). */
export function afterRefusal(connection: Connection, random: Random): Connection {
  if (connection.state === 'backoff') return connection;
  return backOff(connection.state === 'dialing' ? connection.failures : 0, random);
}

/**
 * Advances a connection by `interval`.
 * @param hasLeader whether this manager knows a leader
 * @returns the new state, and whether a packet goes out: a retransmission or a connection attempt
 */
export function advanceConnection(
  connection: Connection,
  interval: number,
  random: Random,
  hasLeader = false,
): { readonly connection: Connection; readonly probe: boolean } {
  const isDue = (times: readonly number[], elapsed: number): boolean =>
    times.some((at) => elapsed - interval < at && at <= elapsed);
  switch (connection.state) {
    case 'idle':
      return { connection, probe: false };
    case 'new': {
      if (connection.elapsed === undefined) return { connection, probe: false };
      const elapsed = connection.elapsed + interval;
      if (elapsed > firstProbe) return dial(0);
      return { connection: { state: 'new', elapsed }, probe: isDue([firstProbe], elapsed) };
    }
    case 'unacknowledged': {
      const elapsed = connection.elapsed + interval;
      if (connection.early && elapsed >= earlyStallCorrectedAt) {
        const corrected = hasLeader ? elapsed - agentCallTimeout : elapsed;
        return { connection: { state: 'unacknowledged', elapsed: corrected }, probe: false };
      }
      const slow = connection.slow || (isDue([eighthRetransmission], elapsed) && random(2) === 0);
      const { times, giveUpAt } = retransmissions[slow ? 'slow' : 'fast'];
      if (elapsed >= giveUpAt) return dial(0);
      return {
        connection: { ...connection, elapsed, ...(slow && { slow }) },
        probe: isDue(times, elapsed),
      };
    }
    case 'dialing': {
      const elapsed = connection.elapsed + interval;
      if (elapsed >= arpTimeout) return { connection: backOff(connection.failures, random), probe: false };
      return { connection: { ...connection, elapsed }, probe: elapsed % arpInterval < interval };
    }
    case 'backoff': {
      const remaining = connection.remaining - interval;
      if (remaining <= 0) return dial(connection.failures);
      return { connection: { ...connection, remaining }, probe: false };
    }
    default:
      return unreachable(connection);
  }
}

function dial(failures: number): { readonly connection: Connection; readonly probe: true } {
  return { connection: { state: 'dialing', elapsed: 0, failures }, probe: true };
}

/** The pause after a failed attempt that followed `failures` others. The first has no jitter (R-R234). */
function backOff(failures: number, random: Random): Connection {
  let delay = backoff.base;
  for (let i = 0; i < failures && delay < backoff.max; i++) {
    delay = Math.min(backoff.max, Math.round(delay * backoff.multiplier));
  }
  const spread = Math.round(delay * backoff.jitter);
  const remaining = failures === 0 ? delay : delay - spread + random(2 * spread + 1);
  return { state: 'backoff', remaining, failures: failures + 1 };
}
