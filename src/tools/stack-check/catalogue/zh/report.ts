// Chinese messages for the headline, the table and the labels of a report.

import { zh } from '../../../../lab/explain/catalogue/zh/spacing.ts';
import type { report as english } from '../en/report.ts';

const columns = {
  deploy: ['', '部署'],
  'new image': ['', '新镜像'],
  'bad image': ['', '坏镜像'],
  'machine drained': ['机器', '排空'],
  'machine lost': ['机器', '断电'],
  'leader lost during an update': ['领导者', '断电'],
  'engine restart': ['引擎', '重启'],
  'power cut': ['全部', '断电'],
  rebooted: ['依次', '重启后'],
  'asked for': ['指定的', '故障'],
} as const;

const marks = {
  ok: '通过',
  waits: '等待',
  paused: '暂停',
  down: '中断',
  FAIL: '错误',
  WARN: '警告',
  accepted: '已接受',
  '-': '-',
  'n/a': '不适用',
};

const legend = {
  slow: '间断 5s：不算问题，但请求失败或服务中断了 5 秒',
  waits: '等待：通过，但在机器恢复之前一直中断',
  paused: '暂停：更新停止，正常的副本仍在',
  down: '中断：不算问题，但有问题的镜像会使它一直中断，直到你回滚，见备注',
  FAIL: '错误 1：见问题 1',
  WARN: '警告 1：见问题 1',
  '-': '-：未测试',
  'n/a': '不适用：这类试验对它没有要求',
};

const sections = {
  condition: '这个结果的前提',
  guess: '假设（可以在 swarmlab.yml 中或用 --env-file 更正）',
  'not simulated': '未模拟',
  'not tested': '未测试',
  'not applicable': '不适用',
  accepted: '已接受',
  results: '结果',
  notes: '备注',
  made: '为模拟而创建',
  roles: '角色',
};

const roles = {
  stateless: '无状态',
  'single writer': '单一写入者',
  'quorum member': '法定人数成员',
  job: '作业',
  proxy: '代理',
  unknown: '未知',
};

const probes = {
  'published port': '通过发布端口探测',
  proxy: '按名称探测，因为这里没有代理为它提供地址',
  dependency: '按名称探测',
  none: '只统计副本数',
};

const labels = {
  where: '位置',
  'same for': '同样有',
  new: '变化',
  when: '何时',
  why: '原因',
  also: '也见于',
  and: '另外',
  assumes: '假设',
  'if so': '若属实',
  'only if': '前提',
  'not tested': '未测试',
  note: '备注',
  warning: '警告',
  tested: '已验证',
  'if not': '若不符',
  affects: '影响',
  answers: '回答',
  fix: '修复',
  but: '代价',
  'not for': '未修复',
  advice: '建议',
  replay: '重放',
  watch: '观看',
};

export const report: typeof english = {
  text: (text) => text,
  about: (subject, text) => zh`${subject}：${text}`,
  sentence: (clause) => zh`${clause}。`,
  sentences: (all) => all.join(''),
  fullStopSeparated: (clauses) => clauses.join('。'),
  steps: (steps) => steps.join('，并'),
  andMore: (n) => zh`另外 ${n} 项`,

  failed: (findings) => zh`未通过，发现 ${findings} 个问题`,
  passed: () => '通过',
  withWarnings: (warnings, aboutData) =>
    zh`有 ${warnings} 个警告${aboutData === 0 ? '' : `（其中 ${aboutData} 个涉及数据丢失或不一致）`}`,
  acceptedFindings: (n) => zh`${n} 个问题已接受`,
  onConditions: () => '前提见下文',
  excused: (checks) => zh`${checks} 项未测试的检查已接受`,
  without: (names) => zh`不包括 ${names}`,
  byReplicasOnly: () => '仅依据副本数：没有服务收到请求',
  openCaveats: () => '不完整，因为还有保留事项没有被接受',
  nothingRuns: () => '未测试，因为没有持续运行的服务',
  incomplete: (checks) => zh`不完整，因为有 ${checks} 项检查无法进行`,
  simulated: (failures, managers, workers) =>
    zh`在 ${managers} 个管理节点和 ${workers} 个工作节点上模拟了 ${failures} 次故障。`,
  checkCounts: (held, violated, untested, others) =>
    zh`检查：${held} 项通过，${violated} 项未通过，${untested} 项未测试${others > 0 ? `，${others} 项不适用` : ''}。`,
  findingCounts: (errors, warnings) => zh`问题：${errors} 个错误，${warnings} 个警告。`,
  caveatCounts: (caveats) => {
    const accepted = caveats.filter((each) => each.accepted !== undefined).length;
    return `保留事项：${caveats.length} 条${accepted === 0 ? '' : `，其中 ${accepted} 条已接受`}。`;
  },

  column: (group) => columns[group],
  columnName: (group) => columns[group].join(''),
  wholeSwarm: () => '（集群）',
  cell: (mark, n) =>
    mark === 'slow' ? `间断 ${n}s` : mark === 'FAIL' || mark === 'WARN' ? `${marks[mark]} ${n}` : marks[mark],
  legend: (mark) => legend[mark],
  section: (name) => sections[name],
  acceptedLine: (breaks, when, reason) => zh`${breaks}（${when}）：${reason}`,
  role: (role) => roles[role],
  observedBy: (probe) => probes[probe],
  probedThrough: (proxy) => zh`按名称以及经由 ${proxy} 探测`,

  label: (label) => labels[label],
  sameCause: (names) => zh`${names}，原因相同`,
  becameError: () => '它已变成错误，而 swarmlab.yml 只接受了警告',
  when: (trials, others) => zh`${trials.join('；')}${others > 0 ? `；以及另外 ${others} 次试验` : ''}`,
  correctGuesses: () => '把符合实际的行合并到 swarmlab.yml，并填上你自己的值：',
  noFix: () => '没有经过验证的修复',
  sameFixAs: (finding) => zh`与问题 ${finding} 相同`,
  runOnManager: (remark) => zh`在管理节点上运行${remark && `（${remark}）`}：`,
  usesStackName: (remark) => `这项修复用到了堆栈的名称（${remark}）`,
  ifOtherName: (stack) => `如果堆栈不是以 ${stack} 为名部署的，请用 --name NAME 重新检查`,
  assumedName: (stack) => `假定堆栈的名称是 ${stack}`,
  theFile: () => '文件',
  mergeInto: (file, services) =>
    zh`合并到 ${file} ${services && zh`中的 ${services} 每个服务`}，并保留其余的键和列表项：`,
  removeFrom: (isLabel, value, service, file) =>
    zh`从${file && zh`${file} 的`} ${service} 中移除${isLabel ? '标签' : '绑定挂载'} ${value}`,
  toAccept: () => '要接受某个问题，请把它的条目合并到堆栈文件旁的 swarmlab.yml：',

  verdictWord: (verdict) => ({ held: '通过', violated: '未通过', 'not tested': '未测试' })[verdict],
  noErrors: () => '没有错误',
  errorsAndQuestions: (errors, warnings, questions) =>
    Object.entries({ 错误: errors, 警告: warnings, 待确认项: questions })
      .flatMap(([noun, n]) => (n === 0 ? [] : `${n} 个${noun}`))
      .join('，'),
  findingNumber: (severity, n) => `${severity === 'error' ? '错误' : '警告'} ${n}`,
  questionNumber: (n) => `待确认 ${n}`,
  asAbove: () => '同上',
  mayStayStopped: (names) =>
    zh`引擎重启后，${names} 可能一直停止：多数服务器以 0 退出，而重启条件 on-failure 不会重启它们。请设置 restart_policy: { condition: any }`,
  question: (assumption) => zh`假设：${assumption}。是否属实？`,
  machines: (managers, workers) =>
    managers + workers === 1 ? '一台机器' : zh`${managers} 个管理节点和 ${workers} 个工作节点`,
  howManyMachines: (assumed) => zh`一共有多少台机器？假设：${assumed}。`,
  downWithOnlyManager: (addresses) => zh`如果只有一个管理节点，失去它就无法访问${addresses}。`,
  whichFiles: (assumed) => zh`你部署哪些文件？假设：${assumed}。`,
  isItOneMachine: () =>
    '一共有多少台机器？假设：一台，因为每个服务都被约束在管理节点上。如果有更多管理节点，服务可能离开它的数据。',
  howLargeMachines: (cpus, memory) => zh`每台机器有多大？假设：${cpus} 个 CPU 和 ${memory} GiB 内存。`,
  howManyLabelled: (isOne, assumed) => zh`有多少台机器带有${isOne ? '这个' : '这些'}标签？假设：${assumed}。`,
  sharedByAll: (paths, _isOne, isShared) => zh`${paths} ${isShared ? '是' : '不是'}所有机器共享的`,
  projectFolder: () => '项目文件夹',
  storageScope: (isShared) => (isShared ? '共享' : '本地'),
  yesOrNo: (isYes) => (isYes ? '是' : '否'),
  ownValues: () => '你自己的值',
  answersQuestions: (numbers) => `待确认 ${numbers.join('、')}`,
  confirmGuesses: () => '合并到 swarmlab.yml。各行确认所做的假设，注释给出更正的写法：',
  orElse: (setting) => `或 ${setting}`,
  withFix: (result) => zh`修复后，${result}`,
  someOutagesLonger: () => '有些中断会变长',
  fixInVerbose: () => '有经过验证的修复：--verbose 列出全部步骤',
  seeVerbose: (names) => zh`${names}：见 --verbose`,
  caveatTotal: (caveats) => `${caveats.length} 条保留事项。`,
  more: (flags) => zh`更多：${flags}`,
  checking: (file) => zh`正在检查 ${file}……`,
  oneOrSeveral: (several) => zh`一共有多少台机器？已测试：一台，以及 ${several}。`,
  ifSize: (isOne) => (isOne ? '若只有一台' : '若有多台'),
  inventedValues: (names) => zh`结果基于 ${names} 的占位值`,
  giveValues: () => '请用 --env-file FILE 提供真实的值',
  downOnOneMachine: () => '如果只有一台机器，它下线时一切都会中断',
  searchStopped: () => '修复的搜索已达到上限：--diff 会继续搜索',
};
