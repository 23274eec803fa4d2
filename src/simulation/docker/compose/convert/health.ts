// Converts a compose health check for a container spec.

import type { HealthConfig } from '../../../engine/api.ts';
import { CommandFailure } from '../../failure.ts';
import { booleanAt, integerAt, stringsAt } from '../read.ts';
import type { Mapping } from '../value.ts';

/** @throws CommandFailure */
export function convertHealthcheck(check: Mapping | undefined): HealthConfig | undefined {
  if (check === undefined) return undefined;
  const test = stringsAt(check, 'test');
  if (booleanAt(check, 'disable')) {
    if (test.length > 0) throw new CommandFailure("test and disable can't be set at the same time");
    return { Test: ['NONE'] };
  }
  return {
    Test: test,
    Interval: integerAt(check, 'interval'),
    Timeout: integerAt(check, 'timeout'),
    StartPeriod: integerAt(check, 'start_period'),
    StartInterval: integerAt(check, 'start_interval'),
    Retries: integerAt(check, 'retries'),
  };
}
