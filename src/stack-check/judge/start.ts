// Why a service never comes up, though nothing has failed: said before everything else.

import { formatDuration, parseDuration, second } from '../../model/duration.ts';
import type { Weakness } from '../result.ts';
import type { Lacking, Settled } from '../settle.ts';

export function neverUp(lacking: Lacking, { session, after }: Settled): Weakness {
  const { name } = lacking.member;
  return {
    ...causeOf(lacking),
    service: name,
    promise: 'back',
    breaks: `${name} never comes up`,
    when: `the stack is deployed, without any failure, and has had ${Math.round(after)} s`,
    try: 'the stack is deployed',
    plan: session.plan,
    also: [],
  };
}

function causeOf({ member, why }: Lacking): Pick<Weakness, 'name' | 'why'> {
  if (/ip addresses may be exhausted/.test(why))
    return { name: 'network-full', why: 'a network of it has no address left for more copies' };
  const { spec, nature } = member;
  const check = spec.task.container.healthCheck;
  const patience = check && check.startPeriod + (check.interval || 30 * second) * (check.retries || 3);
  if (patience !== undefined && patience < parseDuration(nature.answersAfter)) {
    return {
      name: 'never-comes-up',
      why: `its health check gives up after ${formatDuration(patience)}, and it answers after ${nature.answersAfter}: it is killed and starts again, for ever`,
    };
  }
  return { name: 'never-comes-up', why: why || 'its copies start and end again and again' };
}
