// A probe is a request with which a condition measures a service. It takes the same routes as any other, but leaves
// no trace: it moves no round robin on, and draws from no random stream of the swarm. Its number chooses its backends.

export interface ProbeMark {
  /** How many requests its client had before it. */
  readonly serial: number;
  /** Its turn in the round robin of the machine that it is sent to. */
  readonly turn: number;
}

/** 2^32 divided by the golden ratio. Its multiples are spread evenly, and have no period. */
const goldenRatio = 0x9e3779b9;

/**
 * The backend that a probe takes. Of consecutive probes, each backend gets one in every round. Behind the first
 * service, each round begins at another backend, so that every caller meets every backend.
 * @param depth how many services the probe has passed
 */
export function probedAmong<T>(backends: readonly T[], probe: ProbeMark, depth: number): T | undefined {
  const { length } = backends;
  if (length === 0) return undefined;
  if (depth === 0) return backends[probe.turn % length];
  const round = Math.floor(probe.serial / length);
  const fraction = (Math.imul(round * depth, goldenRatio) >>> 0) / 2 ** 32;
  return backends[(probe.serial + Math.floor(fraction * length)) % length];
}

/** The probe as one of several machines gets it. Each has a round robin of its own, which starts at another backend. */
export function sharedAmong(machines: number, { serial, turn }: ProbeMark): ProbeMark {
  return { serial, turn: Math.floor(turn / machines) + (turn % machines) };
}
