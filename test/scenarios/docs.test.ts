// The reference covers every method of the lab object, and the list of scenarios matches their folder.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { LabAssertions } from '../../src/lab/api/assertions.ts';
import { LabFaults } from '../../src/lab/api/faults.ts';
import { Lab } from '../../src/lab/api/lab.ts';
import { LabRaft } from '../../src/lab/api/raft.ts';
import { Waiter } from '../../src/lab/api/waiter.ts';
import { Inspector } from '../../src/lab/observe/inspector.ts';

const read = (path: string) => readFileSync(new URL(`../../${path}`, import.meta.url), 'utf8');
const docs = [
  'docs/guides/scenarios.md',
  'docs/reference/scenario-api.md',
  'docs/reference/scenario-workloads.md',
]
  .map(read)
  .join('\n');

test('the docs mention every method of the lab object', () => {
  const internal = ['constructor', 'check'];
  const deprecated = ['refusal', 'draw'];
  const methods = [Lab, LabAssertions, LabRaft, LabFaults, Waiter, Inspector]
    .flatMap(({ prototype }) => Object.getOwnPropertyNames(prototype))
    .filter((name) => !internal.includes(name) && !deprecated.includes(name));
  expect(methods.filter((name) => !docs.includes(`lab.${name}`))).toEqual([]);
});

test('sim-scenarios/README.md lists every file of its folder once, and mentions no other', () => {
  const list = read('sim-scenarios/README.md');
  const files = readdirSync(new URL('../../sim-scenarios', import.meta.url), {
    recursive: true,
    encoding: 'utf8',
  })
    .map((name) => name.replaceAll('\\', '/'))
    .filter((name) => name.includes('.') && name !== 'README.md');
  const listed = [...list.matchAll(/^\| \[(.+?)\]\(\1\) \| \S/gm)].map(([, name = '']) => name);
  expect(listed.toSorted()).toEqual(files.toSorted());

  const mentioned = [...list.matchAll(/(?:large\/)?[\w-]+\.(?:ts|sh)\b/g)].map(([name]) => name);
  expect(mentioned.filter((name) => !files.includes(name))).toEqual([]);
});
