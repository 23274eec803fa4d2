// Chinese texts of what-if branches.

import { faultText } from '../../../../../lab/observe/catalogue/zh/faults.ts';
import type { whatIfTexts as english } from '../en/what-if.ts';

const keepsPower: typeof english.keepsPower = (machine) => [`${machine} 没有断电？`, `${machine} 保持供电`];

export const whatIfTexts: typeof english = {
  whatIf: '如果',
  whatIfMore: '在旁边推演另一种可能',
  computingWhatIf: '正在推演另一种可能……',
  cancelWhatIf: '停止',
  undone: (timelineEvent) => {
    switch (timelineEvent.what) {
      case 'power-lost':
        return keepsPower(timelineEvent.machine);
      case 'cut-off':
        return [`${timelineEvent.machine} 没有被隔断？`, `${timelineEvent.machine} 保持连接`];
      case 'updated':
        return [`你没有更新 ${timelineEvent.service}？`, `${timelineEvent.service} 保持原样`];
      case 'scaled':
        return [
          `你没有把 ${timelineEvent.service} 调整为 ${timelineEvent.to} 个任务？`,
          `${timelineEvent.service} 保持 ${timelineEvent.from} 个`,
        ];
      case 'removed':
        return [`你没有移除 ${timelineEvent.service}？`, `${timelineEvent.service} 保留`];
      case 'fault':
        return ['这件事没有发生？', `没有：${faultText(timelineEvent.fault)}`];
      default:
        return undefined;
    }
  },
  keepsPower,
  withoutLine: (line) => ['你没有运行这条命令？', `没有：${line}`],
  losesPower: (machine) => [`${machine} 现在断电？`, `${machine} 断电`],
  comesBack: (machine) => [`${machine} 现在恢复供电？`, `${machine} 恢复供电`],
  waitsBetween: (service) => ['每更新一个任务就等待 6 秒？', `${service} 更新时有间隔`],
  goesBack: (service) => ['集群自动回滚？', `${service} 自动回滚`],
  moreManagers: (n) => [`有 ${n} 个管理节点？`, `${n} 个管理节点`],
};
