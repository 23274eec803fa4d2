// Command history and its search.

import { expect, test } from 'vitest';
import {
  beginSearch,
  type History,
  recall,
  recalled,
  searchFor,
  searchOlder,
  searchPrompt,
  withHistoryLine,
} from '../../../src/lab/shell/history.ts';

const lines = ['docker node ls', 'lab status', ' secret', 'docker ps', 'docker ps', ''];
const history = lines.reduce<History>(withHistoryLine, []);

test('lines that start with a space, empty lines and repeats are not kept', () => {
  expect(history).toEqual(['docker ps', 'lab status', 'docker node ls']);
});

test('Up recalls older lines with the same prefix, and Down returns to the draft', () => {
  const draft = { draft: 'doc', index: -1 };
  const once = recall(history, draft, 'older');
  const twice = recall(history, once, 'older');
  expect([once, twice, recall(history, twice, 'older')].map((each) => recalled(history, each))).toEqual([
    'docker ps',
    'docker node ls',
    'docker node ls',
  ]);
  expect(recalled(history, recall(history, recall(history, twice, 'newer'), 'newer'))).toBe('doc');
});

test('Ctrl-R finds the newest match, then older ones, and reports when there is none', () => {
  const first = searchFor(history, beginSearch('typed'), 's');
  expect(recalled(history, first)).toBe('docker ps');
  const next = searchOlder(history, first);
  expect(recalled(history, next)).toBe('lab status');
  expect(recalled(history, searchFor(history, next, 'st'))).toBe('lab status');
  const none = searchFor(history, next, 'sx');
  expect([recalled(history, none), searchPrompt(none)]).toEqual([
    'lab status',
    "(failed reverse-i-search)`sx': ",
  ]);
  expect(recalled(history, searchFor(history, none, ''))).toBe('typed');
});
