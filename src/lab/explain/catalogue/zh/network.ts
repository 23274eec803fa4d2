// Chinese messages for requests, DNS and network faults.

import { networkLabels } from '../../../observe/catalogue/zh/network.ts';
import { pathRows } from '../../../observe/view-model/network/text-picture.ts';
import type { network as english } from '../en/network.ts';
import { zh } from './spacing.ts';

export const network: typeof english = {
  pathPicture: (trace) => pathRows(trace, true, networkLabels).join('\n'),
  notOnNetwork: (client, name) => zh`${client} 不在网络 ${name} 中`,
  ruleOverlayAddress: () =>
    '机器网络不认识 overlay 网络中的地址，只有同一个 overlay 网络中的容器才能访问它们。',
  noOverlayNetwork: () => '（无 overlay 网络）',
  noSharedNetwork: (task, networks, service, serviceNetworks) =>
    zh`${task} 连接的是 ${networks}，${service} 连接的是 ${serviceNetworks}：两者没有共同的网络。`,
  waitsForPeers: (task) =>
    zh`${task} 在等待同一服务的其他任务：DNS 只列出健康的任务，而它们都还没有开始监听。`,
  waitsForDependency: (task, address) => zh`${task} 还没有开始监听：它的程序在等待 ${address}。`,
  ruleNameResolution: () => '服务名称只能在客户端与服务共同连接的网络上解析。',
  engineBug: (what, service, hosts) =>
    zh`Docker Engine 28 的一个缺陷使 ${service} 在 ${hosts} 上保留旧的${what === 'ports' ? '端口' : '别名'}。`,
  loadBalancerStale: (host, what, service) =>
    zh`${host} 的负载均衡器还没有应用 ${service} 的新${what === 'ports' ? '端口' : '别名'}。`,
  waitsForBulkSync: (task, node, overlay, peer) =>
    zh`${task} 仍在准备：${node} 正在加入 ${overlay}，等待 ${peer} 的回复，最多 30s。`,
  ruleUnheardName: () => '重启后的引擎在 gossip 中使用新名称。还不知道这个名称的节点不会回复。',
  ruleSyncCollision: () => '同时加入多个 overlay 网络的节点可能漏掉回复。Docker Engine 29.6.0 修复了它。',
  ruleStalePorts: () => '更改运行中服务的发布端口后，新端口可能打不开。Docker Engine 29.7.0 修复了它。',
  ruleStaleAliases: () => '节点只采用它得知的第一个任务的别名。Docker Engine 29.5.0 修复了它。',
  portClosed: (port, hosts) => zh`${hosts} 上的 ${port} 已关闭`,
  portWasClosed: (port, hosts) => zh`当时 ${hosts} 上的 ${port} 已关闭`,
  espDropped: (hosts) => zh`${hosts} 上的防火墙丢弃加密流量（ESP）`,
  espWasDropped: (hosts) => zh`当时 ${hosts} 上的防火墙丢弃了加密流量（ESP）`,
  ruleEsp: () => '加密的 overlay 网络把 VXLAN 数据包放在 IP 协议 ESP 中发送。',
  ruleGossipPort: () => '节点通过端口 7946 互相通报容器，并放弃在那里没有响应的节点。',
  ruleVxlanPort: () => '不同机器上的容器互相发送的数据，默认经由端口 4789/udp 传输。',
  largeResponsesLost: (bytes, hosts) => zh`${hosts} 之间超过 ${bytes} 字节的响应会丢失`,
  largeResponsesWereLost: (bytes, hosts) => zh`当时 ${hosts} 之间超过 ${bytes} 字节的响应会丢失`,
  ruleMtu: () => 'overlay 网络的数据包最大 1,500 字节，除非网络另设了 com.docker.network.driver.mtu。',
  servedLocally: (task, host) => zh`${task} 作出响应：它就在收到请求的 ${host} 上运行。`,
  servedRemotely: (task, host, entry) => zh`收到请求的是 ${entry}，响应的是 ${host} 上的 ${task}。`,
  ruleRoutingMesh: () => '路由网格在每个节点的发布端口上接收请求，并轮流转发给各个任务。',
  requestReceived: (host, port) => zh`${host} 在端口 ${port} 收到请求。`,
  requestForwarded: (from, task, to) => zh`${from} 把它封装进 VXLAN 包，转给 ${to} 上的 ${task}。`,
  taskResponds: (task) => zh`${task} 作出响应。`,
  responseForwarded: (host) => zh`${host} 把响应传回去。`,
  requestTimedOut: () => '超时',
  requestUnanswered: () => '没有得到响应',
  requestUnroutable: () => '找不到离开容器的路由',
  nothingHasName: () => '没有任何服务或容器叫这个名称',
  targetDoesNotRun: (name) => zh`${name} 没有运行`,
  shareNoNamedNetwork: () => '两者没有共同的自定义网络',
  hostsEntry: (name, address) => `/etc/hosts 把 ${name} 解析为 ${address}`,
  requestRefused: () => '被拒绝',
  requestAborted: () => '中断，因为它的容器结束了',
  requestUnresolved: () => '域名解析失败',
  requestAnswered: (task, status) => zh`得到 ${task} 的响应，状态码 ${status}`,
  idleConnection: (address, minutes) => zh`发往 ${address} 的请求超时：它的连接已空闲 ${minutes} 分钟。`,
  ruleIdleConnection: () => '到虚拟 IP 的连接在 900 秒没有数据包后会被遗忘，而且不会通知任何一方。',
  requestEnded: (address, outcome, elapsed) => zh`发往 ${address} 的请求在 ${elapsed}后${outcome}。`,
  requestOutcome: (address, outcome) => zh`发往 ${address} 的请求${outcome}`,
  shareNoNetwork: () => '两个服务没有共同的网络',
  imageIsFaulty: () => '它的镜像会让请求失败',
  imageFailsRequests: (name, image, percent) =>
    zh`${name} 运行镜像 ${image}，它对 ${percent}% 的请求返回错误。`,
  hopUnanswered: (from, service) => zh`${from} 没有从 ${service} 得到正常的响应`,
  hopTooFew: (from, service) => zh`${from} 能访问到的 ${service} 及其同组成员太少`,
  hopStale: (from, service) => zh`${from} 仍在使用 ${service} 一个已消失任务的地址`,
  hopOtherNetwork: (from, service) => zh`${from} 不在它为 ${service} 选择的网络上`,
  hopNoRoute: (_from, service) => zh`${service} 上一次轮询没有为它找到后端`,
  hopNoManager: (_from, service) => zh`${service} 无法从管理节点读取服务`,
  proxyOnWorker: () => '它运行在工作节点上，而只有管理节点的引擎才能列出服务。',
  ruleProxyPolls: () => '代理把请求发往它上一次轮询管理节点时得到的任务地址。',
  ruleErrorsAreNotSeen: () => '负载均衡器把请求轮流转发给所有运行中的任务，不管它们如何响应。',
  noTaskInHostMode: (host) => zh`该端口以 host 模式发布，而 ${host} 上没有任务`,
  ruleHostMode: () => 'host 模式的端口只在运行该服务任务的节点上开放。',
  wouldSucceedNow: (outcome) => zh`${outcome}；现在发送就会成功。`,
  wouldFailAgain: (outcome) => zh`${outcome}，再次发送也会失败。`,
  succeedsNow: () => '此后情况已经改变，现在发送请求就会成功。',
  failsForOtherReason: () => '此后情况已经改变，但现在发送请求仍会失败。',
  networkUnused: (network) => zh`没有节点建立 ${network}：没有容器使用它。`,
  networkSetUpOn: (network, nodes, isIngress) =>
    zh`${nodes} 建立了 ${network}，${isIngress ? '供路由网格使用' : '因为那里有容器使用它'}。`,
  networkSetUpFor: (node, network, task) => zh`${node} 的 agent 建立了 ${network}，因为 ${task} 需要它。`,
  ruleNetworkOnDemand: () =>
    '只有本机的容器用到某个 overlay 网络时，节点才会建立它。ingress 网络则每个节点都有。',
  causedBy: (outcome, isFault, what, isOver) =>
    zh`${outcome}，起因是${isFault ? '一次故障' : '一条命令'}（${what}）${isOver ? '；现在发送就会成功' : ''}。`,
  succeedsWithout: (times) => zh`去掉 ${times} 的操作后重放，请求会成功。`,
  causedBySeveral: (outcome, causes, isOver) =>
    zh`${outcome}，起因是 ${causes}${isOver ? '；现在发送就会成功' : ''}。`,
  alsoWithout: (times) => zh`改为去掉 ${times} 的操作，请求也会成功。`,
  replayLimit: (untried, all) =>
    zh`重放已达到上限：请求之前的 ${all} 个故障和命令中，有 ${untried} 个没有尝试。`,
  ruleLeftoverVxlan: () =>
    '遗留的 VXLAN 设备会使它的 overlay 网络无法使用，直到执行 ip link del 或重启机器；重启引擎没有用。',
  requestCutOff: (reason) => zh`请求中断：${reason}。`,
  daemonSignals: (host, name) => zh`${host} 的 Docker 引擎向 ${name} 发送停止信号。`,
  killedAfterGrace: (name, grace) => zh`${name} 在 ${grace}的宽限期过后被终止`,
  exitsAfterSignal: (name, time) => zh`${name} 在宽限期开始 ${time}后退出，还没有作出响应`,
  ruleGracePeriod: () => '容器先收到 SIGTERM，停止宽限期过后收到 SIGKILL。Docker 不会等待未完成的请求。',
  nameResolves: (name, network, services) => zh`DNS 在网络 ${network} 上把 ${name} 解析为 ${services}。`,
  nameResolvesTo: (name, address) => zh`DNS 把 ${name} 解析为 ${address}。`,
  nameShared: (services, name, network) => zh`${services} 在 ${network} 上共用名称 ${name}`,
  respondsOn: (task, host) => zh`${host} 上的 ${task} 作出响应`,
  ruleSharedName: () => '同一网络上多个服务共用的名称会解析到所有这些服务，顺序不定。',
  ruleDiscovery: () => '在网络内部，Docker 的 DNS 服务器解析服务和容器的名称，不需要发布端口。',
  publishesPort: (service, port, target, isHostMode) =>
    zh`${service} ${isHostMode ? '只在它的任务所在的机器上' : '在每个节点上'}把端口 ${target} 发布为 ${port}`,
  notPublished: (port, wasOnce) => zh`${wasOnce ? '已经' : ''}没有服务发布 ${port}`,
  publishesOthers: (port, service, ports) => zh`没有服务发布 ${port}，${service} 只发布了 ${ports}`,
};
