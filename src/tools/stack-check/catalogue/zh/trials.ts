// Chinese messages for trials, why one allows no verdict, and the notes on them.

import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import { percentOf, races } from '../../../../simulation/model/races.ts';
import type { trials as english } from '../en/trials.ts';
import { seconds } from './seconds.ts';

export const trials: typeof english = {
  deployed: () => '部署堆栈',
  newImage: () => '更新到新镜像',
  release: (isBetweenPolls) => zh`网站${isBetweenPolls ? '在两次轮询之间' : ''}更新到新镜像`,
  badImage: (lifetime) => zh`更新到一个运行 ${lifetime} 就退出的坏镜像`,
  drained: (machine) => zh`${machine} 被排空`,
  lost: (machines) => zh`${machines} 断电`,
  rebooted: () => '所有机器依次重启',
  lostAfterReboots: (machine) => zh`所有机器依次重启之后，${machine} 断电`,
  engineRestarts: (machine) => zh`${machine} 的 Docker 引擎重启`,
  onHarmfulSide: (trial, race) => {
    const harm = {
      'extra-slot': '失败的更新在停止之前又替换了一个任务',
      'short-rollback': '回滚之后缺少一个任务，直到重启延迟结束',
      'leftover-tasks': '更新完成后仍有多余或过时的任务在运行',
      'slow-joins': '节点要等待 30 秒才能加入 overlay 网络',
      'early-agent': '节点以管理节点身份加入失败之后，仍暂时显示为就绪',
      'early-scheduler': '新的领导者把等待中的任务分配给可能已经宕机的节点',
      'silent-manager': '管理节点在领导者丢失之后不再报告它的任务',
      'early-updater': '选举之后，全局服务的更新要等待一个可能已经宕机的节点',
      'leaked-dispatcher': '领导者沿用了泄漏的分发器，它把健康的节点标记为宕机，或者察觉不到已丢失的节点',
      'deploy-order': '部署没有按名称的顺序处理各个服务',
      'removed-slot': '缩容还移除了一个正在更新的槽位',
    }[race];
    const frequency =
      races[race].history === undefined
        ? `约占真实运行的 ${percentOf(races[race])}%`
        : '出现在经历过选举的集群中';
    return zh`${trial}，并且${harm}（竞态 ${race}，${frequency}）`;
  },
  engineRestartsAgain: (before) => zh`${before}两次`,
  engineRestartsOnceMore: (before) => zh`${before}，然后再重启一次`,
  nextEngineRestarts: (before, machine) => zh`${before}，接着 ${machine} 的也重启`,
  worstLoss: (machine) => zh`${machine} 在担任领导者并运行着每个服务的任务时宕机`,
  leaderLost: () => '更新开始 5 秒后，领导者断电',
  powerCut: (time) => zh`所有机器断电，并在 ${time} 秒内陆续启动`,
  whileLeading: (trial, leader) => zh`${leader} 担任领导者时，${trial}`,
  lostWithoutRegistry: (machine) => zh`镜像仓库不可用时，${machine} 断电`,
  labelledLost: (label) => zh`带有 ${label} 的机器全部断电`,
  cutOff: (machine) => zh`${machine} 被网络隔断，随后恢复`,

  neverUp: () => '它始终无法启动',
  ingressFull: () => 'ingress 网络已满，任务无法被替换',
  onlyManagerLost: () => '唯一的管理节点断电，在它恢复之前任务不会被替换',
  hadNoQuorum: () => '管理节点失去了法定人数',
  isJob: () => '它是作业',
  noReplicas: () => '它没有副本',
  noPlatform: () => '没有机器符合它的平台',
  noMachine: () => '没有机器满足它的约束',
  updateNotStarted: () => '更新没有开始',
  updateNotFinished: () => '更新没有完成',
  updateAwaitsMachine: () => '其他机器都不能运行它的任务，所以更新在等待断电的那台',
  awaitsSilentManager: () => '一个管理节点不再报告它的任务',
  updateAwaitsRoom: () => '更新在等待能放下新任务的机器',
  updateInProgress: (time) => zh`${seconds(time)}后更新仍在进行`,
  needNotBack: () => '它依赖的服务没有恢复',

  asIfRepaired: (findings) => zh`${findings} 使部分试验无法进行，这些试验按它已修复来评判`,
  waitsForRoom: () => '有机器下线时副本会减少，因为其他机器放不下',
  runsOnManagers: () =>
    '如果领导者在更新期间丢失，管理节点可能在 16 分钟内不再报告它的任务。可以重启那里的 Docker，或用约束 node.role == worker 避免',
  limitedAttempts: () =>
    '副本用完 max_attempts 后不再重启。机器丢失也算一次尝试。次数在 window 内累计；没有 window 时，一直累计到下一次更新',
  absentFile: (path) => zh`部署时存在目前缺少的文件 ${path}：没有它，docker stack deploy 会失败`,
  neverCutOff: (service, property) =>
    zh`${service} 所在的机器没有被隔断：否则 swarm 会再启动一个容器，可能违反 ${property}。请用 swarmlab campaign 测试`,
  togetherOnOne: () =>
    '集群不会重新均衡任务，所以副本可能全部集中到一台机器上，随它一起丢失（max_replicas_per_node: 1 可以避免）',
  badRelease: () =>
    '更新到坏镜像后会中断，直到你回滚。对于常见镜像或 agent，只有在 swarmlab.yml 中设置 releases_work: false 才算问题',
  outageIn: (time, isUpdate) => zh`${isUpdate ? '每次更新' : '所在机器断电时'}最多中断 ${seconds(time)}`,
  oneReplica: (outages) => zh`只有一个副本，所以${outages.join('，')}`,
  downAfterBadImage: () => '更新到坏镜像后，它会中断，直到你回滚',
  cannotOverlap: () => '只有两个容器能共用数据和端口时，start-first 才能避免中断',
  startFirstHelps: (names, needsCheck) =>
    zh`要避免${names}更新时中断，请添加 ${needsCheck ? 'healthcheck 和 ' : ''}update_config: { order: start-first, failure_action: rollback }`,
  askForFindings: () => '要把它算作问题，请在 swarmlab.yml 中设置 zero_downtime',
  oneMachineSwarm: () => '所有服务都在一台机器上，这台机器下线时全部中断',
  oneManager: () => '唯一的管理节点下线时任务不会被替换，所以不评判这种故障。三个管理节点可以容忍失去一个',
  pinned: (machine) => zh`固定在 ${machine} 上，这台机器下线时会中断`,
};
