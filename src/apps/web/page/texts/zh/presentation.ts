// Chinese texts of the presentation. They are loaded with it.

import { stepTexts } from '../../../../../tools/chapters/catalogue/zh/steps.ts';
import type { presentationTexts as english } from '../en/presentation.ts';

export const presentationTexts: typeof english = {
  steps: stepTexts,
  preparing: '正在准备各个步骤…',
  position: (step, total) => `第 ${step} 步，共 ${total} 步`,
  coming: (chapter) => `接下来：第 ${chapter} 章`,
  back: '上一步',
  next: '下一步',
  leave: '沙盒',
  ringKey: {
    committed: '已提交',
    uncommitted: '尚未确认提交',
    conflict: '冲突或丢失',
    minority: '不足法定人数',
    signs: 'T：任期 · ● 请求 · ○ 应答 · ◔ 选举超时',
  },
  excluded: (service, reason) => `不能运行 ${service}${reason && `：${reason}`}`,
  memory: (needed, total) => `内存：${needed}/${total} GiB`,
  after: '此前运行了',
  takeOver: '到沙盒里试一试',
  otherScenario: '选择一个场景',
  course: '开始课程',
  yourEntry: '你的命令（慢动作）',
};
