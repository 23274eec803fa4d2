// The count beside a service's name, compared with the containers that run.

import { expect, test } from 'vitest';
import { Run } from '../../../../src/apps/web/worker/run.ts';
import { ContainerTracker } from '../../../../src/lab/observe/running.ts';
import { ViewModelBuilder } from '../../../../src/lab/observe/view-model/build-view-model.ts';
import { second } from '../../../../src/simulation/model/duration.ts';

async function after(line: string): Promise<Run> {
  const run = new Run({
    kind: 'cluster',
    beginning: { seed: '1', cluster: { managers: 1, workers: 1 }, fresh: false },
  });
  run.type('manager1', 'docker service create -d --name web --replicas 2 nginx:1', false);
  await run.advance(10 * second, () => true);
  run.type('manager1', line, false);
  return run;
}

test.each([
  ['an update', 'docker service update -d --image nginx:2 web'],
  ['an update that starts first', 'docker service update -d --update-order start-first --image nginx:2 web'],
  ['scaling down', 'docker service scale -d web=1'],
  ['a drain', 'docker node update --availability drain worker1'],
  ['a partition', 'lab isolate worker1'],
])('a task that should stop counts for as long as it runs, in %s', async (_, line) => {
  const run = await after(line);
  const builder = new ViewModelBuilder();
  let hasUnwantedTask = false;
  await run.advance(35 * second, () => {
    const { services, machines } = builder.take(run.swarm);
    expect(services[0]?.running).toBe(ContainerTracker.of(run.swarm).count('web').healthy);
    hasUnwantedTask ||= machines.some(({ tasks }) =>
      tasks.some(({ wanted, state }) => wanted === 'stop' && ['running', 'stopping'].includes(state)),
    );
    return true;
  });
  expect(hasUnwantedTask).toBe(true);
});

test('the bars of a paused update go on, so as many of them run as the count says', async () => {
  const run = await after(
    'lab image bad --exit 1 --after 3s; docker service update -d --image bad --update-delay 9s web',
  );
  const counts = new Set<number | undefined>();
  for (let seconds = 25; seconds < 35; seconds++) {
    await run.advance(seconds * second, () => true);
    const [service] = new ViewModelBuilder().take(run.swarm).services;
    const bars = run.updates.at(run.now)[0]?.lanes.flatMap(({ tasks }) => tasks);
    const running = bars?.filter(({ running, ended }) => running !== undefined && ended === undefined);
    expect([service?.update, running?.length]).toEqual([
      'paused',
      service?.believed?.[0] ?? service?.running,
    ]);
    counts.add(running?.length);
  }
  expect(counts).toEqual(new Set([1, 2]));
});
