// Every example of the manual runs, and prints what its page shows. `npm run regenerate -- PAGE` updates the output.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { codeBlocks } from '../../site/markdown.ts';
import { needs } from '../support/installed.ts';
import { inBothTiers, tierItems } from '../support/tiers.ts';
import { examplePages, withCurrentOutput } from './examples.ts';

const read = (path: string) => readFileSync(path, 'utf8');

test.each(tierItems(examplePages, { inGate: (path) => path.endsWith('/tutorial.md') }))(
  'the examples of %s',
  inBothTiers,
  async (path) => {
    needs('gnu');
    expect(await withCurrentOutput(path, read(path))).toBe(read(path));
  },
);

test('the Chinese README has the examples of the English one', () => {
  const examples = (path: string) =>
    codeBlocks(read(path)).map(({ marks, code }) => [marks, code.replace(/ +# .*/g, '')]);
  expect(examples('README.zh.md')).toEqual(examples('README.md'));
});

const block = (info: string, code: string) => `Text.\n\n\`\`\`${info}\n${code}\n\`\`\`\n`;

test.each([
  ['text', 'output from nowhere', 'page.md:3: nothing runs this block'],
  ['yaml file=a.yml', 'services:', 'no later example uses a.yml'],
  ['python test=test/support/builds.test.ts', 'pass', 'does not read this page'],
  ['sh', 'docker service ps web\ntrue', 'the script exits with 1'],
  ['console', '$ false\n...', '`false` exits with 1'],
  ['console fails', '$ true', '`true` exits with 0'],
  ['console', 'no prompt', 'has no command'],
  [
    'ts',
    "export default { title: 't', cluster: { managers: 1 }, script: (lab) => lab.expect('it', false) };",
    'fails with seed 1',
  ],
])('a faulty `%s` block is reported', async (info, code, message) => {
  needs('posix');
  await expect(withCurrentOutput('page.md', block(info, code))).rejects.toThrow(message);
});

test.each([
  ['console', '$ echo 2'],
  ['console swarm', '$ docker node ls -q -f name=manager1 -f name=worker1 | wc -l'],
])('wrong output of a `%s` block is corrected', async (info, command) => {
  needs('posix');
  expect(await withCurrentOutput('page.md', block(info, `${command}\n3`))).toBe(block(info, `${command}\n2`));
});
