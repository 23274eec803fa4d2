// Conditions as `lab wait` and `lab expect` use them.

import { ScenarioFailure } from '../../base/failure.ts';
import type { PropertyHost } from '../host.ts';
import { parseCondition } from './parse.ts';
import type { Probe } from './probe.ts';
import { createProbe } from './probes.ts';

/**
 * The caller stops the probe's measurement.
 * @throws ScenarioFailure if the condition is malformed, or names a service or machine that has never existed
 */
export function commandProbe(args: readonly string[], host: PropertyHost): Probe {
  const condition = parseCondition(args);
  const unknown = host.subjects.unknownIn(condition);
  if (unknown !== undefined) throw new ScenarioFailure(unknown);
  return createProbe(condition, host, 'command');
}
