// The findings of the stack check, which `swarmlab.yml` can accept.

/** Worst first. Each name identifies one cause. Users write them under `accept:`, so they must not change. */
export const findingNames = [
  'invalid-file',
  'never-comes-up',
  'network-full',
  'no-shared-network',
  'ambiguous-name',
  'needs-manager',
  'proxy-ignores-labels',
  'proxy-cannot-reach',
  'proxy-wrong-network',
  'address-fails',
  'data-not-in-volume',
  'two-writers',
  'volume-split',
  'data-swapped',
  'data-left-behind',
  'replicas-diverge',
  'out-of-memory',
  'promise-broken',
  'members-apart',
  'no-majority',
  'never-back',
  'machine-tied',
  'no-room',
  'update-stuck',
  'bad-image-spreads',
  'update-loses',
  'stale-addresses',
  'loss-silences',
] as const;

export type FindingName = (typeof findingNames)[number];

/** An error follows from the file and swarm's rules. A warning also rests on a guess. */
export type Severity = 'error' | 'warning';
