// Chinese texts of what-if branches.

import { chineseFaultText } from '../../../../../simulation/faults/records.ts';
import type { whatIfTexts as english } from '../en/what-if.ts';

export const whatIfTexts: typeof english = {
  whatIf: '如果',
  whatIfMore: '在旁边播放另一种未来',
  computingWhatIf: '正在播放另一种未来……',
  cancelWhatIf: '停止',
  undone: (timelineEvent) => {
    switch (timelineEvent.what) {
      case 'power-lost':
        return [`${timelineEvent.machine} 没有断电？`, `${timelineEvent.machine} 保持供电`];
      case 'cut-off':
        return [`${timelineEvent.machine} 没有被隔断？`, `${timelineEvent.machine} 保持连接`];
      case 'updated':
        return [`你没有更新 ${timelineEvent.service}？`, `${timelineEvent.service} 保持原样`];
      case 'scaled':
        return [
          `你没有要求 ${timelineEvent.to} 个 ${timelineEvent.service} 任务？`,
          `${timelineEvent.service} 保持 ${timelineEvent.from} 个`,
        ];
      case 'removed':
        return [`你没有移除 ${timelineEvent.service}？`, `${timelineEvent.service} 保留`];
      case 'fault':
        return ['这件事没有发生？', `没有：${chineseFaultText(timelineEvent.fault)}`];
      default:
        return undefined;
    }
  },
  losesPower: (machine) => [`${machine} 现在失去电力？`, `${machine} 断电`],
  comesBack: (machine) => [`${machine} 现在恢复供电？`, `${machine} 恢复供电`],
  waitsBetween: (service) => ['每个任务之间等待 6 秒？', `${service} 更新时有间隔`],
  goesBack: (service) => ['集群自动回滚？', `${service} 自动回滚`],
  moreManagers: (n) => [`有 ${n} 个管理节点？`, `${n} 个管理节点`],
};
