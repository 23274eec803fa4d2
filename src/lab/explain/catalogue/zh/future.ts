// Chinese messages for the forecast.

import type { UpdateState } from '../../../../simulation/model/state.ts';
import type { future as english } from '../en/future.ts';
import { zh } from './spacing.ts';

const updateSteps: Readonly<Record<UpdateState, readonly [verb: string, noun: string]>> = {
  updating: ['开始', '更新'],
  paused: ['暂停', '更新'],
  completed: ['完成', '更新'],
  rollback_started: ['开始', '回滚'],
  rollback_paused: ['暂停', '回滚'],
  rollback_completed: ['完成', '回滚'],
};

export const future: typeof english = {
  minutes: (n) => zh`${n} 分钟`,
  nothingWithin: (span) => zh`${span}内不会有变化。`,
  inTime: (delay, clause) => zh`${delay}后，${clause}。`,
  afterTime: (span, clause) => zh`${span}后，${clause}。`,
  stillLooping: (service, looping, wanted) =>
    zh`${service} 的 ${wanted} 个任务中仍有 ${looping} 个在反复重启`,
  keepsChanging: () => '之后还会继续变化。',
  willStartEngine: (host) => zh`${host} 的 Docker 引擎启动`,
  willLead: (host) => zh`${host} 成为领导者`,
  willStepDown: (host) => zh`${host} 不再是领导者`,
  willMarkNode: (node, state) => zh`分发器将 ${node} 标记为 ${state}`,
  willFindNoNode: (task) => zh`调度器没有为 ${task} 找到节点`,
  willRun: (name, host) => zh`${name} 在 ${host} 上运行`,
  willNotStart: (task, host) => zh`${task} 在 ${host} 上启动失败`,
  willExit: (name, host, code) => zh`${name} 在 ${host} 上退出，退出码为 ${code}`,
  willUpdate: (service, state) => zh`更新器${updateSteps[state][0]} ${service} 的${updateSteps[state][1]}`,
  willListen: (task, host) => zh`${task} 的程序在 ${host} 上开始监听`,
  willHang: (task, host) => zh`${task} 的程序在 ${host} 上卡住`,
};
