// Chinese messages for findings about proxies and addresses.

import { network } from '../../../../lab/explain/catalogue/zh/network.ts';
import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { proxies as english } from '../en/proxies.ts';
import { seconds } from './seconds.ts';

const hops = {
  'no answer': network.hopUnanswered,
  'too few members': network.hopTooFew,
  'stale address': network.hopStale,
  'other network': network.hopOtherNetwork,
  'no route': network.hopNoRoute,
  'no manager': network.hopNoManager,
};

export const proxies: typeof english = {
  noRoute: (proxy, name) => zh`${proxy} 没有通往 ${name} 的路由`,
  labelsSeenLocally: () => '标签写在容器上，而代理只能看到本机的容器',
  labelsOnContainers: () => '标签写在容器上，而在集群中，代理读取的是 deploy 下的标签',
  unknownLabel: (label) => zh`Traefik 会跳过带有未知标签的服务：${label}`,
  notEnabled: (label) => zh`exposedByDefault 已关闭，所以 Traefik 会跳过没有标签 ${label} 的服务`,
  proxyConstraint: (label) => zh`Traefik 的 constraints 会跳过没有标签 ${label} 的服务`,
  noEntryPoint: (key) => zh`Traefik 没有 ${key} 所写的入口点`,
  listInRule: (key) => zh`Traefik 3 拒绝 ${key}：它在一个匹配器中写了多个主机或路径`,
  noPortLabel: () =>
    '在集群中，Traefik 会跳过没有标签 traefik.http.services.NAME.loadbalancer.server.port 的服务',
  bothPrefixes: () => 'Traefik 会跳过同时带有 traefik.docker.* 和 traefik.swarm.* 标签的服务',
  noProvider: () =>
    '只有加上 --providers.swarm（版本 2 是 --providers.docker.swarmMode），Traefik 才读取服务的标签',
  noSharedNetwork: () => '两者没有共同的网络',
  toldOtherNetwork: (networks) => zh`它被指定使用网络 ${networks}，但这不是两者共同的网络`,
  wrongNetwork: (proxy, name) => zh`${proxy} 可能为 ${name} 选错网络`,
  randomNetwork: (name, networks, named, wrong) =>
    zh`${name} 连接了 ${networks}，而${named === '' ? '代理读取的标签没有指定用哪一个' : `其中没有名为 ${named} 的网络`}。每次轮询都随机选一个，经过 ${wrong} 的请求会超时`,
  failsInUpdate: (address, time, name) =>
    zh`更新 ${name} 期间，发往 ${address} 的请求会失败 ${seconds(time)}`,
  staleAddresses: (proxy, interval) =>
    zh`${proxy} 把请求直接发往任务的地址，每 ${seconds(interval)}才轮询一次，所以还在使用已停止任务的地址`,
  failsWithoutFault: (address) => zh`即使没有故障，${address} 也无法访问`,
  silentPort: (entry, port) => zh`${entry} 在端口 ${port} 上没有响应`,
  brokenHop: ({ from, service, problem }) =>
    from === undefined && problem === 'no answer'
      ? `${service} 没能处理请求`
      : hops[problem](from ?? '', service),
};
