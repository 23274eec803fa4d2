// The loader: which stacks a folder has, and the mistakes in `stacks:`.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { readProject } from '../../../src/tools/project/load/read-project.ts';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { captured } from '../../apps/cli/captured.ts';
import { folderWith } from './folders.ts';

const web = 'services: { web: { image: nginx } }\n';
const more = 'services: { web: { deploy: { replicas: 2 } } }\n';
const creator = 'services: { web: { image: nginx, networks: [net] } }\nnetworks: { net: { name: front } }\n';
const user =
  'services: { web: { image: nginx, networks: [front] } }\nnetworks: { front: { external: true } }\n';

async function choiceIn(files: Readonly<Record<string, string>>): Promise<string> {
  const { err } = await captured(async () => readProject([folderWith(files)], {}).stacks.length);
  return err;
}

test.each([
  [{ 'app.yml': user, 'proxy/stack.yml': creator }, ['proxy: proxy/stack.yml', 'app: app.yml']],
  [
    { 'shop/stack.yml': web, 'shop/production.yml': more, 'shop/stack.dev.yml': more },
    ['shop: [shop/stack.yml, shop/production.yml]'],
  ],
  [
    { 'docker-compose.yml': web, 'docker-stack.yml': web, 'node_modules/a/b.yml': web },
    ['site: docker-stack.yml'],
  ],
  [
    { 'a.yml': web, 'a.prod.yml': more, 'b.yml': web, 'ci.yml': 'services: [docker]' },
    ['a: [a.yml, a.prod.yml]', 'b: b.yml'],
  ],
  [
    {
      'My App/STACK.YML': `\ufeff${web.replace('\n', '\r\n')}`,
      'compose.yml': 'services: { web: { build: . } }',
    },
    ['my-app: "My App/STACK.YML"'],
  ],
])('the choice in a folder is printed as lines to paste: %#', async (files, expected) => {
  const printed = await choiceIn(files);
  expect(printed.match(/(?<=^ {2}).*/gm)).toEqual(expected);
  const { stacks } = readProject(
    [join(folderWith({ ...files, 'swarmlab.yml': printed }), 'swarmlab.yml')],
    {},
  );
  expect(stacks.map(({ stack }) => stack)).toEqual(expected.map((line) => line.split(':')[0]));
});

test.each([
  [{ 'notes.txt': '' }, 'no file in this folder'],
  [{ 'b.yml': 'services:\n  web:\n    image: nginx\n    port: 80\n' }, 'b.yml:4: '],
  [{ 'a.yml': web, 'swarmlab.yml': 'stacks:\n  a: a.yml\n  b: b.yml\n' }, 'swarmlab.yml:3: there is no file'],
  [{ 'a.yml': web, 'swarmlab.yml': 'stacks: [a.yml]\n' }, 'must give each stack a name'],
  [
    { 'a.yml': user, 'b.yml': creator, 'swarmlab.yml': 'stacks:\n  a: a.yml\n  b: b.yml\n' },
    'swarmlab.yml:2: a needs the network front, which b creates',
  ],
  [Object.fromEntries(Array.from({ length: 210 }, (_, i) => [`${i}.yml`, web])), 'too large to search'],
])('a mistake that leaves nothing to check is an error: %#', async (files, message) => {
  await expect(choiceIn(files)).rejects.toThrow(message);
});

test('the stand-ins for the ports of two stacks differ', () => {
  const stack = (name: string) => `services: { web: { image: nginx, ports: ["$${name}_UNSET_PORT:80"] } }`;
  const root = folderWith({
    'a.yml': stack('A'),
    'b.yml': stack('B'),
    'swarmlab.yml': 'stacks: { a: a.yml, b: b.yml }',
  });
  expect(
    new Set(stackFilesOf(readProject([root], {})).map((file) => openStack(file).unset[0]?.standIn)).size,
  ).toBe(2);
});
