// Chinese messages for advice on findings without a verified fix.

import { refusalTexts } from '../../../../lab/explain/catalogue/zh/refusals.ts';
import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { advice as english } from '../en/advice.ts';

export const advice: typeof english = {
  shortenDelay: (canOverlap) => zh`缩短 restart_policy 中的 delay${canOverlap ? '，或者多运行一个副本' : ''}`,
  correctTest: () => '改正检查命令。它在容器内运行，所以要用目标端口，而不是发布端口',
  testForms: () => '把检查写成 ["CMD", "PROGRAM", "ARGUMENT"] 或 ["CMD-SHELL", "COMMAND LINE"]',
  howPortOpens: refusalTexts.howPortOpens,
  howImageStarts: refusalTexts.howImageStarts,
  useFullName: (host, fullName) =>
    zh`连接 ${fullName} 而不是 ${host}，或者给这个服务起一个其他堆栈都不用的名称`,
  useServiceName: (host, name) =>
    zh`连接 ${name} 而不是 ${host}，或者在两者共同的网络上把 ${host} 加入它的 aliases`,
  makeRoom: () => '留出多放一个任务的余量，或者设置 order: stop-first，这样每个副本在被替换时都会中断',
  replicate: () => '只运行一个副本，或者配置数据复制，并让客户端找到所需的成员',
  pinEachReplica: () =>
    '把每个副本作为单独的服务，固定在存有其文件的机器上；或者用 {{.Node.Hostname}} 作为标识',
  removeConstraint: () => '如果并不需要那台机器，就移除这条约束。自动修复不会移除约束',
  fixHostname: (name, hasSeveral) =>
    zh`备份数据，${hasSeveral ? '把每个副本作为单独的服务，' : `给 ${name}`}设置固定的主机名，并固定在存有其文件的机器上`,
  theDataDirectory: () => '数据目录',
  ownVolumes: (paths) => zh`备份数据，把每个副本作为单独的服务，各用一台机器，并在 ${paths} 挂载各自的卷`,
  mountVolume: (hasSeveral, paths, name) =>
    zh`备份数据，${hasSeveral ? '只运行一个副本，' : ''}在 ${paths} 挂载一个卷，并把 ${name} 固定在一台机器上，再把数据恢复到这个卷中。自动修复不会移动卷`,
  separateMembers: () =>
    '让每个成员使用自己的文件：本地存储可以设置 max_replicas_per_node: 1，或者在卷名中加上 {{.Task.Slot}}，并把各成员的数据复制过去',
  oneContainer: () => '每个数据目录只运行一个容器。自动修复不会减少副本或移动卷',
  restartAlways: (name) =>
    zh`设置 condition: any。如果 ${name} 本来只该运行一次，请在 swarmlab.yml 中把它的角色设为 job`,
  pinToManager: () => '先把它的本地文件移到一个管理节点上，再把它固定在那里',
  constrainToManagers: (name) => zh`给 ${name} 加上约束 node.role == manager`,
  largerIngress: () =>
    '减少发布端口的服务，或者用更大的子网重建 ingress 网络，并在 swarmlab.yml 中设置 ingress',
  largerNetwork: () => '给网络更大的子网，或者把服务分到多个网络上',
  checkLabels: () =>
    '确认代理会读取集群的服务，并把标签写在 deploy 下：拼写正确，写明容器的端口，前缀 traefik.docker 和 traefik.swarm 只用一种',
  joinProxyNetwork: () => '把它连接到代理所在的网络，并在标签中写出该网络的完整名称',
  correctSettings: (path) => zh`改正 ${path} 处的文件；如果它是 config，请换一个名字重新部署`,
  matchVersions: () => '把 Traefik 的镜像标签改成其选项和标签所针对的版本，或者改写这些选项和标签',
  reachEngine: () => '让代理使用管理节点的 Docker 套接字，并使用这个引擎接受的版本',
  correctLabel: () => '改正这个标签，然后重新部署',
  renamePool: () => '给每个服务的后端起不同的名字',
  checkRoute: (hasLabels) =>
    `确认${hasLabels ? '代理运行在管理节点上，没有两个服务定义同名的 router，而且' : ''}每个服务都和它依赖的服务有共同的网络`,
  keepServing: (image) =>
    `让程序在收到停止信号后继续服务，并让 stop_grace_period 长于轮询间隔。在 swarmlab.yml 中写明：images: { ${image}: { stops_in: ignores } }`,
  nameVirtualIp: () => '给服务设置 endpoint_mode: vip，并在代理中使用不带 tasks. 的名称',
  raiseLimit: () => '提高内存上限，或者让程序少用内存，例如缩小堆',
  reserveMemory: () =>
    '把每个服务的 resources.reservations.memory 设为实际用量，任务就只会被放到放得下的机器上',
  addMachine: () => '增加一台机器；如果预留或放置限制超出了需要，也可以放宽它们',
  shareNetwork: () => '如果两个服务需要互相访问，就把它们连接到同一个网络',
  deliverFile: () => '用配置或密钥分发这个文件，或者把它复制到每台机器',
  copyFiles: () => '把这些文件放进镜像或共享存储，或者复制到每台机器',
  shareDirectory: () => '把这个目录连同其中的文件移到共享存储上。如果没有程序写入它，也可以放进镜像',
  pinEachMember: (what) =>
    zh`把每个成员作为单独的服务，固定在它的${what === 'volume' ? '卷' : '目录'}所在的机器上`,
  pinOneReplica: () => '只运行一个副本，固定在存有正确数据的机器上；或者配置数据复制。这些副本不能共用文件',
  shareOrPin: (what, needsOrder) =>
    zh`把数据复制到共享存储，或者把用到这个${what === 'volume' ? '卷' : '目录'}的服务都固定在存有正确数据的机器上${needsOrder ? '。两种做法都需要 order: stop-first' : ''}`,
  oneMemberAtATime: () =>
    '每次只更新一个成员，间隔要长于成员重新加入所需的时间。成员通过健康检查之前不会出现在 DNS 中，所以健康检查可能让它们无法组成集群',
  cannotAvoidDowntime: (name) =>
    zh`配置数据复制，或者把 ${name} 从 zero_downtime 中去掉：它的两个容器不能共用数据或端口`,
  setUpdateConfig: (keys) => zh`设置 update_config: { ${keys} }`,
  addHealthCheck: (name, interval, startPeriod) =>
    zh`添加一个只在 ${name} 就绪后才通过的 healthcheck（interval: ${interval}, start_period: ${startPeriod}）`,
  noTestKnown: (advice, image) => zh`${advice}。不知道 ${image} 中有哪些程序，所以没有给出检查命令`,
  useContainerPort: () => '在标签中填写容器内部的端口，而不是发布的端口',
};
