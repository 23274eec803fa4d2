// Chinese messages for suggested fixes.

import type { advice as english } from '../en/advice.ts';
import { zh } from './spacing.ts';

export const advice: typeof english = {
  restartHosts: (hosts) => zh`重启 ${hosts}。`,
  resumeHosts: (hosts) => zh`让 ${hosts} 恢复运行。`,
  unlockHosts: (hosts) => zh`在 ${hosts} 上用 docker swarm unlock 输入解锁密钥。`,
  repairNetwork: () => '修复网络。',
  openPort: (port, hosts) => zh`在 ${hosts} 上重新开放 ${port}。`,
  forceNewCluster: () => '如果其他管理节点无法恢复，就强制新建集群',
  joinAgain: () => '重新加入集群',
  createDirectory: () => '如果服务可以在没有数据时启动，就创建目录',
  forceUpdate: () => '强制更新',
  rollBack: () => '回滚到上一个版本',
  attachNetwork: () => '把服务连接到该网络',
  workAroundBug: () => '绕过这个缺陷',
  rebalance: () => '通过滚动重启重新均衡任务',
  activateNode: () => '激活节点',
  labelNode: () => '给节点设置标签',
  removeConstraint: () => '移除约束',
  lowerReservation: () => '减少资源预留',
  publishOtherPort: () => '发布另一个端口',
  raiseMaxReplicas: () => '允许每个节点运行更多副本',
  scaleUp: () => '扩容服务',
  updateService: () => '更新服务',
  setUpdateOrder: () => '更改更新顺序',
  scaleDown: () => '缩容服务',
  lengthenMonitor: () => '把 --update-monitor 设为大于任务失败所需的时间。',
  sendKeepalives: (minutes) => zh`每 ${minutes} 分钟在连接上发送数据，例如使用 TCP keepalive。`,
  raiseMtu: (bytes, hosts) => zh`让 ${bytes} 字节的数据包能在 ${hosts} 之间通过。`,
  stopContainer: () => '停止容器',
  copySource: (path, from, to) => zh`把 ${path} 从 ${from} 复制到 ${to}，或者让服务留在 ${from} 上。`,
  provideSource: (path, host) => zh`把 ${path} 复制到 ${host}。空目录不能代替它的内容。`,
  correctConstraint: () => '更正约束',
  correctPreference: () => '更正放置偏好',
};
