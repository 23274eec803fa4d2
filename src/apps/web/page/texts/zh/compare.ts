// Chinese texts of the comparison of two branches.

import { list } from '../../../../../lab/observe/catalogue/zh/format.ts';
import { moment } from '../../timeline/format-time.ts';
import type { compareTexts as english } from '../en/compare.ts';
import { seconds } from './format.ts';

export const compareTexts: typeof english = {
  theyParted: (at) => `它们在 ${moment(at, 3)} 分开。`,
  beganDifferently: '它们的起点不同。',
  afterParting: (time) => `分开之后 ${seconds(time)}。`,
  beforeParting: (time) => `分开之前 ${seconds(time)}。`,
  catchesUp: (at) => `B 正在追赶，目前在 ${moment(at)}。`,
  tasksRun: (running, wanted) => `${wanted} 个任务中有 ${running} 个在运行。`,
  bothWhole: '两边的任务都在运行。',
  oneWhole: (whole, other, missing) => `${whole} 的任务都在运行，${other} 还缺 ${missing} 个任务。`,
  neitherWhole: '两边都缺任务。',
  withoutData: (slots, branch) =>
    `${branch === undefined ? '两边' : `${branch} 中`}的 ${list(slots)} 在运行，却没有原来的数据。`,
  rows: {
    data: '没有原来的数据',
    tasks: '运行中的任务',
    images: '镜像',
    leader: '领导者',
    managers: '在线的管理节点',
    leaderless: '没有领导者',
    noticed: '发现断电',
    moved: '现在换了机器的任务',
    requests: '丢失的请求',
  },
  noticed: { 'not yet': '还没有', back: '被发现之前已恢复', 'no loss': '没有断电' },
  never: '从未',
  nobody: '没有',
  after: (time) => `${seconds(time)}后`,
  lasting: seconds,
  led: (machine, term) => `${machine}，任期 ${term}`,
  of: (part, all) => `${part}/${all}`,
  sameInBoth: '两边相同',
  whyTheyDiffer: '为什么不同',
  what: '内容',
};
