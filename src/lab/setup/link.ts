// Converts the options of `lab.link` to the settings of a simulated link.

import type { LinkSettings } from '../../simulation/sim/fault.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { nonNegativeDuration, number, options, time } from '../base/validate.ts';

/** The options of `lab.link`. Durations are strings such as `50ms`. Percentages range from 0 to 100. An option that you leave out keeps its value. */
export interface LinkOptions {
  /** The one-way delay of each message. A healthy link has 0.2 ms. */
  readonly latency?: string;
  /** The largest random delay that is added to the latency of a message. */
  readonly jitter?: string;
  /** The percentage of messages that are lost. */
  readonly lossPercent?: number;
  /** The percentage of messages that are delivered twice. */
  readonly duplicatePercent?: number;
  /** The percentage of messages that may arrive out of order. Each takes up to four further latencies. */
  readonly reorderPercent?: number;
  /**
   * The largest packet that passes, in bytes. Overlay packets have up to 1,500, unless the network's driver
   * sets another `mtu`.
   */
  readonly mtu?: number;
}

/** The minimum MTU of IPv4, in bytes (RFC 791). */
const minMtu = 68;

const check = options<LinkOptions>({
  latency: time,
  jitter: time,
  lossPercent: number,
  duplicatePercent: number,
  reorderPercent: number,
  mtu: number,
});

/** @throws ScenarioFailure for an invalid option */
export function linkSettings(given: LinkOptions): Partial<LinkSettings> {
  check('link', given);
  const { latency, jitter, lossPercent, duplicatePercent, reorderPercent, mtu } = given;
  if (mtu !== undefined && !(Number.isSafeInteger(mtu) && mtu >= minMtu)) {
    throw new ScenarioFailure(`link.mtu must be an integer of at least ${minMtu}, not ${mtu}`);
  }
  const ratio = (percent: number) => {
    if (percent >= 0 && percent <= 100) return { num: Math.round(percent * 10), den: 1000 };
    throw new ScenarioFailure(`link: a percentage must be from 0 to 100, not ${percent}`);
  };
  return {
    ...(latency !== undefined && { latency: nonNegativeDuration('link.latency', latency) }),
    ...(jitter !== undefined && { jitter: nonNegativeDuration('link.jitter', jitter) }),
    ...(lossPercent !== undefined && { loss: ratio(lossPercent) }),
    ...(duplicatePercent !== undefined && { duplicate: ratio(duplicatePercent) }),
    ...(reorderPercent !== undefined && { reorder: ratio(reorderPercent) }),
    ...(mtu !== undefined && { mtu }),
  };
}
