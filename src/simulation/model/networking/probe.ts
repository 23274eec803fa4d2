// A probe is a request that tests a condition such as `web responds`. It takes the same routes as any other request,
// but does not affect the run: it advances no round robin, and uses none of the swarm's random streams. Instead, the
// probe's own numbers select its backends.

export interface ProbeMark {
  /** How many requests the client sent before this probe. */
  readonly serial: number;
  /** The probe's position in the round robin of the machine that receives it. */
  readonly turn: number;
}

/** 2^32 divided by the golden ratio. Its multiples are spread evenly, and have no period. */
const goldenRatio = 0x9e3779b9;

/**
 * The backend that a probe takes. Consecutive probes visit each backend once per round. For services after the first on
 * the route, each round begins at another backend, so that every caller meets every backend.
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

/**
 * Renumbers a probe for the machine that receives it, when probes are spread over several machines. Each machine gets
 * its own round robin, which starts at a different backend.
 */
export function sharedAmong(machines: number, { serial, turn }: ProbeMark): ProbeMark {
  return { serial, turn: Math.floor(turn / machines) + (turn % machines) };
}
