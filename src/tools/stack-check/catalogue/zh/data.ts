// Chinese messages for findings about data and host paths.

import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { data as english } from '../en/data.ts';
import { seconds } from './seconds.ts';

export const data: typeof english = {
  losesData: (name) => zh`${name} 会丢失数据`,
  newHostname: (kind) => zh`${kind} 按主机名存放数据，而主机名没有固定，每个容器都会得到一个新的`,
  dataDirectory: () => '它的数据目录',
  notMounted: (path, isPart) =>
    zh`${path} 上没有挂载命名卷或主机目录，所以每个新容器${isPart ? '都缺少这部分数据' : '启动时都没有数据'}`,
  strayMount: (why, volume, target) =>
    zh`${why}；${volume} 挂载在 ${target}，但在这个版本和这些设置下，服务器不使用该目录`,
  volumeInMemory: (path) => zh`挂载在 ${path} 的卷是 tmpfs，容器结束时会被清空`,
  hiddenMount: (path, volume, target) =>
    zh`每个容器都在 ${path} 得到自己的匿名卷，它遮住了挂载在 ${target} 的 ${volume}`,
  mountedBelow: (path, volume, target) =>
    zh`这个版本把数据保存在 ${path}，而 ${volume} 挂载在它的子目录 ${target}`,
  lostEitherWay: (why) => zh`${why}。即使数据在别的挂载中，也会留在原来的机器上`,
  seeDifferentFiles: (name, other, volume) => zh`${name} 和 ${other} 在 ${volume} 中看到的文件不同`,
  replicasSeeDifferentFiles: (name, volume) => zh`${name} 的各个副本在 ${volume} 中看到的文件不同`,
  separateStorage: (isBind) => zh`${isBind ? '主机目录' : '本地卷'}在每台机器上各有一份`,
  sharersApart: (why, name, isJob, hosts, other, otherHosts) =>
    zh`${why}：${name} ${isJob ? '可能运行' : '运行'}在 ${hosts} 上，${other} 在 ${otherHosts} 上`,
  replicasApart: (why, hosts) => zh`${why}，而这些副本运行在 ${hosts} 上`,
  startsWithoutData: (name) => zh`${name} 启动后找不到原来的数据`,
  staysBehind: (isBind, volume, from, name, to) =>
    zh`${isBind ? '目录' : '卷'} ${volume} 留在 ${from} 上，而 ${name} 在 ${to} 上启动，那里的同名${isBind ? '目录' : '卷'}是空的`,
  wouldShareFiles: (why) => zh`${why}。如果只有一台机器或改用共享存储，又会有两个容器写入同一批文件`,
  twoContainersWrite: (name, volume) => zh`${name} 的两个容器同时写入 ${volume}`,
  containersOverlap: (startsFirst, time, isEmbedded) =>
    zh`${startsFirst ? 'start-first' : '集群'}让新旧容器同时运行了 ${seconds(time)}，而两者使用${isEmbedded ? '同一个数据库文件' : '同一批文件'}`,
  replicasShareFiles: (hosts) => zh`它在 ${hosts} 上的副本使用同一批文件，而程序需要独占这些文件`,
  twoServicesWrite: (name, other, volume) => zh`${name} 和 ${other} 同时写入 ${volume}`,
  bothShareFiles: () => '两者使用同一批文件，而程序需要独占这些文件',
  dataDiverges: (name) => zh`每次连接 ${name} 都可能看到不同的数据`,
  noReplication: (isGlobal, replicas) =>
    zh`它${isGlobal ? '在每台机器上都有副本' : `有 ${replicas} 个副本`}，却没有配置数据复制，而集群会把连接分给所有副本`,
  dataSwapped: (name, isEmpty) =>
    zh`${name} 的副本启动时可能${isEmpty ? '找不到自己的数据' : '用上另一个副本的数据'}`,
  identityFromSlot: (identity, volume) =>
    zh`${identity} 取自槽位，但 ${volume} 留在机器上，而集群可以把槽位放到任何机器上`,
  cannotMove: (name) => zh`${name} 无法在其他机器上启动`,
  copiesDiffer: (path, name) => zh`如果每台机器各有一份 ${path}，${name} 的各个副本看到的文件就不同`,
  fileNotCopied: (path) =>
    zh`其他机器没有文件 ${path}，会拒绝它；集群把配置和密钥分发到每台机器，但不复制绑定挂载`,
  pathMissing: (path, name) => zh`${path} 是主机上的目录或文件，没有它的机器都会拒绝 ${name}`,
  pathNotCopied: (name, machines, path) =>
    zh`${name} 运行在 ${machines} 台机器上，但集群不会把 ${path} 复制过去，没有它的机器都会拒绝 ${name}`,
};
