// How a script says what a link is like, and the settings that makes.

import { ScenarioFailure } from '../base/failure.ts';
import { duration, number, options, time } from '../base/validate.ts';
import type { LinkSettings } from '../sim/fault.ts';

/** A link's settings as a script gives them: durations like `50ms`, probabilities in per cent. */
export interface LinkOptions {
  readonly latency?: string;
  readonly jitter?: string;
  readonly lossPercent?: number;
  readonly duplicatePercent?: number;
  readonly reorderPercent?: number;
  /** Bytes of the largest packet that passes. Packets of overlay networks have up to 1,500, unless the network's driver has another `mtu`. */
  readonly mtu?: number;
}

/** Every link must carry so many (RFC 791). */
const leastMtu = 68;

const check = options<LinkOptions>({
  latency: time,
  jitter: time,
  lossPercent: number,
  duplicatePercent: number,
  reorderPercent: number,
  mtu: number,
});

/** @throws ScenarioFailure for a probability that is none */
export function linkSettings(given: LinkOptions): Partial<LinkSettings> {
  check('link', given);
  const { latency, jitter, lossPercent, duplicatePercent, reorderPercent, mtu } = given;
  if (mtu !== undefined && !(Number.isSafeInteger(mtu) && mtu >= leastMtu)) {
    throw new ScenarioFailure(`link: the largest packet has ${leastMtu} bytes or more, not ${mtu}`);
  }
  const ratio = (percent: number) => {
    if (percent >= 0 && percent <= 100) return { num: Math.round(percent * 10), den: 1000 };
    throw new ScenarioFailure(`link: a probability is 0 to 100 per cent, not ${percent}`);
  };
  return {
    ...(latency !== undefined && { latency: duration('link.latency', latency) }),
    ...(jitter !== undefined && { jitter: duration('link.jitter', jitter) }),
    ...(lossPercent !== undefined && { loss: ratio(lossPercent) }),
    ...(duplicatePercent !== undefined && { duplicate: ratio(duplicatePercent) }),
    ...(reorderPercent !== undefined && { reorder: ratio(reorderPercent) }),
    ...(mtu !== undefined && { mtu }),
  };
}
