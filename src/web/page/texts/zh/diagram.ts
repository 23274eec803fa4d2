// Chinese texts of the diagram.

import type { Headline } from '../../diagram/headline.ts';
import type { diagramTexts as english } from '../en/diagram.ts';
import { b, type Sentence, say } from '../sentence.tsx';
import { list, seconds } from './format.ts';

function agreement(managers: number, machines: number): string {
  return managers === 1
    ? `一个管理节点做决定，${machines} 台机器在工作。`
    : `${managers} 个管理节点意见一致，${machines} 台机器在工作。`;
}

const beliefs = { ready: '就绪', down: '已下线', unknown: '未知', disconnected: '已断开' };

export const diagramTexts: typeof english = {
  headline: (fact: Headline) => {
    switch (fact.what) {
      case 'no swarm':
        return ['还没有集群。', `${fact.machines} 台机器在等待 docker swarm init。`];
      case 'asks':
        return [
          `${fact.machine} 请求投票。`,
          fact.silent === undefined
            ? '还没有领导者。'
            : `已有 ${seconds(fact.silent)}没有领导者。正在运行的继续运行。`,
        ];
      case 'no leader':
        return [
          fact.silent === undefined ? '还没有领导者。' : `${seconds(fact.silent)}没有领导者。`,
          '正在运行的继续运行，但什么都不能更改。',
        ];
      case 'paused':
        return [`${fact.service} 的更新已暂停。`, `${fact.wanted} 个任务中有 ${fact.running} 个在运行。`];
      case 'twice':
        return [`${list(fact.tasks)} 运行了两份。`, `${fact.machine} 被网络隔断，保留着自己的副本。`];
      case 'missing':
        return [
          `${fact.wanted} 个任务中有 ${fact.running} 个在运行。`,
          fact.lost.length > 0
            ? `听不到 ${list(fact.lost)}。`
            : fact.waiting > 0
              ? `${fact.waiting} 个任务在等待机器。`
              : '其余的正在启动。',
        ];
      case 'well':
        return [
          `${fact.tasks} 个任务全部运行中。`,
          fact.lost.length > 0 ? `听不到 ${list(fact.lost)}。` : agreement(fact.managers, fact.machines),
        ];
      case 'empty':
        return ['集群已就绪。', `${agreement(fact.managers, fact.machines)}还不需要任何任务。`];
    }
  },

  managers: '管理节点',
  leads: '领导',
  term: (term) => `任期 ${term}`,
  follows: (term) => `跟随，任期 ${term}`,
  hearsNobody: '听不到领导者',
  hasVoted: (term) => `任期 ${term}，已投票`,
  asksForVotes: (term) => `请求投票，任期 ${term}`,
  hasVotes: (got, needed) => `需要 ${needed} 票，已有 ${got} 票`,
  alone: '独自一个，无法当选',
  votesOf: (got, all) => `${got}/${all}`,
  noPower: '断电',
  noPowerFor: (time) => `断电 ${seconds(time)}`,
  locked: '锁定',
  diskLocked: '磁盘已锁定',
  shortSeconds: (n) => `${n} 秒`,
  leadsIn: (machine, term): Sentence => say`${b(`${machine} 领导`)}，任期 ${term}`,
  nobodyLeads: '没有领导者',
  up: (up, all) => `${all} 个中有 ${up} 个在线`,
  hearEachOther: (up, all) => `${all} 个中有 ${up} 个能互相听到`,
  needed: (needed) => `需要 ${needed} 个`,
  noOtherMayFail: '不能再失去一个。',
  nothingCanChange: '什么都不能更改。',
  oneLog: '管理节点共用一份日志',
  manager: '管理节点',
  logWords: {
    'new leader': '新领导者',
    members: '成员',
    nothing: '无更改',
    created: '已创建',
    updated: '已更新',
    removed: '已移除',
    placed: '已放置',
    stopping: '停止中',
    member: '成员',
    ready: '就绪',
    down: '已下线',
    unknown: '未知',
    active: '可用',
    drain: '清空',
    pause: '暂停',
  },
  noteClocks: '领导者每次心跳都会给其他节点的时钟重新上弦。时钟走完的管理节点会请求投票。',
  noteLags: (machine, entry, have, all) =>
    `${machine} 还没有条目 ${entry}。${all} 个中有 ${have} 个已有它${have * 2 > all ? '，这就够了' : ''}。`,
  noteCut: (machine) => `${machine} 被网络隔断。没有节点听得到它，所以它的决定都不算数。`,
  noteDisk: (machine) => `${machine} 的副本保留在它的磁盘上。`,
  noteVotes: '得到半数以上选票的节点成为领导者。只有日志完整的管理节点才能当选。',
  noteOne: '唯一的管理节点不需要别人投票。失去它，就失去了集群的记忆。',
  messages: {
    heartbeat: '心跳',
    'heartbeat-answer': '收到',
    entries: '新条目',
    'entries-taken': '已写入',
    'entries-refused': '对不上',
    'vote?': '投我一票？',
    yes: '同意',
    no: '不同意',
    snapshot: '快照',
    tasks: '任务',
    report: '报告',
    other: '消息',
  },
  requests: { request: '请求', answer: '应答', failure: '失败', silence: '无应答', lost: '丢失' },
  lostOf: (lost: number, all: number) => `${all} 个中丢失 ${lost} 个`,

  services: '服务',
  count: (running, wanted, silent) => `${running}/${wanted}${silent > 0 ? `，${silent} 个无音讯` : ''}`,
  updateStates: {
    updating: '更新中',
    paused: '更新已暂停',
    completed: '',
    rollback_started: '回滚中',
    rollback_paused: '回滚已暂停',
    rollback_completed: '已回滚',
  },
  machines: '机器',
  machinesReady: (ready, all) => `${all} 台机器中有 ${ready} 台就绪`,
  leader: '领导者',
  roles: { manager: '管理节点', worker: '', none: '不在集群中' },
  truths: { on: '', off: '断电', frozen: '冻结', cut: '网络隔断' },
  availabilities: { active: '', pause: '已暂停', drain: '正在清空' },
  beliefs,
  swarmSays: (belief) => `集群认为：${belief}`,
  takesNoTasks: '不接受新任务',
  noTasks: '还没有任务',
  tasksOf: (machine, tasks) => `${machine === '' ? '' : `${machine}，`}${tasks} 个任务`,
  taskStates: {
    new: '新建',
    pending: '等待中',
    assigned: '已分配',
    accepted: '已接受',
    preparing: '准备中',
    ready: '就绪',
    starting: '启动中',
    running: '运行中',
    silent: '无音讯',
    stopping: '停止中',
    complete: '完成',
    shutdown: '已关闭',
    failed: '失败',
    rejected: '被拒绝',
    remove: '已移除',
    orphaned: '失联',
  },
  wasRunning: '之前运行中',
  wantedStop: '期望：停止',
  startsIn: (time) => `${Math.ceil(time / 1_000_000)} 秒后启动`,
  exit: (code) => `退出码 ${code}`,
  withoutMachine: '没有机器',
  tasksOnMachine: '每台机器的任务数：',
  none: '无',
  orMore: (n) => `${n} 个以上`,
  down: (n) => `下线：${n}`,
  allMachines: '所有机器',
  enter: (group) => `进入 ${group}`,
  find: '查找机器、任务或服务',
  nothingFound: '没有这个名称。',
};
