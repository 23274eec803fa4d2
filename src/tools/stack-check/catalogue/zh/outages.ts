// Chinese messages for findings about starts, updates and recovery.

import { refusalTexts } from '../../../../lab/explain/catalogue/zh/refusals.ts';
import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { outages as english } from '../en/outages.ts';
import { seconds } from './seconds.ts';

export const outages: typeof english = {
  neverComesUp: (name) => zh`${name} 始终无法启动`,
  checkGivesUp: (timeout) => zh`健康检查在 ${timeout} 后就判定失败，此时程序还没有响应，所以每个容器都被终止`,
  exitsAtStartup: (name) => zh`${name} 一启动就退出`,
  whyImageExits: refusalTexts.whyImageExits,
  refusedSettings: (image, place, name, kind) =>
    zh`${image} 不接受 ${place}：${
      {
        syntax: '那里缺少或多了花括号、分号，或者文件带有字节顺序标记',
        unknown: `它不认识 ${name}`,
        misplaced: `${name} 不能写在那里`,
        arguments: `${name} 的参数有误，或者没有结束`,
        duplicate: `${name} 定义了两次`,
        undefined: `文件里缺少 ${name} 所需的定义`,
      }[kind]
    }`,
  sharedName: (host, network, services, isSameNetwork) =>
    isSameNetwork
      ? zh`在网络 ${network} 上，${host} 解析为 ${services}，每次连接都可能到达其中任何一个`
      : zh`${host} 先在网络 ${network} 上解析，在那里它指的是 ${services}`,
  reachesWrongService: (name, host) => zh`${name} 可能连接到另一个堆栈的 ${host}`,
  checkFails: () => '程序在运行，健康检查却失败，所以每个容器都被终止',
  testMistake: (mistake) =>
    ({
      'no type': '它的健康检查没有以 CMD 或 CMD-SHELL 开头，所以从不运行，任务一直停在 Starting',
      'no command': '它的健康检查没有命令，所以永远不会通过',
      'one word': '它的健康检查在 CMD 之后写了整条命令行，而那里需要程序名，所以永远不会通过',
      'lost arguments': '它的健康检查丢掉了参数，因为 CMD-SHELL 只运行第一个字符串，所以永远不会通过',
    })[mistake],
  keepsExiting: () => '它的容器不断退出',
  networkFull: (networks) => zh`网络 ${networks} 中已没有空闲的 IP 地址`,
  cannotReach: (name, other) => zh`${name} 无法访问 ${other}`,
  doesNotResolve: (place, other) => zh`${place} 中写了 ${other}，但两者没有共同的网络，所以这个名称无法解析`,
  onlyContainerName: (place, host, other) =>
    zh`${place} 中写了 ${host}，这是 ${other} 的 container_name。Swarm 会忽略这个键，所以这个名称无法解析`,
  blindOnWorker: (name) => zh`${name} 在工作节点上运行时看不到集群的服务`,
  asksSocketProxy: (name, other) => zh`${name} 通过 ${other} 获取路由，而只有管理节点的套接字能列出服务`,
  asksSocket: () => '它查询本机的 Docker 套接字，只有管理节点能回答，但没有约束把它限制在管理节点上',
  membersApart: (name) => zh`${name} 的副本找不到彼此`,
  noAddressUntilHealthy: (name) => zh`它们查询 ${name}，而在有副本通过健康检查之前，这个名称没有地址`,
  outOfMemory: (name) => zh`${name} 因内存耗尽被终止`,
  aboveLimit: (used, limit) => zh`它使用 ${used}，而内存上限是 ${limit}`,
  machineFull: (used, machine) =>
    zh`它使用 ${used}，而调度器只计算预留，所以 ${machine} 得到的任务超出了它的容量`,

  updateStops: (name, isPaused) => zh`镜像没有问题，${name} 的更新却${isPaused ? '暂停' : '被回滚'}了`,
  newTaskFails: () => '有新任务失败',
  updateNeverEnds: (name) => zh`${name} 的更新永远无法完成`,
  noRoomBeside: (error) => zh`start-first 需要在旧任务停止之前放下新任务：${error}`,
  notScheduled: (error) => zh`新任务无法调度：${error}`,
  updateLosesRequests: (name, time) => zh`更新期间，${name} 的请求会失败 ${seconds(time)}`,
  downInUpdate: (name, isCluster, time) =>
    zh`更新期间，${name} 会${isCluster ? '失去法定人数' : '中断'} ${seconds(time)}`,
  stopBeforeResponse: () => '新副本还没有响应，旧副本就停止了',
  stopBeforeHealthy: () => '新副本还没有证明自己健康，旧副本就停止了',
  onlyReplicaStops: () => '唯一的副本在新副本启动之前就被停止',
  allReplicasStop: () => '所有副本被同时停止',
  noHealthCheck: (isDisabled, consequence) =>
    zh`堆栈文件${isDisabled ? '禁用了' : '没有定义'}健康检查，所以${consequence}`,
  readyTooEarly: (isAssumed, time) =>
    zh`新容器立即被当作就绪，但${isAssumed ? '按假设' : ''}它要 ${time} 后才响应`,
  healthyAtOnce: () => '每个新容器一启动就被当作健康',
  badImageTakesDown: (name) => zh`坏镜像会让 ${name} 中断，直到你回滚`,
  losesUntilRolledBack: (name, time) => zh`坏镜像被回滚之前，${name} 的请求会失败 ${seconds(time)}`,
  losesToBadImage: (name) => zh`坏镜像会让 ${name} 的部分请求失败，直到你回滚`,
  updateContinues: () => '新任务失败后，更新仍然继续',

  downWithMachine: (name) => zh`${name} 会中断，直到它的机器恢复`,
  needlessPin: (constraint, name) => zh`约束 ${constraint} 不允许其他机器，而 ${name} 在那台机器上并没有文件`,
  notBack: (name, isPartly) => zh`${name} ${isPartly ? '有副本' : ''}无法恢复`,
  mayNotBeBack: (name, isPartly) => zh`${name} 可能${isPartly ? '有副本' : ''}无法恢复`,
  noRoom: (error) => zh`其他机器都放不下它：${error}`,
  conditionNone: () => '它的重启条件是 none',
  exitsCleanly: () =>
    '这是竞态：如果正在停止的 Docker 引擎还来得及记下容器的退出码 0，重启条件 on-failure 就不再启动新容器',
  restartWaits: (delay) => zh`它的重启策略要等 ${delay} 才替换任务`,
  restartGivesUp: (attempts) => zh`它的重启策略尝试 ${attempts} 次后就放弃`,
  awaitsHealthCheck: (interval) => `它的新任务要等 ${interval} 才做健康检查`,
  notReplaced: () => '它的任务没有及时被替换',
  losesRequests: (name, time) => zh`${name} 的请求会失败 ${seconds(time)}`,
  replacedLate: () => '它的副本被替换得太晚',
  propertyViolated: (property) => zh`属性“${property}”被违反`,
  quorumLost: () => '管理节点失去法定人数，失败的任务不会被替换',
  quorumSize: (needed, managers) =>
    managers === 1 ? '集群只有一个管理节点' : `${managers} 个管理节点中必须有 ${needed} 个在线`,
};
