// Progress rendering. The expected output was recorded from docker 28.2.2 on terminals of 120 and 80 columns.

import { describe, expect, test } from 'vitest';
import {
  ProgressDisplay,
  type ProgressMessage,
  plainText,
} from '../../../../src/simulation/docker/output/progress.ts';

const messages: readonly ProgressMessage[] = [
  { id: 'overall progress', text: '0 out of 1 tasks' },
  { id: '1/1', text: ' ' },
  { id: '1/1', text: 'pending  ', bar: { done: 3, total: 9 } },
  { id: 'overall progress', text: '0 out of 1 tasks' },
  { id: '1/1', text: 'running  ', bar: { done: 9, total: 9 } },
  { id: 'overall progress', text: '1 out of 1 tasks' },
  { id: 'verify', text: 'Service w converged' },
];

const bar = (full: number): string => `[${'='.repeat(full)}>${' '.repeat(50 - full)}] `;

describe.each([
  [120, bar],
  [80, () => ''],
])('at %i columns', (columns, shown) => {
  test('progress is redrawn in place', () => {
    const drawing = new ProgressDisplay(() => columns);
    expect(messages.map((each) => drawing.draw(each))).toEqual([
      '\n\u001b[1A\u001b[2K\roverall progress: 0 out of 1 tasks \r\u001b[1B',
      '\n\u001b[1A\u001b[2K\r1/1:   \r\u001b[1B',
      `\u001b[1A\u001b[2K\r1/1: pending   ${shown(16)}\r\u001b[1B`,
      '\u001b[2A\u001b[2K\roverall progress: 0 out of 1 tasks \r\u001b[2B',
      `\u001b[1A\u001b[2K\r1/1: running   ${shown(50)}\r\u001b[1B`,
      '\u001b[2A\u001b[2K\roverall progress: 1 out of 1 tasks \r\u001b[2B',
      '\n\u001b[1A\u001b[2K\rverify: Service w converged \r\u001b[1B',
    ]);
  });
});

test('a message without an ID ends the redrawn block', () => {
  const drawing = new ProgressDisplay(() => 80);
  drawing.draw({ id: 'job progress', text: '1 out of 1 complete' });
  expect(drawing.draw({ text: 'job complete' })).toBe('job complete\n');
  expect(drawing.draw({ id: 'job progress', text: 'again' })).toMatch(/^\n/);
});

test('piped output has plain lines and no bars', () => {
  expect(messages.map(plainText).join('')).toBe(
    'overall progress: 0 out of 1 tasks\n1/1:  \noverall progress: 0 out of 1 tasks\noverall progress: 1 out of 1 tasks\nverify: Service w converged\n',
  );
});
