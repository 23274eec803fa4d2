// The Chinese labels in the pictures of networks.

import type { PathFailure } from '../../view-model/network/network-view.ts';
import type { Labels } from '../en/network.ts';

const outcomes = {
  refused: '连接被拒绝',
  closed: '连接被关闭',
  timeout: '超时',
  unresolved: '名字无法解析',
  unreachable: '没有路由',
};

export const networkLabels: Labels = {
  machine: '机器',
  machinesNetwork: '机器网络',
  overlayNetwork: 'overlay 网络',
  virtualIp: '虚拟 IP',
  notSetUp: (network) => `没有 ${network}`,
  packet: '数据包',
  outerPacket: '外层包（VXLAN）',
  innerPacket: '内层包',
  wraps: '封装数据包',
  unwraps: '解开封装',
  port: (port) => `端口 ${port}`,
  on: (name, host) => `${name}，在 ${host} 上`,
  outcome: (outcome) => {
    if (outcome === undefined) return '尚无应答';
    return typeof outcome === 'number' ? `HTTP ${outcome}` : outcomes[outcome];
  },
  step: (step) => {
    switch (step.kind) {
      case 'dns':
        return `DNS：${step.name} 是 ${step.address}`;
      case 'virtual-ip':
        return `${step.from.host} 接下发往虚拟 IP ${step.address} 的包`;
      case 'mesh':
        return '路由网格';
      case 'choice':
        return `${step.tasks > 1 ? `在 ${step.tasks} 个任务中` : ''}选中 ${step.task.name}`;
      case 'resend':
        return '重传';
      case 'failure':
        return failureText(step.failure);
      default:
        return undefined;
    }
  },
};

function failureText(failure: PathFailure): string {
  switch (failure.why) {
    case 'unresolved':
      return `DNS 查不到 ${failure.name}`;
    case 'no shared network':
      return `DNS 查不到 ${failure.name}：没有共同的网络`;
    case 'closed port':
      return `被丢弃：${failure.port} 已关闭`;
    case 'off':
      return '丢失：机器已关机';
    case 'frozen':
      return '丢失：机器已冻结';
    case 'no overlay':
      return '无法解开封装';
    case 'cut':
      return '丢失：链路已断开';
    case 'too large':
      return '超过链路允许的大小';
    case 'dropped':
      return '在链路上丢失';
    case 'no task':
      return '没有任务可以转发';
    case 'unknown connection':
      return '未知的连接';
    case 'subnet overlap':
      return '子网重叠';
    case 'no machine':
      return `丢失：没有机器使用 ${failure.address}`;
    case 'other network':
      return `没有到 ${failure.address} 的路由`;
    case 'unknown address':
    case 'stale address':
    case 'no container':
      return `没有容器使用 ${failure.address}`;
    case 'not listening':
      return `端口 ${failure.port} 无人监听`;
    case 'no route':
    case 'no manager':
      return '没有后端';
  }
}
