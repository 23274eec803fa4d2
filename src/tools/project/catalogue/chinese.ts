// Chinese messages about a project.

import { common } from '../../../lab/explain/catalogue/zh/common.ts';
import { zh } from '../../../lab/explain/catalogue/zh/spacing.ts';
import type { Catalogue } from './english.ts';
import { loading } from './zh/loading.ts';

export const chinese: Catalogue = {
  ...loading,
  list: common.list,
  commaSeparated: common.commaSeparated,
  semicolonSeparated: common.semicolonSeparated,
  withDetail: common.withDetail,

  heapInUse: (names) => zh`${names} 会用满初始堆`,
  enoughMemory: (names) =>
    zh`每台机器都有足够的内存运行 ${names}（要测试这一点，请在 swarmlab.yml 中设置 memory:）`,
  checkPasses: (names) => zh`需要真实镜像的健康检查，在程序响应后即算通过：${names}`,
  jobSucceeds: (time, names) => zh`需要真实镜像的作业，在 ${time} 后即算成功：${names}`,
  labelled: (machines, label) => zh`有 ${machines} 台机器带有标签 ${label}`,
  exactlyLabelled: (labelled, names) => zh`恰好${labelled}；如果更多，${names} 启动时可能找不到数据`,
  standIn: (name, value) => zh`${name} 没有设置，所以用 ${value || '空字符串'} 代替`,
  onlyForContainers: (names) => zh`没有设置，且只由容器读取：${names}`,
  sharedDriver: (driver) => zh`卷驱动 ${driver} 让每台机器看到相同的文件`,
  sharedPath: (path) => zh`每台机器都在 ${path} 挂载同一个文件系统`,
  ownPath: (name, path) => zh`运行 ${name} 的每台机器都有自己的 ${path}`,
  pathOnFirstMachines: (path) => zh`${path} 只存在于最初挂载它的机器上`,
  disposableFiles: (name, target) => zh`${name} 在 ${target} 中的文件可以丢失`,
  mayStartEmpty: (name) => zh`${name} 没有存放数据的卷，允许以空数据启动`,
  ownCheck: (image) => zh`${image} 自带 HEALTHCHECK`,
  proxyStandIn: (names) => zh`代理按服务名访问 ${names}，而且不重试`,
  existingData: (volume, name, refused, missing, image) =>
    zh`${volume} 中已有 ${name} 的数据：${refused ? '有' : '没有'} ${refused || missing} 时，${image} 不会初始化数据，而是退出`,
  respondsWithin: (image, time, usual) =>
    zh`${image} 在 ${time} 内响应，否则会因健康检查失败被终止${usual && `；它可能需要 ${usual}，建议加长 start_period`}`,
  startupTime: (time, images) => zh`启动 ${time} 后响应：${images}`,
  unknownRoute: (addresses, proxy) =>
    zh`${addresses} 在 ${proxy} 之后的路由可用。这一段是未知的：部分设置无法得知或没有模拟`,
  proxyCheckPasses: (name) => zh`${name} 的任务只要在监听，就能通过代理自己的健康检查`,
  proxyHealthCheck: (name) => zh`代理自己对 ${name} 的健康检查能通过，而且不会在下一次轮询之前发现丢失的任务`,
  needs: (name, needs) => zh`${name} 依赖 ${needs}`,
  anyOf: (names) => zh`${names} 中的任意一个`,
  majorityOf: (names) => zh`${names} 中的过半成员`,
  optionally: (names) => zh`可选的 ${names}`,
  nodes: (n, role) => zh`${n} 个${role === 'manager' ? '管理' : '工作'}节点`,
  swarmSize: (nodes) => zh`集群有 ${nodes}`,
  onlyOneMachine: () =>
    '集群只有一台机器，因为每个服务都被约束在管理节点上（否则请在 swarmlab.yml 中设置 managers:）',
  reservationsFit: (cpus, memory, keys) =>
    zh`每台机器都有 ${cpus} 个 CPU 和 ${memory} GiB 内存用于预留（要测试你的机器，请在 swarmlab.yml 中设置 ${keys}）`,
  timeFor: (time, image) => zh`${image} 为 ${time}`,
  startupTakes: (times) => zh`启动时间：${times}`,
  stopsWithZero: (names) => zh`${names} 收到停止信号后以退出码 0 退出`,
  pathOf: (target, name) => zh`${name} 的 ${target}`,
  filesAreData: (paths) => zh`${paths} 中的文件必须保留`,
  localVolumes: (names) => zh`每台机器都有自己的 ${names}`,
  standIns: (names) => zh`未设置的变量 ${names} 由替代值代替`,

  namedMachines: (_isOne, names) => zh`名为 ${names} 的机器`,
  platformMachines: (platform) => zh`${platform} 平台的机器`,
  largeMachines: (cpus, memory) => zh`有 ${cpus} 个 CPU 和 ${memory} GiB 内存的机器，以满足预留`,
  machinesWith: (resources) => zh`带有 ${resources} 的机器`,
  plugins: (names) => zh`插件 ${names}`,
  object: (kind, name) => zh`${{ network: '网络', secret: '密钥', config: '配置' }[kind]} ${name}`,

  roleInSettings: () => '在 swarmlab.yml 中设置',
  jobMode: (mode) => zh`模式为 ${mode}`,
  hasSchedule: () => '有 cron 计划',
  neverRestarted: () => '从不重启',
  commandEnds: () => '命令会结束，且只在失败时重启',
  namedLikeJob: () => '根据名称判断，且只在失败时重启',
  scheduledByDelay: () => '靠重启延迟定时运行',
  imageOf: (kind) => zh`${kind} 镜像`,
  clusterOf: (type, members) => zh`${type}，共 ${members} 个成员`,
  keepsDataIn: (target) => zh`数据保存在 ${target || '容器'} 中`,
  writesTo: (target) => zh`写入 ${target}`,
  noDataMount: () => '没有存放数据的挂载',

  addressColumn: (name) => ({ address: '地址', deploy: '更新', data: '数据' })[name],
  oneMachineLost: () => '任意 1 台机器断电',
  dataKept: () => '保留',
  dataUnknown: () => '未知',
  dataLost: (names) => zh`丢失（${names}）`,
  notTested: () => '未测试',
  outage: (time, isDeploy) => (time === 0 ? '不中断' : isDeploy ? `失败 ${time} 秒` : `${time} 秒内恢复`),
  estimatedOutage: (time, isDeploy) => (isDeploy ? `失败约 ${time} 秒` : `约 ${time} 秒后恢复`),
  sharedPaths: (paths) => zh`未覆盖：如果 ${paths} 由一台机器提供，那台机器就是单点故障`,
  fileServer: (server, names) => zh`文件服务器 ${server} 是 ${names} 的单点故障`,
  onOtherMachines: (outage) => zh`在其他机器上${outage}`,
  taskOutage: (time) => `${time === 0 ? '始终有任务在运行' : `${time} 秒内有任务运行`}；未发送请求`,
  unknownBehind: (proxy) => zh`${proxy} 之后未知`,
  failsAtLeast: (time) => `至少失败 ${time} 秒`,
  deployStuck: (time) => `永不结束${time === 0 ? '' : `，并失败 ${time} 秒`}`,
  swarmTimes: () => '这些是 Swarm 所需的时间：保持着连接的程序可能更久',
  brokenAt: (hops) => zh`没有故障也失败（${hops}）`,
  downWith: (machines, hop) => zh`${machines && `随 ${machines} `}中断（${hop}）`,
  downWithMachineOf: (hop, label) =>
    label ? zh`随 ${label} 机器中断（${hop}）` : zh`随 ${hop} 所在的机器中断`,
  onCondition: (answer, condition) => zh`${answer}（如果${condition}）`,
  noMainFileIn: (folder) => zh`${folder} 里没有 traefik.yml`,
  downAt: (parts) => parts.join('或'),
  assumedProxy: (image, networks) => zh`假设你的代理是 ${networks} 上的 ${image}，它没有经过测试`,
  otherwise: (failure, answer) => zh`${failure}；否则${answer}`,
};
