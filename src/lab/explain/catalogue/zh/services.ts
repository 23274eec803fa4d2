// Chinese messages for services and jobs.

import type { services as english } from '../en/services.ts';
import { zh } from './spacing.ts';

export const services: typeof english = {
  globalCoverage: (service, covered, nodes) => zh`${service} 在 ${nodes} 个节点中的 ${covered} 个上有任务`,
  notOn: (clause, nodes) => zh`${clause}，没有任务的是 ${nodes}。`,
  skipsNodes: (clause, skipped) => zh`${clause}；编排器跳过了 ${skipped} 个。`,
  noGlobalTaskBecause: (service, node, reason) =>
    zh`编排器不在 ${node} 上保留 ${service} 的任务：${reason}。`,
  noGlobalTask: (service, node) => zh`编排器不在 ${node} 上保留 ${service} 的任务。`,
  nodeNotInSwarm: (node, service) => zh`${node} 不是集群的节点，所以 ${service} 在那里没有任务。`,
  restartsNotAllowed: () => '它的上一个任务已结束，重启策略不允许再启动',
  notReconciledYet: () => '上次检查时没有在那里创建任务',
  nodeSkipped: (node, reason) => zh`编排器跳过 ${node}：${reason}。`,
  ruleGlobalJob: () => '全局作业只在创建、更新或某个任务结束时检查节点。',
  ruleGlobalService: () => '全局服务在每个在线、未被排空且满足约束的节点上有一个任务。',
  jobProgress: (complete, total) => zh`${total} 个任务中已完成 ${complete} 个`,
  jobDone: (job, progress) => zh`${job} 已完成：${progress}。`,
  jobRunning: (job, progress, active, maxConcurrent) =>
    zh`${job} 正在运行：${progress}，进行中 ${active} 个${maxConcurrent > 0 ? `，最多同时 ${maxConcurrent} 个` : ''}。`,
  jobQueued: (job, progress, running, queued) =>
    zh`${job} 正在运行：${progress}，${running} 个在运行，${queued} 个还没有节点。`,
  ruleJobComplete: () => '作业中成功结束的任务不会重启。',
  ruleJob: () => '作业只在创建、更新或某个任务结束时重新检查。',
  jobDuplicated: (job) => zh`${job} 的运行次数多于预期，原因是 Docker 的一个缺陷（moby 53632）。`,
  leakedOrchestrators: (host, count) =>
    zh`${host} 未经重启就当选了 ${count} 次领导者，于是 ${count} 个作业编排器各自创建了这个任务。`,
  ruleLeakedOrchestrators: () =>
    '管理节点卸任时，Docker 不会停止它的作业编排器；再次当选时又会启动一个。重启该节点上的 Docker 才会结束它们。',
  serviceWithoutLeader: (summary) => zh`${summary}，但无法变更，因为没有领导者。`,
  jobSummary: (job, tasks) => zh`${job} 运行着 ${tasks}`,
  needsFailing: (who, path, state) => zh`${who || '它'}依赖 ${path.join('，后者依赖 ')}，而该服务${state}`,
  needIs: (why) => ({ down: '已中断', removed: '已被删除', unreachable: '无法访问' })[why],
  needWasDown: (outage) => zh`曾中断 ${outage}`,
  serviceListShows: (running, desired, reason) =>
    zh`docker service ls 显示 ${running}/${desired}，因为${reason}。`,
  countsStaleTasks: (tasks) => zh`它仍计入 ${tasks}，其最后上报的状态是运行中`,
  countsReports: () => '它统计的是节点最后上报为运行中的任务',
  countsOnlyDueTasks: () => '它的总数只包含期望状态为运行的任务',
  tagMeansOtherImage: (service, image) =>
    zh`${service} 没有摘要，而标签 ${image} 现在指向的镜像与最初不同。回滚会保留该标签。`,
  serviceSummary: (service, running, desired) =>
    running > desired
      ? zh`${service} 应有 ${desired} 个任务，实际有 ${running} 个在运行`
      : zh`${service} 的 ${desired} 个任务中有 ${running} 个在运行`,
  runsUnknownContainer: (nodes) => zh`它还在 ${nodes} 上运行，而管理节点并不知道`,
  oldContainerRuns: (task, node, isCutOff) =>
    isCutOff ? zh`旧的 ${task} 仍在被隔断的 ${node} 上运行` : zh`${node} 上旧的 ${task} 还没有停止`,
  tasksAwaitAllocator: () => '在等待分配器',
  tasksAwaitNode: () => '在等待节点',
  tasksAwaitAttachment: (_n, network) => zh`在等待其节点在 ${network} 上的地址`,
  tasksInState: (_n, state) => zh`的状态为${state}`,
  tasksNotCreated: (summary, tasks) => zh`${summary}：编排器还有 ${tasks}没有创建。`,
  tasksNotRemoved: (summary, tasks) => zh`${summary}：编排器还有 ${tasks}没有移除。`,
  converged: (summary) => zh`${summary}：已达到期望状态。`,
  ruleReconcile: () => '每次发生变化时，编排器都会比较期望状态与实际状态。',
  serviceGone: (service, time) => zh`${service} 已不存在：它在 ${time} 被移除。`,
  duplicateSlot: (service, tasks, slot, copies, isPaused) =>
    zh`${service} 运行着 ${tasks}，因为 ${slot} 有 ${copies} 份${isPaused ? '：更新在停止旧任务之前暂停了' : '，而多余的任务不会被移除'}。`,
  oldContainerRevived: (task) => zh`旧的 ${task} 被重新启动，已不受集群控制`,
  restartByUpdate: () =>
    '容器一停止，Swarm 就会替换它的任务，docker restart 也不例外。请改用 docker service update --force。',
  ruleDuplicateSlot: () => '槽位中有多个应当运行的任务时，下一次更新会把它们减到一个。',
  lastTaskStopped: (node, task, service) =>
    zh`${node} 的 agent 停止了旧的 ${task}：此时 ${service} 没有任何任务在运行。`,
  otherLocalVolume: (node, task, volume, previous) =>
    zh`${node} 的 agent 给 ${task} 挂载本机的卷 ${volume}：原来的数据留在 ${previous} 上。`,
  newAnonymousVolume: (node, task, path) =>
    zh`${node} 的 agent 给 ${task} 在 ${path} 挂载了一个新的匿名卷，其中没有旧数据。`,
  tagHasMoved: (image) => zh`用的是固定的摘要，而 ${image} 已指向别的镜像`,
  olderBuild: (image) => zh`用的是 ${image} 较旧的构建`,
  noDigestStored: (service) => zh`控制 API 保存 ${service} 的镜像时没有摘要，所以新的构建不会改变该服务。`,
  digestNeedsLogin: () => '镜像仓库只对登录的用户给出摘要（--with-registry-auth）。',
  digestPinned: (service, digest) => zh`控制 API 把 ${service} 的镜像连同摘要 ${digest} 一起保存。`,
  createdWithPin: (task, pinned, current) =>
    zh`编排器用固定的摘要 ${pinned} 创建 ${task}，尽管标签已指向 ${current}。`,
  keepsPin: (pinned, current) => zh`编排器沿用固定的摘要 ${pinned}，尽管标签已指向 ${current}。`,
  resolveTagAgain: () => '重新解析标签',
  fileUnchanged: (name, time, tasks) => zh`${name} 的内容自 ${time} 起没有变过，有 ${tasks}挂载了它。`,
  fileStored: (name) => zh`控制 API 把内容的副本保存为 ${name}。`,
  runsWithFile: (node, task, name, time) =>
    zh`${node} 的 agent 运行 ${task}，挂载的是 ${time} 保存的 ${name}。`,
  recovered: (outage) => zh`它曾中断 ${outage}`,
  listenedLate: (task, time) => zh`${task} 的程序在任务运行 ${time} 之后才开始监听。`,
  evenAfterRepair: (line) => zh`仅修复故障还不够。修复之后，${line}`,
  failedBefore: (clause) => zh`在它的机器失联之前，另一个问题就已出现：${clause}。`,
  isNewTask: (task) => zh`${task} 是新任务`,
  startedWithoutData: () => '它最新的任务启动时没有原来的数据',
  stackWell: (stack) => zh`${stack} 的服务都没有显示出问题。`,
  fileRemoved: (name, time, services) =>
    services === ''
      ? zh`${name} 已在 ${time} 被删除。`
      : zh`${name} 已在 ${time} 被删除，而 ${services} 当前或上一个定义还需要它。`,
  volumeIsOn: (name, machines, n, isShared) =>
    isShared
      ? zh`${name} 在文件服务器上，由 ${machines} 挂载。`
      : n === 1
        ? zh`${name} 是 ${machines} 的本地卷：其他机器上的任务会得到一个空卷。`
        : zh`${name} 是本地卷，所以 ${machines} 各有一个同名但独立的卷。`,
  volumeCopy: (machine, name, files, tasks) =>
    zh`${machine} 上的 ${name} 有 ${files} 个文件，${tasks === '' ? '没有任务使用它' : zh`由 ${tasks} 使用`}。`,
};
