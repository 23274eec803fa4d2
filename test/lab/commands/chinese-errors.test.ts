// On a Chinese screen, `lab` answers slips in Chinese. Pipes and files get English.

import { beforeAll, expect, test } from 'vitest';
import type { LabCommand } from '../../../src/lab/commands/command.ts';
import { labCommands } from '../../../src/lab/commands/lab.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { chinese } from '../../../src/lab/shell/catalogue/zh/help.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { bool } from '../../../src/simulation/docker/command-line/flag.ts';
import { minute } from '../../../src/simulation/model/duration.ts';

const session = new Session({ seed: '1', cluster: { managers: 1, workers: 2 }, fresh: false });
let output = '';
const terminals = new Terminals({
  session,
  print: (_machine, text, isTyped) => {
    if (!isTyped) output += text;
  },
  screen: { columns: () => 500, rows: () => 24, paint: (_colour, text) => text, translation: () => chinese },
});

async function type(line: string): Promise<string> {
  output = '';
  terminals.type('manager1', line);
  await terminals.advance(session.swarm.world.now + minute, () => terminals.isBusy);
  return output;
}

beforeAll(async () => {
  await type('docker service create -d --name web --constraint node.role==manager -p 8080:80 nginx');
  await type('lab wait converged web; lab crash worker2');
});

function withPaths(commands: readonly LabCommand[], parent: string): (readonly [string, LabCommand])[] {
  return commands.flatMap((command) => {
    const path = `${parent} ${command.name}`;
    return command.commands ? withPaths(command.commands, path) : [[path, command] as const];
  });
}

/** For these commands, no word is a wrong argument. */
const takesAnyName = /^lab (?:fork|image|node add|plan|program|save|say|seed)$/;

function slipsOf(
  path: string,
  { arity: { min, max } = { min: 0, max: 0 }, flags = [] }: LabCommand,
): string[] {
  const withArguments = (count: number): string => `${path}${' wrker1'.repeat(count)}`;
  const withValues = flags.filter(({ kind }) => kind !== bool);
  const withNumbers = flags.filter(({ kind }) => /^(?:int|duration|percent)$/.test(kind.name));
  return [
    ...(min > 0 ? [withArguments(min - 1)] : []),
    ...(max < 10 ? [withArguments(max + 1)] : []),
    ...(max > 0 && !takesAnyName.test(path) ? [withArguments(Math.max(1, min))] : []),
    `${path} --nosuch`,
    ...withValues.slice(0, 1).map(({ name }) => `${path} --${name}`),
    ...withNumbers.map(({ name }) => `${path} --${name} many`),
  ];
}

/** Whether the first line is Chinese, and has no English words in a row apart from code and the command's name. */
function isChinese(answer: string): boolean {
  const sentence = /^lab[a-z -]*: (.*)/.exec(answer)?.[1]?.replace(/`.*?`|“.*?”/g, '') ?? '';
  return /\p{Script=Han}/u.test(sentence) && !/[a-z] [a-z]+ [a-z]/.test(sentence.replace(/：open .*/, ''));
}

async function untranslated(lines: readonly string[]): Promise<string[]> {
  const found: string[] = [];
  for (const line of lines) {
    const answer = await type(line);
    if (!isChinese(answer)) found.push(`${line} => ${answer}`);
  }
  return found;
}

test('every command answers missing, extra and wrong arguments and flags in Chinese', async () => {
  const lines = withPaths(labCommands, 'lab').flatMap(([path, command]) => slipsOf(path, command));
  expect(lines.length).toBeGreaterThan(200);
  expect(await untranslated(lines)).toEqual([]);
});

test('so do commands whose arguments do not fit the swarm', async () => {
  const lines = [
    'balancer worker1 worker1:80',
    'balancer lb worker1:99999',
    'change-address worker1 here',
    'close-port worker1 http',
    'cluster --label zone',
    'cluster --cpus worker1=-4',
    'cut worker1 worker1',
    'daemon-restart worker2',
    'drop manager1 manager1',
    'expect tasks web many',
    'expect converged wbe',
    'image nginx --after 2s',
    'image nginx --missing --pull 3s',
    'image BAD::name',
    'kill web worker1',
    'leave-vxlan worker1 nosuch',
    'link worker1 worker2',
    'load worker1:8080 --from wbe',
    'log worker1',
    'node add worker1',
    'node add Worker9',
    'node add worker9 --role boss',
    'outages',
    'partition worker1 worker1',
    'partition worker1, worker2',
    'pause worker2',
    'timeout manager1',
    'timeout worker1',
    'volume worker1 data',
    'volume worker2 data',
    'wait 5',
    'wait 5 s',
    'wait node wrker1 ready',
    'wait node worker1',
    'why-not worker1',
    'wipe worker1',
  ];
  expect(await untranslated(lines.map((line) => `lab ${line}`))).toEqual([]);
});

test.each([
  ['lab crsh worker1', 'lab: 没有命令 crsh。是不是想输入 `lab crash`？\n'],
  ['lab crash wrker1 > /dev/null', 'lab crash: 没有名为 wrker1 的机器。现有 '],
  ['lab volume', 'lab volume: 至少需要 2 个参数，实际给了 0 个。\n用法：lab volume NODE VOLUME'],
  ['lab load --rat 2 worker1', '没有选项 --rat。是不是想输入 `--rate`？'],
  ['lab load --rate 0 worker1', '--rate 的值“0”无效，应当在 1 到 10000 之间。'],
  ['lab balancer --retries twice', '可选的值有 same、next、none。'],
  ['lab expect tasks web 2', '“tasks web 2”没有成立。'],
  ['lab expect --not tasks web 1', '“--not tasks web 1”没有成立。'],
  ['lab load --for 100ms manager1:8080', '失败 failed    0\n  响应来自 by web.1: '],
  ['lab load --for 100ms manager1:81', '中断 outage    从 '],
])('`%s` prints %j', async (line, text) => {
  expect(await type(line)).toContain(text);
});

test.each([
  ['lab crash wrker1 2>&1 | cat', 'there is no machine wrker1'],
  ['lab crash wrker1 2> errors; cat errors', 'there is no machine wrker1'],
  ['LANG=C lab volume', 'expected at least 2 arguments, got 0'],
  ['lab load --for 100ms manager1:8080 | grep ^failed', 'failed    0'],
])('`%s` stays English', async (line, text) => {
  expect(await type(line)).toContain(text);
});
