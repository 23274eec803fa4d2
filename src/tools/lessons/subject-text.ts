// The caption of a subject: one sentence about its state.

import type {
  MachineViewModel,
  NodeStatus,
  ServiceViewModel,
  Shortage,
  TaskRecord,
} from '../../lab/observe/view-model/view-model.ts';
import { second } from '../../simulation/model/duration.ts';
import { type Caption, counted, listed } from './caption.ts';
import type { SubjectKind } from './subject.ts';
import { networkCaption, packetCaption, requestCaption } from './subject-network.ts';
import type { EntryState, VoteState } from './subject-raft.ts';
import { settingsCaption } from './subject-settings.ts';
import type { Placement, SubjectState, VolumeCopy } from './subject-state.ts';

type State<Kind> = SubjectState & { readonly kind: Kind };

export function captionOf(state: SubjectState): Caption {
  switch (state.kind) {
    case 'missing':
      return missingCaption(state);
    case 'service':
      return serviceCaption(state);
    case 'stack':
      return stackCaption(state);
    case 'task':
      return taskCaption(state);
    case 'logs':
      return logsCaption(state);
    case 'image':
      return imageCaption(state);
    case 'node':
      return nodeCaption(state);
    case 'volume':
      return volumeCaption(state);
    case 'config':
    case 'secret':
      return objectCaption(state);
    case 'file':
      return fileCaption(state);
    case 'quorum':
      return quorumCaption(state);
    case 'update':
      return updateCaption(state.service);
    case 'settings':
      return settingsCaption(state);
    case 'vote':
      return voteCaption(state);
    case 'message':
      return messageCaption(state);
    case 'entry':
      return entryCaption(state);
    case 'network':
      return networkCaption(state);
    case 'request':
      return requestCaption(state);
    case 'packet':
      return packetCaption(state);
  }
}

const service = { en: 'service', zh: '服务' };
const swarm = { en: 'swarm', zh: '集群' };

/** What is missing if a subject is. */
const nouns: Readonly<Record<SubjectKind, Caption>> = {
  service,
  image: service,
  update: service,
  'update-settings': service,
  'rollback-settings': service,
  stack: { en: 'stack', zh: '堆栈' },
  task: { en: 'task of', zh: '任务' },
  logs: { en: 'task of', zh: '任务' },
  node: { en: 'machine', zh: '机器' },
  volume: { en: 'volume', zh: '卷' },
  config: { en: 'config', zh: '配置' },
  secret: { en: 'secret', zh: '密钥' },
  file: { en: 'file', zh: '文件' },
  network: { en: 'network', zh: '网络' },
  entry: { en: 'log entry for', zh: '日志条目' },
  request: { en: 'request', zh: '请求' },
  packet: { en: 'packet', zh: '数据包' },
  quorum: swarm,
  vote: swarm,
  message: swarm,
};

function missingCaption({ subject: { kind, name }, placements }: State<'missing'>): Caption {
  const noun = kind === 'entry' && name === '' ? swarm : nouns[kind];
  if (name === '') return { en: `There is no ${noun.en} yet.`, zh: `还没有${noun.zh}。` };
  const [en, zh] = [`There is no ${noun.en} ${name}`, `没有名为 ${name} 的${noun.zh}`];
  if (kind !== 'service') return { en: `${en}.`, zh: `${zh}。` };
  if (placements.length === 0) return { en: `${en}, and no container of it.`, zh: `${zh}，也没有它的容器。` };
  const where = listed(placements.map(({ machine }) => machine));
  return { en: `${en}, but it still runs on ${where.en}.`, zh: `${zh}，但它仍在 ${where.zh} 上运行。` };
}

const shortages: Readonly<Record<Shortage['why'], Caption>> = {
  pending: { en: 'no node fits', zh: '没有合适的节点' },
  lost: { en: 'a machine is lost', zh: '有机器失联' },
  stranded: { en: 'a node has left', zh: '有节点已离开' },
  unhealthy: { en: 'the health check fails', zh: '健康检查失败' },
  rejected: { en: 'a node rejects its task', zh: '节点拒绝了任务' },
  'not restarted': { en: 'a task has ended and is not replaced', zh: '有任务已结束，且不会被替换' },
  restarting: { en: 'a task has ended and is being replaced', zh: '有任务已结束，正在被替换' },
  stopped: { en: 'a task has stopped', zh: '有任务已停止' },
  unallocated: { en: 'no address is free', zh: '没有空闲地址' },
  checking: { en: 'a health check has not passed yet', zh: '健康检查尚未通过' },
  paused: { en: 'a container is paused', zh: '有容器已暂停' },
  starting: { en: 'a task is still starting', zh: '有任务仍在启动' },
};

function serviceCaption({ service, placements }: State<'service'>): Caption {
  const { name, wanted, completed, shortage } = service;
  if (completed !== undefined) {
    const [done, total] = completed;
    return {
      en: `The job ${name} has completed ${done} of ${counted(total, 'task')}.`,
      zh: `作业 ${name} 的 ${total} 个任务已完成 ${done} 个。`,
    };
  }
  const running = placements.reduce((sum, { containers }) => sum + containers, 0);
  const en = `${name} wants ${counted(wanted, 'task')} and runs ${running}`;
  const zh = `${name} 需要 ${wanted} 个任务，实际运行 ${running} 个`;
  if (shortage !== undefined && running < wanted) {
    const why = shortages[shortage.why];
    return { en: `${en}: ${why.en}.`, zh: `${zh}：${why.zh}。` };
  }
  const where = whereText(placements);
  return { en: `${en}${where.en}.`, zh: `${zh}${where.zh}。` };
}

/** More machines than this are counted. */
const maxNamedMachines = 3;

function whereText(placements: readonly Placement[]): Caption {
  const [first] = placements;
  const { length } = placements;
  if (first === undefined) return { en: '', zh: '' };
  if (length === 1) return { en: `, on ${first.machine}`, zh: `，在 ${first.machine} 上` };
  if (length > maxNamedMachines) return { en: `, on ${length} machines`, zh: `，分布在 ${length} 台机器上` };
  const { en, zh } = listed(
    placements.map(({ machine, containers }) => ({
      en: `${containers} on ${machine}`,
      zh: `${machine} 上 ${containers} 个`,
    })),
  );
  return { en: `: ${en}`, zh: `：${zh}` };
}

function stackCaption({ name, services }: State<'stack'>): Caption {
  const { en, zh } = listed(
    services.map((each) => ({
      en: `${counted(each.running, 'task')} of ${each.name}`,
      zh: `${each.name} 的 ${each.running} 个任务`,
    })),
  );
  return { en: `The stack ${name} runs ${en}.`, zh: `堆栈 ${name} 运行着 ${zh}。` };
}

const outcomes = {
  failed: { en: 'failed', zh: '失败' },
  complete: { en: 'complete', zh: '已完成' },
  stopped: { en: 'shut down', zh: '已关闭' },
  lost: { en: 'lost', zh: '失联' },
  running: { en: 'running', zh: '运行中' },
  starting: { en: 'starting', zh: '启动中' },
};

function outcomeOf({ state }: TaskRecord): Caption {
  if (state === 'failed' || state === 'rejected' || state === 'unhealthy') return outcomes.failed;
  if (state === 'shutdown' || state === 'remove') return outcomes.stopped;
  if (state === 'silent' || state === 'orphaned') return outcomes.lost;
  if (state === 'running' || state === 'stopping' || state === 'paused') return outcomes.running;
  return state === 'complete' ? outcomes.complete : outcomes.starting;
}

function taskCaption({ name, tasks }: State<'task' | 'logs'>): Caption {
  const { en, zh } = listed(
    Object.values(outcomes).flatMap((outcome) => {
      const { length } = tasks.filter((task) => outcomeOf(task) === outcome);
      return length === 0 ? [] : { en: `${length} ${outcome.en}`, zh: `${length} 个${outcome.zh}` };
    }),
  );
  return {
    en: `The swarm lists ${counted(tasks.length, 'task')} for ${name}: ${en}.`,
    zh: `集群为 ${name} 列出 ${tasks.length} 个任务：${zh}。`,
  };
}

function logsCaption({ name, tasks }: State<'task' | 'logs'>): Caption {
  const line = tasks.findLast(({ container }) => container?.output !== undefined)?.container?.output;
  if (line === undefined) return { en: `${name} has printed nothing.`, zh: `${name} 还没有任何输出。` };
  return { en: `${name} last printed “${line}”.`, zh: `${name} 最近输出了“${line}”。` };
}

function imageCaption({ service: { name, digest }, pushed, running }: State<'image'>): Caption {
  const { length } = running;
  if (pushed === undefined)
    return {
      en: `The registry lacks the image of ${name}, which runs ${counted(length, 'task')}.`,
      zh: `镜像仓库没有 ${name} 的镜像，它运行着 ${length} 个任务。`,
    };
  const current = running.filter((each) => each === pushed).length;
  const pin =
    digest === undefined
      ? { en: `${name} has no digest`, zh: `${name} 没有记录摘要` }
      : { en: `${name} is pinned to @${digest}`, zh: `${name} 固定在 @${digest}` };
  return {
    en: `${pin.en}, and the registry's @${pushed} runs in ${current} of ${counted(length, 'task')}.`,
    zh: `${pin.zh}，${length} 个任务中有 ${current} 个运行镜像仓库里的 @${pushed}。`,
  };
}

const beliefs: Readonly<Record<NodeStatus, Caption>> = {
  ready: { en: 'ready', zh: '就绪' },
  down: { en: 'down', zh: '已下线' },
  unknown: { en: 'unknown', zh: '未知' },
  disconnected: { en: 'disconnected', zh: '已断开' },
};

const faults: Readonly<Record<Exclude<MachineViewModel['truth'], 'on'>, Caption>> = {
  off: { en: 'has no power', zh: '已断电' },
  stopped: { en: 'has stopped Docker', zh: '已停止 Docker' },
  frozen: { en: 'is frozen', zh: '已冻结' },
  locked: { en: 'is locked', zh: '已锁定' },
  cut: { en: 'is cut off', zh: '网络已隔断' },
};

const availabilities = {
  drain: { en: 'is drained, and gets no tasks', zh: '已排空，不接收任务' },
  pause: { en: 'is paused, and gets no new tasks', zh: '已暂停，不接收新任务' },
};

function nodeCaption({ machine, oldEntries: [old, ...older] }: State<'node'>): Caption {
  const { name, truth, belief, role, leads, availability } = machine;
  if (belief === undefined) return { en: `${name} is in no swarm.`, zh: `${name} 不在任何集群中。` };
  const status = beliefs[belief];
  if (truth !== 'on')
    return {
      en: `${name} ${faults[truth].en}, and the managers list it as ${status.en}.`,
      zh: `${name} ${faults[truth].zh}，管理节点记录的状态是${status.zh}。`,
    };
  if (old !== undefined)
    return {
      en: `${name} is listed ${older.length + 2} times: an old entry is ${beliefs[old.belief].en}, and the new one is ${status.en}.`,
      zh: `${name} 被列出 ${older.length + 2} 次：旧记录${beliefs[old.belief].zh}，新记录${status.zh}。`,
    };
  if (availability !== 'active') {
    const { en, zh } = availabilities[availability];
    return { en: `${name} ${en}.`, zh: `${name} ${zh}。` };
  }
  const chineseRole = role === 'manager' ? '管理节点' : '工作节点';
  return {
    en: `${name} is a ${role}${leads ? ' and the leader' : ''}, and is ${status.en}.`,
    zh: `${name} 是${chineseRole}${leads ? '兼领导者' : ''}，状态是${status.zh}。`,
  };
}

function volumeCaption({ name, copies }: State<'volume'>): Caption {
  const where = (some: readonly VolumeCopy[]): Caption => listed(some.map(({ machine }) => machine));
  const [full, empty] = [copies.filter(({ hasData }) => hasData), copies.filter(({ hasData }) => !hasData)];
  const [en, zh] = [`The volume ${name}`, `卷 ${name} `];
  if (full.length === 0)
    return { en: `${en} is empty on ${where(empty).en}.`, zh: `${zh}在 ${where(empty).zh} 上是空的。` };
  const holders = where(full);
  if (copies.every(({ share }) => share !== undefined && share === copies[0]?.share))
    return {
      en: `${en} is on a file server, so it has the same data on ${holders.en}.`,
      zh: `${zh}位于文件服务器上，所以在 ${holders.zh} 上数据相同。`,
    };
  if (empty.length === 0)
    return { en: `${en} has data on ${holders.en}.`, zh: `${zh}在 ${holders.zh} 上有数据。` };
  const used = empty.filter(({ inUse }) => inUse);
  if (used.length > 0)
    return {
      en: `The data of the volume ${name} is on ${holders.en}, but an empty one is in use on ${where(used).en}.`,
      zh: `${zh}的数据在 ${holders.zh} 上，但 ${where(used).zh} 上使用的是一个空卷。`,
    };
  return {
    en: `${en} has data on ${holders.en}, and is empty on ${where(empty).en}.`,
    zh: `${zh}在 ${holders.zh} 上有数据，在 ${where(empty).zh} 上是空的。`,
  };
}

function objectCaption({ kind, object: { name, content, users } }: State<'config' | 'secret'>): Caption {
  const services =
    users.length === 0 ? { en: 'no service', zh: '' } : listed(users.map((each) => each.service));
  const use = users.length === 0 ? '没有服务使用它' : `由 ${services.zh} 使用`;
  return {
    en: `The ${kind} ${name}${content === undefined ? '' : ` holds ${content}, and`} is used by ${services.en}.`,
    zh: `${nouns[kind].zh} ${name}${content === undefined ? '' : ` 的内容是 ${content}`}，${use}。`,
  };
}

function fileCaption({ name, text }: State<'file'>): Caption {
  const last = text.trimEnd().split('\n').at(-1);
  return { en: `${name} ends with “${last}”.`, zh: `${name} 的最后一行是“${last}”。` };
}

function quorumCaption({ managers, reachable, needed, leader }: State<'quorum'>): Caption {
  const head =
    leader === undefined
      ? { en: 'there is no leader', zh: '没有领导者' }
      : { en: `${leader} leads`, zh: `${leader} 是领导者` };
  return {
    en: `With ${reachable} of ${counted(managers, 'manager')} reachable and a quorum of ${needed}, ${head.en}.`,
    zh: `${managers} 个管理节点中有 ${reachable} 个可达，法定人数是 ${needed}，${head.zh}。`,
  };
}

const updateStates: Readonly<Record<NonNullable<ServiceViewModel['update']>, Caption>> = {
  updating: { en: 'is being updated to', zh: '正在更新到' },
  paused: { en: 'has paused its update to', zh: '已暂停更新到' },
  completed: { en: 'has completed its update to', zh: '已完成更新到' },
  rollback_started: { en: 'is being rolled back to', zh: '正在回滚到' },
  rollback_paused: { en: 'has paused its rollback to', zh: '已暂停回滚到' },
  rollback_completed: { en: 'is rolled back to', zh: '已回滚到' },
};

function updateCaption({ name, image, update }: ServiceViewModel): Caption {
  if (update === undefined)
    return {
      en: `${name} has the image ${image}, and no task is being replaced.`,
      zh: `${name} 的镜像是 ${image}，没有任务正在被替换。`,
    };
  const { en, zh } = updateStates[update];
  return { en: `${name} ${en} ${image}.`, zh: `${name} ${zh} ${image}。` };
}

function voteCaption({ leader, leaderless, candidacies, split }: VoteState): Caption {
  if (split !== undefined) {
    const { en, zh } = listed(split.candidates.map(({ name }) => name));
    return {
      en: `${en} split the vote of term ${split.term}, so nobody leads.`,
      zh: `${zh} 瓜分了任期 ${split.term} 的选票，所以没有领导者。`,
    };
  }
  if (leader === undefined) {
    const last = candidacies.at(-1);
    if (last === undefined) return { en: 'Nobody leads.', zh: '没有领导者。' };
    return {
      en: `Nobody leads: ${last.candidate} has asked for votes in term ${last.term}, and has too few.`,
      zh: `没有领导者：${last.candidate} 在任期 ${last.term} 请求投票，但票数不够。`,
    };
  }
  const [en, zh] = [
    `${leader.name} leads term ${leader.term}`,
    `${leader.name} 是任期 ${leader.term} 的领导者`,
  ];
  const behind = candidacies.find(({ refusals }) =>
    refusals.some(({ refusal }) => refusal.reason === 'old log'),
  );
  if (behind !== undefined && behind.candidate !== leader.name)
    return {
      en: `${en}: ${behind.candidate} was refused the vote, because its log was behind.`,
      zh: `${zh}：${behind.candidate} 因日志落后而被拒绝投票。`,
    };
  if (leaderless === undefined) return { en: `${en}.`, zh: `${zh}。` };
  const seconds = Math.round(leaderless / second);
  return { en: `${en}, after ${seconds} s without a leader.`, zh: `${zh}，此前有 ${seconds} 秒没有领导者。` };
}

function messageCaption({ messages }: State<'message'>): Caption {
  if (messages.length === 0) return { en: 'No Raft message is in flight.', zh: '没有 Raft 消息在传输。' };
  const from = listed([...new Set(messages.map((each) => each.from))]);
  return {
    en: `${counted(messages.length, 'Raft message')} from ${from.en} ${messages.length === 1 ? 'is' : 'are'} in flight.`,
    zh: `${from.zh} 发出的 ${messages.length} 条 Raft 消息正在传输。`,
  };
}

function entryCaption({ index, name, fate, holders, managers }: EntryState): Caption {
  const en = `${index}${name === undefined ? '' : ` (${name})`}`;
  const zh = `条目 ${index}${name === undefined ? ' ' : `（${name}）`}`;
  const who = listed(holders);
  const share = {
    en: `${holders.length} of ${counted(managers, 'manager')}`,
    zh: `${managers} 个管理节点中有 ${holders.length} 个`,
  };
  switch (fate) {
    case 'committed':
      return {
        en: `Entry ${en} is on ${share.en}, and is committed.`,
        zh: `${share.zh}持有${zh}，它已提交。`,
      };
    case 'uncommitted':
      return {
        en: `Entry ${en} is on ${share.en}, and is not committed.`,
        zh: `${share.zh}持有${zh}，它尚未提交。`,
      };
    case 'conflict':
      return {
        en: `Entry ${en} is only on ${who.en}, and conflicts with a newer log.`,
        zh: `${zh}只在 ${who.zh} 上，并与更新的日志冲突。`,
      };
    case 'discarded':
      return {
        en: `${who.en} has deleted entry ${en}, and holds the leader's entry in its place.`,
        zh: `${who.zh} 删除了${zh}，换成了领导者的条目。`,
      };
  }
}
