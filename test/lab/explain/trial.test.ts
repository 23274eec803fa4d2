// Advice must end the symptom for good and harm nothing, or say what it leaves broken.

import { assert, expect, test } from 'vitest';
import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { msg, render } from '../../../src/lab/explain/catalogue/message.ts';
import { changeService, withChangedSpec } from '../../../src/lab/explain/future/steps.ts';
import { testedRemedy } from '../../../src/lab/explain/future/trial.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { edits } from '../../../src/lab/fixes/catalogue.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { explainerAfter } from './explainer.ts';
import { play } from './harness.ts';
import { followAdvice } from './planted/follow-advice.ts';
import { brokenSystem } from './planted/neighbours.ts';

const create = 'docker service create -d --name';
const update = 'docker service update -d';
const node = 'docker node update';
const twoOnWorkers = `${create} web --replicas 2 --replicas-max-per-node 1 --constraint node.role==worker app:1; sleep 9`;

async function adviceAfter(script: string, workers: number, subject = 'web'): Promise<string | undefined> {
  const why = await explainerAfter(script, 1, workers);
  return why(subject)
    .split('You can: ')[1]
    ?.replace(/\s+/g, ' ')
    .replace(/@sha256:\w+/, '');
}

test.each([
  ['2s', 30],
  ['4m', 247],
])('no rollback is advised to a spec that also crashes after %s', async (after, wait) => {
  const script = `lab image app:2 --exit 1 --after ${after}; ${create} web --update-monitor 5m app:1; sleep 9
    ${update} --image app:2 web; sleep ${wait}; ${update} --env-add DEBUG=1 web; sleep ${wait}`;
  expect(await adviceAfter(script, 0)).toBe(
    'Return to the previous image. docker service update --image app:1 web',
  );
});

test.each<[string, number, string, string]>([
  [
    'skips two bad releases',
    0,
    `${create} web app:1; sleep 9
    for v in 2 3; do lab image app:$v --exit 1 --after 2s; ${update} --image app:$v web; sleep 30; done`,
    'Return to an earlier image. docker service update --image app:1 web',
  ],
  [
    'rolls back an update with a misspelled constraint and a missing image',
    0,
    `lab image app:2 --missing; ${create} web app:1; sleep 9
    ${update} --image app:2 --constraint-add node.role==managers web; sleep 30`,
    'Roll back to the previous version. docker service rollback web',
  ],
  [
    'restores both lost nodes',
    2,
    `${twoOnWorkers}; lab crash worker1; ${node} --availability drain worker2; sleep 30`,
    'Activate the node. docker node update --availability active worker2 Restart worker1.',
  ],
  [
    'says that the service stays short',
    2,
    `${twoOnWorkers}; ${node} --availability drain worker1; lab crash worker2; lab wipe worker2; lab restart worker2; sleep 30`,
    'Activate the node. docker node update --availability active worker1 Even then, web runs 1 of 2 tasks.',
  ],
  [
    'does not take a label from another service',
    0,
    `${node} --label-add group=data manager1; ${create} db --mode global --constraint node.labels.group==data db
    ${create} web --constraint node.labels.group==apps app; sleep 30`,
    'Add a worker that has group=apps. lab node add worker1 && docker node update --label-add group=apps worker1 If you meant a value that exists (group=data), correct the constraint instead.',
  ],
  [
    'names the service that it stops, if every fix does harm',
    1,
    `${node} --label-add group=apps worker1
    ${create} web --constraint node.labels.group==apps --mount src=files,dst=/files -p mode=host,published=80,target=80 app; sleep 9
    ${node} --label-add group=data worker1; sleep 9
    ${create} db --constraint node.labels.group==data -p mode=host,published=80,target=80 db; sleep 30`,
    'Each remedy found does harm: that stops the only task of db.',
  ],
  [
    'names the data that it leaves behind',
    1,
    `${create} web --constraint node.role==worker --mount src=files,dst=/files app; sleep 9
    lab crash worker1; sleep 30; docker node rm worker1; sleep 9`,
    'Each remedy found does harm: web moves to manager1, but its data in files stays on worker1.',
  ],
  [
    'does not protect data that was erased',
    1,
    `${create} web --constraint node.role==worker --mount src=files,dst=/files app; sleep 9
    lab crash worker1; lab wipe worker1; lab restart worker1; sleep 30`,
    'Remove the constraint. docker service update --constraint-rm node.role==worker web',
  ],
  [
    'names the anonymous volume that a restart loses',
    0,
    `${create} web --replicas 2 --mount dst=/files app; sleep 9; lab node add worker1; sleep 9`,
    'Each remedy found does harm: web loses the data in its anonymous volume at /files.',
  ],
  [
    'labels the newcomer that a global service leaves out',
    0,
    `${node} --label-add logs=yes manager1; ${create} web --mode global --constraint node.labels.logs==yes app
    sleep 9; lab node add worker1; sleep 9`,
    'Label the node. docker node update --label-add logs=yes worker1 If that label is not true of worker1, label or add another machine.',
  ],
])('the advice %s', async (_, workers, script, advice) => {
  expect(await adviceAfter(script, workers)).toBe(advice);
});

test.each([
  ['lab change-address manager1 192.168.99.200', /^Give manager1 its address 192\.168\.99\.100 back\.$/],
  ['lab link worker1 manager1 --loss 100', /^Undo this fault: .*\(loss 100%\)\.$/],
  [
    'ssh worker1 docker swarm leave',
    /^Rejoin the swarm\. ssh worker1 'docker swarm join --token \$\(ssh .*\) \S+'$/,
  ],
])('a pinned database is repaired, and not unpinned, after %s', async (fault, advice) => {
  const script = `${create} web --constraint node.hostname==worker1 --mount src=data,dst=/data redis; sleep 9
    ${fault}; sleep 90`;
  expect(await adviceAfter(script, 2)).toMatch(advice);
});

test('the advice opens a port on every machine that needs it', async () => {
  const script = `${create} web --mode global -p 80:80 nginx; sleep 60
    for n in 1 2; do lab close-port worker$n 4789/udp; done`;
  expect(await adviceAfter(script, 2)).toBe('Open 4789/udp again on worker1 and worker2.');
});

test('a fix that meets a race says what its harmful side leaves', () => {
  const { world } = play({ managers: 1, workers: 0 }, (lab) => {
    lab.docker(
      'service create -q --name web --replicas 2 --restart-delay 1s --update-order start-first --update-delay 3s app:1',
    );
  });
  const record = RunRecord.of(world);
  const [service] = record.state()?.list('service') ?? [];
  const release = service && changeService(record, msg('forceUpdate'), service, edits.image('app:2'));
  assert(service && release);
  // Old tasks that die during a start-first update lead to the race.
  const kills = (record.state()?.list('task') ?? []).map(
    ({ id }) => ({ kind: 'command', host: 'manager1', body: { kind: 'node.kill', taskId: id } }) as const,
  );
  const kill = { text: msg('stopContainer'), inputs: kills };
  const detached = { ...release, command: `${release.command} -d` };
  const fixes = testedRemedy(record, [[detached, kill]], withChangedSpec(service));
  expect(fixes?.map(({ text }) => render(text, english))).toEqual([
    'Force an update',
    'Stop the container',
    'If the race leftover-tasks takes its harmful side, web has extra or outdated tasks.',
  ]);
});

test.each<[string, readonly string[], boolean]>([
  ['that works', ['docker service scale web=1'], true],
  ['that updates nothing', ['docker service update web', 'docker service scale web=1'], false],
  ['that Docker refuses', ['docker service scale web=1 missing=1'], false],
  ['whose first command fails', ['ssh manager1 docker start missing && docker service scale web=1'], false],
  [
    'that changes nothing',
    ['docker node update --availability active manager1', 'docker service scale web=1'],
    false,
  ],
  [
    'that never returns, before another line',
    ['docker service update --replicas 2 --replicas-max-per-node 1 web', 'docker service scale web=1'],
    false,
  ],
])('the trial runs a line %s', (_, lines, isPrinted) => {
  const { world } = play({ managers: 1, workers: 0 }, (lab) => {
    lab.docker('service create -q --name web --replicas 0 app:1');
  });
  const record = RunRecord.of(world);
  const steps = lines.map((command) => ({ text: msg('forceUpdate'), command }));
  const fixes = testedRemedy(record, [steps], {
    serviceId: record.state()?.list('service')[0]?.id,
    tasks: 1,
  });
  expect(fixes).toEqual(isPrinted ? steps : undefined);
});

// In system 141, the fix moves a crash loop away from its volume, and the trial ends between two restarts.
test.each(
  tierItems([141, ...Array.from({ length: 20 }, (_, i) => i + 1)], { inGate: (_, i) => i === 0 || i === 2 }),
)('the advice for generated system %i keeps its word', inBothTiers, (number) => {
  const lab = brokenSystem(number);
  expect(lab && followAdvice(lab, 'web', lab.explain('web'))).not.toBeOneOf(['fails', 'harms']);
});
