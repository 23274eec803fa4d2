// Remedies that operators use. Each is followed as it is printed, and has a similar incident that must not get it.

import { describe, expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';
import { explainerAfter } from './explainer.ts';

const create = 'docker service create -d --name web';

async function remedyAfter(script: string, subject = 'web', managers = 1, workers = 2) {
  const text = (await explainerAfter(script, managers, workers))(subject);
  const [, remedy = ''] = text.split('You can: ');
  const commands = remedy.split('\n').flatMap((line) => (line.startsWith('  ') ? line.trim() : []));
  /** The output of `check` after the commands, or after `steps` in their place. */
  const followed = async (check: string, steps = commands.join(' && ')) => {
    const cluster = `lab cluster --managers ${managers} --workers ${workers}`;
    const { all } = await runWith(
      `${cluster}\n{ ${script}\n} >/dev/null 2>&1\n{ ${steps} && sleep 60; } >/dev/null && ${check}`,
    );
    return all.trim();
  };
  return { text, remedy, commands, followed };
}

const replicas = "docker service ls --format '{{.Replicas}}'";

describe('a paused update', () => {
  const killed = (release: string) => `lab image web:2 ${release}; ${create} web:1; sleep 10
    docker service update -d --image web:2 web; lab wait image web web:2; lab kill web manager1; sleep 9`;

  test('is resumed if its release is healthy', async () => {
    const { commands, followed } = await remedyAfter(killed('--listens-after 0s'), 'web', 1, 0);
    expect(commands).toEqual(['docker service update web']);
    const state = "docker service inspect web --format '{{json .UpdateStatus}}' | grep -c paused";
    expect(await followed(`${state}; docker service ls --format '{{.Image}} {{.Replicas}}'`)).toBe(
      '0\nweb:2 1/1',
    );
  });

  test('is rolled back if its release would fail later', async () => {
    const { commands } = await remedyAfter(killed('--exit 1 --after 40s'), 'web', 1, 0);
    expect(commands).toEqual(['docker service rollback web']);
  });
});

describe('a node that is down', () => {
  const added = 'lab node add new1 --role manager';
  const removal = ['docker node demote manager3', 'docker node rm manager3'];

  test('is removed if it is a manager that has been replaced', async () => {
    const { remedy, commands, followed } = await remedyAfter(
      `${added}; lab node remove manager3; sleep 40`,
      'manager3',
      3,
      0,
    );
    expect(remedy).toMatch(
      /^If manager3 is gone for good, remove it, because it still counts towards the quorum\./,
    );
    expect(commands).toEqual(removal);
    expect(await followed('docker node ls -q | wc -l')).toBe('3');
  });

  test('is restarted first if its disk is intact', async () => {
    const { remedy, commands } = await remedyAfter(
      `${added}; lab crash manager3; sleep 40`,
      'manager3',
      3,
      0,
    );
    expect(remedy).toMatch(/^Restart manager3\.\nIf manager3 is gone for good/);
    expect(commands).toEqual(removal);
  });

  test.each([
    ['lab node remove worker1', ['docker node rm worker1']],
    ['lab crash worker1', []],
  ])('is removed if it is a worker without a disk: %s', async (fault, expected) => {
    expect((await remedyAfter(`${fault}; sleep 40`, 'worker1')).commands).toEqual(expected);
  });
});

describe('a machine that boots', () => {
  test('is waited for, and no cluster is forced', async () => {
    const script = 'lab crash manager2; lab restart manager2 --boot 5m; sleep 60';
    const { remedy, followed } = await remedyAfter(script, '', 2, 0);
    expect(remedy.trim()).toMatch(/^Wait for manager2 to boot, which takes another 240\.0 s\.$/);
    expect(await followed('docker node ls -q | wc -l', 'sleep 240')).toBe('2');
  });

  test('needs no remedy if it is back within the forecast', async () => {
    expect(
      (await remedyAfter('lab crash manager2; lab restart manager2 --boot 90s; sleep 60', '', 2, 0)).remedy,
    ).toBe('');
  });
});

test.each([
  ['secret', '', 'shop_key_v2'],
  ['config', ', name: site_v2', 'site_v3'],
])('a changed %s gets a new name', async (kind, name, next) => {
  const deploy = (keys: string) => `echo 'services: {web: {image: web, ${kind}s: [key]}}
${kind}s: {key: {file: ./key.txt${keys}}}' > s.yml; docker stack deploy -d -c s.yml shop`;
  const script = `echo one > key.txt; ${deploy(name)}; echo two > key.txt; ${deploy(name)} || sleep 10`;
  const { remedy, followed } = await remedyAfter(script, 'shop_web', 1, 0);
  expect(remedy).toContain(`a new name in the stack file (name: ${next})`);
  expect(
    await followed(
      `docker service inspect shop_web | grep -q ${next} && ${replicas}`,
      deploy(`, name: ${next}`),
    ),
  ).toBe('1/1');
});

describe('a constraint that no node meets', () => {
  const withValues = (existing: string, written: string) =>
    remedyAfter(
      `docker node update --label-add env=${existing} worker1; ${create} --constraint node.labels.env==${written} web; sleep 9`,
    );

  test.each([
    ['production', 'prod'],
    ['prod', 'production'],
  ])('gets the value %s in place of %s', async (existing, written) => {
    const { commands, followed } = await withValues(existing, written);
    expect(commands).toEqual([expect.stringContaining(`--constraint-add node.labels.env==${existing} `)]);
    expect(await followed(replicas)).toBe('1/1');
  });

  test.each(['staging', 'prod-eu'])('keeps its value, and names the existing value %s', async (existing) => {
    const { remedy } = await withValues(existing, 'prod');
    expect(remedy).toMatch(/^Add a worker that has env=prod\./);
    expect(remedy).toContain(`If you meant a value that exists (env=${existing})`);
  });

  test('gets a first worker, because the last manager cannot be demoted', async () => {
    const script = `${create} --constraint node.role==worker web; sleep 9`;
    const { text, commands, followed } = await remedyAfter(script, 'web', 1, 0);
    expect(text).not.toMatch(/with role worker/i);
    expect(commands).toEqual(['lab node add worker1']);
    expect(await followed(replicas)).toBe('1/1');
    expect((await remedyAfter(script, 'web', 2, 0)).text).toMatch(/with role worker/i);
  });
});

describe('a bind source that only one machine has', () => {
  const bound = (options: string) =>
    `ssh worker1 mkdir /graph; ${create} --mount type=bind,src=/graph,dst=/data${options} web`;

  test.each([8, 70])('gets a pin after %i s, although a task lands there by chance', async (seconds) => {
    const { commands } = await remedyAfter(`${bound('')}; sleep ${seconds}`);
    expect(commands).toEqual(['docker service update --constraint-add node.hostname==worker1 web']);
  });

  test('is copied if the service only reads it', async () => {
    const { remedy } = await remedyAfter(`${bound(',readonly')}; sleep 70`);
    expect(remedy).toMatch(/^Copy \/graph from worker1 to (manager1 and worker2|worker2 and manager1),/);
  });
});

test.each([
  ['src=rows,dst=/var/lib/postgresql/data', ['docker service update --update-order stop-first web']],
  ['type=tmpfs,dst=/var/lib/postgresql/data', []],
])('a start-first update of a database with the mount %s', async (mount, expected) => {
  const script = `${create} --update-order start-first -e POSTGRES_PASSWORD=x --mount ${mount} postgres:17
    sleep 20; docker service update -q --force web; sleep 10`;
  expect((await remedyAfter(script, 'web', 1, 0)).commands).toEqual(expected);
});
