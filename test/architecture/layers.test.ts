// Imports point down the layers, and form no cycles at run time.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runtimeCycles } from './cycles.ts';
import { groupOf, layerOf, layers, layerViolations } from './layers.ts';
import { readSources } from './source.ts';

const sources = readSources('src');

test('every import points down', () => {
  expect(sources.length).toBeGreaterThan(20);
  expect(sources.flatMap(layerViolations)).toEqual([]);
});

function violationOf(path: string, specifier: string): string | undefined {
  const text = `// One line.\nimport type { A } from '${specifier}';\n`;
  const [violation, ...more] = layerViolations({ path, text });
  expect(more).toEqual([]);
  if (violation !== undefined) expect(violation).toMatchObject({ path, line: 2 });
  return violation?.what;
}

test('a layer may import the layers below it, except restricted ones, and none above', () => {
  const forbidden = [
    ...['sim'].map((other) => `raft ${other}`),
    'agent manager',
    ...['raft', 'container', 'store', 'manager', 'agent', 'cluster', 'faults', 'invariants'].map(
      (other) => `docker ${other}`,
    ),
    ...[
      'sim',
      'raft',
      'container',
      'store',
      'manager',
      'agent',
      'cluster',
      'faults',
      'invariants',
      'docker',
    ].map((other) => `bash ${other}`),
  ];
  for (const [level, layer] of layers.entries()) {
    for (const [otherLevel, other] of layers.entries()) {
      const allowed = otherLevel <= level && !forbidden.includes(`${layer} ${other}`);
      expect(
        violationOf(`src/${groupOf(layer)}/${layer}/a.ts`, `../../${groupOf(other)}/${other}/b.ts`) ===
          undefined,
        `${layer} ${other}`,
      ).toBe(allowed);
    }
  }
});

test.each([
  ['src/simulation/manager/desk.ts', '../agent/agent.ts', 'manager may not import agent, a layer above it'],
  ['src/simulation/agent/agent.ts', '../manager/manager.ts', 'agent may not import manager'],
  ['src/simulation/raft/log.ts', '../sim/clock.ts', 'raft may not import sim'],
  ['src/simulation/raft/log.ts', '../sim/assert.ts', undefined],
  ['src/simulation/raft/log.ts', './entry.ts', undefined],
  ['src/index.ts', './tools/campaign/report.ts', undefined],
  ['src/index.ts', './cli.ts', 'index may not import cli, a layer above it'],
  [
    'src/simulation/sim/world.ts',
    '../../../test/simulation/sim/toy.ts',
    'sim imports test/simulation/sim/toy.ts, which is not in src',
  ],
  ['src/tools/run/scenario.ts', '../helpers/a.ts', 'tools/helpers is not a layer'],
  ['src/simulation/store/store.ts', 'immer', undefined],
  ['src/simulation/store/store.ts', 'yaml', 'store may not import yaml'],
  ['src/simulation/docker/compose/a.ts', 'yaml', undefined],
  ['src/simulation/docker/a.ts', 'node:fs', 'docker may not import node:fs'],
  ['src/apps/serve/server.ts', 'node:http', undefined],
])('%s importing %s: %s', (path, specifier, what) => {
  expect(violationOf(path, specifier)).toBe(what);
});

test('a folder that is not a layer is reported', () => {
  expect(layerViolations({ path: 'src/lab/raft/a.ts', text: '' })).toEqual([
    { path: 'src/lab/raft/a.ts', line: 1, what: 'lab/raft is not a layer' },
  ]);
});

test('the diagram in docs/dev/architecture.md shows the folders in order', () => {
  const page = readFileSync('docs/dev/architecture.md', 'utf8');
  const shown = [...page.matchAll(/^ {2}([a-z-]+)\/ {2}/gm)].map(([, name]) => name);
  const folders = new Set(
    sources.filter(({ path }) => path.split('/').length > 2).map(({ path }) => layerOf(path)),
  );
  expect(shown.toReversed()).toEqual(layers.filter((layer) => folders.has(layer)));
});

test('the only import cycle at run time is the core of bash', () => {
  // Expansion and execution are mutually recursive: a word can contain a command.
  const isBashCore = (path: string) => /^src\/lab\/bash\/(?!tools\/)/.test(path);
  expect(runtimeCycles(sources).filter((cycle) => !cycle.every(isBashCore))).toEqual([]);
});

test('a cycle is found, but not one that only types close', () => {
  const files = (last: string) => [
    { path: 'src/a.ts', text: "import { b } from './x/b.ts';" },
    { path: 'src/x/b.ts', text: "export * from './c.ts';" },
    { path: 'src/x/c.ts', text: last },
  ];
  expect(runtimeCycles(files("import { type A, a } from '../a.ts';"))).toEqual([
    ['src/a.ts', 'src/x/b.ts', 'src/x/c.ts'],
  ]);
  expect(runtimeCycles(files("import type { A } from '../a.ts';"))).toEqual([]);
});
