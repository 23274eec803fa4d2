// Chinese messages about the data of services.

import { whereaboutsText } from '../../../observe/catalogue/zh/data.ts';
import type { data as english } from '../en/data.ts';
import { zh } from './spacing.ts';

export const data: typeof english = {
  dataLine: (sentences) => zh`数据：${sentences}`,
  startsWithoutData: (task, node, isPast) =>
    zh`${task} ${isPast ? '曾' : '将'}在 ${node} 上启动，却没有它原来的数据`,
  dataFate: (fate, place, machine) => whereaboutsText({ fate, place, machine }),
  backOnData: (task, node, isPast) =>
    zh`${task} ${isPast ? '已' : '随后'}在 ${node} 上重新使用它原来的数据。`,
  ranWithoutData: (task, node) => zh`此前，${task} 曾在 ${node} 上运行，却没有它原来的数据。`,
  dataIsGone: (task) => zh`${task} 的数据已不存在`,
  twoWriters: (tasks, source, nodes, isPast) =>
    zh`${tasks} ${isPast ? '曾' : ''}在 ${nodes} 上同时写入 ${source}`,
  containersOf: (n, task) => zh`${task} 的 ${n} 个容器`,
  separateCopies: (service, source, nodes, beganEmpty) =>
    zh`${service} 的副本不共享数据：${nodes} 各有一个独立的 ${source}${beganEmpty ? '，起初是空的' : ''}。`,
  hasLostData: (isBack) => `它曾在没有原来数据的情况下运行${isBack ? '，现在已重新使用原来的数据' : ''}`,
  hasTwoWriters: (source) => zh`${source} 曾同时有两个写入者`,
  serversOnOneDirectory: (source) =>
    zh`两个数据库服务器曾同时使用 ${source} 中的同一个数据目录，这可能损坏数据`,
  secondServer: (rival) =>
    ({
      update: '采用 start-first 时，新任务在旧任务停止之前启动。请改用 stop-first。',
      replica: '它的副本挂载了同样的文件。请只运行一个副本，或者给每个副本单独的卷。',
      'other service': '两个服务挂载了同样的文件。请给每个服务单独的卷。',
    })[rival],
  hasSeparateCopies: (source) => zh`每台机器各有一个独立的 ${source}`,
  hasGoneData: () => '它的部分数据已不存在',
  moreIncidents: (n) => zh`还有 ${n} 个类似的情况。`,
  startsTaskWithoutData: (node, task, fate) =>
    zh`${node} 的 agent 启动了 ${task}，但没有它原来的数据：${fate}。`,
  startsTaskOnData: (node, task) => zh`${node} 的 agent 启动了 ${task}，它重新使用原来的数据。`,
  volumeIsGone: (name, fate) => zh`没有机器上还有 ${name}：${fate}。`,
  volumeOnStoppedMachine: (machine, name) => zh`${machine} 已停止运行，它的磁盘上有 ${name}。`,
};
