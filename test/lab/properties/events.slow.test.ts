// Watching must cost less than the swarm. Events are counted, because times depend on the computer.

import { expect, test } from 'vitest';
import { EventBudget } from '../../../src/lab/base/event-budget.ts';
import { fromSchedule } from '../../../src/lab/session/faults/injector.ts';
import { parseSchedule, scheduleText } from '../../../src/lab/session/faults/schedule.ts';
import { assert } from '../../../src/simulation/sim/assert.ts';
import { counterexampleOf } from '../../../src/tools/campaign/counterexample.ts';
import { checkDefinition, type TestDefinition } from '../../../src/tools/run/check-test.ts';
import { inFullRun } from '../../support/tiers.ts';
import { script } from '../../tools/campaign/harness.ts';

/** Four services with one property each. */
function sites(condition: string, end: string): TestDefinition {
  return {
    workload: script(`lab cluster --managers 3 --workers 2
      for i in 1 2 3 4; do docker service create -q --name s$i --mode global -p 800$i:80 nginx; done
      for i in 1 2 3 4; do lab property "s$i${condition} within 2m"; done
      ${end}`),
  };
}

test.each([
  ['nothing changes', 'sleep 120', 1.25],
  ['a machine is lost and returns', 'sleep 5; lab crash worker1; sleep 60; lab repair; sleep 60', 1.7],
])('requests add few events while %s, and leave the swarm as it is', async (_, end, factor) => {
  const polled = await checkDefinition(sites(' responds', end), { seed: '1' });
  const counted = await checkDefinition(sites('.running >= 1', end), { seed: '1' });
  expect([polled.broken, counted.broken]).toEqual([undefined, undefined]);
  expect(polled.events / counted.events).toBeLessThan(factor);
  expect(polled.run.session.swarm.state()?.list('task')).toEqual(
    counted.run.session.swarm.state()?.list('task'),
  );
});

async function shrink(subject: TestDefinition, faults: string, maxEvents: number) {
  const schedule = parseSchedule('faults', faults);
  const { broken: failure, events } = await checkDefinition(subject, {
    seed: '1',
    faults: fromSchedule(schedule),
  });
  assert(failure !== undefined, 'the faults violate a property');
  const spent: number[] = [];
  const found = await counterexampleOf(subject, { seed: '1', schedule, failure }, (share) => {
    const sum = share * new EventBudget().ofStep;
    spent.push(sum);
    return sum < maxEvents;
  });
  assert(found !== undefined, 'the violation can be repeated');
  return { found, events, spent };
}

test('shrinking pays only for the violated property, and stops at its budget', async () => {
  const subject = sites('.success = 100%', "lab property 's1.running >= 5 within 20s'");
  const { found, events, spent } = await shrink(subject, 'crash worker1 at 5s for 1m', 5_000);
  expect(spent[0]).toBeLessThan(events / 2);
  expect(spent.filter((sum) => sum >= 5_000)).toHaveLength(1);
  expect(found.checked.run.session.properties.results).toHaveLength(5);
});

test('shrinking keeps a schedule under which no other property fails first', inFullRun, async () => {
  // Alone, the first property shrinks to the last fault, which violates the second one sooner.
  const workload = script(`lab cluster --managers 1 --workers 2
    docker service create -q --name web --mode global nginx
    docker service create -q --name db --constraint node.hostname==worker2 nginx
    lab property 'web.running >= 3 within 10s'
    lab property 'db.running >= 1 within 5s'`);
  const { found } = await shrink(
    { workload },
    'pause worker1 at 0s for 20s; pause worker2 at 30s for 20s',
    100_000,
  );
  expect(scheduleText(found.schedule)).toMatch(/^pause worker1 at 0s for 1[01]s$/);
  expect(found.failure.property).toBe('web.running >= 3 within 10s');
});
