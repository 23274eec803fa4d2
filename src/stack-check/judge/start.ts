// Explains why a service does not come up even without a failure. These findings are reported first.

import { formatDuration, parseDuration, second } from '../../model/duration.ts';
import type { Finding } from '../result.ts';
import type { FailedService, SettledSwarm } from '../settle.ts';

export function neverUp(failed: FailedService, { session, after }: SettledSwarm): Finding {
  const { name } = failed.service;
  return {
    ...causeOf(failed),
    service: name,
    promise: 'back',
    breaks: `${name} never comes up`,
    when: `the stack is deployed, without any failure, and has had ${Math.round(after)} s`,
    try: 'the stack is deployed',
    plan: session.plan,
    also: [],
  };
}

function causeOf({ service, why }: FailedService): Pick<Finding, 'name' | 'why'> {
  if (/ip addresses may be exhausted/.test(why))
    return { name: 'network-full', why: 'a network of it has no address left for more copies' };
  const { spec, profile } = service;
  const check = spec.task.container.healthCheck;
  const healthTimeout = check && check.startPeriod + (check.interval || 30 * second) * (check.retries || 3);
  if (healthTimeout !== undefined && healthTimeout < parseDuration(profile.respondsAfter)) {
    return {
      name: 'never-comes-up',
      why: `its health check gives up after ${formatDuration(healthTimeout)}, and it answers after ${profile.respondsAfter}: it is killed and starts again, for ever`,
    };
  }
  return { name: 'never-comes-up', why: why || 'its copies start and end again and again' };
}
