// Chinese texts of the top bar, dialogs and notices.

import { moment } from '../../timeline/format-time.ts';
import type { pageTexts as english } from '../en/page.ts';

export const pageTexts: typeof english = {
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
  terminalInput: '终端输入',
  words: '详情',
  linkCopied: '链接已复制，其中包含输入过的全部内容。',
  linkShown: '请复制这个链接，其中包含输入过的全部内容。',
  localLink: '这个链接只能在这台电脑上打开。要发给别人，请把同样的内容下载为一个文件，用浏览器就能打开。',
  downloadOneFile: '下载文件',
  oneFileFailed: ['无法生成文件。', '页面的部分内容下载失败。请确认能连上它的服务器，然后重试。'],
  licenses: '许可证',
  rename: '重命名',
  renameIt: (name) => `重命名 ${name}`,
  nameOfBranch: '分支名称',
  compareWith: (name) => `与 ${name} 比较`,
  stopComparing: '停止比较',
  startOver: '重新开始',
  startOverMore: '三个管理节点，三个工作节点，什么都没有运行',
  partedAt: (at) => `在 ${moment(at, 1)} 分开`,
  buildSwarm: '搭建集群',
  buildSwarmMore: '还没有集群的机器：自己运行 init 和 join',
  machineCounts: { managers: '管理节点', workers: '工作节点', zones: '区域' },
  zonesNote:
    '由你自己运行 init 和 join。如果有区域，每台机器会得到一个引擎标签，例如 zone=a，在约束中写作 engine.labels.zone。',
  createMachines: '创建机器',
  loss: (loss) => {
    const discard = '放弃并继续';
    switch (loss.what) {
      case 'swarm':
        return [
          '放弃这个集群？',
          '它的命令、分支和文件都会丢失。如需保留当前分支，请先保存或分享。',
          discard,
        ];
      case 'commands':
        return [
          '放弃这个集群？',
          '你的命令会启动另一个集群，这个分支的命令和历史都会丢失。文件和其他分支会保留。',
          discard,
        ];
      case 'deletion':
        return [`删除 ${loss.names.join('、')}？`, '它的内容会丢失。', '删除'];
      case 'check':
        return [
          '放弃这张故障表？',
          '其中的修复、修改和回答都会丢失。如需保留其中的文件，请先下载。',
          discard,
        ];
      case 'edits':
        return ['撤销这项修复？', `你之后对 ${loss.names.join('、')} 所做的修改也会丢失。`, discard];
      case 'files':
        return [`替换 ${loss.names.join('、')}？`, '已有同名文件，它原来的内容会丢失。', '替换'];
    }
  },
  cancel: '取消',
  manual: '手册',
  lessons: '课程',
  present: '演示',
  diagramCover: [
    '请在终端里排查故障。',
    '画面会泄露原因，所以暂时隐藏。查看最后一条提示或修复之后，它会重新出现。',
  ],
  firstStep: ['这个模拟的集群运行着一个 web 服务器的五个副本。', '一台机器发生故障时会怎样？'],
  startFirstLesson: '开始第 1 课',
  lessonLinkCopied: '已复制这一步的链接。',
  lessonsNotLoaded: ['课程加载失败。', '请检查网络连接，然后刷新页面。'],
  newToSwarm: '第一次接触 Swarm？',
  intro: [
    '你向',
    { term: 'manager', text: '管理节点' },
    '请求一个',
    { term: 'service', text: '服务' },
    '。它们的',
    { term: 'leader', text: '领导者' },
    '在管理节点和',
    { term: 'worker', text: '工作节点' },
    '上启动',
    { term: 'task', text: '任务' },
    '；只要满足',
    { term: 'quorum', text: '法定人数' },
    '，失败的任务就会被替换。一切都在这个标签页里模拟，可以放心破坏。',
  ],
  ownStack: '试试你自己的堆栈',
  wentOn: '照原样继续',
  firstBranch: '从头开始',
  savePlan: '计划',
  savePlanMore: '输入了什么、在什么时候：可以阅读、修改并再次播放',
  saveScript: '脚本',
  saveScriptMore: '同样的命令，用于 bash；需要终端时则以计划的形式嵌入',
  saveSession: '会话',
  saveSessionOf: (branch) => `分支“${branch}”的会话`,
  saveSessionMore: '这个分支的完整状态，不含其他分支',
  saveOneFile: '整个页面，HTML',
  saveOneFileMore: '可离线打开，包含输入过的全部内容（含密码）',
  saveSvg: '图片，SVG',
  savePng: '图片，PNG',
  savePictureMore: '现在看到的画面',
  openFile: '打开文件',
  dropHere: '把堆栈文件、脚本、计划或会话拖到这里打开。',

  opening: '正在打开集群……',

  comma: '，',
  stop: '。',

  story: '经过',
  why: '为什么',
  compare: '比较',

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
  notSaved: ['无法把这个集群存入浏览器。', '刷新页面会丢失最近的更改。要保留它们，请把会话保存为文件。'],
  noWorkers: [
    '这个浏览器无法运行集群。',
    '它不支持模块化的 Web Worker。最近三年的 Chrome、Firefox 或 Safari 都支持，也能打开同一个链接。',
  ],
  tooLarge: (name, megabytes) => `${name} 大于 ${megabytes} MB。`,
  notEditable: (name, kilobytes) => `${name} 不是计划、会话或不超过 ${kilobytes} kB 的文本文件。`,
  refused: '无法做到：',

  keyList: [
    ['Space', '播放和暂停'],
    [', .', '上一个事件，下一个事件'],
    ['n', '直到有事发生'],
    ['+ -', '更快，更慢'],
    ['← →', '在时间轴上、场景或课程中：后退和前进'],
    ['t', '到终端；Esc 离开'],
    ['Alt Enter', '在终端中：最大化或还原'],
    ['p', '演示这次运行'],
    ['e', '编辑文件'],
    ['Ctrl M', '在终端中：另一台机器'],
    ['/', '查找机器、任务或服务'],
    ['s  y', '经过，为什么'],
    ['?', '显示这些按键'],
  ],
};
