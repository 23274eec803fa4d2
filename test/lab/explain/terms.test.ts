// `lab explain` defines the terms of the course.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { explainTerm } from '../../../src/lab/explain/terms.ts';
import { CommandHarness } from '../commands/harness.ts';

test.each(['en', 'zh'])('every term that a lesson in %s introduces in bold has a definition', (language) => {
  const folder = new URL('../../../docs/lessons/', import.meta.url);
  const bold = readdirSync(folder)
    .filter((name) => /^\d/.test(name))
    .flatMap((name) => [
      ...readFileSync(new URL(`${name}/${language}.md`, folder), 'utf8').matchAll(/\*\*(.+?)\*\*/g),
    ])
    .map(([, term = '']) => term.replace(/（.*/, ''));
  expect(bold.length).toBeGreaterThan(50);
  expect(bold.filter((term) => explainTerm(term) === undefined)).toEqual([]);
});

test('a term is defined in either language, unless something in the swarm has its name', () => {
  const stage = new CommandHarness(1, 0);
  expect(stage.lab('explain overlay').out).toMatch(/^Overlay network: .*VXLAN.*4789.*lesson 9\.\n$/);
  expect(stage.lab('explain --lang zh 覆盖网络').out).toMatch(/^overlay 网络.*VXLAN.*第 9 课/);
  expect(stage.lab('explain terms').out).toContain('Routing mesh');
  stage.docker('network create -d overlay overlay');
  expect(stage.lab('explain overlay').out).not.toContain('VXLAN');
  expect(stage.lab('explain What is an overlay network?').out).toContain('VXLAN');
});
