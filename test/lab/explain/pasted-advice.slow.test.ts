// Pastes the lines of the advice into a shell, one right after the other, and looks at what they leave.

import { expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';

/** The explanation, and the output of `check` after the advice. Each line that fails is named there too. */
async function afterAdvice(setup: string, subject: string, check: string, input = '/dev/null') {
  const { all } = await runWith(`
    { ${setup}; } > /dev/null
    lab explain ${subject} | tee explanation; echo ---
    grep -E '^  (docker|ssh|sleep) ' explanation > lines
    while read -r line; do eval "$line" < ${input} > /dev/null || echo "refused: $line"; done < lines
    sleep 60; ${check}`);
  const [explanation = '', result = ''] = all.split('---\n');
  return { explanation, result: result.trim() };
}

const create = 'docker service create -d --name web';
const replicas = `docker service ls --format '{{.Replicas}}'`;
const rejoin = (host: string, role: string) => `ssh ${host} docker swarm leave --force; sleep 30
  ssh ${host} docker swarm join --token "$(docker swarm join-token -q ${role})" manager1:2377; sleep 40`;

test.each(['--replicas 1', '--mode global'])(
  'a worker that has joined again is labelled by its ID: %s',
  async (mode) => {
    const setup = `lab cluster --managers 1 --workers 1; docker node update --label-add disk=ssd worker1
    ${create} ${mode} --constraint node.role==worker --constraint node.labels.disk==ssd app; sleep 9
    ${rejoin('worker1', 'worker')}`;
    const { explanation, result } = await afterAdvice(setup, 'web', 'ssh worker1 docker ps -q | wc -l');
    expect(explanation).toMatch(/docker node update --label-add disk=ssd \w{25}\n/);
    expect(result).toBe('1');
  },
);

test.each(['manager3', 'leader', "''"])(
  'asked about %s, the advice removes the old entry of a manager',
  async (subject) => {
    const setup = `lab cluster --managers 3 --workers 0; ${rejoin('manager3', 'manager')}`;
    const { result } = await afterAdvice(setup, subject, `docker node ls --format '{{.Status}}'`);
    expect(result).toBe('Ready\nReady\nReady');
  },
);

test('the advice for a lost quorum also removes the old entry of a manager', async () => {
  const setup = `lab cluster --managers 3 --workers 0; ${rejoin('manager3', 'manager')}; lab crash manager2; sleep 60`;
  const { all } = await runWith(`${setup}; lab explain leader`);
  expect(all).toMatch(/Restart manager2\.\nDemote .*\n.* node demote \w{25}\n.*\n.* node rm \w{25}\n/);
});

const locking = (hosts: string) => `lab cluster --managers 3 --workers 0; docker swarm update --autolock=true
  docker swarm unlock-key -q > key; for each in ${hosts}; do lab reboot $each; done; sleep 120`;

test('the advice unlocks the managers', async () => {
  const check = `docker node ls --format '{{.Status}}'`;
  const { explanation, result } = await afterAdvice(locking('manager2 manager3'), 'leader', check, 'key');
  expect(explanation).not.toContain('another terminal');
  expect(result).toBe('Ready\nReady\nReady');
});

test('the advice says which unlock waits for the next', async () => {
  const { all } = await runWith(`${locking('manager1 manager2 manager3')}; lab explain leader`);
  expect(all).toMatch(
    /ssh manager1 docker swarm unlock\n.*another terminal.*\n.*\n.*manager2.*unlock\nEnter/,
  );
});

test.each([
  `${create} --no-resolve-image app:latest`,
  `${create} app:latest`,
  `printf 'services:\\n  web:\\n    image: app:latest\\n' > s.yml; docker stack deploy -c s.yml s 2>&1`,
])('the advice starts the new build of a tag after %s', async (deploy) => {
  const image = `docker inspect -f '{{.Image}}' $(docker ps -q)`;
  const setup = `lab cluster --managers 1 --workers 0; lab image app:latest --content one; ${deploy}; sleep 20
    old=$(${image}); lab image app:latest --content two`;
  const subject = `$(docker service ls --format '{{.Name}}')`;
  const { explanation, result } = await afterAdvice(setup, subject, `[ $(${image}) != $old ] && echo new`);
  expect(explanation).not.toContain('undoes');
  expect(result).toBe('new');
});

test.each([
  ['none', 1, true],
  ['none', 3, true],
  ['any', 1, false],
])('a restarted container is replaced: condition %s, %i replicas', async (condition, count, isForced) => {
  const setup = `lab cluster --managers 1 --workers 0
    ${create} --replicas ${count} --restart-condition ${condition} nginx; sleep 20
    docker restart $(docker ps -q | head -1); sleep 30`;
  const { explanation, result } = await afterAdvice(setup, 'web', `${replicas}; docker ps -q | wc -l`);
  expect(explanation.includes('--force')).toBe(isForced);
  expect(result).toBe(`${count}/${count}\n${count}`);
});

const pools = 'lab cluster --managers 1 --workers 2 --label worker1:pool=a --label worker2:pool=b';
const both = (key: string, first: string, second: string) =>
  `--constraint ${key}${first} --constraint ${key}${second}`;

test.each([
  [`--mode global ${both('node.labels.pool', '==a', '==b')} app`, 'worker1 worker2'],
  [`--replicas 2 ${both('node.labels.pool', '==a', '==b')} app`, 'worker1 worker2'],
  [`--replicas 2 ${both('node.hostname', '==manager1', '==worker2')} app`, 'manager1 worker2'],
  [`--mode global ${both('node.role', '==manager', '!=manager')} app`, 'manager1'],
  [`${both('node.labels.pool', '==a', '==c')} app`, 'worker1'],
  [
    `--constraint node.labels.pool==a app; sleep 9; docker service update -d --constraint-add node.labels.pool==b web`,
    'worker2',
  ],
])('constraints that exclude each other are named and corrected: %s', async (options, nodes) => {
  const check = `docker service ps web -f desired-state=running --format '{{.Node}}' | sort | xargs`;
  const { explanation, result } = await afterAdvice(`${pools}; ${create} ${options}; sleep 30`, 'web', check);
  expect(explanation).toContain('cannot both hold');
  expect(result).toBe(nodes);
});
