// Chinese messages for suggested fixes.

import type { advice as english } from '../en/advice.ts';
import { translated } from './remedies.ts';
import { zh } from './spacing.ts';

export const advice: typeof english = {
  remedy: (remedy) => translated(remedy)[0],
  drawback: (remedy) => zh`代价是：${translated(remedy)[1] ?? ''}。`,
  restartHosts: (hosts) => zh`重启 ${hosts}。`,
  waitForBoot: (hosts, time) => zh`等待 ${hosts} 启动，还需要 ${time}。`,
  ifGoneForGood: (host, isManager) =>
    zh`如果 ${host} 不会再恢复，就移除它${isManager ? '，因为它仍被计入法定人数' : ''}。`,
  renameFile: (kind, name, next) =>
    zh`${kind === 'secret' ? '密钥' : '配置'}的内容不能修改：请在 stack 文件中给 ${name} 换一个名称（name: ${next}），然后重新部署。`,
  otherValuesExist: (labels) => zh`如果你指的是已有的值（${labels}），请改为更正约束。`,
  restartEngine: (host) => zh`重启 ${host} 上的 Docker`,
  resumeHosts: (hosts) => zh`让 ${hosts} 恢复运行。`,
  unlockHost: (host) => zh`在 ${host} 上输入解锁密钥`,
  unlockWaits: () => '这条命令会一直等到形成法定人数，所以请在另一个终端继续。',
  repairNetwork: () => '修复网络。',
  restoreRegistry: () => '恢复镜像仓库。',
  openPort: (port, hosts) => zh`在 ${hosts} 上重新开放 ${port}。`,
  allowEsp: (hosts) => zh`在 ${hosts} 上允许 ESP 协议。`,
  forceNewCluster: () => '如果其他管理节点无法恢复，就强制新建集群',
  joinAgain: () => '重新加入集群',
  createDirectory: () => '如果服务可以在没有数据时启动，就创建目录',
  forceUpdate: () => '强制更新',
  restoreImage: () => '换回上一个镜像',
  pushImage: () => '推送镜像',
  pushElsewhere: () => '用所有节点都能访问的镜像仓库给镜像打标签，推送它，然后使用这个名称。',
  rollBack: () => '回滚到上一个版本',
  restoreSettings: () => '恢复更早的设置',
  forceStuckUpdate: () => '强制更新，这会结束等待并重启所有任务',
  removalRollsBack: (host) => zh`如果改为把 ${host} 移出集群，这次更新会被回滚。`,
  returnToData: (service, home, host) =>
    zh`把 ${service} 固定到存有原数据的 ${home} 上。此后写入的数据会留在 ${host} 上`,
  unpause: () => '取消暂停容器',
  addMachine: () => '添加一个工作节点',
  addMachineWith: (labels) => zh`添加一个符合 ${labels} 的工作节点`,
  labelMustBeTrue: (host) => zh`如果 ${host} 并不符合这个标签，请给另一台机器设置标签，或添加一台机器。`,
  labelMustBeTrueAtData: (host, service) =>
    zh`如果 ${host} 并不符合这个标签，请修改约束：在另一台机器上，${service} 会缺少它的数据。`,
  workAroundBug: () => '绕过这个缺陷',
  rebalance: () => '通过滚动重启重新均衡任务',
  activateNode: () => '激活节点',
  labelNode: () => '给节点设置标签',
  requireCommonLabel: () => '若要允许其中任意一个值，就改为要求这些节点共有的一个标签',
  sendKeepalives: (minutes) => zh`每 ${minutes} 分钟在连接上发送数据，例如使用 TCP keepalive。`,
  raiseMtu: (bytes, hosts) => zh`让 ${bytes} 字节的数据包能在 ${hosts} 之间通过。`,
  stopContainer: () => '停止容器',
  copySource: (path, from, to) => zh`把 ${path} 从 ${from} 复制到 ${to}，或者让服务留在 ${from} 上。`,
  provideSource: (path, host) => zh`把 ${path} 复制到 ${host}。空目录不能代替它的内容。`,
  changeStackFile: (file, keys) => zh`下次部署会撤销这个更改。请在 ${file || 'stack 文件'} 中设置 ${keys}。`,
  newClusterLoses: (others, host) =>
    zh`这会把 ${others || '其他成员'} 逐出 Raft，并丢失 ${host} 尚未收到的更改。`,
  undoFault: (fault) => zh`撤销这个故障：${fault}。`,
  removeNode: () => '移除节点',
  demoteNode: () => '把节点降级',
  leaveSwarm: () => '让机器离开集群，这会停止它的任务',
  revertStackFile: (file) => zh`如果不修正 ${file || 'stack 文件'}，下次部署会再次发布失败的版本。`,
  restoreOlderImage: () => '换回更早的镜像',
  labelAndActivateNode: () => '给节点设置标签并激活它',
  evenThen: (remainder) => zh`即使这样，${remainder}。`,
  problemRemains: () => '问题仍然存在',
  tasksKeepFailing: (service) => zh`${service} 的任务仍会失败`,
  lacksTaskOn: (service, hosts) => zh`${service} 在 ${hosts} 上没有任务`,
  updateUnfinished: (service) => zh`${service} 的更新仍未完成`,
  requestsStillFail: () => '部分请求仍会失败',
  stopsTasks: (service, lost, all) => zh`这会停止 ${service} 的 ${all} 个任务中的 ${lost} 个`,
  leavesData: (service, to, source, from) =>
    zh`${service} 随后会在 ${to} 上启动，而它的数据留在 ${from} 的 ${source} 中`,
  risksData: (service, to, source, from) =>
    zh`一旦失去 ${from}，${service} 就会在 ${to} 上启动，而那里没有它在 ${source} 中的数据`,
  mayLeaveData: (service, to, source, from) =>
    zh`${service} 可能会在 ${to} 上启动，但它在 ${source} 中的数据在 ${from} 上`,
  addsDatabase: (service) => zh`${service} 每多一个副本，就多一个互不相干的数据库`,
  splitsData: (service, source, isShared) =>
    isShared
      ? zh`${service} 的另一个任务也会写入 ${source}`
      : zh`${service} 的另一个任务启动时没有 ${source} 中的数据`,
  losesAnonymousVolume: (service, path) => zh`${service} 随后会丢失 ${path} 处匿名卷中的数据`,
  dependsOnRace: (race, flaw) => zh`如果竞态 ${race} 出现有害结果，${flaw}。`,
  testedBriefly: (span) => zh`这个集群过于繁忙，所以该修复只测试了 ${span}。`,
  oldTaskStillRuns: (service, host) => zh`${service} 的一个旧任务仍在管理节点无法连接的 ${host} 上运行`,
  remediesDoHarm: (harm) => zh`找到的每个办法都有危害：${harm}。`,
  hasSurplusTasks: (service) => zh`${service} 会有多余或过时的任务`,
  addHealthCheck: () => '添加健康检查，让下一次更新等到程序开始监听',
  addOwnHealthCheck: (port) => zh`添加检测端口 ${port} 的健康检查，让下一次更新等到程序开始监听。`,
};
