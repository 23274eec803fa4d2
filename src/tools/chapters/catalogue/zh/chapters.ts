// The generated texts of chapters in Chinese.

import { list } from '../../../../lab/observe/catalogue/zh/format.ts';
import { eventSentence } from '../../../../lab/observe/catalogue/zh/timeline.ts';
import type { ChapterTexts } from '../en/chapters.ts';

const changes = {
  starts: '启动',
  healthy: '变为健康',
  unhealthy: '变为不健康',
  stops: '停止',
  finishes: '完成',
  fails: '报告失败',
  rejected: '被拒绝',
};

export const chapterTexts: ChapterTexts = {
  translated: ({ zh }) => zh,
  legend: '时间从每章开头算起。表格是该章结束时的状态，每个 [镜像] 是一个容器。',
  startingPoint: '初始状态',
  pressEnter: '按回车键继续。',
  tourPassed: (checks, seconds) =>
    `导览通过：模拟时间 ${seconds} 秒，${checks} 项检查全部成立。接下来可以试试：`,
  nextSteps: { play: '在浏览器中观看本导览，并随时接手', learn: '学习课程', run: '逐章阅读另一个场景' },
  headings: { timeline: '时间线', chapters: '章节', caveats: '注意事项' },

  event: eventSentence,
  repeated: (machine, times) => `${machine}（${times} 次）`,
  tasks: ({ change, error }, tasks, seconds) => {
    const places = tasks.map(([task, machines]) => `${task} 在 ${list(machines)}`);
    return `${seconds > 0 ? `${seconds} 秒内` : ''}${changes[change]}：${list(places, '；')}${error && `，${error}`}。`;
  },
  commandFails: (line, output) =>
    `命令${line === undefined ? '' : ` ${line} `}失败${output ? `：${output}` : '。'}`,
  commandEnds: (line) => `命令 ${line} 结束：`,
  ends: '本章结束。',
  checksHeld: (checks) => `${checks} 项检查成立`,
  omitted: (lines) => `... 另有 ${lines} 行`,

  slots: (service, fewest, most) =>
    `${service} 各槽位随时间的变化，其间有 ${fewest === most ? '' : `${fewest} 至 `}${most} 个任务在运行：`,
  someSlots: (service, shown, all) => `${service} 共 ${all} 个槽位，其中 ${shown} 个随时间的变化：`,
  cells: { waiting: '仍在运行，等待替换', both: '新旧并存', none: '无任务运行', failed: '失败' },
  spec: (image, number) => `${image}（第 ${number} 份定义）`,
  rollbackStarts: '开始回滚',
  pauses: '暂停',

  rows: {
    swarm: '集群',
    side: '分区',
    role: '角色',
    term: '任期',
    votes: '得票',
    machine: '机器',
    listed: '记录状态',
    closed: '已关闭',
    memory: '已用内存',
    labels: '标签',
    reserved: '已预留',
    volumes: '卷',
    log: '日志',
  },
  roles: {
    leads: '领导者',
    follows: '跟随者',
    asks: '候选者',
    off: '断电',
    stopped: '已停止',
    locked: '已锁定',
    left: '已离开',
  },
  truths: { off: '断电', stopped: 'Docker 停止', frozen: '冻结', locked: '已锁定', cut: '被隔断' },
  votes: (got, needed) => `${got}，需 ${needed}`,
  notJoined: '未加入集群',
  notRunning: '未运行',
  excluded: '被排除',
  empty: '空',
  logLegend: '每个日志索引下是该条目的任期：已知提交的写作 [2]，其余写作 (2)。',
  notDrawn: (machines, services) =>
    `未画出：${list([machines > 0 ? `${machines} 台机器` : [], services > 0 ? `${services} 个服务` : []].flat())}。`,
  partition: (side) =>
    `网络分区：各分区之间消息不通。${side === undefined ? '没有分区' : `分区 ${side} `}达到法定人数。`,
  quorum: (connected, needed) =>
    `${connected < needed ? '未达到' : '达到'}法定人数：${connected} 个管理节点在线且连通，需要 ${needed} 个。`,
  oldNodes: (nodes) => `仍有记录但已没有机器的节点：${list(nodes)}。`,
  cutFrom: (machine, others) => `${machine} 联系不到 ${list(others)}。`,
  balancer: ({ name, backends }) =>
    `负载均衡器 ${name} 认为 ${backends.map(({ machine, isUp }) => `${machine} ${isUp ? '可用' : '不可用'}`).join('，')}。`,
  constraints: (service, constraints) => `${service}：被排除的节点不满足 ${constraints.join(' 且 ')}。`,
  pending: (service, tasks, reason) => `${service}：${tasks} 个任务在等待：${reason}。`,
  believed: (service, replicas) => `${service}：管理节点的记录是 ${replicas}。`,
  updateState: (service, state) => `${service}：更新状态为 ${state}。`,
};
