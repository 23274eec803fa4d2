// Chinese messages for requests, DNS and network faults.

import type { network as english } from '../en/network.ts';
import { zh } from './spacing.ts';

export const network: typeof english = {
  noOverlayNetwork: () => '（无 overlay 网络）',
  noSharedNetwork: (task, networks, service, serviceNetworks) =>
    zh`${task} 连接的是 ${networks}，${service} 连接的是 ${serviceNetworks}：两者没有共同的网络。`,
  noSuchService: (task, name) => zh`${task} 无法解析 ${name}：没有这个名称的服务。`,
  waitsForPeers: (task) =>
    zh`${task} 在等待同一服务的其他任务：DNS 只列出健康的任务，而它们都还没有开始监听。`,
  noResponseYet: (task, service) => zh`${task} 还没有得到 ${service} 的响应。`,
  waitsForDependency: (task, address) => zh`${task} 还没有开始监听：它的程序在等待 ${address}。`,
  retriesEverySecond: () => '程序每秒重试一次。',
  ruleNameResolution: () => '服务名称只能在客户端与服务共同连接的网络上解析。',
  engineBug: (what, service, hosts) =>
    zh`Docker Engine 28 的一个缺陷使 ${service} 在 ${hosts} 上保留旧的${what === 'ports' ? '端口' : '别名'}。`,
  loadBalancerStale: (host, what, service) =>
    zh`${host} 的负载均衡器还没有应用 ${service} 的新${what === 'ports' ? '端口' : '别名'}。`,
  untilAnotherTask: () => '在该服务的另一个任务启动之前，那里不会有变化。',
  untilNoTask: () => '在该服务的任务全部消失之前，那里不会有变化。',
  ruleStalePorts: () => '更改运行中服务的发布端口后，新端口可能打不开。Docker Engine 29.7.0 修复了它。',
  ruleStaleAliases: () => '节点只采用它得知的第一个任务的别名。Docker Engine 29.5.0 修复了它。',
  portClosed: (port, hosts) => zh`${hosts} 上的 ${port} 已关闭`,
  ruleGossipPort: () => '节点通过端口 7946 互相通报容器，并放弃在那里没有响应的节点。',
  ruleVxlanPort: () => '不同机器上的容器互相发送的数据，默认经由端口 4789/udp 传输。',
  largeResponsesLost: (bytes, hosts) => zh`${hosts} 之间超过 ${bytes} 字节的响应会丢失`,
  ruleMtu: () => 'overlay 网络的数据包最大 1,500 字节，除非网络另设了 com.docker.network.driver.mtu。',
  managersSeeNoFault: () => '不会有变化：管理节点使用别的端口，看不到故障。',
  requestPending: (host) => zh`${host} 收到了一个请求，还没有响应。`,
  servedLocally: (task, host) => zh`${task} 作出响应：它就在收到请求的 ${host} 上运行。`,
  servedRemotely: (task, host, entry) => zh`收到请求的是 ${entry}，响应的是 ${host} 上的 ${task}。`,
  ruleRoutingMesh: () => '路由网格在每个节点的发布端口上接收请求，并轮流转发给各个任务。',
  nextRequestElsewhere: () => '发往这台机器的下一个请求会按顺序转给下一个任务。',
  requestAccepted: (host, port) => zh`${host} 在端口 ${port} 收到请求。`,
  requestForwarded: (from, task, to) => zh`${from} 把它转给 ${to} 上的 ${task}。`,
  requestRefusedBy: (host) => zh`${host} 拒绝了它。`,
  taskResponds: (task) => zh`${task} 作出响应。`,
  responseForwarded: (host) => zh`${host} 把响应传回去。`,
  requestTimedOut: () => '超时',
  requestUnanswered: () => '没有得到响应',
  requestUnroutable: () => '找不到离开容器的路由',
  nothingHasName: () => '没有任何服务或容器叫这个名称',
  targetDoesNotRun: (name) => zh`${name} 没有运行`,
  shareNoNamedNetwork: () => '两者没有共同的自定义网络',
  requestRefused: () => '被拒绝',
  requestAborted: () => '中断，因为它的容器结束了',
  requestUnresolved: () => '域名解析失败',
  requestAnswered: (task, status) => zh`得到 ${task} 的响应，状态码 ${status}`,
  idleConnection: (address, minutes) => zh`发往 ${address} 的请求超时：它的连接已空闲 ${minutes} 分钟。`,
  ruleIdleConnection: () => '到虚拟 IP 的连接在 900 秒没有数据包后会被遗忘，而且不会通知任何一方。',
  clientReconnects: () => '客户端会为下一个请求建立新的连接。',
  requestEnded: (address, outcome, elapsed) => zh`发往 ${address} 的请求在 ${elapsed}后${outcome}。`,
  requestOutcome: (address, outcome) => zh`发往 ${address} 的请求${outcome}`,
  shareNoNetwork: () => '两个服务没有共同的网络',
  imageIsFaulty: () => '它的镜像会让请求失败',
  imageFailsRequests: (name, image, percent) =>
    zh`${name} 运行镜像 ${image}，它对 ${percent}% 的请求返回错误。`,
  ruleErrorsAreNotSeen: () => '负载均衡器把请求轮流转发给所有运行中的任务，不管它们如何响应。',
  noTaskInHostMode: (host) => zh`该端口以 host 模式发布，而 ${host} 上没有任务`,
  ruleHostMode: () => 'host 模式的端口只在运行该服务任务的节点上开放。',
  wouldSucceedNow: (outcome) => zh`${outcome}；现在发送就会成功。`,
  wouldFailAgain: (outcome) => zh`${outcome}，再次发送也会失败。`,
  networkUnused: (network) => zh`没有节点建立 ${network}：没有容器使用它。`,
  networkSetUpOn: (network, nodes, isIngress) =>
    zh`${nodes} 建立了 ${network}，${isIngress ? '供路由网格使用' : '因为那里有容器使用它'}。`,
  networkSetUpFor: (node, network, task) => zh`${node} 的 agent 建立了 ${network}，因为 ${task} 需要它。`,
  ruleNetworkOnDemand: () =>
    '只有本机的容器用到某个 overlay 网络时，节点才会建立它。ingress 网络则每个节点都有。',
};
