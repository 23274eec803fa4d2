// Earlier lines, and the ways back to them.

import { expect, test } from 'vitest';
import {
  beginSearch,
  type History,
  recall,
  recalled,
  remembered,
  searchFor,
  searchOn,
  searchPrompt,
} from '../../src/shell/history.ts';

const lines = ['docker node ls', 'lab status', ' secret', 'docker ps', 'docker ps', ''];
const history = lines.reduce<History>(remembered, []);

test('neither secrets, nor empty lines, nor the same again', () => {
  expect(history).toEqual(['docker ps', 'lab status', 'docker node ls']);
});

test('Up goes to older lines that begin alike, and Down comes back to what was typed', () => {
  const draft = { draft: 'doc', place: -1 };
  const once = recall(history, draft, 'older');
  const twice = recall(history, once, 'older');
  expect([once, twice, recall(history, twice, 'older')].map((each) => recalled(history, each))).toEqual([
    'docker ps',
    'docker node ls',
    'docker node ls',
  ]);
  expect(recalled(history, recall(history, recall(history, twice, 'newer'), 'newer'))).toBe('doc');
});

test('Ctrl-R finds the newest line with the letters, then older ones, and says when there is none', () => {
  const first = searchFor(history, beginSearch('typed'), 's');
  expect(recalled(history, first)).toBe('docker ps');
  const next = searchOn(history, first);
  expect(recalled(history, next)).toBe('lab status');
  expect(recalled(history, searchFor(history, next, 'st'))).toBe('lab status');
  const none = searchFor(history, next, 'sx');
  expect([recalled(history, none), searchPrompt(none)]).toEqual([
    'lab status',
    "(failed reverse-i-search)`sx': ",
  ]);
  expect(recalled(history, searchFor(history, none, ''))).toBe('typed');
});
