// The terminal of the Chinese page, and the terms of all Chinese texts.

import { afterAll, expect, test } from 'vitest';
import type { ToPage, ToWorker } from '../../../../src/apps/web/protocol.ts';
import { Playground } from '../../../../src/apps/web/worker/playground.ts';
import { printIn } from '../../../../src/apps/web/worker/run.ts';
import { widthOf } from '../../../../src/lab/base/wrap.ts';
import type { LabCommand } from '../../../../src/lab/commands/command.ts';
import { labCommands, labHelp } from '../../../../src/lab/commands/lab.ts';
import { chinese as catalogue } from '../../../../src/lab/explain/catalogue/chinese.ts';
import { chinese } from '../../../../src/lab/shell/catalogue/zh/help.ts';
import { readSources } from '../../../architecture/source.ts';

// A worker of the page has one language, which later test files of this process would inherit.
afterAll(() => printIn('en'));

async function openPage() {
  let heard: ToPage[] = [];
  let clock = 0;
  const playground = new Playground(
    (message) => heard.push(message),
    () => clock,
  );
  const send = async (message: ToWorker): Promise<string> => {
    heard = [];
    await playground.take(message);
    clock += 500;
    await playground.turn(10);
    return heard.map((each) => (each.kind === 'output' ? each.text : '')).join('');
  };
  const lines = [{ at: '0s', type: 'docker service create -d --name web redis' }];
  await send({ kind: 'language', language: 'zh' });
  await send({
    kind: 'begin',
    world: {
      kind: 'plan',
      plan: { swarmlab: 'plan', version: 1, seed: '1', cluster: { managers: 1, workers: 1 }, lines },
    },
  });
  return { send, type: (text: string) => send({ kind: 'line', machine: 'manager1', text, clicked: false }) };
}

const han = /\p{Script=Han}/u;

test.each([0, 1])('help and explanations follow the language of the page, at speed %i', async (speed) => {
  const { send, type } = await openPage();
  await send({ kind: 'speed', speed: 1 });
  await send({ kind: 'speed', speed });
  const translated = ['help', 'lab help', 'help lab crash', 'lab node add --help', 'lab explain web'];
  for (const line of translated) expect(await type(line), line).toMatch(han);
  for (const line of [
    'help docker service',
    'docker service ls',
    'lab explain --json web',
    'lab explain --lang en web',
    'lab explain web | cat',
    'LANG=C help',
  ])
    expect(await type(line), line).toMatch(/^\P{Script=Han}{150,}$/u);
  await send({ kind: 'language', language: 'en' });
  for (const line of translated) expect(await type(line), line).not.toMatch(han);
});

test('an English lesson gets the English output that it expects', async () => {
  const { send, type } = await openPage();
  const text = '# A\n\n```sh\nlab cluster --managers 1 --workers 0\n```\n\n## B\n\n```sh\nlab status\n```\n';
  await send({ kind: 'open-lesson', file: { name: 'a.md', text }, position: { step: 0 }, skipsWaits: true });
  expect(await type('lab explain leader')).toContain('manager1 is the leader');
  await send({ kind: 'close-lesson' });
  expect(await type('lab explain leader')).toContain('manager1 是领导者');
});

function withPaths(commands: readonly LabCommand[], parent: string): (readonly [string, LabCommand])[] {
  return commands.flatMap((command) => {
    const path = `${parent} ${command.name}`;
    return [[path, command] as const, ...withPaths(command.commands ?? [], path)];
  });
}

test('the Chinese help has every command, flag, default and example of the English one', () => {
  const tokensOf = (text: string) =>
    text.match(/--[a-z-]+|`[^`]+`|\b[A-Z]{4,}\b|(?<![a-z])\d+(?:\.\d+)*/g) ?? [];
  const rowsOf = (text = '') => text.match(/^ {2}\S/gm)?.length;
  const errors = withPaths(labCommands, 'lab').flatMap(([path, command]) => {
    const [en, zh] = [labHelp(path, command), labHelp(path, command, chinese)];
    const flat = (text: string) => text.replace(/\s+/g, ' ');
    const originals = [command.short, ...(command.flags ?? []).map(({ usage }) => usage)];
    const blocks = (text: string) => text.trim().split('\n\n');
    return [
      ...originals.filter((text) => flat(zh).includes(text)),
      ...tokensOf(en).filter((token) => !zh.includes(token)),
      ...(blocks(en).length === blocks(zh).length && rowsOf(en) === rowsOf(zh)
        ? []
        : ['a paragraph or a row']),
      ...zh.split('\n').filter((line) => /^ +-/.test(line) && widthOf(line) > 80),
    ].map((missing) => `${path}: ${missing}`);
  });
  expect(errors).toEqual([]);
});

test('the changes that would put a task on another node read as one sentence', () => {
  const changes = [catalogue.tasksOfService(0, 'redis'), catalogue.moreTasksOn('1 个任务', 'manager2')];
  expect(catalogue.ifOnlyRanksFirst(catalogue.changes(changes), 'worker1')).toBe(
    '只要 redis 的任务减到 0 个，且 manager2 上再多 1 个任务，worker1 就排在最前。',
  );
});

/** Each is followed by the term of the course. */
const variants = [
  ['电力', '断电'],
  ['隔离', '隔断'],
  ['覆盖网络', 'overlay 网络'],
  ['global 服务', '全局服务'],
  ['监控期', '观察期'],
  ['可用性', '可用状态'],
  ['规格', '定义'],
  ['操作员', '你'],
] as const;

test('Chinese texts have one term for each concept', () => {
  const files = readSources('src').filter(({ path }) => /\/(?:zh\/(?!term-names)|chinese\.ts)/.test(path));
  const found = files.flatMap(({ path, text }) =>
    variants.flatMap(([variant, term]) =>
      text.includes(variant) ? `${path}: write ${term} for ${variant}` : [],
    ),
  );
  expect(found).toEqual([]);
});
