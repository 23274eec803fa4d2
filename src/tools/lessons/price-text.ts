// Tells a learner the price of a repair, for the terminal and the playground.

import { formatDuration } from '../../simulation/model/duration.ts';
import { type Sentences, text } from './goal-text.ts';
import type { Inline, Language } from './lesson.ts';
import type { Price } from './price.ts';

export function priceText(price: Price, language: Language): readonly Inline[] {
  return sentencesOf(price)[language];
}

function sentencesOf(price: Price): Sentences {
  switch (price.kind) {
    case 'firewall open':
      return {
        en: text`${price.machine} is unprotected: its firewall no longer blocks the ports that nobody asked for. One rule for the missing port is enough.`,
        zh: text`${price.machine} 失去了保护：防火墙不再拦截那些不该开放的端口。其实只需为缺少的端口加一条规则。`,
      };
    case 'autolock off':
      return {
        en: text`Autolock is off, so anyone with the disk of a manager can read the swarm's secrets.`,
        zh: text`自动锁定已关闭，拿到管理节点磁盘的人都能读到集群的 secret。`,
      };
    case 'single manager':
      return {
        en: text`Only one manager is left, and the swarm does not survive its failure. Add two more.`,
        zh: text`只剩一个管理节点，它一旦故障，集群就无法管理。应该再添加两个。`,
      };
    case 'manager added':
      return {
        en: text`${price.machine} is a manager now: it holds every secret, and counts for the quorum.`,
        zh: text`${price.machine} 成了管理节点：它持有所有 secret，也计入法定人数。`,
      };
    case 'machine added':
      return {
        en: text`${price.machine} is one more machine to pay for and to maintain.`,
        zh: text`多了一台机器 ${price.machine}，需要付费和维护。`,
      };
    case 'node given up':
      return {
        en: text`${price.machine} takes no new tasks, so the swarm has less room for the next failure.`,
        zh: text`${price.machine} 不再接收新任务，集群应对下一次故障的余量变少了。`,
      };
    case 'label added':
      return {
        en: text`${price.machine} has the label ${price.label} now, but a label does not give a machine what it names.`,
        zh: text`${price.machine} 有了标签 ${price.label}，但标签并不能让机器真的具备这个条件。`,
      };
    case 'constraint removed':
      return {
        en: text`${price.service} has lost the constraint ${price.constraint}, so it may run on machines that were ruled out for a reason.`,
        zh: text`${price.service} 失去了约束 ${price.constraint}，可能运行在原本有意排除的机器上。`,
      };
    case 'single machine':
      return {
        en: text`All replicas of ${price.service} run on ${price.machine}, so one failure stops them all.`,
        zh: text`${price.service} 的副本全都在 ${price.machine} 上，一次故障就会让它们全部停止。`,
      };
    case 'replicas may share':
      return {
        en: text`Two replicas of ${price.service} may now share a machine, and fail together.`,
        zh: text`${price.service} 的两个副本现在可能挤在同一台机器上，一起出故障。`,
      };
    case 'fewer replicas':
      return {
        en: text`${price.service} has fewer replicas to carry its load.`,
        zh: text`${price.service} 用来分担负载的副本变少了。`,
      };
    case 'reservation removed':
      return {
        en: text`${price.service} reserves nothing, so the scheduler may put it on a machine that is full.`,
        zh: text`${price.service} 不再预留资源，调度器可能把它放到已经满载的机器上。`,
      };
    case 'stop first':
      return {
        en: text`Updates of ${price.service} now stop a replica before its replacement runs.`,
        zh: text`${price.service} 更新时，会在新副本运行之前就停止旧副本。`,
      };
    case 'no digest':
      return {
        en: text`The registry has not confirmed the image of ${price.service}, which has no digest. A node that lacks it may get another version, or none.`,
        zh: text`${price.service} 的镜像没有经过仓库确认，缺少 digest。没有这个镜像的节点可能拉到别的版本，或者根本拉不到。`,
      };
    case 'may leave its data':
      return {
        en: text`No constraint keeps ${price.service} with its volume, so its next task may start without the data.`,
        zh: text`没有约束把 ${price.service} 留在数据卷所在的机器上，下一个任务启动时可能又找不到数据。`,
      };
    case 'slower check':
      return {
        en: text`The health check of ${price.service} needs ${formatDuration(price.to)} to notice a dead program, instead of ${formatDuration(price.from)}.`,
        zh: text`${price.service} 的健康检查要 ${formatDuration(price.to)} 才能发现程序失效，原来只要 ${formatDuration(price.from)}。`,
      };
    case 'port published':
      return {
        en: text`Port ${price.port} of ${price.service} is now open to clients outside the swarm.`,
        zh: text`${price.service} 的 ${price.port} 端口现在对集群之外的客户端开放了。`,
      };
    case 'host port':
      return {
        en: text`Port ${price.port} of ${price.service} is in host mode, so a machine without a task refuses requests.`,
        zh: text`${price.service} 的 ${price.port} 端口改成了 host 模式，没有任务的机器会拒绝请求。`,
      };
    case 'mesh port':
      return {
        en: text`${price.service} no longer sees the addresses of its clients, because port ${price.port} goes through the routing mesh.`,
        zh: text`${price.port} 端口改走路由网格，所以 ${price.service} 看不到客户端的真实地址了。`,
      };
  }
}
