// Tests of the page's logic that need no browser.

import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { citedRules, rulesIn } from '../../../../bundling/rule-texts.ts';
import { laterLook, marksOf } from '../../../../src/apps/web/page/diagram/service-colours.ts';
import { nextImage } from '../../../../src/apps/web/page/panels/next-image.ts';
import { breakRows, wrapProse } from '../../../../src/apps/web/page/terminal/layout.ts';
import {
  applyKey,
  complete,
  type Draft,
  empty,
  keysOf,
} from '../../../../src/apps/web/page/terminal/line-editor.ts';
import { moment } from '../../../../src/apps/web/page/timeline/format-time.ts';
import { layOut } from '../../../../src/apps/web/page/timeline/track-layout.ts';
import { clickMark, type Marks } from '../../../../src/apps/web/protocol.ts';
import { rest } from './scenes.ts';

function typed(keys: string, from: Draft = empty): Draft {
  return keysOf(keys).reduce((draft, key) => {
    const next = applyKey(draft, key);
    return next.what === 'draft' ? next.draft : draft;
  }, from);
}

test('keys edit a line as in a shell', () => {
  expect(typed('docker ps\u0001\u001bfx')).toEqual({ text: 'dockerx ps', at: 7 });
  expect(typed('一二三\u001b[D\u007f')).toEqual({ text: '一三', at: 1 });
  expect(typed('docker service ls\u0017\u0017node')).toEqual({ text: 'docker node', at: 11 });
});

test('a word is completed as far as all candidates agree', () => {
  const draft = { text: 'docker se | wc', at: 9 };
  expect(complete(draft, { word: 'se', candidates: ['service', 'secret'] }).show).toEqual([
    'service',
    'secret',
  ]);
  expect(complete(draft, { word: 'se', candidates: ['service'] }).draft).toEqual({
    text: 'docker service  | wc',
    at: 15,
  });
});

test('the line being typed breaks before the last column, also with wide characters', () => {
  expect(breakRows('abcd一二三', { row: 0, column: 2 }, 6)).toEqual({
    text: 'abc\r\nd一二\r\n三',
    end: { row: 2, column: 2 },
  });
});

test('on a narrow screen sentences and commands wrap, and tables do not', () => {
  const table = 'ID   NAME   MODE   REPLICAS';
  expect(wrapProse(`${clickMark}$ docker service ls\n${table}\n`, 16)).toBe(
    `${clickMark}$ docker service\nls\n${table}\n`,
  );
});

test('moments are never rounded up', () => {
  expect([moment(59_999_999), moment(26_449_999, 1), moment(3_723_000_000)]).toEqual([
    '00:59',
    '00:26.4',
    '1:02:03',
  ]);
});

test('a service keeps its colour when another goes, and has a letter of its own', () => {
  const services = ['web', 'wiki'].map(
    (name) => ({ ...rest.frame.picture?.services[0], id: name, name }) as never,
  );
  const marks = marksOf(services, [
    { at: 1, what: 'created', service: 'old', wanted: 1 },
    { at: 2, what: 'created', service: 'wiki', wanted: 1 },
    { at: 3, what: 'removed', service: 'old', wanted: 0 },
    { at: 4, what: 'created', service: 'web', wanted: 1 },
  ]);
  expect(marks.get('wiki')).toMatchObject({ colour: 2, letter: 'I' });
  expect(marks.get('web')).toMatchObject({ colour: 1, letter: 'W' });
});

test.each([1, 2, 3, 4, 5, 6, 7, 8])('six versions of a service with colour %i have six hues', (colour) => {
  const looks = Array.from({ length: 20 }, (_, i) => laterLook(i + 1, colour));
  const hues = looks.slice(0, 5).map((look) => Number(/hue(\d)/.exec(look)?.[1]));
  expect(new Set([colour > 4 ? colour - 4 : colour, ...hues]).size).toBe(6);
  expect(new Set(looks).size).toBe(20);
});

test('labels on the time line never touch: the newer keeps its words', () => {
  const marks: Marks = {
    terms: [{ from: 0, term: 2, leader: 'manager1' }],
    busy: [],
    missing: [],
    timelineEvents: Array.from({ length: 20 }, (_, i) => ({
      at: i * 1_000_000,
      what: 'created' as const,
      service: `service-${i}`,
      wanted: 1,
    })),
  };
  for (const width of [300, 792, 1_400]) {
    const { flags } = layOut(marks, 20_000_000, width, {
      flag: () => 'create service',
      title: () => '',
      term: () => '',
      noLeader: () => '',
    });
    const spans = flags.flatMap(({ label }) =>
      label === undefined
        ? []
        : [label.anchor === 'start' ? [label.x, label.x + 80] : [label.x - 80, label.x]],
    );
    expect(flags.at(-1)?.label).toBeDefined();
    spans.slice(1).forEach(([from], i) => {
      expect(from).toBeGreaterThanOrEqual(spans[i]?.[1] ?? 0);
    });
  }
});

test('only an update or a rollback that pauses is marked as a failure', () => {
  const words = { flag: () => '', title: () => '', term: () => '', noLeader: () => '' };
  const isMarked = (['completed', 'rollback_completed', 'paused', 'rollback_paused'] as const).map((how) => {
    const timelineEvents = [{ at: 1_000_000, what: 'update-ended', service: 'web', how } as const];
    const marks: Marks = { terms: [], busy: [], missing: [], timelineEvents };
    return layOut(marks, 2_000_000, 300, words).flags.some(({ bad }) => bad);
  });
  expect(isMarked).toEqual([false, false, true, true]);
});

test('every rule can be extracted from its page, without markup or source references', () => {
  const folder = new URL('../../../../docs/rules/', import.meta.url);
  const pages = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), 'utf8'));
  const rules = pages.flatMap((page) => Object.values(rulesIn(page)));
  expect(rules).toHaveLength(pages.join().split('<a id="r-').length - 1);
  expect(rules).toContain("Raft's clock ticks once a second.");
  expect(rules.filter((text) => !text || /<a id|<br>|\[swarmkit\//.test(text))).toEqual([]);
});

test('the page has the rules that explanations cite, and few others', () => {
  const cited = Object.keys(citedRules());
  for (const reference of ['R-R156', 'R-O88', 'R-N12']) expect(cited).toContain(reference);
  expect(cited.length).toBeLessThan(200);
});

test.each([
  ['nginx:1.28', 'nginx:1.29'],
  ['nginx', 'nginx:2'],
  ['registry:5000/app', 'registry:5000/app:2'],
  ['registry:5000/app2:v3-alpine', 'registry:5000/app2:v4-alpine'],
])('the suggested update of %s is to %s', (image, next) => {
  expect(nextImage(image)).toBe(next);
});
