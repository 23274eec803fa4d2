// Chinese texts of the timeline.

import { faultText } from '../../../../../lab/observe/catalogue/zh/faults.ts';
import { moment } from '../../timeline/format-time.ts';
import type { timelineTexts as english } from '../en/timeline.ts';
import { seconds } from './format.ts';

export const timelineTexts: typeof english = {
  time: '时间',
  play: '播放',
  pause: '暂停',
  eventBack: '上一个事件',
  eventOn: '下一个事件',
  untilEvent: '直到有事发生',
  speed: '速度',
  slowElections: '选举时慢动作',
  live: '实时',
  isPaused: '时间已暂停',
  past: (back) => `${seconds(back)}之前`,
  replays: '回放',
  slowMotion: '慢动作',
  isBehind: '已是最快',
  inBoth: '两个分支',
  secondsAt: (at) => moment(at, 1),
  leaderIs: (leader) => `${leader} 是领导者`,
  termLed: (term, leader) => `任期 ${term}，${leader} 领导`,
  noLeaderFor: (time) => `${seconds(time)}没有领导者`,
  theyPart: '在这里分开',
  flag: (timelineEvent) => {
    switch (timelineEvent.what) {
      case 'created':
        return `创建 ${timelineEvent.service}`;
      case 'removed':
        return `移除 ${timelineEvent.service}`;
      case 'stack':
        return `${timelineEvent.change === 'created' ? '部署' : '移除'} ${timelineEvent.stack}`;
      case 'scaled':
        return `${timelineEvent.service} 调整为 ${timelineEvent.to}`;
      case 'updated':
        return `更新 ${timelineEvent.service}`;
      case 'rolled-back':
        return `${timelineEvent.by === 'user' ? '回滚' : '自动回滚'} ${timelineEvent.service}`;
      case 'split':
        return '选票瓜分';
      case 'discarded':
        return `条目 ${timelineEvent.first} 被丢弃`;
      case 'power-lost':
        return `${timelineEvent.machine} 断电`;
      case 'power-back':
        return `${timelineEvent.machine} 恢复`;
      case 'daemon-stopped':
        return `${timelineEvent.machine} 的 Docker 停止`;
      case 'daemon-started':
        return `${timelineEvent.machine} 的 Docker 启动`;
      case 'cut-off':
        return `${timelineEvent.machine} 被隔断`;
      case 'healed':
        return '网络已恢复';
      case 'fault':
        return faultText(timelineEvent.fault);
      default:
        return '';
    }
  },
};
