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
  ringKey: '跟随者的圆圈里是选举超时的倒计时。● 请求，○ 应答',
  servicesKey: '其他服务的任务没有画出。',
  excluded: '已排除',
  takeOver: '到沙盒里试一试',
  otherScenario: '选择一个场景',
  course: '开始课程',
  yourEntry: '你的命令（慢动作）',
};
