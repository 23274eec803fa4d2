// Follows the rarer advice and waits for the rarer forecasts, and looks at what Docker prints then.

import { expect, test } from 'vitest';
import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { msg, render } from '../../../src/lab/explain/catalogue/message.ts';
import { testedRemedy } from '../../../src/lab/explain/future/trial.ts';
import { explainIn } from './harness.ts';
import { create, ps, replicas, staged, update } from './staged.ts';

/** The command at the end of a piece of advice. */
function commandOf(advice = ''): string {
  return advice.slice(advice.indexOf('docker '), -1).replace(/\. The change .*/, '');
}

test('a node that was drained and has lost its label', async () => {
  const { explain, output } = await staged(
    `${create} --constraint node.labels.db==1 app:1; sleep 5
    docker node update --availability drain --label-rm db worker1; sleep 10`,
    '--label worker1:db=1',
  );
  const { line, youCan } = explain('app');
  expect(line).toBe('app runs 0 of 1 tasks: app.1 waits for a node, because worker1 is drained.');
  expect(youCan).toMatch(/^Label and activate the node: /);
  expect(await output(`${replicas}; ${commandOf(youCan)}; sleep 10; ${replicas}`)).toBe('0/1\nworker1\n1/1');
});

test('an update while the registry is down', async () => {
  const { explain, output } = await staged(
    `${create} app:1; sleep 5; lab registry down; ${update} --update-failure-action continue --image app:2 app; sleep 30`,
  );
  expect(explain('app').youCan).toBe('Bring the registry up.');
  expect(await output(`${replicas}; lab registry up; sleep 20; ${replicas}`)).toBe('0/1\n1/1');
});

test('a longer grace period lets a slow request end', async () => {
  const request = 'curl -s -o /dev/null -w "%{http_code}" http://manager1/ &';
  const restart = `${request}\nsleep 1; ${update} --force app >/dev/null; sleep 40`;
  const { explain, output } = await staged(
    `lab image app:1 --response-time 20s --stop ignores; ${create} -p 80:80 app:1; sleep 5\n${restart}`,
  );
  const { youCan } = explain('request');
  expect(youCan).toMatch(/^Raise the stop grace period: .* The change makes updates and drains slower\.$/);
  expect(await output(restart)).toBe('000');
  expect(await output(`${commandOf(youCan)} >/dev/null\n${restart}`)).toBe('200');
});

test('a health check lets the next update wait for the program', async () => {
  const { record, output } = await staged(
    `lab image nginx:2 --listens-after 20s; ${create} -p 80:80 --update-order start-first nginx:1; sleep 5
    ${update} --image nginx:2 app; sleep 60`,
  );
  // The style rules would count the words of the command.
  const { youCan } = explainIn(record, 'app');
  expect(youCan).toMatch(/^Add a health check, so that the next update waits until the program listens: /);
  const next = `${update} --force app >/dev/null; sleep 12; curl -s -o /dev/null -w '%{http_code}' http://manager1/ || true`;
  expect(await output(next)).toBe('000');
  expect(await output(`${commandOf(youCan)} >/dev/null; ${next}`)).toBe('200');
});

test.each([
  ['the problem remains', 'true', 3, replicas, '2/2'],
  [
    'an old task of app runs on worker1, which the managers cannot reach',
    `lab isolate worker1; ${update} --constraint-rm node.hostname==worker1 app`,
    2,
    "ssh worker1 docker ps --format '{{.State}}'",
    'running',
  ],
])('a partial repair says that %s', async (remainder, fault, tasks, check, expected) => {
  const { record, output } = await staged(
    `${create} --constraint node.hostname==worker1 app:1; sleep 5; ${fault}; sleep 120`,
  );
  const command = 'docker service scale -d app=2';
  const serviceId = record.state()?.findByName('service', 'app')?.id;
  const advice = testedRemedy(record, [{ text: msg('forceUpdate'), command }], { serviceId, tasks });
  expect(advice?.map(({ text }) => render(text, english)).at(-1)).toBe(`Even then, ${remainder}.`);
  expect(await output(`${command} >/dev/null; sleep 180; ${check}`)).toBe(expected);
});

test('the trial in a busy swarm says how short it was', async () => {
  const { explain } = await staged(
    `lab image probed:1 --healthy-after 1ms; ${create} --replicas 0 app:1
    docker service create -q -d --name probed --health-interval 1ms probed:1`,
    '--workers 0',
  );
  const [, seconds] = /the fix was tested for only (\S+) s\.$/.exec(explain('app').youCan ?? '') ?? [];
  // A trial ends after 100,000 events, and each second has up to 1,000 probes.
  expect(Number(seconds)).toBeGreaterThan(30);
  expect(Number(seconds)).toBeLessThan(180);
});

test('the forecast says when a leader that is cut off steps down', async () => {
  const { explain, output } = await staged('lab isolate manager1', '--managers 3');
  const [, seconds] =
    /In (\S+) s, manager1 steps down as the leader\./.exec(explain('leader').next ?? '') ?? [];
  const isLeader = "docker node inspect self -f '{{.ManagerStatus.Leader}}' || true";
  expect(await output(`sleep ${Number(seconds) - 1}; ${isLeader}`)).toBe('true');
  expect(await output(`sleep ${Number(seconds) + 1}; ${isLeader}`)).toBe('');
});

test('the forecast says when a program hangs', async () => {
  const { explain, output } = await staged(
    `lab image app:1 --unhealthy-after 60s; ${create} -p 80:80 app:1; sleep 40`,
  );
  const [, seconds, host] =
    /In (\S+) s, the program of app\.1 hangs on (\w+)\./.exec(explain('app.1').next ?? '') ?? [];
  expect(await output(ps('Node'))).toBe(host);
  const request = 'curl -s -m 1 -o /dev/null http://manager1/ && echo responds || echo $?';
  expect(await output(`sleep ${Number(seconds) - 1}; ${request}; sleep 2; ${request}`)).toBe('responds\n28');
});
