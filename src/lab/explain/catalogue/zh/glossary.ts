// Chinese definitions of the main terms.

import type { Definition, TermName } from '../en/glossary.ts';

export const glossary: Readonly<Record<TermName, Definition>> = {
  swarm: ['集群（swarm）', '一组运行 Docker 的机器，作为一个整体来管理。'],
  machine: [
    '机器',
    '一台运行 Docker 的模拟计算机。加入集群后，Docker 称它为节点（node），并给它一个节点 ID。',
  ],
  manager: ['管理节点（manager）', '保存集群状态并接受命令的节点。管理节点也运行任务。'],
  worker: ['工作节点（worker）', '只运行管理节点分配给它的任务的节点。'],
  service: ['服务（service）', '你要求集群持续运行的内容：一个镜像和副本数量。'],
  task: ['任务（task）', '服务在某个节点上的一个容器。任务不会移动，只会被新任务替换。'],
  stack: ['堆栈（stack）', '在一个文件中描述、一起部署的一组服务。'],
  leader: ['领导者（leader）', '选举产生的管理节点，负责为所有变更排序并调度任务。'],
  quorum: ['法定人数（quorum）', '超过半数的管理节点。失去它时，任务继续运行，但无法做任何变更。'],
  term: ['任期（term）', '一段有编号的时期，其中最多有一个领导者。每次选举都开始新的任期。'],
  log: ['Raft 日志', '集群变更的有序列表。超过半数的管理节点保存后，条目才生效。'],
  pending: ['等待中（pending）', '任务还没有被分配到节点时的状态。'],
  availability: [
    '可用状态（availability）',
    '节点是否接受任务。pause：不接受新任务。drain：它的任务由其他节点上的新任务替换。',
  ],
  reservation: ['预留（reservation）', '为任务留出的 CPU 或内存。任务只会被放到剩余资源足够的节点上。'],
  volume: [
    '卷（volume）',
    '某一台机器磁盘上的数据。它不会跟随任务到另一台机器，除非位于 NFS 或 CIFS 服务器上。',
  ],
  oldEntry: ['旧条目', '已离开的节点的记录。在你用 docker node rm 移除它之前，管理节点会一直列出它。'],
  container: ['独立容器', '由 docker run 创建的容器。它不属于任何服务：管理节点不知道它，也不会替换它。'],
  balancer: ['负载均衡器（load balancer）', '集群之外的一台机器，把请求分发给通过其健康检查的节点。'],
  registry: [
    '镜像仓库（registry）',
    '节点从中拉取镜像的服务器。@ 之后是摘要（digest）的开头，摘要标识一个版本。',
  ],
  network: [
    'overlay 网络（overlay network）',
    '通过 UDP 4789 端口上的 VXLAN 隧道连接不同机器上的容器。节点只在自己的容器需要时才建立它。',
  ],
  config: ['配置（config）', '由集群保存并挂载到任务中的文件。它的内容不能更改。'],
  secret: [
    '密钥（secret）',
    '与配置类似，但加密保存，docker inspect 也不显示它的内容。轮换就是给服务换一个新的密钥。',
  ],
};
