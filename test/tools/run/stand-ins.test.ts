import { expect, test } from 'vitest';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { parseStandIn } from '../../../src/tools/run/stand-ins.ts';
import { runAndPrint } from '../../support/run-script.ts';

async function run(text: string, ...standIn: string[]) {
  let printed = '';
  const print = (more: string): void => {
    printed += more;
  };
  const workload = scriptWorkload(
    { file: 'deploy.sh', text, standIn, cluster: { managers: 1, workers: 1 } },
    () => {},
  );
  const outcome = await runAndPrint({ workload, seed: '1' }, { seed: '1', out: print, err: print });
  return { ...outcome, printed };
}

test.each([
  ['git pull 2>/dev/null', 'git'],
  ['TAG=$(git describe)', 'git'],
  ['ssh worker1 sudo npm ci', 'npm'],
  ['command -v aws >/dev/null || exit 1', 'aws'],
  ['docker run -q --rm alpine cp -r /usr/share /data', 'docker run'],
  ['which terraform', 'terraform'],
  ['docker compose -f dev.yml up -d', 'docker compose up'],
  ['curl -s https://hooks.example.com/token', 'curl hooks.example.com'],
  ['curl -s -o ip.txt example.com/ip', 'curl example.com'],
  ['wget -qO- example.com:8080/ip', 'wget example.com'],
])('the advised stand-in gets past `%s`, with a caveat', async (line, standIn) => {
  const script = `#!/bin/bash -e\n${line}\ndocker info -f {{.Name}}\n${standIn}`;
  const [cause, advice] = (await run(script)).printed.trimEnd().split('\n').slice(-2);
  expect(cause).toMatch(/^deploy.sh: line 2: the script stopped at something that is not simulated: /);
  expect(advice).toMatch(new RegExp(`add --stand-in '?${standIn}'?,`));
  const { exitCode, printed, notSimulated } = await run(script, standIn);
  expect([exitCode, printed.endsWith('manager1\n')]).toEqual([0, true]);
  expect(notSimulated).toMatchObject([{ what: `${standIn}: a stand-in ran in its place` }]);
});

test('the stand-in with the most words runs, and gets the arguments', async () => {
  const { printed } = await run(
    'git rev-parse HEAD; git push; echo $?',
    'git=exit 3',
    'git rev-parse=echo at=$2',
  );
  expect(printed).toBe('at=HEAD\n3\n');
});

test('a question that nobody answers is named, and one with an input is not', async () => {
  const { printed } = await run('set -e\nread -p "Tag? " tag <<< 1\nread -p "Sure? " answer');
  expect(printed).toMatch(/^deploy.sh: line 3: .*no keyboard.*\n.*'read answer=echo y'/);
});

test('a stand-in answers each question, and leaves other input alone', async () => {
  const script = 'read -n 1 a; read -n 1 b; read tag; read c <<< own; echo $a $b $tag $c';
  expect((await run(script, 'read=echo yes', 'read tag=echo 2')).printed).toBe('y y 2 own\n');
});

test.each([
  'scp stack.yml me@prod.example.com:~/; ssh me@prod.example.com docker stack deploy -c stack.yml site',
  'rsync -az ./ 192.0.2.7:/srv/app; ssh 192.0.2.7 docker stack deploy -c /srv/app/stack.yml site',
  '. ~/.bashrc; docker login; docker pull me/web; docker push me/web; docker stack deploy -c stack.yml site',
  'docker-compose -f stack.yml config > all.yml; docker stack deploy -c all.yml site',
])('the stand-in that a caveat names deploys the stack: %s', async (line) => {
  const script = `set -e; echo '{version: "3", services: {web: {image: nginx}}}' > stack.yml; ${line}`;
  const first = await run(script);
  const [, standIn = ''] = /--stand-in '?([^']+)/.exec(first.notSimulated?.[0]?.remedy ?? '') ?? [];
  const { printed, exitCode, notSimulated } = await run(script, standIn);
  expect([first.passed, exitCode, notSimulated?.length]).toEqual([false, 0, 1]);
  expect(printed).toContain('Creating service site_web');
});

test('a command that fails on a stand-in host gets no advice', async () => {
  expect(await run('ssh prod false', '@prod=worker1')).toMatchObject({ exitCode: 1, printed: '' });
});

test('a failure that the script ignores is named as a possible cause', async () => {
  const { printed } = await run('TAG=$(git describe)\ndocker service create -d shop:$TAG');
  expect(printed).toContain('line 1: the script failed after something that is not simulated: git');
});

test.each(['git pull || true\ndocker node ls\nexit 1', 'apt-get update\nfalse', 'trap "git gc" EXIT\nfalse'])(
  'no advice after a failure of its own: %j',
  async (script) => {
    expect(await run(script)).toMatchObject({
      exitCode: 1,
      printed: expect.not.stringContaining('--stand-in'),
    });
  },
);

test.each(['', '=true', 'lab expect', '@prod', 'git=echo "'])('the stand-in %j is rejected', (text) => {
  expect(() => parseStandIn(text)).toThrow('--stand-in');
});

test('an exported HOSTNAME reaches a stack file, and docker stays on its machine', async () => {
  const { printed } = await run(`export HOSTNAME=worker1
    echo 'services: { web: { image: "$HOSTNAME" } }' | docker stack config -c - | grep image
    docker info -f {{.Name}}`);
  expect(printed).toBe('    image: worker1\nmanager1\n');
});

test('a stand-in can call another, and gets the original of its own program', async () => {
  const { printed } = await run(
    'tool; hostname',
    'git=echo inner',
    'tool=git',
    'hostname=echo "[$(hostname)]"',
  );
  expect(printed).toMatch(/^inner\n\[manager1\]\n/);
});
