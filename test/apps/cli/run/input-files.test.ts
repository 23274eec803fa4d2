// What `swarmlab run` prints for files in other encodings, with terminal codes, or with invalid limits.

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runCommand } from '../../../../src/apps/cli/run/run.ts';
import { readProject } from '../../../../src/tools/project/load/read-project.ts';
import { folderWith } from '../../../tools/project/folders.ts';
import { captured } from '../captured.ts';

/** Runs the first file. */
async function run(files: Record<string, string>, encoding: BufferEncoding, chapters = false) {
  const folder = folderWith(files);
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text, encoding);
  return await captured(() => runCommand(join(folder, Object.keys(files)[0] ?? ''), { chapters }));
}

const scenario = (members: string) =>
  `module.exports = { title: 'a', cluster: { managers: 1 }, script() {}, ${members} };`;

test.each<[string, Record<string, string>]>([
  ['a.sh:2', { 'a.sh': '\nlab say café\nlab say thé' }],
  ['b.sh:1', { 'a.sh': '. ./b.sh; bash b.sh', 'b.sh': 'lab say café' }],
  ['a.cjs:1', { 'a.cjs': scenario("zh: 'café'") }],
  ['b.cjs:1', { 'a.cjs': scenario("...require('./b.cjs')"), 'b.cjs': "exports.title = 'café';" }],
  [
    'swarmlab.yml:3',
    { 'a.yml': 'services: { a: { image: a } }', 'swarmlab.yml': 'managers: 1\nworkers: 0\n# café' },
  ],
])('text that is not UTF-8 gets one warning at %s', async (place, files) => {
  const { code, err } = await run(files, 'latin1');
  expect(err.match(/[\w.:]+(?=: the text is not UTF-8)/g)).toEqual([place]);
  expect(code).toBe(0);
});

test.each(['utf8', 'utf16le'] as const)('a script in %s with a mark gets no warning', async (encoding) => {
  const { out, err } = await run({ 'a.sh': '\ufefflab say 第一章 🐳' }, encoding);
  expect(out).toBe('第一章 🐳\n');
  expect(err).not.toContain('warning');
});

test.each(['a.js', 'a.ts'])('a failure in %s has its line, also inside Vitest', async (name) => {
  const text =
    "export default { title: 'a', cluster: { managers: 1 }, script(lab) {\n\n  lab.expectEqual('x', 1, 2) } };";
  expect((await run({ [name]: text }, 'utf8')).err).toContain(`${name}:3:7: `);
});

test.each([false, true])('terminal codes are escaped, with chapters: %s', async (chapters) => {
  const text = scenario(`title: 'title\x1b[2J', script(lab) {
    lab.say('narration\x1b[2J\x9b\x07');
    lab.docker('node update --label-add "a=\x1b[2J" manager1');
    throw new Error('failure\x1b[2J');
  }`);
  const { out, err } = await run({ 'a.cjs': text }, 'utf8', chapters);
  expect(out + err).not.toMatch(/[^\P{Cc}\n]/u);
  for (const part of ['title', 'narration', 'failure']) expect(out + err).toContain(`${part}\\x1b[2J`);
});

test('the narration of a script is escaped, but its own output is not', async () => {
  expect((await run({ 'a.sh': "lab say $'\\e[1m'; echo $'\\e[1m'" }, 'utf8')).out).toBe(
    '\\x1b[1m\n\x1b[1m\n',
  );
});

test.each(['events: -1', "time: '-1s'"])('the limit %s is refused', async (limit) => {
  const { code, err } = await run({ 'a.cjs': scenario(`limits: { ${limit} }`) }, 'utf8');
  expect(err).toMatch(/limits\.\w+ must be at least 0/);
  expect(code).toBe(1);
});

test('a generic stack file is named after its own folder, because users’ tests contain that name', () => {
  const path = 'deploy/docker-stack.yml';
  const folder = folderWith({ [path]: 'services: { web: { image: a } }' });
  expect(readProject([join(folder, path)], {}).stacks).toMatchObject([{ stack: 'deploy' }]);
});

test('the extension of a script may be in upper case', async () => {
  expect(await run({ 'A.SH': 'echo a' }, 'utf8')).toMatchObject({ code: 0, out: 'a\n' });
});
