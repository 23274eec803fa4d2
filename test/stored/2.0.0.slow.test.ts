// The files that release 2.0.0 wrote.

import { expect, test } from 'vitest';
import { filesOf } from './files.ts';

const { shell, swarmlab } = filesOf('2.0.0');

test('a session with an update, a crash and a watched database completes the update, and keeps its data', async () => {
  const lines = await shell(
    'watched.json',
    `lab repair; sleep 240; lab reboot worker1; sleep 240
    docker service ls --format '{{.Name}} {{.Replicas}} {{.Image}}'
    echo orders=$(lab volume worker1 pg orders)
    curl -fsS -o /dev/null worker2:8080; echo web=$?\n`,
  );
  const services = [/^web 3\/3 nginx:1\.28/, /^db 1\/1/, /^batch /].map((each) => expect.stringMatching(each));
  expect(lines).toEqual(expect.arrayContaining([...services, 'orders=42', 'web=0']));
});

test('a plan with a setting passes', async () => {
  const { code, out } = await swarmlab('run', 'settings.json', '--quiet', '--json');
  expect([code, JSON.parse(out)]).toMatchObject([0, { passed: true, assertions: 1 }]);
});

test('a counterexample with settings still fails', async () => {
  const settings = ['--set', 'workers=3', '--set', 'web.restart-delay=20s'];
  const flags = ['--seeds', '1', '--fault-kinds', 'crash', '--bail', '--regressions', 'regressions.json'];
  const { code, out } = await swarmlab('campaign', 'shop.sh', ...settings, ...flags);
  expect([code, out]).toEqual([1, expect.stringMatching(/saved counterexample.*1 failed/i)]);
});
