// Chinese messages for addresses and ports.

import type { allocator as english } from '../en/allocator.ts';
import { zh } from './spacing.ts';

export const allocator: typeof english = {
  notAllocatedYet: (task) => zh`${task} 刚创建：分配器还没有处理它。`,
  ruleAllocator: () => '每个任务都要经过分配器，无论有没有网络。',
  allocationBlocked: (task, shortage) => zh`${task} 仍是新建状态：分配器 ${shortage}。`,
  ruleAllocatorRetry: () => '有资源被释放时，或五分钟后，分配器会重试。',
  noIngress: (service) => zh`没有可供 ${service} 使用的 ingress 网络`,
  needsIngress: (service) => zh`分配器需要为 ${service} 的端口准备 ingress 网络，但还没有分配。`,
  noAddress: (networks) => zh`在 ${networks}上没有可分配给它的地址`,
  needsAddress: (task, networks) => zh`分配器需要在 ${networks} 上为 ${task} 分配地址，但已没有可用地址。`,
  portTaken: (port, service, holder) => zh`无法为 ${service} 分配端口 ${port}，因为 ${holder} 占用了它`,
  needsPorts: (ports, service, holder, port) =>
    zh`分配器需要为 ${service} 分配 ${ports}，但 ${port} 已被 ${holder} 占用。`,
  noDynamicPort: (service) => zh`已没有可自动分配给 ${service} 的端口`,
  needsDynamicPort: (first, last, service) =>
    zh`分配器需要为 ${service} 分配 ${first} 到 ${last} 之间的端口，但已全部占用。`,
  noVirtualIp: (service) => zh`没有可供 ${service} 使用的虚拟 IP`,
  needsVirtualIp: (service, networks) =>
    zh`分配器需要在 ${networks} 上为 ${service} 分配虚拟 IP，但已没有可用地址。`,
  subnetOverlaps: (other) => zh`子网与 ${other} 重叠`,
  waitsForAttachment: (task, node, network) => zh`${task} 正在准备：${node} 在等待网络 ${network} 上的地址`,
  networkFull: (network, subnet, holders) =>
    zh`分配器在 ${network}（${subnet}）上已没有地址：它们被 ${holders} 占用。`,
  noAddressLeft: (clause) => zh`${clause}，而那里已没有可用地址。`,
  ruleNodeAttachment: () => '节点在其任务使用的每个 overlay 网络上都需要一个自己的地址。',
  gateway: () => '网关',
};
