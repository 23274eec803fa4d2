// Chinese messages for the phases of an outage.

import type { Phase, PhaseKind } from '../../../observe/outages/phases.ts';
import type { phases as english } from '../en/phases.ts';
import { zh } from './spacing.ts';

function clauses({ task = '', awaited = '', state, isClean }: Phase): Readonly<Record<PhaseKind, string>> {
  return {
    election: '管理节点选举领导者',
    'no quorum': '管理节点没有达到法定人数',
    heartbeats: zh`管理节点等待 ${awaited} 的心跳`,
    machine: zh`${awaited || '一台机器'} 已关机或没有连接到管理节点`,
    'silent manager': zh`${awaited} 不再报告它的任务`,
    scheduling: zh`Swarm 分配并报告 ${task || '任务'}`,
    'no node': zh`${task} 等待合适的节点`,
    'too few nodes': '能运行这个全局服务的节点太少',
    'no address': zh`${task} 等待地址`,
    replicas: '服务要求的任务数太少',
    'not restarted': zh`${task} 不再重启`,
    'restart delay': zh`${task} 等待重启延迟`,
    'old task': awaited ? zh`旧的 ${awaited} 仍在停止中` : zh`${task} 等待旧任务停止`,
    pull: zh`${task} 等待拉取 ${awaited}`,
    'overlay join': zh`${task} 等待它的机器加入 overlay 网络 ${awaited}`,
    'container start': zh`${task} 的容器启动`,
    'program start': zh`${task} 的程序启动`,
    dependency: zh`${task} 等待 ${awaited}`,
    'failed health checks': zh`${task} 在运行，但还没有通过健康检查`,
    'health check': zh`${task} 等待下一次健康检查`,
    paused: zh`${task} 的容器已暂停`,
    hang: zh`${task} 的程序卡住`,
    'short run': '新任务在运行，但只持续了一会儿',
    'crash loop': zh`${task} 反复${isClean ? '退出' : '失败'}并重启`,
    registry: zh`${task} 等待镜像仓库`,
    'load balancer': zh`${awaited} 还没有发现有机器已失联`,
    routing: '有任务在提供服务，但请求还不能稳定成功',
    'update delay': '更新在任务之间等待',
    'update monitor': '更新监控新任务',
    'update stopped':
      state === 'rollback_completed' ? '更新已回滚' : `${state === 'paused' ? '更新' : '回滚'}已暂停`,
    other: '其他步骤',
  };
}

export const phases: typeof english = {
  phase: (phase, flag) =>
    `${clauses(phase)[phase.kind]}${flag && `（${flag}${phase.isOldValue ? '，旧任务沿用这个值' : ''}）`}`,
  otherSlot: (wait) => zh`在另一个槽位，${wait}`,
  otherPhases: () => '其他步骤',
  requestOutageLine: (length, { failed, sent }) =>
    zh`这些请求中断了 ${length}，${sent} 个中有 ${failed} 个失败。`,
  outageLine: (length, isOver) => (isOver ? zh`上一次中断，${length}：` : zh`中断至今，${length}：`),
};
