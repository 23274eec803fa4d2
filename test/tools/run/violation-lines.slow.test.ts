// A report names the line of the script during which a property was violated.

import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { inProcess } from '../../apps/cli/in-process.ts';
import { runWith } from '../../lab/shell/run.ts';
import { assertScenario } from '../../support/brief-library.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-lines-'));
afterAll(() => rmSync(folder, { recursive: true }));

const setup = `lab cluster --managers 1 --workers 0
docker service create -q --name web app; lab property 'web.running >= 1'`;

writeFileSync(
  join(folder, 'test.sh'),
  `${setup}
  docker service update -q --force web
  sleep 1`,
);
writeFileSync(
  join(folder, 'test.ts'),
  `export default { title: 'test', cluster: { managers: 1 }, script(lab) {
    lab.docker('service create -q --name web app'); lab.property('web.running >= 1');
    lab.docker('service update -q --force web');
    lab.wait('1s');
  } };`,
);

test.each([
  ['test.sh', '--seeds=1..2', /test\.sh: line 3: at /],
  ['test.ts', '--seeds=1..2', /test\.ts:3:\d+: at /],
  ['test.ts', '--keep-going', /test\.ts:3:\d+: at /],
])('run %s %s', async (file, flag, line) => {
  expect((await inProcess(['run', file, flag], folder)).err).toMatch(line);
});

test.each([
  ['in a function', 'roll() {\ndocker service update -q --force web\n}\nroll', /: line 4: at /],
  [
    'with a substitution',
    'tag() { echo 2; }\ndocker service update -q --image app:$(tag) web',
    /: line 4: at /,
  ],
  ['beside a job', 'while sleep 0.1; do :; done &\ndocker service update -q --force web', /: line 4: at /],
  ['after the end', 'docker service update -d --force web', /^at /m],
])('a violation %s', async (_, script, line) => {
  expect((await runWith(`${setup}\n${script}`)).all).toMatch(line);
});

test('assertScenario', async () => {
  let line = '';
  const failure = await assertScenario({
    title: 'test',
    cluster: { managers: 1 },
    script(lab) {
      lab.docker('service create -q --name web app');
      lab.property('web.running >= 1');
      line = `${Number(/test\.ts:(\d+)/.exec(`${new Error().stack}`)?.[1]) + 1}`;
      lab.docker('service update -q --force web');
    },
  }).catch(String);
  expect(failure).toContain(`violation-lines.slow.test.ts: line ${line}: at `);
});
