// The help and the errors of the Chinese terminal. The page downloads them when that language is chosen.

import type { Command } from '../../../../simulation/docker/command-line/command.ts';
import type { Flag } from '../../../../simulation/docker/command-line/flag.ts';
import { flagHead, usageLine } from '../../../../simulation/docker/command-line/help.ts';
import { assert } from '../../../../simulation/sim/assert.ts';
import type { Translation } from '../../../base/translation.ts';
import { alignedLines, wrapped } from '../../../base/wrap.ts';
import type { CommandHelp } from '../../../commands/catalogue/help.ts';
import { factText } from '../../../commands/catalogue/zh/errors.ts';
import { commandHelp } from '../../../commands/catalogue/zh/help.ts';
import type { helpExamples } from '../../programs/interactive.ts';

const helpTasks: Readonly<Record<(typeof helpExamples)[number][1], string>> = {
  'docker node ls': '列出节点',
  'docker service create --name web -p 80:80 nginx': '运行一个服务',
  'docker service ps web': '列出它的任务',
  'curl worker1': '向它发送请求',
  'docker service scale web=3': '增加副本',
  'docker service update --image nginx:1.28 web': '更新到新版本',
  'docker service rollback web': '回滚',
  'docker node update --availability drain worker1': '排空一个节点',
  'lab crash manager1': '让一个节点断电',
  'lab wait leader': '等待新的领导者',
  'docker --context manager2 node ls': '询问另一个管理节点',
  'lab status': '查看实际状态',
  'lab story': '查看事情的经过',
  'lab explain web.1': '解释一个任务',
  'lab restart manager1': '让节点恢复供电',
  'lab image nginx:bad --exit 1': '让一个镜像失败',
  'sleep 1m': '推进时间',
  'watch docker service ls': '观察变化',
  'lab save mine.json': '保存这个世界',
  'lab load-world mine.json': '重新载入它',
};

/** The line width, as in the English help. */
const columns = 80;

function table(rows: readonly (readonly [string, string])[]): string {
  return wrapped(alignedLines(rows, 3).join('\n'), columns);
}

const byPath: ReadonlyMap<string, CommandHelp> = new Map(Object.entries(commandHelp));

function helpOf(path: string): CommandHelp {
  const help = byPath.get(path);
  assert(help !== undefined, `${path} has Chinese help`);
  return help;
}

function labHelp(path: string, command: Command): string {
  const { commands, flags = [] } = command;
  const texts = helpOf(path);
  const option = (flag: Flag) =>
    [
      flagHead(flag),
      `${texts.flags?.[flag.name]}${flag.defaultValue === undefined ? '' : `（默认 ${flag.defaultValue}）`}`,
    ] as const;
  const blocks = [
    `用法：${commands ? `${path} COMMAND` : usageLine(path, command).trim()}`,
    texts.short,
    texts.long,
    flags.length > 0 && `选项：\n${table(flags.map(option))}`,
    commands &&
      `命令：\n${table(commands.map((each) => [`  ${each.name}`, helpOf(`${path} ${each.name}`).short]))}`,
    commands && `运行“${path} COMMAND --help”查看某条命令的详细说明。`,
  ];
  return `${blocks.filter(Boolean).join('\n\n')}\n`;
}

export const chinese: Translation = {
  language: 'zh',
  helpTasks,
  helpFooter:
    '这是 bash，支持管道和循环。`docker --help` 和 `lab --help` 列出全部命令，`help docker service` 查看其中一条。Docker 自己的输出是英文。Ctrl-C 中止命令。',
  labHelp,
  labError: (path, fact, usage) => `${path}: ${factText(fact)}\n${usage ? `用法：${usage}\n` : ''}`,
  loadLabels: {
    sent: '发送',
    answered: '响应',
    failed: '失败',
    refused: '被拒绝',
    'closed early': '提前断开',
    'timed out': '超时',
    'not resolved': '无法解析',
    'HTTP errors': '错误状态码',
    by: '响应来自',
    outage: '中断',
  },
  loadOutage: (seconds, from, failed, sent) =>
    `从 ${from} 起持续 ${seconds}s，${sent} 个请求中丢失了 ${failed} 个`,
};
