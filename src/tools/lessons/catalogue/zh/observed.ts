// Says in Chinese what a failed `lab expect` has observed. Its own message stays English, because scripts rely on it.

import { countReachedMembers } from '../../../../lab/observe/blockers.ts';
import { ContainerTracker } from '../../../../lab/observe/running.ts';
import { serviceNames } from '../../../../lab/observe/views.ts';
import type { Condition, ConditionOf } from '../../../../lab/properties/conditions/condition.ts';
import type { Session } from '../../../../lab/session/session.ts';
import { majority } from '../../../../simulation/raft/quorum.ts';

/**
 * Reads the world again, and returns a sentence for any kind of condition.
 * @param isTrue the value of the condition
 */
export function observed(condition: Condition, session: Session, isTrue: boolean): string {
  return `${clauseOf(condition, session, isTrue)}。`;
}

function clauseOf(condition: Condition, session: Session, isTrue: boolean): string {
  const { swarm } = session;
  switch (condition.kind) {
    case 'running': {
      const { total, healthy } = ContainerTracker.of(swarm).count(condition.service);
      const unhealthy = total > healthy ? `，其中 ${total - healthy} 个不健康` : '';
      return `${condition.service} 有 ${total} 个容器在运行${unhealthy}`;
    }
    case 'responds':
      return isTrue ? `${condition.service} 能响应请求` : silenceClause(condition, session);
    case 'managers':
      return `有 ${swarm.managers().length} 个管理节点在运行`;
    case 'leader':
      return swarm.leader() === undefined ? '没有领导者' : `领导者是 ${swarm.leader()}`;
    case 'has quorum':
      return quorumClause(session);
    case 'success':
      return `${condition.service} 的请求成功率${isTrue ? '符合' : '不符合'}这个条件`;
    case 'keeps its data':
      return `${condition.service} ${isTrue ? '保留了数据' : '没有保留数据，或者还没有写入数据'}`;
    case 'all settled':
      return `集群${isTrue ? '已经' : '还没有'}稳定下来`;
    default:
      return swarm.state() === undefined ? '没有管理节点在运行' : recordsClause(condition, session);
  }
}

function silenceClause({ service, from }: ConditionOf<'responds'>, { swarm }: Session): string {
  const record = from === undefined ? swarm.state()?.findByName('service', service) : undefined;
  const lacksPort =
    record !== undefined && !record.endpoint?.ports.some(({ protocol }) => protocol === 'tcp');
  return lacksPort ? `${service} 没有发布 TCP 端口` : `${service} 没有响应请求`;
}

function quorumClause({ swarm }: Session): string {
  const [leader, running] = [swarm.leader(), swarm.managers()];
  if (running.length === 0) return '没有管理节点在运行';
  const members = Math.max(...running.map(([, manager]) => manager.members.size));
  const needed = majority(members);
  if (running.length < needed)
    return `${members} 个管理节点中有 ${running.length} 个在运行，至少需要 ${needed} 个`;
  if (leader === undefined) return '没有领导者';
  if (swarm.world.isPaused(leader)) return `领导者 ${leader} 已被冻结`;
  const reached = countReachedMembers(swarm, leader);
  if (reached >= needed) return '领导者能联系上超过半数的管理节点';
  return `领导者 ${leader} 只能联系上 ${members} 个管理节点中的 ${reached} 个，至少需要 ${needed} 个`;
}

type AboutRecords = ConditionOf<
  'converged' | 'all converged' | 'node' | 'tasks' | 'update' | 'failed' | 'image'
>;

function recordsClause(condition: AboutRecords, session: Session): string {
  const { inspector } = session;
  switch (condition.kind) {
    case 'all converged':
      return inspector.leader() === undefined ? '没有领导者' : convergenceClause(session);
    case 'converged':
      if (condition.service === undefined) return convergenceClause(session);
      return `${condition.service} ${inspector.converged(condition.service) ? '已' : '还没有'}达到期望状态`;
    case 'node': {
      const status = inspector.nodes().find(({ name }) => name === condition.node)?.status;
      return status === undefined ? `${condition.node} 不在集群中` : `${condition.node} 的状态为 ${status}`;
    }
    case 'tasks': {
      const { service, node } = condition;
      const { length } = inspector
        .running(service)
        .filter((task) => node === undefined || task.node === node);
      return `管理节点记录了 ${node === undefined ? '' : `${node} 上的 `}${length} 个运行中的任务`;
    }
    case 'update': {
      const state = inspector.updateStatus(condition.service)?.state;
      return state === undefined ? `${condition.service} 还没有更新过` : `更新状态为 ${state}`;
    }
    case 'failed': {
      const states = inspector.tasks(condition.service).map(({ state }) => state);
      return states.includes('failed') || states.includes('rejected') ? '有任务失败过' : '没有任务失败';
    }
    case 'image': {
      const images = new Set(inspector.running(condition.service).map(({ image }) => image));
      return images.size === 0 ? '没有任务在运行' : `任务使用的镜像是 ${[...images].join(' 和 ')}`;
    }
  }
}

function convergenceClause({ swarm, inspector }: Session): string {
  const names = serviceNames(swarm);
  const waiting = names.filter((name) => !inspector.converged(name));
  return waiting.length === 0 ? '所有服务都已达到期望状态' : `${waiting.join('、')} 还没有达到期望状态`;
}
