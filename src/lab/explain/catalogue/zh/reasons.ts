// Chinese messages that say why a service or the swarm has a problem.

import { majority } from '../../../../simulation/raft/quorum.ts';
import type { reasons as english } from '../en/reasons.ts';
import { zh } from './spacing.ts';

const outageStates = {
  off: '已关机或断电',
  stopped: '没有运行 Docker 引擎',
  frozen: '已冻结',
  locked: '已锁定',
  failing: '无法作为管理节点启动',
  'cut off': '被网络隔断',
  left: '已离开集群',
  down: '被标记为 Down',
  drained: '已排空',
  paused: '已暂停调度',
};

const absences = {
  ...outageStates,
  left: '已离开集群，但仍被计为 Raft 成员',
  uncertified: '按本机时钟，证书不在有效期内',
  misaddressed: '不在 Raft 记录的地址上',
  firewalled: '防火墙挡住了它的监听端口（默认为 2377）',
};

const notServing = {
  loopback: '它的程序只监听 127.0.0.1',
  early: '没有健康检查把关，新任务在程序开始监听之前就收到了请求',
  hangs: '它的程序接受连接，但不响应',
  errors: '它的程序对请求返回错误',
  firewall: '某个节点的防火墙挡住了 overlay 网络的端口',
  balancer: '外部负载均衡器在健康检查失败足够多次之前，仍在使用已丢失的机器',
  'host port': 'host 模式的端口只在运行任务的机器上打开',
};

export const reasons: typeof english = {
  asClause: (clause, reason) => zh`${clause}，因为 ${reason}`,
  previousEnded: (clause) => zh`它的上一个任务已结束，因为 ${clause}。`,
  successorWaits: (clause) => zh`替代任务还没有提供服务，因为 ${clause}。`,
  causeUnknown: () => '原因不明',
  commandWaits: (command, service) => zh`命令${command}在等待 ${service} 收敛`,
  countsLostTasks: (machines) => zh`客户端仍把已经 Down 的 ${machines} 上的任务计算在内`,
  commandRefused: (command, error) => zh`${command} 失败了：${error}。`,
  commandWarned: (command, warning) => zh`${command} 忽略了部分内容：${warning}。`,
  keepsOldOptions: (host, volume) => zh`${host} 上的 ${volume} 仍使用创建时的选项`,
  reusesVolume: (host, volume) => zh`${host} 的代理使用已有的 ${volume}，并忽略挂载中的新选项。`,
  staysEmpty: (host) => zh`${host} 来得太晚，而运行中的任务从不迁移`,
  leavesEmpty: (host, service) => zh`调度器在 ${host} 可用之前就已安排好 ${service} 的所有任务。`,
  unlabelledShare: (label) => zh`没有 ${label} 的节点也会分到一份`,
  changedInPlace: (settings) => zh`上次更改的是 ${settings}，没有替换任何任务`,
  staysMember: (host, lost) => zh`${host} 作为新增的管理节点加入：${lost} 未被移除，仍然计入成员。`,
  networkNotChanged: (network, settings) => zh`部署没有更改 ${network} 的 ${settings}：已有的网络保持原样。`,
  deploySkipsNetwork: (network) => zh`客户端跳过已存在的 ${network}。只有新建的网络才会采用文件中的设置。`,
  deployStops: (service) => zh`客户端遇到该错误后停止，因此 ${service} 保留原来的定义。`,
  jobRanAgain: (job, leader) => zh`${job} 再次运行：${leader} 成为领导者，而新领导者会启动所有未完成的任务。`,
  stopFirstGap: (time) => zh`更新器采用 stop-first，因此有 ${time} 没有任务提供服务。`,
  sharedMount: (source) => zh`它的 start-first 更新让两个容器同时使用 ${source}`,
  startsOnSharedMount: (host, task, source) =>
    zh`${host} 的代理启动新的 ${task} 时，旧任务仍在写入 ${source}。`,
  noQuorum: () => '管理节点没有达到法定人数',
  hasNoLeader: (hasNoManager) => (hasNoManager ? '没有正在运行的管理节点' : '没有领导者'),
  tooFewVotes: (has, of, isSplit) =>
    zh`${of} 个管理节点中${isSplit ? `最多 ${has} 个能互相通信` : `有 ${has} 个在运行`}，而需要 ${majority(of)} 个`,
  nothingWithoutQuorum: () => '没有法定人数时，Swarm 不接受任何更改，也不替换任务。',
  autolockKeeps: (managers) => zh`自动锁定使 ${managers} 在重启后保持锁定，直到执行 docker swarm unlock。`,
  machinesAre: (machines, _n, state, isOver) => zh`${machines} ${isOver ? '当时' : ''}${outageStates[state]}`,
  andAre: (clause, state) => zh`${clause}，而且${outageStates[state]}`,
  itsPredecessor: () => '旧任务',
  wasReplaced: (task, loss) => zh`${task} 是新任务，因为 ${loss}`,
  nodeHasLeft: (task) => zh`${task} 所在的节点已离开集群`,
  updateStops: (task) => zh`更新停止了 ${task}`,
  managersGaveUp: (task, machine) =>
    machine === '' ? zh`管理节点放弃了 ${task}` : zh`管理节点放弃了 ${machine} 上的 ${task}`,
  lostWithMachine: (task, machine, why) =>
    zh`${machine} 在运行 ${task} 时${{ 'node down': '被标记为宕机', drain: '被排空', restart: '重启' }[why]}`,
  newTaskOf: (image) => zh`${image} 的一个任务`,
  newLeaderStops: (leader, task) => zh`新领导者 ${leader} 停止了旧的 ${task}`,
  keepsOnlyNewTask: () => '接手更新的领导者在每个槽位只保留新任务，即使采用 start-first 也是如此。',
  lacksDependency: (task, when, address) =>
    zh`${task} 因连不上 ${address} 而${{ soon: '即将', once: '', again: '反复' }[when]}退出`,
  awaitsProbe: (task, interval) => zh`${task} 已就绪，但它的健康检查间隔是 ${interval}`,
  limitExceeded: (failed, slots, limit) =>
    zh`${slots} 个任务中有 ${failed} 个失败，超过了更新的上限（${limit}）。`,
  runsOnlyOn: (platforms) => zh`它的镜像只为 ${platforms} 构建。`,
  wasKilled: (task) => zh`${task} 被强制终止`,
  runsOutOfMemory: (task, limit) =>
    limit ? zh`${task} 用尽了自己 ${limit} 的内存上限` : zh`${task} 内存耗尽`,
  lacksPath: (machine, path, task) => zh`${machine} 上没有 ${task} 的绑定挂载源 ${path}`,
  lacksCredentials: (machine, image) => zh`${machine} 没有拉取 ${image} 所需的凭据`,
  lacksImage: (machine, image) => zh`${machine} 上没有 ${image}，也无法拉取它`,
  lacksMemory: (machine, task) => zh`${machine} 内存耗尽，内核终止了 ${task}`,
  heldBy: (machines, n, what) => (n === 0 ? zh`没有哪台机器有 ${what}。` : zh`只有 ${machines} 有 ${what}。`),
  loginStaysLocal: () => '只有使用 --with-registry-auth，登录凭据才会传给各节点的代理。',
  memoryNeeded: (tasks, _n, needed, machine, total) =>
    zh`${tasks} 需要 ${needed}，而 ${machine} 只有 ${total}。`,
  movedFrom: (task, machine) => zh`${task} 是从 ${machine} 迁移过来的。`,
  reserveTooLittle: (services) => zh`调度器只计算资源预留，而 ${services} 预留的内存少于实际用量。`,
  commandEnds: (task, isRepeated, code) => zh`${task} ${isRepeated ? '反复' : '已'}以退出码 ${code} 结束`,
  exitEndsTask: () => '命令结束时，任务连同后台进程一起结束。只有作业可以结束。',
  needsRemovedFile: (task, file, name) => zh`${task} 需要的 ${file} ${name} 已被删除`,
  failsWith: (task, isRepeated, error) => zh`${task} ${isRepeated ? '反复失败' : '已失败'}，错误是${error}`,
  healthCheckOpen: (task, command, isFailing) =>
    zh`${task} ${isFailing ? '没有通过' : '还没有通过'}健康检查${command}`,
  neverPushed: (image, machines) => zh`${image} 是在 ${machines} 上构建的，从未推送`,
  testMistake: (mistake) =>
    ({
      'no type': '它的健康检查没有以 CMD 或 CMD-SHELL 开头，所以从不运行',
      'no command': '它的健康检查没有命令，所以总是失败',
      'one word': '它的健康检查在 CMD 之后写了整条命令行，而那里需要程序名',
      'lost arguments': '它的健康检查丢掉了参数，因为 CMD-SHELL 只运行一个字符串',
    })[mistake],
  ruleHealthTest: () => '有健康检查的任务在检查通过之前一直处于启动状态。',
  testForms: () => '检查要以 CMD 加程序名开头，或者以 CMD-SHELL 加命令行开头。',
  stillWaiting: (address) => zh`程序还在等待 ${address}，健康检查就放弃了。`,
  stillStarting: (period) => zh`程序还在启动，健康检查就已放弃（--health-start-period ${period}）。`,
  unhealthyIsStopped: () => 'Swarm 会停止每个不健康的容器，下一个容器从头启动。',
  tasksAwaitAddress: (_n, networks) => zh`在等待 ${networks} 上的地址`,
  allocatorSays: (error) => zh`分配器的日志是${error}。`,
  schedulerFinds: (error) => zh`调度器报告${error}`,
  schedulerSays: (error) => zh`调度器报告${error}。`,
  policyForbids: (tasks, condition, maxAttempts) =>
    zh`重启策略（${maxAttempts > 0 ? zh`${condition}，最多 ${maxAttempts} 次` : condition}）不再替换 ${tasks}`,
  allRanIn: (place) => zh`它的所有副本都在 ${place} 上`,
  whyCrowded: (why, label) =>
    ({
      'start-first': 'start-first 更新在放置新任务时仍把旧任务计算在内',
      preference: '它的放置偏好让每个区域分得同样多的副本，不论该区域有几台机器',
      'no preference': zh`没有 --placement-pref spread=${label} 时，Swarm 不考虑区域`,
      'never moved': 'Swarm 不会把运行中的任务移到新近可用的机器上',
    })[why],
  andAlso: (one, other) => zh`${one}，而且${other}`,
  withFlag: (clause, flag) => `${clause}（${flag}）`,
  uncheckedUpdateStops: (tasks) => zh`没有健康检查的更新停止了 ${tasks}`,
  ranAllReplicas: (clause) => `${clause}，而它的所有副本都在那里`,
  lacksRegistry: (task, image) => zh`镜像仓库不可用，${task} 无法拉取 ${image}`,
  inAnotherSlot: (loss) => zh`还有一个槽位也是空的，因为${loss}。`,
  startsSlowly: (task) => zh`${task} 的容器正在启动`,
  pullsImage: (task, image) => zh`${task} 在等待拉取 ${image}`,
  awaitsOldTask: (task, grace) => zh`${task} 在等待旧任务停止，旧任务的宽限期为 ${grace}`,
  notNoticedYet: () => '管理节点要等到心跳超时才会替换任务',
  notReplacedYet: (tasks) => zh`管理节点还没有替换 ${tasks}`,
  tasksAwaitDelay: (_n, delay) => zh`在等待 ${delay} 的重启延迟`,
  containerIsPaused: (task) => zh`${task} 的容器已暂停`,
  waitsForAddress: (task, address) => zh`${task} 的程序在等待 ${address}`,
  programNeedsTime: (task, time) => zh`${task} 的程序在启动 ${time} 后才开始监听`,
  readyWithoutCheck: () => '没有健康检查时，容器一启动，Swarm 就认为任务已就绪。',
  noNodeMeets: (constraint) => zh`没有节点满足约束 ${constraint}`,
  noFurtherNode: () => '没有更多节点满足它的约束',
  placementAllows: (constraints, machines) =>
    machines === ''
      ? zh`它的放置约束（${constraints}）不允许任何机器。`
      : zh`它的放置约束（${constraints}）只允许 ${machines}。`,
  replicasPerNode: (n) => zh`每个节点最多只能有它的 ${n} 个副本。`,
  amountOn: (amount, machine) => zh`${machine} 上的 ${amount}`,
  onlyUnreserved: (amounts) => zh`调度器只找到 ${amounts} 尚未预留。`,
  taskReserves: (resources) => zh`每个任务预留 ${resources}。`,
  oneTaskPerPort: (port) => zh`每台机器上只有一个任务能占用主机端口 ${port}。`,
  noRoomBesideOld: () => '它的 start-first 更新在旧任务旁边没有空间',
  isScaledTo: (replicas) => zh`它的副本数被设为 ${replicas}`,
  givenUpStillRuns: () => '管理节点已经放弃这个任务。在所在的机器得知之前，它的容器会继续运行。',
  slotRunsTwice: (task) => zh`槽位 ${task} 有两个任务在运行`,
  startsBeforeStop: (task) => zh`start-first 更新让新旧两个 ${task} 同时运行`,
  stopsBeforeStart: () => 'stop-first 更新在新任务就绪之前就停止旧任务。',
  updateAwaitsLost: (task, outage) => zh`更新在等待已丢失的 ${task}，因为 ${outage}`,
  updaterAwaitedLost: (task, machines) =>
    zh`更新器曾等待 ${machines} 上的 ${task}。在那台机器报告之前，它既不继续也不回滚。`,
  updaterKeepsWaiting: () => '更新器会一直等到那台机器报告该任务为止。',
  updateInProgress: (rollout) => `${rollout === 'update' ? '更新' : '回滚'}仍在进行`,
  updatePace: (tasks, delay) => zh`它每次替换 ${tasks}，然后等待 ${delay}。`,
  updateHasStopped: (state) =>
    state === 'paused'
      ? '它的更新已暂停'
      : state === 'rollback_paused'
        ? '它的回滚已暂停'
        : `它的更新${state === 'rollback_started' ? '正在回滚' : '已被回滚'}`,
  lastChangeRolledBack: () => '它的最后一次更改已被回滚',
  notServing: (how) => notServing[how],
  dataIsLost: (mount) =>
    `它的新任务没有原来的数据，那些数据${{ none: '不在任何卷里', elsewhere: '在挂载点之外', local: '在本地挂载里' }[mount]}`,
  hasNoVolume: () => '它没有卷，所以文件随容器一起消失。',
  writesOutsideMounts: (path, targets) => zh`它的镜像写入 ${path}，但它只挂载了 ${targets}。`,
  volumeIsLocal: (targets) =>
    zh`它挂载了 ${targets}。本地卷或文件夹留在所在的机器上，其他文件随容器一起消失。`,
  clientReports: (isError) => zh`客户端输出该${isError ? '错误' : '警告'}。`,
  cannotVote: (hosts, _n, why) => zh`${hosts} 无法投票：${absences[why]}。`,
  schedulerDropped: (tasks) => zh`调度器不再重试 ${tasks}`,
  staysEmptyAfterReturn: (host) => zh`${host} 失去了任务，而运行中的任务不会迁回`,
  hasNoTaskOn: (hosts) => zh`它在 ${hosts} 上没有任务`,
  areElecting: () => '管理节点正在选举领导者。',
  nothingWithoutLeader: () => '选出领导者之前，Swarm 不接受任何更改，也不替换任务。',
  awaitsOverlay: (task) => zh`${task} 在等待它的机器加入 overlay 网络`,
};
