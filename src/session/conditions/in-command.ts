// Conditions as `lab wait` and `lab expect` use them.

import { ScenarioFailure } from '../../base/failure.ts';
import type { Fiber, Wait } from '../../engine/fiber.ts';
import type { Session } from '../session.ts';
import { parseCondition } from './parse.ts';
import type { Probe } from './probe.ts';
import { createProbe } from './probes.ts';

/** @throws ScenarioFailure if the condition is malformed, or names a service or machine that has never existed */
export function commandProbe(args: readonly string[], session: Session): Probe {
  const condition = parseCondition(args);
  const unknown = session.subjects.unknownIn(condition);
  if (unknown !== undefined) throw new ScenarioFailure(unknown);
  return createProbe(condition, session, 'command');
}

/** Waits while the probe takes its samples. */
export function* withSampler({ sampler }: Probe, { fibers }: Session, wait: Wait): Fiber<void> {
  const sampling = sampler && fibers.start(sampler.run(() => {}));
  try {
    yield wait;
  } finally {
    sampling?.cancel();
  }
}
