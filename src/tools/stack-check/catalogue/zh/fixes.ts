// Chinese messages for the trade-off and the outcome of a fix.

import { translated } from '../../../../lab/explain/catalogue/zh/remedies.ts';
import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { fixes as english } from '../en/fixes.ts';
import { report } from './report.ts';
import { seconds } from './seconds.ts';

const endings = {
  completed: '更新完成',
  paused: '更新暂停',
  'rolled back': '更新被回滚',
  'never ended': '更新不会结束',
};

export const fixes: typeof english = {
  drawback: (remedy) => translated(remedy)[1] ?? '',
  moreManagers: () => '更多机器会保存集群的全部密钥',
  hangsUnnoticed: () => '卡住的副本不再被替换',
  filesToManager: () => '如果 NODE 是工作节点，请把文件移到一个管理节点上，并改为给它加标签',
  sameFilesInUpdate: () => '更新期间新旧容器使用同一批文件',
  mountElsewhere: (file) => zh`如果设置文件 ${file} 把数据放在别处，请把卷挂载到那里`,
  immutableConfigs: () => '配置的内容不能修改：每次改动文件，都要给配置换一个名称',
  newSubnet: (subnet) =>
    zh`${subnet} 在你的网络中必须未被使用；而且要先移除堆栈，因为 Docker 不会更改已有的网络`,
  reachableOn: (network, name) => zh`${network} 上的所有服务都能访问 ${name}`,
  reveals: (breaks) => zh`修复后会暴露另一个问题（${breaks}），请再检查一次`,
  longerIn: (group, before, after) =>
    zh`“${report.columnName(group)}”（原为 ${seconds(before)}，现为${after === Number.POSITIVE_INFINITY ? '一直中断' : seconds(after)}）`,
  longerOutages: (protectsData, trials) =>
    zh`${protectsData ? '为了保护数据，' : ''}以下试验中的中断会变长：${trials.join('、')}`,

  runsAfter: (time) => zh`它在 ${time} 秒后运行`,
  comesUp: () => '它能启动',
  oneWriter: () => '同一时间只有一个容器使用这些文件',
  onlyOnManagers: () => '它只在管理节点上运行',
  foundAtOnce: () => '每个副本一运行就能被找到',
  keepsQuorum: () => '任何一台机器下线时，管理节点仍达到法定人数',
  findsData: () => '它能找回自己的数据',
  staysWithDirectory: () => '它不会被放到没有这个目录的机器上',
  startsAnywhere: () => '它能在任何机器上启动',
  updateEnds: (how) => endings[how],
  noRequestFails: () => '没有请求失败',
  requestsFail: (time) => zh`请求失败 ${seconds(time)}`,
  runsAgain: (time) => zh`它在 ${time} 秒后恢复运行`,
  holds: () => '检查通过',
};
