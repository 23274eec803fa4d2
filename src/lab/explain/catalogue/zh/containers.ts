// Chinese messages for standalone containers, and for containers that refuse connections.

import type { RefusalReason } from '../../../../simulation/agent/network/serve.ts';
import type { containers as english } from '../en/containers.ts';
import { zh } from './spacing.ts';

const reasons: Readonly<Record<RefusalReason, string>> = {
  loopback: '只监听 127.0.0.1',
  starting: '当时还没有开始监听',
  dependency: '当时还没有开始监听',
  port: '没有监听这个端口',
  'no-server': '没有监听任何端口',
  stopped: '当时正在停止或没有运行',
};

export const containers: typeof english = {
  containerRuns: (name, host) => zh`${name} 在 ${host} 上运行`,
  containerUnhealthy: () => '它不健康，而只有任务的容器会因此重启',
  containerWasRestarted: (times) => zh`重启策略已经把它重启了 ${times}`,
  containerPaused: (name, host) => zh`${name} 在 ${host} 上处于暂停状态。`,
  containerStarting: (name, host) => zh`${name} 正在 ${host} 上启动。`,
  containerRestarting: (name, code, policy) =>
    zh`${name} 以退出码 ${code} 退出，重启策略 ${policy} 即将再次启动它。`,
  containerNotAttached: (name) => zh`${name} 没有运行：管理节点没能及时把它接入网络。`,
  containerStartFailed: (name, host) => zh`${name} 在 ${host} 上启动失败`,
  containerNeverStarted: (name, host) => zh`${name} 已在 ${host} 上创建，还没有启动过。`,
  containerExited: (name, host, code) => zh`${name} 已在 ${host} 上以退出码 ${code} 退出。`,
  containerRemoved: (name, host, isAutomatic) =>
    zh`${name} 已从 ${host} 上删除${isAutomatic ? '：它带有 --rm，结束后即被删除' : ''}。`,
  containerOnUnavailableNode: (name, host, outage) => zh`${name} 没有运行：${host} ${outage}。`,
  startContainer: () => '启动容器',
  ruleContainerRestart: () =>
    '独立容器只由本机的 Docker 引擎按它的重启策略重启。手动停止后重启策略暂不生效，启动失败后也不会再试。',
  daemonRuns: (host, name) => zh`${host} 的 Docker 引擎运行 ${name}。`,
  daemonRestarts: (host, name) => zh`${host} 的 Docker 引擎再次启动 ${name}。`,
  daemonCannotStart: (host, name, error) => zh`${host} 的 Docker 引擎无法启动 ${name}：${error}。`,
  containerExits: (name) => zh`${name} 退出。`,
  containerConnects: (name, program, target, port) => zh`${name} 用 ${program} 连接 ${`${target}:${port}`}。`,
  notListening: (name, reason) => zh`${name} ${reasons[reason]}`,
  ruleRunningIsNotListening: () => '无论程序是否在监听，Docker 都把容器算作运行中。只有健康检查能发现区别。',
  imageListensOnLoopback: (name, image) => zh`${name} 运行镜像 ${image}，它只监听回环地址。`,
  imageListensLate: (name, image, after) => zh`${name} 运行镜像 ${image}，它要 ${after}后才开始监听。`,
  imageWaitsForDependency: (name, image) => zh`${name} 运行镜像 ${image}，它要等到依赖的服务才开始监听。`,
  refusesConnections: (service) => zh`${service} 拒绝连接`,
  notInOwnRegistry: (image) => zh`${image} 从未推送到它的镜像仓库`,
  pushOrDeclare: (image) => zh`请构建并推送它，或者先描述一个替身：${`\`lab image ${image}\``}。`,
  imageListensElsewhere: (name, image) => zh`${name} 运行镜像 ${image}，其中的服务器监听的是另一个端口。`,
  imageRunsNoServer: (name, image) => zh`${name} 运行镜像 ${image}，它的命令不打开任何端口。`,
};
