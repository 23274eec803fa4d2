import { expect, test } from 'vitest';
import { createLab } from '../../../src/index.ts';
import { deployed } from './labs.ts';

test.each(['alive', 'tasks', 'running', 'nodes'] as const)(
  'a caller may modify the result of %s',
  (query) => {
    const lab = deployed();
    const result = lab[query]('web');
    const before = JSON.stringify(result);
    for (const view of result) {
      Object.assign(view, { name: 'mine' });
      if ('labels' in view && view.labels instanceof Map) view.labels.set('a', 'b');
    }
    Array.prototype.reverse.call(result);
    expect(JSON.stringify(lab[query]('web'))).toBe(before);
  },
);

test('a frozen leader counts until it has a successor, and never again', () => {
  const lab = createLab({ managers: 3 });
  lab.pause('manager1');
  lab.until('another leader', () => lab.leader() !== 'manager1');
  lab.crash(lab.leader() ?? 'no successor');
  lab.invariant('it stays deposed', () => lab.leader() !== 'manager1' && lab.status().leader !== 'manager1');
  lab.wait('30s');
  lab.crash('manager2', 'manager3');
  lab.loadWorld(lab.save());
  lab.restart('manager2', 'manager3');
  lab.untilLeader();
  expect(lab.finish().passed).toBe(true);
});

test.each([
  ['crash', 'off'],
  ['pause', 'frozen'],
  ['isolate', 'cut off'],
] as const)('a swarm is not settled right after lab.%s', (fault, state) => {
  const lab = deployed();
  lab.until('all settled');
  lab[fault]('worker1');
  expect(() => lab.expect('all settled')).toThrow(`have not noticed that worker1 is ${state}`);
});

test('onLine gets the story', () => {
  const lines: string[] = [];
  deployed({}, { onLine: ({ text }) => lines.push(text) }).crash('worker1');
  expect(lines).toContain('worker1 loses power');
});

test('the parts of a lab keep their identity, and listed labels survive JSON', () => {
  const lab = createLab({ managers: 1, nodes: { manager1: { labels: { zone: 'a' } } } });
  expect(lab.at('manager1').node).toBe(lab.node);
  expect(JSON.stringify(lab.node.ls())).toContain('{"zone":"a"}');
});
