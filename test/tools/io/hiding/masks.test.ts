import { expect, test } from 'vitest';
import { addRunValue, masked, separateValues } from '../../../../src/tools/io/hiding/masks.ts';

test('separate values mask only their own texts', () => {
  const [first, second] = [separateValues(), separateValues()];
  addRunValue({ kind: 'hidden', text: 'outer' });
  first(() => addRunValue({ kind: 'hidden', text: 'inner' }));
  const text = () => masked('outer inner');
  expect([first(text), second(text), text()]).toEqual(['outer redacted', 'outer inner', 'redacted inner']);
});
