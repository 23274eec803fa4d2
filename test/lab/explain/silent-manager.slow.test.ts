// Explanations name a silent manager, with a way out that has been tried, and a way to avoid it.

import { expect, test } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explainIn, play } from './harness.ts';
import { styleViolations } from './style-rules.ts';

function afterExit(then: (lab: Lab) => void = () => {}): RunRecord {
  const { world } = play({ managers: 3, workers: 0 }, (lab) => {
    lab.race('silent-manager', 'always');
    lab.service.create('web', { image: 'nginx', constraints: ['node.hostname==manager2'] });
    lab.untilConverged('web');
    lab.crash('manager1');
    lab.at('manager2').kill(lab.containers('manager2')[0] ?? '');
    lab.wait('80s');
    then(lab);
  });
  return RunRecord.of(world);
}

test('the service, its task and the node have the same cause', () => {
  const record = afterExit();
  for (const subject of ['web', 'web.1', 'manager2']) {
    const explanation = explainIn(record, subject);
    const { line, chain, rule, suggestions } = explanation;
    expect(line).toMatch(/manager2 .*has stopped reporting its tasks/);
    expect(chain[0]).toMatchObject({ root: 'fault', actor: 'manager1' });
    expect(rule?.reference).toBe('R-R243');
    expect(suggestions).toMatchObject([
      { command: 'systemctl restart docker', host: 'manager2' },
      { text: expect.stringContaining('keep tasks off the managers') },
    ]);
    expect(styleViolations(record, explanation)).toEqual([]);
  }
});

test('the chain starts at the loss of the leader, also just after its return', () => {
  const record = afterExit((lab) => lab.restart('manager1'));
  expect(explainIn(record, 'manager2').chain[0]?.sentence).toContain('manager1 loses power');
});

test('a silent manager is not blamed for a task that fits on no node', () => {
  const record = afterExit((lab) => {
    lab.atLeader().service.create('db', { image: 'nginx', constraints: ['node.labels.disk==ssd'] });
    lab.wait('5s');
  });
  expect(explainIn(record, 'db').line).toContain('node.labels.disk==ssd');
});
