// The stack check in Chinese. The compiler checks that every message has a translation.

import { expect, test } from 'vitest';
import { chinese } from '../../../src/tools/stack-check/catalogue/chinese.ts';
import { english } from '../../../src/tools/stack-check/catalogue/english.ts';
import { localizeFinding, localizeResult } from '../../../src/tools/stack-check/localize.ts';
import { reportJson } from '../../../src/tools/stack-check/report/json.ts';
import { checkAndFix, fileOf, postgres } from './checks.ts';
import { chineseReport, englishLines } from './chinese.ts';

const text = `services:
  db: { ${postgres}, volumes: [rows:/var/lib/postgresql/data] }
  cache: { image: redis:7, volumes: [keys:/data], deploy: { replicas: 2 } }
  migrate: { image: example/api, deploy: { mode: replicated-job }, networks: [outer] }
volumes: { rows: {}, keys: {} }
networks: { outer: { external: true } }
`;
const result = await checkAndFix(fileOf(text), {
  managers: 1,
  workers: 1,
  groups: new Set(['machine drained']),
});

test('a finding is Chinese, with its fix and its trade-off, and keeps its name and commands', () => {
  const finding = result.findings.find(({ service }) => service === 'db');
  expect(finding && localizeFinding(finding, chinese)).toMatchObject({
    name: 'data-left-behind',
    breaks: 'db 启动后找不到原来的数据',
    when: expect.stringMatching(/^\w+ 被排空$/),
    why: expect.stringMatching(/^卷 rows 留在 \w+ 上/),
    holds: '它能找回自己的数据',
    fix: { tradeOff: expect.stringMatching(/^NODE 下线时，服务会中断/), commands: finding?.fix?.commands },
  });
});

test('the report has no English sentence', () => {
  const report = chineseReport(result);
  expect(report).toMatch(
    /^未通过 {2}shop：3 个错误\n.*\n错误 2 {2}shop\.yml:[^\n]* \(data-left-behind\)\n.*\n结果：\n/s,
  );
  expect(englishLines(report)).toEqual([]);
});

test('the messages give the English texts, and stay out of the JSON', () => {
  expect(localizeResult(result, english)).toEqual(result);
  expect(reportJson(result)).not.toMatch(/"args":|[mM]essages?":/);
});

/** Their arguments are records or keys of a table. The reason of `unknownRoute` is English. */
const special = [
  ...[
    'addressColumn',
    'brokenHop',
    'caveatCounts',
    'cell',
    'column',
    'columnName',
    'drawback',
    'moreManagers',
    'label',
    'longerIn',
    'nodes',
  ],
  ...[
    'noMoreNodes',
    'object',
    'onHarmfulSide',
    'pinEachMember',
    'unknownRoute',
    'findingNumber',
    'verdictWord',
    'role',
    'severity',
    'shareOrPin',
    'whyImageExits',
    'howImageStarts',
    'howPortOpens',
  ],
];

test('every translation has the names and numbers of its original, and no English', () => {
  // An array passes for a name, a number, a flag and a list.
  const args = [701, 702, 703, 704, 705, 706].map((n) => [String(n)]);
  const translations = new Map(Object.entries(chinese));
  const errors = Object.entries(english).flatMap(([id, original]) => {
    if (special.includes(id)) return [];
    const [en = '', zh = '']: readonly string[] = [original, translations.get(id) ?? original].map((entry) =>
      String(Reflect.apply(entry, undefined, args) ?? ''),
    );
    const lost = (en.match(/\d+/g) ?? []).filter((number) => !zh.includes(number));
    return lost.length > 0 || englishLines(zh).length > 0 ? [`${id}: ${en} ${zh}`] : [];
  });
  expect(errors).toEqual([]);
});
