// The trade-off of a repair in Chinese.

import { formatDuration } from '../../../../simulation/model/duration.ts';
import type { TradeOff } from '../../trade-offs.ts';
import { type Sentence, text } from '../sentence.ts';

export function tradeOffText(tradeOff: TradeOff): Sentence {
  switch (tradeOff.kind) {
    case 'firewall open':
      return text`${tradeOff.machine} 失去了保护：防火墙不再拦截那些不该开放的端口。其实只需为缺少的端口加一条规则。`;
    case 'autolock off':
      return text`自动锁定已关闭，拿到管理节点磁盘的人都能读到集群的 secret。`;
    case 'single manager':
      return text`只剩一个管理节点，它一旦故障，集群就无法管理。应该再添加两个。`;
    case 'manager added':
      return text`${tradeOff.machine} 成了管理节点：它持有所有 secret，也计入法定人数。`;
    case 'machine added':
      return text`多了一台机器 ${tradeOff.machine}，需要付费和维护。`;
    case 'node given up':
      return text`${tradeOff.machine} 不再接收新任务，集群应对下一次故障的余量变少了。`;
    case 'label added':
      return text`${tradeOff.machine} 有了标签 ${tradeOff.label}，但标签并不能让机器真的具备这个条件。`;
    case 'constraint removed':
      return text`${tradeOff.service} 失去了约束 ${tradeOff.constraint}，可能运行在原本有意排除的机器上。`;
    case 'single machine':
      return text`${tradeOff.service} 的副本全都在 ${tradeOff.machine} 上，一次故障就会让它们全部停止。`;
    case 'replicas may share':
      return text`${tradeOff.service} 的两个副本现在可能挤在同一台机器上，一起出故障。`;
    case 'fewer replicas':
      return text`${tradeOff.service} 用来分担负载的副本变少了。`;
    case 'reservation removed':
      return text`${tradeOff.service} 不再预留资源，调度器可能把它放到已经满载的机器上。`;
    case 'stop first':
      return text`${tradeOff.service} 更新时，会在新副本运行之前就停止旧副本。`;
    case 'no digest':
      return text`${tradeOff.service} 的镜像没有经过仓库确认，缺少 digest。没有这个镜像的节点可能拉到别的版本，或者根本拉不到。`;
    case 'may leave its data':
      return text`没有约束把 ${tradeOff.service} 留在数据卷所在的机器上，下一个任务启动时可能又找不到数据。`;
    case 'slower check':
      return text`${tradeOff.service} 的健康检查要 ${formatDuration(tradeOff.to)} 才能发现程序失效，原来只要 ${formatDuration(tradeOff.from)}。`;
    case 'port published':
      return text`${tradeOff.service} 的 ${tradeOff.port} 端口现在对集群之外的客户端开放了。`;
    case 'host port':
      return text`${tradeOff.service} 的 ${tradeOff.port} 端口改成了 host 模式，没有任务的机器会拒绝请求。`;
    case 'mesh port':
      return text`${tradeOff.port} 端口改走路由网格，所以 ${tradeOff.service} 看不到客户端的真实地址了。`;
  }
}
