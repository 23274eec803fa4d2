// Chinese translations of the remedies in fixes/remedies.ts. Explanations and the stack check both use them.

import type { RemedyDescription, RemedyName } from '../../../fixes/remedies.ts';
import { zh } from './spacing.ts';

type Translation = readonly [action: string, drawback?: string];

const startsEmpty = (service: string) => zh`${service} 会有一次以空数据启动：请在更改前备份数据，更改后恢复`;
const pinned = (machine: string) => zh`${machine} 下线时，服务会中断`;

const table: Readonly<Record<RemedyName, (detail: string) => Translation>> = {
  oneMoreReplica: () => ['增加一个副本'],
  scaleUp: () => ['扩容服务'],
  scaleDown: () => ['缩容服务'],
  global: () => ['在每台机器上运行服务', '必须先移除服务'],
  onePerNode: () => ['每个节点只运行一个副本', '每个副本都需要单独的一台机器'],
  morePerNode: () => ['允许每个节点运行更多副本', '失去一个节点时会失去更多副本'],
  spread: () => ['按标签分散副本'],
  correctPreference: () => ['更正放置偏好'],
  correctConstraints: () => ['更正约束'],
  removeConstraints: () => ['移除约束'],
  unpin: () => ['允许服务在其他机器上运行'],
  pin: (machine) => [zh`把服务固定在 ${machine} 上`, pinned(machine)],
  pinToData: (machine) => [zh`把服务固定在存有它的数据的 ${machine} 上`, pinned(machine)],
  onManagers: () => ['让服务只在管理节点上运行'],
  offManagers: () => ['让服务只在工作节点上运行'],
  moreMemory: () => ['提高内存上限'],
  reserveMemory: (service) => [zh`为 ${service} 预留它实际使用的内存`, '没有机器容得下时任务会一直等待'],
  lowerReservation: () => ['减少资源预留', '任务需要更多资源时机器会过载'],
  volume: (service) => ['把数据放在卷中', startsEmpty(service)],
  fixedHostname: (service) => ['使用固定的主机名', startsEmpty(service)],
  ingress: () => ['通过路由网格发布端口', '服务看不到客户端的地址'],
  otherPorts: () => ['发布另一个端口'],
  virtualIp: () => ['使用虚拟 IP', '集群按连接而不是按请求做负载均衡，所以各副本的负载可能不均'],
  attach: () => ['把服务连接到网络'],
  registryLogin: () => ['登录镜像仓库，并把登录凭据传给各节点的代理', '登录凭据会保存在集群中'],
  alwaysRestart: () => ['每次退出都重启，且不限次数', '有故障的或本该结束的程序也会被重新启动'],
  restartDelay: () => ['缩短重启延迟', '崩溃循环会更快'],
  healthCheck: (command) => ['添加健康检查', zh`通不过检查的容器会被终止，所以请先试运行：${command}`],
  correctTest: () => ['改正健康检查'],
  longerStartPeriod: () => ['给程序更多时间来通过健康检查', '始终不健康的容器要更晚才被替换'],
  healthInterval: () => ['更频繁地做健康检查'],
  startInterval: () => ['在启动期间更频繁地做健康检查'],
  shorterGrace: () => ['缩短停止宽限期', '更慢的请求会被切断'],
  longerGrace: () => ['延长停止宽限期', '更新和排空节点会变慢'],
  startFirst: () => ['先启动新任务，再停止旧任务', '新旧版本会同时运行'],
  stopFirst: () => ['先停止旧任务，再启动新任务', '每个副本都会短暂中断'],
  oneAtATime: () => ['每次只替换一个任务', '更新需要更长时间'],
  updateDelay: () => ['每更新一个任务就等待一段时间', '更新需要更长时间'],
  noDelay: () => ['去掉任务之间的延迟'],
  autoRollback: (time) => ['自动回滚失败的版本', zh`每次更新结束前都要等待 ${time}`],
  shorterMonitor: () => ['缩短监视期', '之后的失败会被忽略'],
  higherFailureRatio: () => ['提高允许的失败比例', '有问题的版本会破坏更多任务'],
  resume: () => ['继续更新'],
  touch: () => ['更新服务'],
};

export function translated({ name, detail = '' }: RemedyDescription): Translation {
  return table[name](detail);
}
