// The loader makes the same project of files in memory as of files on the disk.

import { expect, test } from 'vitest';
import { disk } from '../../../src/tools/project/load/files.ts';
import { loadProject } from '../../../src/tools/project/load/load-project.ts';
import { memoryTree } from '../../../src/tools/project/load/memory-tree.ts';
import { folderWith } from './folders.ts';

const files = {
  'data/stack.yml': 'services: { db: { image: postgres:16, networks: [back] } }\nnetworks: { back: {} }\n',
  'app/compose.yml':
    'services: { web: { image: example/web, build: ../src, networks: [data_back] } }\nnetworks: { data_back: { external: true } }\n',
  'app/production.yml': 'services: { web: { deploy: { replicas: 2 } } }\n',
  'src/Dockerfile': 'FROM nginx\nHEALTHCHECK CMD true\n',
  'stack.yml': 'services: { cache: { image: redis } }\n',
};

test.each([
  ['.', '', '"stack":"site"'],
  ['stack.yml', 'workers: 1', '"stack":"site"'],
  ['app/compose.yml', '', '"hasHealthCheck":true'],
  [
    'swarmlab.yml',
    'stacks: { data: ./app/../data/stack.yml, app: [app\\compose.yml, app/production.yml] }',
    '/root/app',
  ],
  ['.', 'stacks: { app: app/compose.yml, data: data/stack.yml }', 'list data first'],
  ['.', 'stacks: { data: data }', 'there is no file data'],
  ['.', 'stacks: { data: ../stack.yml }', 'there is no file'],
  ['.', 'stacks: { data: /data/stack.yml }', 'there is no file /data/stack.yml'],
  ['missing.yml', '', 'cannot read the stack file: no such file or directory'],
])('%s with the settings "%s"', (path, settings, expected) => {
  const all = { ...files, 'swarmlab.yml': settings };
  const root = folderWith(all);
  const loaded = (...[tree, from]: [typeof disk, string]): string => {
    const printed: string[] = [];
    try {
      return JSON.stringify([
        loadProject(tree, [from], {}, { onChoice: (lines) => printed.push(...lines) }).stacks,
        printed.slice(1),
      ]);
    } catch (error) {
      return String(error);
    }
  };
  const inMemory = loaded(memoryTree(new Map(Object.entries(all)), 'site'), path);
  const onDisk = loaded(disk, disk.join(root, path)).replace(/\\+/g, '/');
  const [own, parent] = [root, disk.parent(root)].map((folder) => `${folder.replaceAll('\\', '/')}/`);
  expect(inMemory).toContain(expected);
  expect(inMemory.replace(/\\+/g, '/')).toBe(
    onDisk.replaceAll(own ?? '', '').replaceAll(parent ?? '', '../'),
  );
});
