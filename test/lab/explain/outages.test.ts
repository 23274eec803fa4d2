// The length and the origin of an outage that is over.

import { expect, test } from 'vitest';
import { timerOrigin } from '../../../src/lab/explain/origins/origins.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { runWith } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';
import { play } from './harness.ts';

const create = 'docker service create -q --name web';

// Load balancers drain the task for 2 s, and its program then ignores the signal for 10 s (R-O7).
test('an outage begins when the task is told to stop', async () => {
  const why = await explainerAfter(
    `lab image app --stop ignores; ${create} -p 80:80 app; docker service update -q --force web`,
  );
  expect(why('web')).toMatch(/no task serves for 13s/);
});

test('a request would fail again while the only task is stopping', async () => {
  const why = await explainerAfter(
    `lab image app --stop ignores; ${create} -p 80:80 app; docker service update -d --force web; sleep 5
    curl -s manager1 || true`,
  );
  expect(why('request')).toMatch(/^The request to manager1:80 was refused/);
  expect(why('request')).not.toContain('would succeed now');
});

test('a request would fail again while the program answers after its timeout', async () => {
  const why = await explainerAfter(
    `lab image app --response-time 20s; ${create} -p 80:80 app; curl -s --max-time 2 manager1 || true`,
  );
  expect(why('request')).toMatch(/^The request to manager1:80 timed out, and would fail again\./);
});

test('a container that docker restart has revived ends no outage', async () => {
  const why = await explainerAfter(
    `${create} nginx; old=$(docker ps -q); docker restart $old; sleep 30; docker stop $old; sleep 30`,
    1,
    0,
  );
  // The replacement waits for the restart delay of 5 s.
  expect(why('web')).toMatch(/^web.* down for 6s\.\n.* types "docker restart /);
});

test.each(['stop $id', 'kill -s TERM $id', 'exec $id kill 1'])(
  'docker %s is the origin of the exit of a command',
  async (command) => {
    const { out } = await runWith(`lab cluster --managers 1 --workers 0
      ${create} alpine sh -c 'trap "exit 3" TERM; while true; do sleep 1; done'
      id=$(docker ps -q); docker ${command}; sleep 30; lab explain web`);
    expect(out).toMatch(new RegExp(`down for 6s\\.\n.* types "docker ${command.split(' ')[0]} `));
  },
);

test('the creation of a service is not the origin of a timer that its program has not set', () => {
  const { world } = play({ managers: 1, workers: 0 }, (lab) => {
    lab.docker('service create -q --name web app');
    lab.docker('service update -q --force web');
  });
  const record = RunRecord.of(world);
  const stops = record.events.filter(
    ({ body }) => body.kind === 'agent.container' && body.what === 'stopped',
  );
  expect(stops.flatMap((event) => timerOrigin(record, event)).map(({ sentence }) => sentence.id)).toEqual([
    'originUnknown',
  ]);
});
