// The caveat for a service that has never run in a test, with the reason.

import { english } from '../../lab/explain/catalogue/english.ts';
import { render } from '../../lab/explain/catalogue/message.ts';
import { causeText } from '../../lab/explain/cause-text.ts';
import { serviceCause } from '../../lab/observe/cause/cause-of.ts';
import { containerOf, type ServiceScope } from '../../lab/observe/cause/slots.ts';
import { hasNeverRun } from '../../lab/observe/first-tasks.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import type { PropertyCaveat } from '../../lab/properties/result.ts';
import type { Session } from '../../lab/session/session.ts';
import { TaskState } from '../../simulation/model/state.ts';

export function servicesThatNeverRan({ swarm, properties }: Session): readonly PropertyCaveat[] {
  const state = swarm.state();
  if (state === undefined) return [];
  const reported = properties.results.flatMap(({ caveats = [] }) =>
    caveats.flatMap(({ id, subject }) => (id === 'runs-nowhere' ? [subject] : [])),
  );
  return state.list('service').flatMap((service) => {
    const { name } = service.spec;
    const scope = { swarm, state, service };
    if (ContainerTracker.of(swarm).count(name).healthy > 0 || reported.includes(name)) return [];
    if (!hasNeverRun(swarm, service) || !isStuck(scope)) return [];
    const { clause } = causeText(serviceCause(scope));
    return {
      id: 'never-ran',
      subject: name,
      text: `${name} has never run, because ${render(clause, english)}`,
      remedy: `\`lab explain ${name}\` says what to change`,
    };
  });
}

/** False for a service that is only still starting, and for a program that ended before the managers saw it run. */
function isStuck(scope: ServiceScope): boolean {
  const tasks = scope.state.tasksOfService(scope.service.id);
  const containers = tasks.flatMap((task) => containerOf(scope, task) ?? []);
  if (containers.some(({ startedAt, refusal, healthCheck }) => startedAt > 0 && !refusal && !healthCheck))
    return false;
  return (
    tasks.some(({ status }) => status.err !== '') &&
    tasks.every(({ status }) => status.state !== TaskState.Complete)
  );
}
