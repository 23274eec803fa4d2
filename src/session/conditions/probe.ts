// A probe evaluates a condition against the world of a session.

import type { Fiber } from '../../engine/fiber.ts';

export interface Probe {
  /** Called after every event, so it is cheap and has no effects. Only valid while `unavailable` gives no reason. */
  readonly holds: () => boolean;
  /** What is observed now, in words. */
  readonly found: () => string;
  /** Why the condition cannot be evaluated now, for example while no manager runs. It is then not true. */
  readonly unavailable?: () => string | undefined;
  /** Why it cannot become true, whatever happens to the machines. */
  readonly impossible?: () => string | undefined;
  /** Why it will not become true unless a user steps in. */
  readonly stuck?: () => string | undefined;
  /** What keeps it false, if that says more than `found`. */
  readonly blocker?: () => string | undefined;
  /** For a condition that has to be measured, for example by sending requests. */
  readonly sampler?: Sampler;
}

export interface Sampler {
  /** Takes samples until it is cancelled, and calls `onSample` after each. */
  run(onSample: () => void): Fiber<void>;
  /** Whether there is a sample, and no fault was injected or repaired since it began. */
  isCurrent(): boolean;
}

export function isTrue(probe: Probe): boolean {
  return probe.unavailable?.() === undefined && probe.holds();
}

/** Why a condition is not true, in words. */
export function whyFalse(probe: Probe): string {
  return probe.unavailable?.() ?? probe.blocker?.() ?? probe.found();
}
