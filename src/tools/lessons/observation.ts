// What a failed `lab expect` has observed, as a sentence for a learner. Scripts rely on its own messages, so those are
// only English. Errors of Docker and of requests are not translated.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { nearestWord } from '../../lab/base/validate.ts';
import { countReachedMembers } from '../../lab/observe/blockers.ts';
import { ContainerTracker } from '../../lab/observe/running.ts';
import {
  type Condition,
  type ConditionOf,
  nodeOf,
  serviceOf,
} from '../../lab/properties/conditions/condition.ts';
import { parseCondition } from '../../lab/properties/conditions/parse.ts';
import type { Session } from '../../lab/session/session.ts';
import { majority } from '../../simulation/raft/quorum.ts';
import type { Language } from './lesson.ts';

export type Observation = Readonly<Record<Language, string>>;

const noManager: Observation = { en: 'No manager runs.', zh: '没有管理节点在运行。' };

/** About the latest `lab expect` of a session. Undefined if it has held, or only its own message says what is wrong. */
export function observationIn(session: Session): Observation | 'malformed' | undefined {
  if (session.unmetExpectation === undefined) return undefined;
  const { words, found, isNegated } = session.unmetExpectation;
  const condition = tryParse(words);
  if (condition === undefined) return 'malformed';
  const missing = missingName(condition, session);
  if (missing !== undefined) return missing;
  // A copy of the world knows its services only from a manager.
  if (found === undefined) return session.swarm.state() === undefined ? noManager : undefined;
  const chinese = inChinese(condition, session, isNegated);
  return { en: sentence(found), zh: chinese === undefined ? sentence(found) : `${chinese}。` };
}

function tryParse(words: readonly string[]): Condition | undefined {
  try {
    return parseCondition(words);
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}

/** A name at the start keeps its case. */
function sentence(text: string): string {
  return `${text.replace(/^(?:the|there|no|not|every) /, (word) => word.charAt(0).toUpperCase() + word.slice(1))}.`;
}

function missingName(condition: Condition, { swarm }: Session): Observation | undefined {
  const services = swarm
    .state()
    ?.list('service')
    .map(({ spec }) => spec.name);
  const machines = swarm.machines.map(({ name }) => name);
  return (
    missingAmong(services, serviceOf(condition), { en: 'service', zh: '服务' }) ??
    missingAmong(machines, nodeOf(condition), { en: 'machine', zh: '机器' })
  );
}

function missingAmong(
  known: readonly string[] | undefined,
  name: string | undefined,
  noun: Observation,
): Observation | undefined {
  if (known === undefined || name === undefined || known.includes(name)) return undefined;
  const [en, zh] = [`There is no ${noun.en} ${name}`, `没有名为 ${name} 的${noun.zh}`];
  const closest = known.find((each) => each.endsWith(`_${name}`)) ?? nearestWord(name, known);
  if (closest === undefined) return { en: `${en}.`, zh: `${zh}。` };
  return { en: `${en}; the closest name is ${closest}.`, zh: `${zh}，只有名称相近的 ${closest}。` };
}

/** @param isTrue the value of the condition */
function inChinese(condition: Condition, session: Session, isTrue: boolean): string | undefined {
  const { swarm } = session;
  switch (condition.kind) {
    case 'running': {
      const { total, healthy } = ContainerTracker.of(swarm).count(condition.service);
      const unhealthy = total > healthy ? `，其中 ${total - healthy} 个不健康` : '';
      return `${condition.service} 有 ${total} 个容器在运行${unhealthy}`;
    }
    case 'responds':
      return isTrue ? `${condition.service} 能响应请求` : withoutPort(condition, session);
    case 'managers':
      return `有 ${swarm.managers().length} 个管理节点在运行`;
    case 'leader':
      return swarm.leader() === undefined ? '没有领导者' : `领导者是 ${swarm.leader()}`;
    case 'has quorum':
      return quorumInChinese(session);
    case 'success':
    case 'keeps its data':
    case 'all settled':
      return undefined;
    default:
      return swarm.state() === undefined ? '没有管理节点在运行' : recordsInChinese(condition, session);
  }
}

function withoutPort({ service, from }: ConditionOf<'responds'>, { swarm }: Session): string | undefined {
  const record = swarm.state()?.findByName('service', service);
  if (record === undefined || from !== undefined) return undefined;
  const hasPort = record.endpoint?.ports.some(({ protocol }) => protocol === 'tcp');
  return hasPort ? undefined : `${service} 没有发布 TCP 端口`;
}

function quorumInChinese({ swarm }: Session): string {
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

function recordsInChinese(condition: AboutRecords, session: Session): string | undefined {
  const { inspector } = session;
  switch (condition.kind) {
    case 'all converged':
      return inspector.leader() === undefined ? '没有领导者' : convergenceInChinese(session);
    case 'converged':
      if (condition.service === undefined) return convergenceInChinese(session);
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
      return states.includes('failed') || states.includes('rejected') ? undefined : '没有任务失败';
    }
    case 'image': {
      const images = new Set(inspector.running(condition.service).map(({ image }) => image));
      return images.size === 0 ? '没有任务在运行' : `任务使用的镜像是 ${[...images].join(' 和 ')}`;
    }
  }
}

function convergenceInChinese({ swarm, inspector }: Session): string {
  const names = (swarm.state()?.list('service') ?? []).map(({ spec }) => spec.name);
  const waiting = names.filter((name) => !inspector.converged(name));
  return waiting.length === 0 ? '所有服务都已达到期望状态' : `${waiting.join('、')} 还没有达到期望状态`;
}
