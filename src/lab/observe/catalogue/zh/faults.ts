// The Chinese texts of the world's faults. The English ones are in their records.

import type { FaultOf } from '../../../../simulation/faults/records.ts';
import { formatDuration } from '../../../../simulation/model/duration.ts';
import { normalRatePpm } from '../../../../simulation/sim/clock.ts';
import type { Fault } from '../../../../simulation/sim/fault.ts';

const listOf = (hosts: readonly string[]): string => hosts.join('、');

const texts: { readonly [Kind in Fault['kind']]: (fault: FaultOf[Kind]) => string } = {
  crash: ({ host, torn }) => `${host} ${torn ? '在写入途中' : ''}断电`,
  stop: ({ host, exited }) => (exited ? `${host} 的 Docker 引擎停止` : `${host} 关机`),
  restart: ({ host }) => `${host} 重新启动`,
  cut: ({ from, to }) => `从 ${listOf(from)} 到 ${listOf(to)} 的网络中断`,
  partition: ({ groups }) => `网络分区：${groups.map(listOf).join(' | ')}`,
  mend: ({ from, to }) => `从 ${listOf(from)} 到 ${listOf(to)} 的网络恢复`,
  heal: () => '所有中断的链路都已恢复',
  drop: ({ sender, receiver, type }) => `从 ${sender} 到 ${receiver} 的 ${type} 消息被丢弃`,
  delay: ({ sender, receiver, type, by }) =>
    `从 ${sender} 到 ${receiver} 的 ${type} 消息被延迟 ${formatDuration(by)}`,
  pause: ({ host }) => `${host} 冻结`,
  resume: ({ host }) => `${host} 恢复运行`,
  clock({ host, ratePpm, offset }) {
    const changes = [
      ...(ratePpm === normalRatePpm ? [] : [`以 ${ratePpm / 10_000} % 的速度运行`]),
      ...(offset === 0 ? [] : [`跳变 ${formatDuration(offset)}`]),
    ];
    return `${host} 的时钟${changes.join('，并') || '恢复正常速度'}`;
  },
  link: ({ from, to }) =>
    from.join() === to.join()
      ? `${listOf(from)} 之间的链路发生变化`
      : `从 ${listOf(from)} 到 ${listOf(to)} 的链路发生变化`,
  close: ({ host, port }) => `${host} 的防火墙关闭 ${port}`,
  open: ({ host, port }) => `${host} 的防火墙开放 ${port}`,
  firewall: ({ host, firewall }) =>
    `${host} 的防火墙被 ufw 修改，当前${firewall.enabled ? '已启用' : '未启用'}`,
  'leave-device': ({ host, device }) => `${host} 的 Docker 引擎遗留了设备 ${device}`,
  'delete-device': ({ host, device }) => `${host} 的设备 ${device} 被删除`,
  address: ({ host, address }) =>
    `${host} ${address === undefined ? '恢复了最初的地址' : `的地址变为 ${address}`}`,
  'slow-disk': ({ host, syncLatency }) => `${host} 的磁盘同步一次需要 ${formatDuration(syncLatency)}`,
  wipe: ({ host }) => `${host} 的磁盘被清空`,
};

export function faultText<Kind extends Fault['kind']>(
  fault: FaultOf[Kind] & { readonly kind: Kind },
): string {
  return texts[fault.kind](fault);
}
