// What `swarmlab run --export` writes, names and refuses.

import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { generateTest } from '../../conformance/real-swarm/verdicts/draw.ts';
import { isInstalled } from '../../support/installed.ts';
import { inFullRun } from '../../support/tiers.ts';
import { Folder } from './harness.ts';

const web =
  'lab cluster --managers 1 --workers 1\ndocker service create -d --name web --replicas 2 nginx\nlab wait converged\n';
const stack = 'services:\n  web:\n    image: nginx\n';
const faults = 'crash worker1 for 40s';
const small = 'managers: 1\nworkers: 1\n';

test.each([
  [
    'a scenario',
    'a.ts',
    "export default { title: 'a', cluster: {}, script() {} };",
    {},
    'takes a bash script or a stack file',
  ],
  [
    'a swarm that the script forms',
    'a.sh',
    'lab cluster --fresh\ndocker swarm init',
    {},
    '`lab cluster --fresh` cannot be exported',
  ],
  ['a fault on the leader', 'a.sh', `${web}lab crash leader`, {}, '`lab crash leader` cannot be exported'],
  ['two swarms', 'a.sh', web + web, {}, 'calls `lab cluster` more than once'],
  [
    'a restart of the local engine',
    'a.sh',
    `${web}timeout 1m systemctl restart docker`,
    {},
    'as in `ssh manager1 ...`',
  ],
  [
    'a local removal of the state',
    'a.sh',
    `${web}true || rm -rf /var/lib/docker/swarm`,
    {},
    'could act on the computer',
  ],
  ['a torn write', 'a.sh', web, { faults: 'torn-write manager1 for 5s' }, 'cannot be made on real machines'],
  [
    'a fault that does nothing',
    'a.sh',
    web,
    { faults: 'crash worker1; crash worker1 at 1s' },
    'changed nothing',
  ],
  ['a workload that fails before the faults', 'a.sh', `${web}exit 3`, { faults }, 'there is no prediction'],
  ['a fault after a request', 'a.sh', web, { faults: 'crash leader after request 4' }, 'at a request'],
  ['a lost response', 'a.sh', web, { faults: 'lose response to request 1' }, 'at a request'],
])('refuses %s', async (_, name, text, flags, message) => {
  const { code, err, script } = await new Folder().export(name, text, flags);
  expect(err).toContain(message);
  expect([code, script]).toEqual([2, undefined]);
});

test('does not overwrite the file that it exports', async () => {
  const { code, script } = await new Folder().export('out.sh', web);
  expect([code, script]).toEqual([2, web]);
});

test('names what it cannot carry over, when exporting and at the top of the script', async () => {
  const text = `lab cluster --managers 3 --workers 1 --cpus worker1=2
lab image nginx --start 3s
docker service create -d --name web --replicas 4 -p 80:80 nginx
lab wait tasks web 4
lab clock worker1 --percent 110
lab load worker1:80 --for 1s
lab property 'web keeps its data'`;
  const { err, script = '' } = await new Folder().export('a.sh', text, {
    faults: 'lead manager2; drain worker1 at 20s for 1s',
  });
  const [top] = script.split('the_test()');
  for (const part of [
    'lab image nginx',
    'lab wait tasks',
    'lab clock',
    'lab load',
    '"web keeps its data"',
    '"lead manager2"',
    'as set for worker1',
  ]) {
    expect(err).toContain(part);
    expect(top).toContain(part);
  }
});

test('carries an assertion over', async () => {
  const { err, script } = await new Folder().export('a.sh', `${web}lab expect has quorum\n`, { faults });
  expect([err, script]).toEqual([expect.not.stringContaining('lab expect'), expect.any(String)]);
});

// Real engines violated the first (update-24 in the conformance suite), and confirmed the second.
test.each([
  [
    24,
    /within 10s" is violated with [1-8] of \d other seeds/,
    /'held, outage [\d.]+ s \(.*\); violated with [1-8] of/,
  ],
  [12, /^(?!.*other seeds)/s, /'violated, outage [\d.]+ s \([\d.]+ s to [\d.]+ s with \d+ seeds\)' always/],
])(
  'says whether other seeds with such targets give another verdict: test %i',
  async (number, warning, prediction) => {
    const { script: text, faults } = generateTest(number);
    const { err, script } = await new Folder().export('a.sh', text, { faults });
    expect(err).toMatch(warning);
    expect(script).toMatch(prediction);
  },
);

test('leaves the values of variables out of the script', async () => {
  const folder = new Folder();
  folder.write('swarmlab.yml', small);
  const envFile = [folder.write('.env', 'TAG=1.27-hidden\n')];
  const flags = { faults, envFile, name: 'shop', property: ['web.running >= 1 within 1m'] };
  // biome-ignore lint/suspicious/noTemplateCurlyInString: a variable of the stack file
  const { err, script } = await folder.export('a.yml', stack.replace('nginx', 'nginx:${TAG}'), flags);
  expect(err).toContain('export TAG');
  expect(script).toContain('running shop_web');
  expect(script).not.toContain('1.27-hidden');
});

test.each([
  ['{ image: nginx }', true],
  ['{ image: nginx, healthcheck: { test: "true" } }', false],
])('says whether the script misses the startup of %s', async (service, isMissed) => {
  const flags = { faults, name: 'shop', property: ['web.running >= 1 within 1m'] };
  const folder = new Folder();
  folder.write('swarmlab.yml', small);
  const { err } = await folder.export('a.yml', `services: { web: ${service} }`, flags);
  expect(err).toContain('Not carried over');
  expect(err.includes('cannot see that shop_web is still starting')).toBe(isMissed);
});

const hasShellcheck = isInstalled('shellcheck', spawnSync('shellcheck', ['--version']).status === 0);

test.runIf(hasShellcheck)(
  'the script and the swarm files pass shellcheck, whatever the workload is like',
  inFullRun,
  async () => {
    const folder = new Folder();
    const sloppy = `${web}cd $HOME; echo \`date\` $unset\nlab expect --message "it's \\$HOME" has quorum\n`;
    await folder.export('a.sh', sloppy, { faults, property: ['web.running >= 1'] });
    const files = [
      'sim-scenarios/real-swarm/over-ssh.bash',
      'sim-scenarios/real-swarm/in-swarmlab.bash',
      'test/conformance/real-swarm/rig/swarm.bash',
    ];
    const paths = [
      join(folder.path, 'out.sh'),
      ...files.map((file) => fileURLToPath(new URL(`../../../${file}`, import.meta.url))),
    ];
    expect(readFileSync(paths[0] ?? '', 'utf8')).toContain(sloppy);
    expect(spawnSync('shellcheck', paths, { encoding: 'utf8' })).toMatchObject({ stdout: '', status: 0 });
  },
);
