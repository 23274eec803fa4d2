// The banner of `swarmlab shell`: the swarm, how time advances, and a first command to try.

import type { Language } from '../base/language.ts';
import type { Session } from '../session/session.ts';
import { promptTimeText } from './programs/interactive.ts';

interface Start {
  /** Virtual seconds per wall-clock second while a command waits. */
  readonly rate: number;
  readonly language: Language;
  readonly isLoaded: boolean;
  readonly isPaused: boolean;
}

export function greeting(
  { swarm, inspector, beginning }: Session,
  { rate, language, isLoaded, isPaused }: Start,
): string {
  const count = swarm.machines.length;
  const isFresh = beginning.fresh && swarm.state() === undefined;
  const first = isFresh ? 'docker swarm init' : 'docker node ls';
  if (language === 'zh')
    return [
      `${isFresh ? `${count} 台装有 Docker 的模拟机器，尚未组成集群` : `由 ${count} 台模拟机器组成的 Docker 集群`}${isLoaded ? `，从 ${inspector.time} 继续` : ''}。`,
      `${isPaused ? '等待输入时时间暂停，`resume` 让它继续' : '等待输入时时间按真实速度流逝，`pause` 让它暂停'}。命令等待时${Number.isFinite(rate) ? `以 ${rate} 倍速` : '全速'}运行。`,
      `先试试 \`${first}\`，或输入 \`help\` 查看更多命令。\`export LANG=zh\` 让 \`lab explain\` 用中文回答。`,
      '',
    ].join('\n');
  const machines = `${count} simulated ${count === 1 ? 'machine' : 'machines'}`;
  const what = isFresh ? `${machines} with Docker, not in a swarm yet` : `A Docker swarm of ${machines}`;
  const speed = Number.isFinite(rate) ? ` at ${rate}x speed` : ' at full speed';
  return [
    `${what}${isLoaded ? `, resumed at ${inspector.time}` : ''}.`,
    `${promptTimeText(isPaused)} Commands wait${speed}.`,
    `Start with \`${first}\`, or type \`help\` for more commands.`,
    '',
  ].join('\n');
}
