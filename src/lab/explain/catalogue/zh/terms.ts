// Chinese definitions of the terms of the course.

import type { Definition } from '../en/glossary.ts';
import type { CourseTerm, terms as english } from '../en/terms.ts';
import { glossary } from './glossary.ts';

const courseTerms: Readonly<Record<CourseTerm, Definition>> = {
  ...glossary,
  replica: ['副本（replica）', '服务的多个相同任务之一。你指定数量，集群负责保持。'],
  orchestrator: [
    '编排器（orchestrator）',
    '领导者的一个组件，负责创建和关闭任务，直到每个服务都有它所要求的任务。',
  ],
  token: ['加入令牌（join token）', '机器加入集群时使用的密钥。工作节点和管理节点各有一个。'],
  slot: ['槽位（slot）', '一个副本的位置，例如 web.2。每次替换都是同一槽位中的新任务，旧任务构成它的历史。'],
  restartPolicy: ['重启策略（restart policy）', '规定结束的任务是否被替换、等待多久以及最多几次。'],
  mode: ['服务模式（mode）', '副本服务运行指定数量的任务。全局服务在每个合适的节点上各运行一个。'],
  job: ['作业（job）', '一种服务，它的任务运行到成功为止，之后不再被替换。'],
  scheduler: ['调度器（scheduler）', '领导者的一个组件，为每个新任务选择节点。它不会移动正在运行的任务。'],
  constraint: ['约束（constraint）', '节点运行任务必须满足的条件，例如它的角色或你给它的标签。'],
  preference: [
    '放置偏好（placement preference）',
    '把任务均匀分布到某个标签的各个取值上。与约束不同，它不排除任何节点。',
  ],
  limit: ['上限（limit）', '容器最多可以使用的 CPU 或内存。调度器不考虑它。'],
  heartbeat: [
    '心跳（heartbeat）',
    '表明发送者仍在运行的定期消息。节点发给领导者，领导者也发给其他管理节点。',
  ],
  port: ['发布端口（published port）', '节点上的一个端口，会被转发到服务容器中的目标端口。'],
  mesh: [
    '路由网格（routing mesh）',
    '每个节点都监听发布端口，并把每个连接转发给一个运行中的任务，无论它在哪台机器上。',
  ],
  hostMode: ['host 模式（host mode）', '只在运行任务的节点上发布端口，不经过路由网格。'],
  vxlan: [
    'VXLAN',
    'overlay 网络使用的隧道。节点把容器的数据包封装进 UDP 数据包，发往另一个节点的 4789 端口。',
  ],
  vip: [
    '虚拟 IP（virtual IP）',
    '服务在一个网络上的唯一地址。客户端所在的节点把发往它的每个连接转发给一个运行中的任务。',
  ],
  dns: ['DNS', 'Docker 自己应答容器的名字查询。服务名会解析为它的虚拟 IP，但前提是双方在同一个网络中。'],
  proxy: ['反向代理（reverse proxy）', '一种服务，它接收发往网站的请求，再另建连接把每个请求转给其他服务。'],
  staleEndpoint: [
    '过期端点（stale endpoint）',
    '任务已经不在运行，节点或代理却仍向它的地址发送请求。在它们得知变化之前，这些请求都会失败。',
  ],
  bindMount: ['绑定挂载（bind mount）', '挂载到容器中的机器路径。每个得到该任务的节点上都必须有这个路径。'],
  digest: ['摘要（digest）', '标识镜像某一个版本的哈希值。标签（tag）只是名称，可以改为指向另一个版本。'],
  update: ['滚动更新（rolling update）', '每次只替换服务的少量任务，其余任务继续提供服务。'],
  healthCheck: [
    '健康检查（health check）',
    '在容器中定期运行的命令。通过后任务才接收请求，持续失败则被替换。启动期内的失败不计。',
  ],
  rollback: ['回滚（rollback）', '把服务更新回上一份定义。可以由你发起，也可以由失败的更新触发。'],
  raft: ['Raft', '管理节点用来选举领导者并就同一份变更日志达成一致的协议。'],
  follower: ['跟随者（follower）', '复制领导者日志并把命令转发给领导者的管理节点。'],
  election: [
    '选举（election）',
    '管理节点在随机的选举超时内没有收到领导者的消息，就会请求投票。得到超过半数的选票即成为领导者。',
  ],
  splitVote: ['选票瓜分（split vote）', '没有候选者得到过半选票的选举。随后会在新的任期再次选举。'],
  committed: [
    '已提交（committed）',
    '条目已由超过半数的管理节点保存，以后的每个领导者都会有它。某个管理节点可能还不知道这一点，要由领导者告知。',
  ],
  uncommitted: ['未提交（uncommitted）', '条目仍可能丢失，因为没有它的管理节点还可能成为领导者。'],
  conflict: ['冲突（conflict）', '两份日志在同一索引处有不同任期的条目。领导者会覆盖跟随者的条目。'],
  property: ['属性（property）', '在整个运行过程中都必须成立的陈述，例如服务始终有响应。'],
  campaign: ['测试活动（campaign）', '同一个脚本的多次运行，每次使用不同的种子和随机故障。'],
  counterexample: ['反例（counterexample）', '违反某个属性的一次运行。它会被收缩到只剩必需的几个故障。'],
  seed: ['种子（seed）', '决定一次运行中的所有随机选择，因此相同的种子得到相同的运行。'],
};

export const terms: typeof english = {
  termName: (term) => courseTerms[term][0],
  definition: (term, lesson) => `${courseTerms[term].join('：')}参见第 ${lesson} 课。`,
  allTerms: () =>
    `可以用“lab explain 什么是 术语”查询：${Object.values(courseTerms)
      .map(([name]) => name)
      .join('、')}。`,
};
