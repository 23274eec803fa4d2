// Chinese texts of the network view.

import { b, type Name, type Sentence, say } from '../../../../../lab/base/sentence.ts';
import type {
  PathFailure,
  ReplyStatus,
  TraceStep,
} from '../../../../../lab/observe/view-model/network/network-view.ts';
import { type network as english, nameOf } from '../en/network.ts';

export const network: typeof english = {
  view: '网络视图',
  open: '显示网络视图',
  close: '关闭网络视图',
  map: '机器与 overlay 网络',
  noOverlay: '不在任何 overlay 网络中',
  showAll: '显示全部',
  closed: (port) => `${port} 已关闭`,
  nodeAddress: '节点',
  nodeAddressMore: '节点自己在这个网络中的地址。节点用它来转发连接。',
  gone: '已不存在',
  stillRuns: '仍在运行',
  request: '要跟踪的请求',
  noRequest: '发送一个请求，就可以在这里逐步跟踪它。',
  send: '发送请求',
  fromOutside: (target) => `从外部访问 ${target}`,
  fromTask: (task, service) => `从 ${task} 访问 ${service}`,
  outcomes: '各请求的结果',
  replay: '重放',
  steps: '请求的各个环节',
  previous: '请求的上一环节',
  next: '请求的下一环节',
  stepOf: (step, all) => `${step}/${all}`,
  stepNames: {
    connect: '名字',
    dns: 'DNS',
    packet: '发往端口',
    'virtual-ip': '虚拟 IP',
    mesh: '路由网格',
    choice: '选中的任务',
    tunnel: 'VXLAN',
    accept: '送达',
    reply: '应答',
    resend: '重传',
    failure: '止步于此',
    timeout: '超时',
  },
  step: stepSentence,
};

function stepSentence(step: TraceStep): Sentence {
  const [from, to] = [nameOf(step.from), nameOf(step.to)];
  const [here, there] = [b(step.from.host), b(step.to.host)];
  switch (step.kind) {
    case 'connect': {
      const target = b(`${step.name}:${step.port}`);
      if (step.role === 'proxy') return say`${from} 另建一个连接，把请求转给 ${target}。`;
      return step.role === 'service'
        ? say`${from} 要先访问 ${target} 才能应答。`
        : say`${from} 要连接 ${target}。`;
    }
    case 'dns':
      return say`${here} 上的 Docker DNS 服务器把 ${b(step.name)} 解析为 ${b(step.address)}，这是${step.isVirtual ? '服务的虚拟 IP' : '一个容器的地址'}。`;
    case 'packet':
      return step.from.host === step.to.host
        ? say`数据包发往本机的 ${step.port} 端口。`
        : say`一个普通的数据包从 ${here} 发往 ${there} 的 ${step.port} 端口。`;
    case 'virtual-ip':
      return say`${b(step.address)} 不属于任何容器。${here} 的内核接下数据包，在 ${b(step.service)} 的任务之间做负载均衡。`;
    case 'mesh':
      return say`和每个节点一样，${here} 替 ${b(step.service)} 监听 ${step.port} 端口，并在它的任务之间做负载均衡。`;
    case 'choice': {
      const { task, tasks, isStale } = step;
      const among = tasks > 1 ? `在 ${tasks} 个任务中轮流选择，这次` : '';
      const stale = isStale ? '这个任务已经不在运行，但本节点还不知道：这是一个过期端点。' : '';
      return say`${here} ${among}选中 ${b(task.host)} 上的 ${b(task.name)}（${task.address ?? ''}）。${stale}`;
    }
    case 'tunnel':
      return step.isReply
        ? say`${here} 用同样的方式封装应答，发给 ${there}。`
        : say`${here} 把数据包封装进 VXLAN 包，发给 ${there}。${step.from.kind === 'balancer' ? '内层的源地址已换成节点自己的地址。' : ''}`;
    case 'accept':
      return step.isUnwrapped
        ? say`${there} 解开封装，${to} 接受连接。`
        : say`${to} 就在本机，不需要隧道。它接受了连接。`;
    case 'reply':
      return say`应答发回 ${to}：${replyText(step.status)}。`;
    case 'resend':
      return say`${from} 没有收到应答，TCP 重传数据包。`;
    case 'failure':
      return failureSentence(step.failure, to, here, there);
    case 'timeout':
      return say`${from} 没有及时收到应答，于是放弃。`;
  }
}

function replyText(status: ReplyStatus): string {
  if (typeof status === 'number') return `HTTP 状态码 ${status}`;
  return status === 'refused' ? '连接被拒绝' : '连接被关闭，没有响应';
}

/** @param at where the request dies, on the host `there` */
function failureSentence(failure: PathFailure, at: Name, here: Name, there: Name): Sentence {
  const networks = (names: readonly string[]) =>
    names.length === 0 ? '不在任何带 DNS 的网络中' : `在 ${names.join('、')} 中`;
  switch (failure.why) {
    case 'unresolved':
      return say`${at} 无法解析名字 ${b(failure.name)}，所以没有发出任何数据包。`;
    case 'no shared network':
      return say`${b(failure.name)} 无法解析，所以没有发出任何数据包。它${networks(failure.theirs)}，而 ${at} ${networks(failure.own)}：两者没有共同的网络。`;
    case 'closed port':
      return say`${there} 的防火墙丢弃了数据包：端口 ${b(failure.port)} 已关闭。发送方不会得到通知。`;
    case 'off':
      return say`${there} 已断电，数据包丢失。发送方不会得到通知。`;
    case 'frozen':
      return say`${there} 已冻结，不处理这个数据包。`;
    case 'no overlay':
      return say`${there} 上的 Docker 已停止或不在集群中，无法解开封装。`;
    case 'cut':
      return say`从 ${here} 到 ${there} 的链路已断开，数据包丢失。`;
    case 'too large':
      return say`加上 VXLAN 头之后，数据包超过了从 ${here} 到 ${there} 的链路所允许的大小。`;
    case 'dropped':
      return say`数据包在 ${here} 和 ${there} 之间丢失。`;
    case 'no task':
      return say`据 ${there} 所知，这个服务没有任何任务接受新连接。`;
    case 'unknown connection':
      return say`${there} 已经没有这个连接的记录，或者对应的任务已不存在，于是丢弃数据包。`;
    case 'subnet overlap':
      return say`客户端的地址落在 ${there} 上某个 overlay 网络的子网内，应答无法送回。`;
    case 'unknown address':
      return say`${there} 不知道哪个容器的地址是 ${b(failure.address)}，数据包无处可去。`;
    case 'other network':
      return say`${b(failure.address)} 不在 ${at} 的任何网络中，数据包无处可去。`;
    case 'no machine':
      return say`${b(failure.address)} 不在 ${at} 的任何网络中，所以数据包被送上机器网络，但没有哪台机器使用这个地址。`;
    case 'stale address':
      return say`${b(failure.address)} 曾是 ${b(failure.service)} 的一个任务，${at} 还在使用这个地址：这是一个过期端点。数据包无处可去。`;
    case 'no container':
      return say`${there} 上已经没有地址为 ${b(failure.address)} 的容器：这是一个过期端点。`;
    case 'not listening':
      return say`${at} 没有监听 ${failure.port} 端口。`;
    case 'no route':
      return say`${at} 没有可以处理这个请求的后端。`;
    case 'no manager':
      return say`${at} 无法从管理节点读取服务，所以没有可以处理这个请求的后端。`;
  }
}
