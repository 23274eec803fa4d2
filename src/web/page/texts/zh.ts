// The page in Chinese. What docker and the lab print stays English.

import type { Headline } from '../diagram/headline.ts';
import { moment } from '../timeline/format-time.ts';
import { told } from './reasons.zh.ts';
import { b, type Sentence, say } from './sentence.tsx';
import type { Texts } from './texts.ts';

function list(names: readonly string[]): string {
  const shown = names.length > 3 ? [...names.slice(0, 2), `另外 ${names.length - 2} 个`] : names;
  return shown.join('、');
}

function seconds(microseconds: number): string {
  const value = microseconds / 1_000_000;
  return value < 100 ? `${value.toFixed(value < 10 ? 1 : 0)} 秒` : moment(microseconds);
}

function agreement(managers: number, machines: number): string {
  return managers === 1
    ? `一个管理节点做决定，${machines} 台机器在工作。`
    : `${managers} 个管理节点意见一致，${machines} 台机器在工作。`;
}

function changesIn(text: string): string {
  const words = told('changes', text) ?? text;
  return /^[\w-]/.test(words) ? ` ${words}` : words;
}

function faultIn(text: string): string {
  return told('fault', text) ?? text;
}

const beliefs = { ready: '就绪', down: '已下线', unknown: '未知', disconnected: '已断开' };

const updateEnds = {
  completed: '已完成',
  paused: '已暂停',
  rollback_paused: '已回滚，但回滚暂停了',
  rollback_completed: '已回滚',
};

export const zh: Texts = {
  language: 'zh-CN',
  branch: '分支',
  branches: '分支',
  share: '分享',
  save: '保存',
  open: '打开',
  dark: '深色',
  light: '浅色',
  otherLanguage: 'EN',
  keys: '按键',
  menu: '菜单',
  close: '关闭',
  page: '页面',
  parts: '页面的各部分',
  picture: '画面',
  terminal: '终端',
  words: '文字',
  linkCopied: '链接已复制，其中包含输入过的全部内容。',
  linkShown: '请复制这个链接，其中包含输入过的全部内容。',
  rename: '重命名',
  renameIt: (name) => `重命名 ${name}`,
  nameOfBranch: '分支名称',
  compareWith: (name) => `与 ${name} 比较`,
  stopComparing: '停止比较',
  beginAnew: '重新开始',
  beginAnewMore: '三个管理节点，三个工作节点，什么都没有运行',
  partedAt: (at) => `在 ${moment(at, 1)} 分开`,
  wentOn: '照原样继续',
  firstBranch: '从头开始',
  savePlan: '计划',
  savePlanMore: '输入了什么、在什么时候：可以阅读、修改并再次播放',
  saveScript: '脚本',
  saveScriptMore: '同样的命令，用于 bash',
  saveSession: '会话',
  saveSessionMore: '现在的整个世界',
  saveSvg: '图片，SVG',
  savePng: '图片，PNG',
  savePictureMore: '现在看到的画面',
  openFile: '打开文件',
  dropHere: '把计划、脚本或会话拖到这里打开。',

  opening: '正在把你的集群播放到原来的时刻……',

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

  comma: '，',
  stop: '。',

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

  time: '时间',
  play: '播放',
  pause: '暂停',
  eventBack: '上一个事件',
  eventOn: '下一个事件',
  untilHappening: '直到有事发生',
  speed: '速度',
  slowElections: '选举时慢动作',
  live: '实时',
  isPaused: '时间已暂停',
  past: (back) => `${seconds(back)}之前`,
  replays: '播放过去',
  slowMotion: '慢动作',
  isBehind: '已是最快',
  inBoth: '两个分支',
  secondsAt: (at) => moment(at, 1),
  termLed: (term, leader) => `任期 ${term}，${leader} 领导`,
  noLeaderFor: (time) => `${seconds(time)}没有领导者`,
  theyPart: '在这里分开',

  story: '经过',
  why: '为什么',
  compare: '比较',
  welcome: '这是一个 Docker Swarm。输入 docker 命令，或点下面任一项。',
  next: '你现在可以',
  happened: '发生了什么',
  earlier: (n) => `更早还有 ${n} 件`,
  election: (machine) => `${machine} 的时钟最先走完。`,
  electionMore:
    '管理节点在 10 到 19 秒内听不到领导者，就会请求其他节点投票。得到半数以上选票的节点成为领导者。',
  nothingChosen: '点任务、消息或经过中的一行，就能看到它为什么是这样。',
  underWay: '正在途中',
  asOf: (at) => `${moment(at, 1)} 时`,
  told,
  thinking: '正在寻找原因……',
  roots: { command: '你', fault: '故障', timer: '定时器', draw: '偶然' },
  rule: '规则',
  nextFact: '接下来',
  ifOnly: '如果',
  youCan: '你可以',
  whereElse: '为什么不在别的机器上？',
  chosenNode: '选中',
  fits: '合适',
  would: {
    qualifies: (changes) => `如果${changesIn(changes)}，就合适`,
    'comes first': (changes) => `如果${changesIn(changes)}，就排在最前`,
  },

  happening: (happening): Sentence => {
    switch (happening.what) {
      case 'line':
        return say`${happening.machine} $ ${b(happening.line)}`;
      case 'created':
        return happening.wanted === 0
          ? say`你创建了 ${b(happening.service)}，每台机器一个任务。`
          : say`你创建了 ${b(happening.service)}：需要 ${happening.wanted} 个任务。`;
      case 'removed':
        return say`你移除了 ${b(happening.service)}。`;
      case 'scaled':
        return say`${b(happening.service)} 需要 ${happening.to} 个任务，不再是 ${happening.from} 个。`;
      case 'updated':
        return say`你把 ${b(happening.service)} 更新到 ${happening.image}。`;
      case 'whole':
        return say`${b(happening.service)} 运行中，${happening.running}/${happening.wanted}。`;
      case 'update-ended':
        return say`${b(happening.service)} 的更新${updateEnds[happening.how]}。`;
      case 'task-failed':
        return say`${b(happening.task)} 在 ${happening.machine} 上失败：${happening.error}。`;
      case 'power-lost':
        return say`${b(happening.machine)} 断电。`;
      case 'power-back':
        return say`${b(happening.machine)} 恢复供电。`;
      case 'cut-off':
        return say`${b(happening.machine)} 被网络隔断。`;
      case 'mended':
        return say`所有隔断都已修复。`;
      case 'fault':
        return say`${faultIn(happening.text)}。`;
      case 'believed':
        return say`管理节点认为 ${b(happening.machine)} ${beliefs[happening.belief]}。`;
      case 'asks':
        return say`${b(happening.machine)} 在任期 ${happening.term} 请求投票。`;
      case 'leads':
        return say`${b(happening.machine)} 在任期 ${happening.term} 成为领导者。`;
      case 'no-leader':
        return say`没有领导者。`;
    }
  },
  flag: (happening) => {
    switch (happening.what) {
      case 'created':
        return `创建 ${happening.service}`;
      case 'removed':
        return `移除 ${happening.service}`;
      case 'scaled':
        return `${happening.service} 调整为 ${happening.to}`;
      case 'updated':
        return `更新 ${happening.service}`;
      case 'power-lost':
        return `${happening.machine} 断电`;
      case 'power-back':
        return `${happening.machine} 恢复`;
      case 'cut-off':
        return `${happening.machine} 被隔断`;
      case 'mended':
        return '隔断已修复';
      case 'fault':
        return faultIn(happening.text);
      default:
        return '';
    }
  },

  whatIf: '如果',
  whatIfMore: '在旁边播放另一种未来',
  imagines: '正在播放另一种未来……',
  stopImagining: '停止',
  undone: (happening) => {
    switch (happening.what) {
      case 'power-lost':
        return [`${happening.machine} 没有断电？`, `${happening.machine} 保持供电`];
      case 'cut-off':
        return [`${happening.machine} 没有被隔断？`, `${happening.machine} 保持连接`];
      case 'updated':
        return [`你没有更新 ${happening.service}？`, `${happening.service} 保持原样`];
      case 'scaled':
        return [
          `你没有要求 ${happening.to} 个 ${happening.service} 任务？`,
          `${happening.service} 保持 ${happening.from} 个`,
        ];
      case 'removed':
        return [`你没有移除 ${happening.service}？`, `${happening.service} 保留`];
      case 'fault':
        return ['这件事没有发生？', `没有：${faultIn(happening.text)}`];
      default:
        return undefined;
    }
  },
  losesPower: (machine) => [`${machine} 现在失去电力？`, `${machine} 断电`],
  comesBack: (machine) => [`${machine} 现在恢复供电？`, `${machine} 恢复供电`],
  waitsBetween: (service) => ['每个任务之间等待 6 秒？', `${service} 更新时有间隔`],
  goesBack: (service) => ['集群自动回滚？', `${service} 自动回滚`],
  moreManagers: (n) => [`有 ${n} 个管理节点？`, `${n} 个管理节点`],

  typedByClick: '由你的点击输入',
  deeds: {
    createWeb: '运行五个 web 服务器',
    scale: (service, to) => `让 ${service} 运行 ${to} 个任务`,
    crashLeader: '切断领导者的电源',
    crash: '断电',
    crashMachine: (machine) => `切断 ${machine} 的电源`,
    restart: (machine) => `让 ${machine} 恢复供电`,
    isolate: '与其他机器隔断',
    heal: '修复所有隔断',
    freeze: '冻结',
    resume: (machine) => `让 ${machine} 继续`,
    drain: '不再接受任务',
    drainMachine: '清空一台机器以便维护',
    activate: (machine) => `让 ${machine} 重新接受任务`,
    badImage: '更新到一个会失败的镜像',
    update: '更新到更新的镜像',
    load: (service) => `向 ${service} 发送请求`,
    rollback: (service) => `回到以前的 ${service}`,
    remove: (service) => `移除 ${service}`,
    kill: '终止它的程序',
    tasks: '列出它的任务',
    logs: '阅读它的日志',
    initSwarm: '创建集群',
    why: (subject) => `${subject} 为什么是这样？`,
  },

  completes: '补全',
  history: '历史',
  stopsWaiting: '停止等待',
  waitsForTime: '时间已暂停，命令在等待：播放',
  anotherMachine: '另一台机器',
  linesGoTo: '命令输入到',
  pastBranches: '现在输入命令会开始一个分支。',

  theyParted: (at) => `它们在 ${moment(at, 3)} 分开。`,
  beganDifferently: '它们的开始不同。',
  afterParting: (time) => `分开之后 ${seconds(time)}。`,
  tasksRun: (running, wanted) => `${wanted} 个任务中有 ${running} 个在运行。`,
  bothWhole: '两边都全部运行中。',
  oneWhole: (whole, other, missing) => `${whole} 已完整，${other} 还缺 ${missing} 个任务。`,
  neitherWhole: '两边都缺任务。',
  rows: {
    tasks: '运行中的任务',
    leader: '领导者',
    managers: '在线的管理节点',
    leaderless: '没有领导者',
    noticed: '发现断电',
    moved: '移动的任务',
    requests: '丢失的请求',
  },
  noticed: { 'not yet': '还没有', 'no loss': '没有断电' },
  never: '从未',
  nobody: '没有',
  after: (time) => `${seconds(time)}后`,
  lasting: seconds,
  led: (machine, term) => `${machine}，任期 ${term}`,
  of: (part, all) => `${part}/${all}`,
  sameInBoth: '两边相同',
  whyTheyDiffer: '为什么不同',
  what: '内容',

  notice: (notice) => {
    switch (notice.what) {
      case 'damaged':
        return ['这个链接或文件无法读取。', `${notice.reason} 你的集群保持原样。`];
      case 'newer':
        return [`它来自更新的 swarmlab ${notice.release}。`, '你的集群保持原样。'];
      case 'differs':
        return [
          `swarmlab ${notice.release} 的运行结果不同。`,
          notice.at === undefined
            ? '你看到的可能与发送的不同。'
            : `到 ${moment(notice.at, 1)} 为止是相同的。`,
        ];
      case 'full':
        return ['集群超出了这个标签页的内存。', '时间已停止。你可以查看、回到过去和保存。'];
      case 'broken':
        return ['swarmlab 出现了缺陷。', `${notice.text} 你可以查看、回到过去和保存。`];
    }
  },
  noWorkers: [
    '这个浏览器无法运行集群。',
    '它缺少模块 worker。最近三年的 Chrome、Firefox 或 Safari 都支持，也能打开同一个链接。',
  ],
  tooLarge: (name, megabytes) => `${name} 大于 ${megabytes} MB。`,
  refused: '无法做到：',

  keyList: [
    ['Space', '播放和暂停'],
    [', .', '上一个事件，下一个事件'],
    ['n', '直到有事发生'],
    ['+ -', '更快，更慢'],
    ['← →', '在时间轴上：后退和前进'],
    ['t', '到终端；Esc 离开'],
    ['Ctrl M', '在终端中：另一台机器'],
    ['/', '查找机器、任务或服务'],
    ['s  y', '经过，为什么'],
    ['?', '显示这些按键'],
  ],
};
