// Sound tests that are written in an unusual way pass, and the message for a slip names its remedy.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { folderWith } from '../../tools/project/folders.ts';
import { inProcess } from './in-process.ts';

const small = 'lab cluster --managers 1 --workers 1';

function run(lines: readonly string[], args: readonly string[] = [], files = {}, command = 'run') {
  return inProcess([command, 'test.sh', ...args], folderWith({ ...files, 'test.sh': lines.join('\n') }));
}

describe('a deploy that fails', () => {
  const deploy = 'docker stack deploy -c missing.yml app';

  test.each([
    [`out=$(${deploy} 2>&1); echo "$out" | grep -q missing.yml || exit 1`, 0],
    [`out=$(${deploy})`, 1],
    [`${deploy} 2>&1 | tee deploy.log`, 1],
    [`${deploy} >/dev/null 2>&1`, 1],
  ])('in `%s` gives the exit code %i', async (line, exitCode) => {
    const { code, err } = await run([small, line, 'lab expect has quorum']);
    expect([code, err.includes('not tested:')]).toEqual([exitCode, exitCode === 1]);
  });
});

describe('the target of a fault', () => {
  const zones = 'lab cluster --managers 1 --workers 3 --label worker1:zone=a,worker2:zone=a,worker3:zone=b';
  const states = "docker node ls --filter role=worker --format '{{.Status}}' | xargs";

  test.each([
    ['lab crash zone=a', 'Down Down Ready'],
    ['lab isolate workers', 'Down Down Down'],
    ['lab partition zone=b managers', 'Ready Ready Down'],
    ['lab crash zone=a; sleep 30; lab restart zone=a', 'Ready Ready Ready'],
  ])('in `%s` can be a label or a role', async (line, expected) => {
    expect((await run([zones, line, 'sleep 40', states])).out).toBe(`${expected}\n`);
  });

  test('is refused if no machine has its label', async () => {
    const { code, err } = await run([zones, 'lab crash zone=c']);
    expect([code, err]).toEqual([1, expect.stringContaining('the target "zone=c" selects no machine')]);
  });
});

describe('a service of a project', () => {
  const files = {
    'shop.yml': 'services:\n  web: {image: nginx}\n  admin_db: {image: nginx}\n',
    'swarmlab.yml': 'managers: 1\nworkers: 0\n',
  };
  const project = ['--project', 'shop.yml'];

  test('needs no prefix in a script, or in the plan of that script', async () => {
    const lines = [
      "lab property 'web.running >= 1'",
      "lab measure 'web.running >= 1'",
      'lab wait converged web',
      "lab expect 'web.running = 1'",
      'docker service scale -d shop_web=0; sleep 10',
    ];
    const folder = folderWith({ ...files, 'test.sh': lines.join('\n') });
    const violation = /"web.running >= 1" is violated/;
    expect((await inProcess(['run', 'test.sh', ...project, '--plan', 'plan.json'], folder)).err).toMatch(
      violation,
    );
    expect(readFileSync(join(folder, 'plan.json'), 'utf8')).toContain("lab property 'web.running >= 1'");
    expect((await inProcess(['run', 'plan.json'], folder)).err).toMatch(violation);
  });

  test('is not found by the end of its name', async () => {
    expect((await run(["lab expect 'db.running = 1'"], project, files)).err).toContain(
      'there is no service db',
    );
  });
});

test('an assertion follows a service to a new swarm, unless a property is about the old swarm', async () => {
  const move = [
    'docker service create -q --name web --constraint node.role==manager nginx',
    "ssh worker1 'docker swarm leave && docker swarm init'",
    'ssh worker1 docker service create -q --name web --replicas 2 nginx',
    'docker service rm web; sleep 30',
    "lab expect 'web.running = 2'",
  ];
  expect((await run([small, ...move])).code).toBe(0);
  expect((await run([small, "lab property 'has quorum'", ...move])).err).toContain(
    'no container of web runs',
  );
});

test('a wait that times out names --timeout, and a wait that cannot end does not', async () => {
  const create = 'docker service create -q --name web --replicas 2 --update-delay 1m nginx:1.27';
  const update = 'docker service update -d --image nginx:1.28 web';
  const slow = await run([small, create, update, 'lab wait converged web --timeout 20s']);
  expect(slow.err).toContain('If it needs longer, raise --timeout');
  const hopeless = await run([small, create, 'docker service rm web', 'lab wait converged web']);
  expect(hopeless.err).toContain('gave up waiting');
  expect(hopeless.err).not.toContain('--timeout');
});

test.each([
  ['api converged', 'converged api'],
  ['worker1 node down', 'node worker1 down'],
])('the hint for "%s" is "%s"', async (given, meant) => {
  expect((await run([small], ['--measure', given])).err).toContain(`did you mean "${meant}"?`);
});

test('a campaign that spares the last managers of a quorum names --targets, and not more runs', async () => {
  const lines = [
    'lab cluster --managers 3 --workers 1',
    "lab property 'has quorum within 1m'",
    'lab crash manager3; lab wait node manager3 down',
  ];
  const { err } = await run(lines, ['--seeds', '1'], {}, 'campaign');
  expect(err).toContain('--targets');
  expect(err).not.toContain('more runs');
});

test('a scenario can import a package whose dependency has only an `import` export', async () => {
  const folder = folderWith({
    'node_modules/outer/package.json': '{ "type": "module", "exports": "./index.js" }',
    'node_modules/outer/index.js': 'export { size } from "inner";',
    'node_modules/inner/package.json': '{ "type": "module", "exports": { "import": "./index.js" } }',
    'node_modules/inner/index.js': 'export const size = 1;',
    'a.ts': `import { size } from 'outer';
      export default { title: 't', cluster: { managers: size, workers: 0 }, script: (lab) => lab.expect('managers 1') };`,
  });
  expect(await inProcess(['run', 'a.ts'], folder)).toMatchObject({ code: 0 });
});

test('a usual caveat is listed only on request, and a footnote is not headed as a verdict', async () => {
  const lines = [small, 'docker service create -q --name web -p 80:80 nginx', "lab property 'web responds'"];
  const withIdleFault = [...lines, 'lab registry down', 'lab registry down'];
  const { err } = await run(withIdleFault);
  expect(err).toMatch(/^Not covered:/m);
  expect(err).not.toMatch(/ideal load balancer|Not tested/);
  expect((await run(lines)).err).not.toContain('caveat');
  expect((await run(lines, ['--verbose'])).err).toMatch(/ideal load balancer.*; 1 caveat/s);
  expect((await run(lines, ['--fail-on', 'caveat'])).err).toContain('assumes an ideal load balancer');
  expect((await run(lines, ['--json'])).out).toContain('"id":"ideal-load-balancer"');
});

test('the command of a variant says that it has a placeholder, but only if it has one', async () => {
  const lines = [small, 'docker service create -q --name web nginx', "lab expect 'web.running = 2'"];
  const notice = 'Replace each "redacted"';
  expect((await run(lines, ['--vary', 'web.env-add=PASSWORD=Xk39fjq0Zp'])).out).toContain(notice);
  expect((await run(lines, ['--vary', 'web.replicas=3'])).out).not.toContain(notice);
});
