// The list of included scenarios, and the chapters of one.

import { chapterTexts } from '../../../../../tools/chapters/catalogue/zh/chapters.ts';
import type { scenarios as english } from '../en/scenarios.ts';

export const scenarios: typeof english = {
  title: '场景',
  about: '每个场景分章演示集群的一种行为。标题为英文的场景，解说也是英文。',
  loading: '正在加载场景…',
  recording: (name) => `正在模拟 ${name}…`,
  notRecorded: (reason) => `此场景运行失败，这是 swarmlab 的缺陷：${reason}`,
  notLoaded: '下载失败。请检查网络连接后重试。',
  chapters: '章节',
  howToStart: '点击“下一章”播放第一章。',
  position: (chapter, total) => (chapter === 0 ? '开始' : `第 ${chapter} 章，共 ${total} 章`),
  back: '上一章',
  next: '下一章',
  nextScenario: '下一个场景',
  watchTour: '观看导览',
  toLessons: '接着学课程',
  more: '更多场景',
  own: '你的场景',
  resume: '回到场景',
  takeOver: '输入命令或点击机器，即可从这里接手。',
  raftLogs: '各 Raft 节点的日志',
  generated: chapterTexts,
};
