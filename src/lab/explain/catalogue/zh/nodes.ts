// Chinese messages for node status and heartbeats.

import type { nodes as english } from '../en/nodes.ts';
import { zh } from './spacing.ts';

export const nodes: typeof english = {
  isFrozen: () => '已冻结',
  reachesNoLeader: () => '无法访问领导者',
  frozenFor: (elapsed) => zh`已冻结 ${elapsed}`,
  cutOffFor: (elapsed) => zh`被网络隔断已有 ${elapsed}`,
  hasNoEngine: () => '没有运行 Docker 引擎',
  noEngineFor: (elapsed) => zh`已有 ${elapsed}没有运行 Docker 引擎`,
  isShutDown: () => '已关机',
  shutDownAgo: (elapsed) => zh`在 ${elapsed}前关机`,
  isRebooting: () => '正在重启',
  comingBack: (hosts, _n, left) => zh`${hosts} 将在 ${left}后自行恢复。`,
  oldEntryOf: (host) => zh`${host} 的旧条目`,
  outageMarkedDown: (node, outage, time) => zh`${node} ${outage}；集群从 ${time} 起将它列为已下线。`,
  nodeStateWithoutLeader: (node, tasks) => zh`${node} 在线并运行着 ${tasks}，但没有领导者。`,
  hasLostPower: () => '已断电',
  lostPowerAgo: (elapsed) => zh`在 ${elapsed}前断电`,
  isLocked: () => '已锁定',
  downAsManagerFails: (host) =>
    `${host} 被标记为 down，因为它没能加入管理节点：这会停止它的 swarm 节点，连同 agent。`,
  managerFails: () => '没能加入管理节点',
  leadsWithLeak: (leader) =>
    zh`${leader} 再次成为领导者，沿用了此前短暂任期的分发器：这是竞态 leaked-dispatcher。`,
  leakedTimerFires: (node) => zh`为 ${node} 设置的定时器已经泄漏，心跳不会重置它，所以它到期了。`,
  downByLeak: (node, leader) => zh`${node} 被标记为 down，原因是 ${leader} 泄漏的一个定时器。`,
  overlookedByLeak: (node, state, leader) =>
    zh`${node} 已经失联，但仍是 ${state}：${leader} 泄漏的分发器不会等待它。`,
  managerLocked: (node) => zh`${node} 已锁定：它重启过，正在等待解锁密钥。`,
  waitForUnlockKey: (nodes) => zh`${nodes} 已被自动锁定，正在等待解锁密钥。`,
  ruleAutolock: () => '开启自动锁定后，重启的管理节点要得到解锁密钥才能读取自己的 Raft 日志。',
  hasStoppedReporting: (host) => zh`${host} 已不再报告它的任务`,
  readyButSilent: (host, leader) =>
    zh`${host} 仍然就绪，但已不再报告它的任务：发给 ${leader} 的一份报告卡住了。`,
  taskUnreported: (task, hasEnded, host) =>
    zh`${task} 已经${hasEnded ? '结束' : '启动'}，但管理节点并不知道：${host} 已不再报告它的任务。`,
  managersDoNotKnow: (task, hasEnded) =>
    zh`该节点仍然就绪，而管理节点不知道 ${task} 已经${hasEnded ? '结束' : '启动'}。`,
  reportsWaitFor: (leader) => zh`发给已丢失的领导者 ${leader} 的一份报告阻塞了之后的所有报告，最长 16 分钟。`,
  silenceRemedies: (host) =>
    zh`重启 ${host} 上的 Docker 可以结束这种状态；不在管理节点上运行任务可以避免它。`,
  sendsStuckReport: (host, leader) =>
    zh`${host} 把一个任务的状态发给当时的领导者 ${leader}，但没有得到回应。`,
  holdsReports: (host) => zh`${host} 已向新的领导者注册，但它的所有报告都排在那一份之后等待。`,
  ruleSilentManager: () => '管理节点的报告没有时间限制，会一直等到通往旧领导者的连接恢复或结束。',
  avoidSilentManager: () => '要避免这种情况，请不要在管理节点上运行任务。迁移服务之前，请先复制它的数据。',
  neverTriedToJoin: (host) => zh`${host} 不在集群中：没有人在它上面运行过 docker swarm join。`,
  notJoined: (host, hasFailed) =>
    zh`${host} 不在集群中：它最近一次加入${hasFailed ? '失败了' : '还没有成功'}。`,
  clocksDisagree: (host) => zh`${host} 的时钟与签发集群根证书时所用的时钟不一致。`,
  nodeWasRemoved: (node) => zh`${node} 已不是集群的节点：它被移除了。`,
  certificateExpired: (node) => zh`${node} 无法连接集群：它的证书已过期。`,
  ruleCertificateExpiry: () => '节点需要有效的证书才能续期，所以必须在证书过期之前联系到领导者。',
  knowsNoManager: (node, known) => zh`${node} 已下线：它只知道以前的管理节点 ${known} 的地址。`,
  callsFormerManagers: (node, known, current) =>
    zh`${node} 的 agent 不断连接 ${known}，并不知道 ${current}。`,
  ruleKnownManagers: () => '工作节点只能从它连得上的管理节点那里得知各管理节点的地址。',
  outageUnnoticed: (node, outage, state) => zh`${node} ${outage}；集群仍将它列为${state}。`,
  certificateNotYetValid: (host) => zh`${host} 无法连接：按它自己的时钟，它的证书尚未生效。`,
  ruleGraceAfterElection: () => '选举之后，节点有六个心跳周期的宽限期向新的领导者注册。',
  ruleGrace: () => '节点连续三个心跳周期没有心跳，就会被标记为已下线。',
  heartbeatAccepted: (node) => zh`分发器收到 ${node} 的心跳。`,
  gracePeriodStarts: (node) => zh`分发器开始计算 ${node} 的宽限期。`,
  heartbeatPeriod: (period, from, to) => zh`分发器在 ${from}到 ${to}之间随机取了 ${period}作为心跳周期。`,
  gracePeriodEnds: (periods, period, limit) =>
    zh`分发器的宽限期结束：${periods} × ${period} = ${limit}没有心跳。`,
  nodeDownAfterSilence: (node, time, silent, limit) =>
    zh`${node} 从 ${time} 起已下线：${silent}没有心跳，上限是 ${limit}。`,
  nodeAwaited: (leader, node, state) => zh`${leader} 是新的领导者，正在等待 ${node}：它的状态为 ${state}。`,
  nodeReady: (node, silent, limit) => zh`${node} 已就绪：上次心跳在 ${silent}前，上限是 ${limit}。`,
  nodeInactive: (node, isDrained, time, tasks) =>
    zh`${node} 从 ${time} 起${isDrained ? '被排空' : '暂停'}：它不再接受新任务，现有 ${tasks} 个。`,
  ruleDrain: () => '编排器停止被排空节点上的任务，并在别处放置替代任务。',
  rulePause: () => '暂停的节点保留已有任务，不接受新任务。',
  nodeStaysEmpty: (node, running, service) =>
    zh`${node} 已就绪，但仍然空闲：全部 ${running} 个${service && ` ${service} `}任务都在别处运行。`,
  orchestratorCompares: (desired, running, services) =>
    zh`编排器比较 ${services} 的任务数：需要 ${desired} 个，运行中 ${running} 个。`,
  nothingToSchedule: () => '调度器没有任务需要调度：没有等待中的任务。',
  ruleNoRebalance: () => '不会为了均衡而移动运行中的任务。新任务会优先选择该服务任务最少的节点。',
  agentReconnects: (node, attempts) =>
    zh`${node} 的 agent 仍在运行，但会话已断开。它按随机退避重试了 ${attempts} 次，没能及时注册。`,
  outageWithoutLeader: (node, outage) => zh`${node} ${outage}；没有领导者来更新它的状态。`,
  drainedWithContainers: (node, time, n) =>
    zh`${node} 从 ${time} 起被排空：它不再接受新任务，但仍运行着 ${n} 个独立容器。`,
  drainSparesContainers: (node, containers) => zh`${node} 仍在运行 ${containers}：排空只停止服务的任务。`,
  leftAndListed: (host, isWiped) =>
    zh`${host} ${isWiped ? '已随磁盘失去成员身份' : '已离开集群'}，在运行 docker node rm 之前仍会被列出。`,
  theAddressChange: () => '地址变更',
  restoreAddress: (host, address) => zh`恢复 ${host} 原来的地址 ${address}。`,
  oldManagerEntry: (host) => zh`${host} 已重新加入，但它的旧条目仍被列为管理节点。`,
  oldEntry: (id, host, state) =>
    state ? zh`${id} 是 ${host} 的旧条目，被列为${state}。` : zh`${id} 是 ${host} 的旧条目，已不再列出。`,
  notAtAddress: (manager, recorded, actual) =>
    zh`其他节点通过 ${recorded} 连接 ${manager}，但它的地址是 ${actual}。`,
  notListeningAt: (manager, recorded, listen) =>
    zh`其他节点通过 ${recorded} 连接 ${manager}，但它监听的是 ${listen}。`,
  listensOnlyAt: (manager, listen) => zh`${manager} 上的管理节点只监听 ${listen}。`,
  cannotListen: (host, listen) =>
    zh`${host} 上的管理节点无法监听 ${listen}：这会停止它的 swarm 节点，连同 agent。`,
  managerCannotListen: (listen) => zh`无法作为管理节点监听 ${listen}`,
  swarmNodeStops: (host, error) => zh`${host} 的 swarm 节点停止：${error}。`,
  ruleListenAddress: () => '只有管理节点才会打开监听地址，所以错误的地址要到提升时才会暴露。',
  rotationWaits: (node) => zh`根证书轮换会一直等到 ${node} 续签证书，或者被移出 swarm。`,
  ruleRootRotation: () => '列表中的每个节点都拿到新根证书签发的证书后，轮换才会结束。',
  ruleRecordedAddress: () => '管理节点始终使用加入时的地址，直到它重新加入或强制新建集群。',
  leftWithoutQuorum: (host, available, members) =>
    zh`${host} 已离开且无法重新加入：${members} 个管理节点只剩 ${available} 个，达不到法定人数。`,
};
