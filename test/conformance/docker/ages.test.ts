import { expect, test } from 'vitest';
import { differsByClock, momentsBetween } from './ages.ts';

const ours = 'a   9 seconds ago   0B\nb   9 seconds ago   0B\n';
const later = 'a   10 seconds ago   0B\nb   10 seconds ago   0B\n';

test.each([
  ['the ages of a later moment', later, true],
  ['a second that ends between two rows', 'a   9 seconds ago    0B\nb   10 seconds ago   0B\n', true],
  ['an age of no moment', later.replace('10', '11'), false],
  ['another difference beside the ages', later.replace('0B', '1B'), false],
  ['a missing row', 'a   10 seconds ago   0B\n', false],
  ['other spaces around the same ages', ours.replace('a ', 'a'), false],
])('the real client prints %s', (_, theirs, isRight) => {
  expect(differsByClock(theirs, ours, () => [ours, later])).toBe(isRight);
});

test('the moments of a run have both its ends, and less than a second between them', () => {
  expect(momentsBetween(0, 1_200_000)).toEqual([0, 500_000, 1_000_000, 1_200_000]);
});
