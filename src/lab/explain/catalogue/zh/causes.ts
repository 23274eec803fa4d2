// Chinese messages for the steps in a chain of causes: commands, faults, image behaviour and committed changes.

import { faultText } from '../../../observe/catalogue/zh/faults.ts';
import type { causes as english } from '../en/causes.ts';
import { zh } from './spacing.ts';

const linkSettings = {
  latency: '延迟',
  jitter: '抖动',
  loss: '丢包',
  duplicate: '重复',
  reorder: '乱序',
  mtu: 'MTU',
};

export const causes: typeof english = {
  injectedFault: (fault) => zh`${fault}，这是注入的故障。`,
  fault: (fault) => faultText(fault),
  linkSetting: (name, value) => `${linkSettings[name]} ${value}`,
  registryDown: () => '镜像仓库停止服务',
  vxlanLeftBehind: (host, device) => zh`${host} 的 Docker 引擎遗留了 VXLAN 设备 ${device}`,
  isolated: (host) => zh`${host} 被网络隔断`,
  networkSplit: (groups) => zh`网络分区：${groups.join(' | ')}`,
  clientSendsRequests: (host, isSingle, target) =>
    zh`${host} 上的客户端向 ${target} 发送${isSingle ? '一个' : ''}请求。`,
  clientCalls: (host, request) => zh`${host} 上的客户端发送了请求 ${request}。`,
  operatorTypes: (command, host) => zh`在 ${host} 上输入了命令${command}。`,
  hostAdded: (host) => zh`新增机器 ${host}，它正在启动。`,
  imagesReconfigured: (host) => zh`${host} 上镜像的行为配置被更改。`,
  swarmFolderChanged: (host) => zh`${host} 上的 /var/lib/docker/swarm 被删除或从备份恢复。`,
  daemonJsonRefused: (host, problem) => zh`${host} 的引擎因 daemon.json 无效而无法启动：${problem}。`,
  heartbeatTimeout: (node, silent) => zh`分发器为 ${node} 设置的定时器到期：${silent}没有心跳。`,
  imageOutOfMemory: (task, after, image) =>
    zh`${task} 运行镜像 ${image} ${after}后内存耗尽：内核将其终止（OOM，退出码 137）。`,
  memoryLimitReached: (task, image) =>
    zh`${task} 运行镜像 ${image}，需要的内存超过了上限：内核将其终止（OOM，退出码 137）。`,
  machineOutOfMemory: (task, image, host) =>
    zh`${task}（镜像 ${image}）被内核终止：${host} 内存耗尽（OOM，退出码 137）。`,
  imageExits: (task, image, code, after) =>
    zh`${task} 运行镜像 ${image}，它在 ${after}后以退出码 ${code} 退出。`,
  commandExits: (task, command, code) => zh`${task} 的命令以退出码 ${code} 退出：${command}`,
  healthCommandFails: (task, command, code) =>
    zh`${task} 变为不健康，因为健康检查以退出码 ${code} 退出：${command}`,
  healthCommandHangs: (task, command) => zh`${task} 变为不健康，因为健康检查超时或无法启动：${command}`,
  commandNotSimulated: (name, what) =>
    zh`swarmlab 没有执行 ${name} 的命令，因为其中有不模拟的部分（“${what}”）。容器会一直运行。`,
  healthCommandNotSimulated: (name, what) =>
    zh`swarmlab 没有执行 ${name} 的健康检查，因为其中有不模拟的部分（“${what}”）。检查按通过处理。`,
  imageLacksDependency: (task, address, image) =>
    zh`${task} 无法连接 ${address}，而镜像 ${image} 启动时需要它。`,
  imageUnhealthyWhileWaiting: (task, image, address) =>
    zh`${task} 健康检查失败：镜像 ${image} 仍在等待 ${address}。`,
  imageNeverHealthy: (task, image) => zh`${task} 运行镜像 ${image}，它永远无法通过健康检查。`,
  imageHangs: (task, image, after) => zh`${task} 运行镜像 ${image}，它在 ${after}后卡住：健康检查超时。`,
  imageHealthyLate: (task, image, after) => zh`${task} 运行镜像 ${image}，它要 ${after}后才能通过健康检查。`,
  imageNeeds: (task, address) => zh`${task} 运行的镜像要先连上 ${address} 才开始监听。`,
  taskDeleted: (component, task) => zh`${component} 删除 ${task}。`,
  nodeRemovedBy: (manager, node) => zh`管理节点 ${manager} 移除 ${node}。`,
  nodeAdmitted: (manager, node) => zh`管理节点 ${manager} 接纳 ${node} 加入集群。`,
  nodeMarked: (node, state) => zh`分发器将 ${node} 标记为 ${state}。`,
  nodeUpdated: (node) => zh`控制 API 写入对 ${node} 的更改。`,
  serviceRemoved: (service) => zh`控制 API 移除服务 ${service}。`,
  serviceCreated: (service) => zh`控制 API 创建服务 ${service}。`,
  updateStatusWritten: (state, service, message) => zh`更新器为 ${service} 写入状态 ${state}：${message}。`,
  serviceSpecWritten: (service, settings) =>
    settings === ''
      ? zh`控制 API 写入 ${service} 的新定义。`
      : zh`控制 API 写入 ${service} 的新定义，其中更改了 ${settings}。`,
  taskCreated: (task, image) => zh`编排器用镜像 ${image} 创建 ${task}。`,
  taskMayStart: (task) => zh`重启管理器让 ${task} 启动。`,
  taskStopRequested: (task, node) => zh`编排器要求 ${node} 上的 ${task} 停止。`,
  noNode: () => '未分配的节点',
  noSuitableNode: (task, error) => zh`调度器没有为 ${task} 找到节点：${error}。`,
  taskAssigned: (task, node) => zh`调度器把 ${task} 放到 ${node} 上。`,
  taskRuns: (node, task) => zh`${node} 的 agent 运行 ${task}。`,
  taskRejectedBy: (component, task, error) => zh`${component} 拒绝 ${task}：${error}。`,
  completedTaskRejected: (version) => zh`该任务已经完成，但 ${version} 之前的 Docker 也会检查已完成的任务。`,
  completedTasksReserve: (jobs, version) =>
    zh`该任务本来放得下，但 ${version} 之前的 Docker 会计入 ${jobs} 已完成任务的预留资源。`,
  meshHoldsPort: (port, service) =>
    zh`在 ${service} 最后一个通过路由网格发布端口 ${port} 的任务停止之前，每个节点上的这个端口都被它占用。`,
  startLimitHit: (host) => zh`${host} 的引擎停止，systemd 拒绝它在一分钟内第四次启动。`,
  unassignedTaskShutDown: (task) => zh`调度器关闭 ${task}：它应当停止，而且没有节点。`,
  taskReported: (node, task, state, error) =>
    zh`${node} 的 agent 报告 ${task} 的状态为${state}${error && `：${error}`}。`,
  taskOrphanedByRemoval: (task) => zh`控制 API 将 ${task} 标记为孤立，因为它的节点已被移除。`,
  pullFailed: (error) => zh`拉取镜像失败：${error}。`,
  theLeave: () => '离开集群',
  theCrash: () => '断电',
  theStop: () => '引擎停止',
  theShutdown: () => '关机',
  killedDaemonReplaced: (host) => zh`${host} 的 Docker 引擎被强制终止，接替它的引擎停止了所有容器。`,
  thePause: () => '冻结',
  theCut: () => '网络中断',
  thePartition: () => '网络分区',
  theClosing: () => '端口关闭',
  theRestart: () => '重启',
  theResume: () => '恢复运行',
  theRepair: () => '网络恢复',
  theOpening: () => '端口开放',
  externalClientSends: (isSingle, target) =>
    zh`集群外的客户端向 ${target} 发送${isSingle ? '一个' : ''}请求。`,
  nodeAdmittedAgain: (manager, node) => zh`管理节点 ${manager} 把 ${node} 作为新节点接纳，旧的记录仍然保留。`,
  settingChanged: (flag, service, before, after) =>
    zh`控制 API 把 ${service} 的 ${flag} 从 ${before} 改为 ${after}。`,
  theNewCluster: () => '强制新建集群',
  originUnknown: () => 'swarmlab 没有找到导致下一个事件的命令或故障：起因未知。',
  startsBesideOldTask: (task) => zh`重启管理器等满 60 秒的上限后让 ${task} 启动，尽管旧任务还没有停止。`,
  stoppedTooSlowly: () => '旧任务超过 60 秒仍未停止，所以新任务与它同时运行',
  ruleOldTaskTimeout: () => '即使使用 stop-first，新任务也最多等待旧任务 60 秒。',
  rollbackRequested: (service) => zh`控制 API 恢复 ${service} 的上一个定义：这是手动回滚。`,
  usesGracePeriod: (grace) => zh`它的容器已收到停止信号，可以一直运行到 ${grace} 的宽限期结束。`,
  quorumIsLost: (votes) => zh`法定人数已经丢失，因为 ${votes}。`,
  noMachineWithQuorum: (service, outages) =>
    zh`即使达到法定人数，只要 ${outages}，${service} 就没有机器可以运行。`,
  needsInTurn: (service, needed) => zh`${service} 依赖 ${needed.join('，后者又依赖 ')}。`,
  machinesReboot: (machines, _n, isOver) => zh`${machines} ${isOver ? '当时' : ''}正在重启`,
  exitsAtSignal: (task, grace) => zh`${task} 收到停止信号后退出，没有用完 ${grace} 的宽限期。`,
  outlivesGrace: (task, grace) => zh`${task} 收到停止信号 ${grace} 后仍在运行，宽限期结束，被强制终止。`,
  beginsToHang: (task, image) => zh`${task} 运行的镜像 ${image} 不再响应。`,
  killsContainer: (host, task) => zh`${host} 强制终止 ${task} 的容器`,
  stopsEngine: (host) => zh`${host} 停止它的引擎`,
};
