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
  noPortLabel: (key) => zh`在集群中，Traefik 会跳过没有标签 ${key} 的服务`,
  labelsOfOtherVersion: (proxy, isVersion1) =>
    isVersion1
      ? zh`它的标签是为 Traefik 2 或 3 写的，而 ${proxy} 是 Traefik 1`
      : zh`它的标签是为 Traefik 1 写的，而 ${proxy} 是更新的版本`,
  sharedPool: (name) =>
    zh`另一个站点的服务也定义了后端 ${name}。Traefik 会把两者合并，所以部分请求会到达错误的服务`,
  bothPrefixes: () => 'Traefik 会跳过同时带有 traefik.docker.* 和 traefik.swarm.* 标签的服务',
  noProvider: () =>
    '只有加上 --providers.swarm（版本 2 是 --providers.docker.swarmMode，版本 1 是 --docker.swarmMode），Traefik 才读取服务的标签。latest 是版本 3，带上后两个选项就无法启动',
  noSocket: (proxy) => zh`${proxy} 读不到标签：它没有挂载 Docker 套接字，也没有指定其他端点`,
  oldApi: (proxy, api, engine) =>
    zh`${proxy} 请求 API ${api}，而 Docker Engine ${engine} 拒绝这个版本。Traefik 从 2.11.31 和 3.6.1 起才会协商版本`,
  invalidTemplate: (label) => zh`${label} 中的模板调用了不存在的函数：应写成 upstreams`,
  invalidRule: (router) =>
    zh`Traefik 无法解析路由器 ${router} 的规则：请检查匹配器的名称和括号，值要写在反引号中`,
  severalPools: (router) => zh`它的标签定义了多个服务，而路由器 ${router} 没有指定用哪一个`,
  noMiddleware: (name) => zh`Traefik 读取的标签都没有定义有效的中间件 ${name}，所以它的路由器被禁用`,
  noPool: (name) => zh`Traefik 读取的标签都没有定义服务 ${name}，所以它的路由器被禁用`,
  providerIsOff: (name, provider) =>
    zh`它的路由器引用了 ${name}，而 Traefik 没有提供者 ${provider}。标签定义的对象不需要后缀`,
  middlewareConflict: (name) => zh`两个服务对中间件 ${name} 的定义不同，所以 Traefik 丢弃了它`,
  definedNowhereElse: (name) => zh`本项目之外没有定义 ${name}`,
  downAfterUpdate: (address, name) => zh`更新 ${name} 之后，${address} 一直无法访问`,
  resolvedOnce: (proxy, name) => zh`${proxy} 只在启动时解析一次 ${name}，在重新加载之前一直使用旧任务的地址`,
  noSharedNetwork: () => '两者没有共同的网络',
  toldOtherNetwork: (networks) => zh`它被指定使用网络 ${networks}，但这不是两者共同的网络`,
  wrongNetwork: (proxy, name) => zh`${proxy} 可能为 ${name} 选错网络`,
  randomNetwork: (name, networks, named, wrong) =>
    zh`${name} 连接了 ${networks}，而${named === '' ? '代理读取的标签没有指定用哪一个' : `其中没有名为 ${named} 的网络`}。每次轮询都随机选一个，经过 ${wrong} 的请求会超时`,
  failsInUpdate: (address, time, name, stale) =>
    zh`更新 ${name} 期间，发往 ${address} 的请求会失败 ${seconds(time)}${seconds(stale) === seconds(time) ? '' : zh`，其中 ${seconds(stale)}发往已停止的任务`}`,
  staleAddresses: (proxy, interval) =>
    zh`${proxy} 把请求直接发往任务的地址，每 ${seconds(interval)}才轮询一次，所以还在使用已停止任务的地址`,
  failsWithoutFault: (address) => zh`即使没有故障，${address} 也无法访问`,
  silentPort: (entry, port) => zh`${entry} 在端口 ${port} 上没有响应`,
  brokenHop: ({ from, service, problem }) =>
    from === undefined && problem === 'no answer'
      ? `${service} 没能处理请求`
      : hops[problem](from ?? '', service),
  nothingListens: (name, port) => zh`发往 ${name} 的请求到达端口 ${port}，但没有程序监听它`,
};
