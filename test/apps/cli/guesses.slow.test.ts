// A guessed command, method or kind of file gets the right name.

import { expect, test } from 'vitest';
import { temporaryFolder } from '../../tools/tolerance/files.ts';
import { inProcess } from './in-process.ts';

const { folder, write } = temporaryFolder();
const scenario = (body: string) =>
  `export default { title: 't', cluster: { managers: 1, workers: 1 }, script(lab) { ${body} } };`;

test.each([
  ['a.sh', 'crash worker1', 'To get past it, write `lab crash`.'],
  ['a.sh', 'daemon-restart worker1', 'write `lab daemon-restart`'],
  ['a.sh', 'node build.js', '--stand-in node'],
  ['a.sh', 'lab start worker1', 'did you mean "lab restart"?'],
  ['a.sh', 'lab image app --exits 1', 'did you mean --exit?'],
  ['start.ts', scenario("if (!('start' in lab)) lab.start('worker1')"), 'did you mean lab.restart?'],
  ['typo.ts', scenario('lab.untilConverge()'), 'did you mean lab.untilConverged?'],
  ['boot.ts', scenario("lab.boot('worker1')"), "write lab.restart('worker1')"],
  ['web.test.ts', "import { test } from 'vitest';\ntest('a', () => {});", 'npx vitest run web.test.ts'],
  ['a.txt', 'docker node ls', 'a bash script ends in .sh'],
])('%s with %s', async (file, text, advice) => {
  write(file, text);
  const { out, err } = await inProcess(['run', file], folder);
  expect(out + err).toContain(advice);
});

test.each([
  ['crash.ts', 'swarmlab run crash.ts'],
  ['stack.yml', 'swarmlab check stack.yml'],
])('%s without a command', async (file, advice) => {
  const { code, err } = await inProcess([file], folder);
  expect([code, err]).toEqual([2, expect.stringContaining(advice)]);
});
