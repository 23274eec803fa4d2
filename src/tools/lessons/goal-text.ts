// Describes a condition of a step's goal in the learner's language, because a beginner cannot read it as bash.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import type { Comparison } from '../../lab/properties/conditions/comparison.ts';
import { allRequests, type Condition } from '../../lab/properties/conditions/condition.ts';
import { parseCondition } from '../../lab/properties/conditions/parse.ts';
import type { Inline, Language } from './lesson.ts';

type Sentence = readonly Inline[];
export type Sentences = Readonly<Record<Language, Sentence>>;

/** A template in which strings become code. */
export function text(
  parts: TemplateStringsArray,
  ...values: readonly (string | number | Sentence)[]
): Sentence {
  return parts.flatMap((part, i): Sentence => {
    const value = values[i] ?? [];
    const next: Sentence =
      typeof value === 'object'
        ? value
        : [{ kind: typeof value === 'string' ? 'code' : 'text', text: `${value}` }];
    return part === '' ? next : [{ kind: 'text', text: part }, ...next];
  });
}

const comparisons: Readonly<Record<Comparison, Sentences>> = {
  '=': { en: [], zh: [] },
  '>=': { en: text`at least `, zh: text`至少` },
  '<=': { en: text`at most `, zh: text`至多` },
  '>': { en: text`more than `, zh: text`多于` },
  '<': { en: text`fewer than `, zh: text`少于` },
};

/** `lab expect`, with a condition that needs no expansion. */
const expectation = /^lab expect (--not )?('?)([\w.:/@<>= -]+)\2$/;
/** `SOURCE | grep -q PATTERN`, or `grep -q PATTERN FILE`. */
const search = /^(! )?(?:([^;&]+) \| )?grep -q[wE]? (?:'([^']+)'|([\w.:=@-]+))(?: ([\w./-]+))?$/;
/** `test "$(SOURCE)" = VALUE`, or `-ge`. */
const equation = /^test "\$\(([^;&]+)\)" (=|-ge) (?:'([^']+)'|(\w+))$/;

/** `test -f FILE`. */
export const fileTest = /^test -[fe] ([\w./-]+)$/;

/** What a line of an `until` block asks for. Other forms than the common ones are quoted. */
export function goalText(command: string): Sentences {
  return ofExpectation(command) ?? ofSearch(command) ?? ofEquation(command) ?? ofCommand(command);
}

/** The condition of a `lab expect` command, with or without `--not`. */
export function conditionOf(command: string): Condition | undefined {
  const words = expectation.exec(command)?.[3];
  try {
    return words === undefined ? undefined : parseCondition([words]);
  } catch (error) {
    if (error instanceof ScenarioFailure) return undefined;
    throw error;
  }
}

function ofExpectation(command: string): Sentences | undefined {
  const condition = conditionOf(command);
  if (condition === undefined) return undefined;
  const { en, zh } = ofCondition(condition);
  if (!command.includes(' --not ')) return { en, zh };
  return { en: text`This is no longer true: ${en}`, zh: text`以下情况不再成立：${zh}` };
}

function ofCondition(condition: Condition): Sentences {
  switch (condition.kind) {
    case 'running': {
      const { service, count, comparison } = condition;
      const { en, zh } = comparisons[comparison];
      return {
        en: text`${service} has ${en}${count} running ${count === 1 ? text`container` : text`containers`}.`,
        zh: text`${service} 有${zh} ${count} 个容器在运行。`,
      };
    }
    case 'tasks': {
      const { service, count, node } = condition;
      return {
        en: text`${service} has ${count} running ${count === 1 ? text`task` : text`tasks`}${node ? text` on ${node}` : []}.`,
        zh: text`${service} ${node ? text`在 ${node} 上` : []}有 ${count} 个任务在运行。`,
      };
    }
    case 'responds':
      return {
        en: text`${condition.service} responds to requests.`,
        zh: text`${condition.service} 能响应请求。`,
      };
    case 'success': {
      const { en, zh } = comparisons[condition.comparison];
      const percent = (condition.share * 100) / allRequests;
      return {
        en: text`${condition.service} responds to ${en}${percent}% of its requests.`,
        zh: text`${condition.service} 能响应${zh} ${percent}% 的请求。`,
      };
    }
    case 'keeps its data':
      return {
        en: text`${condition.service} keeps its data.`,
        zh: text`${condition.service} 的数据没有丢失。`,
      };
    case 'has quorum':
      return {
        en: text`A leader reaches a majority of the managers.`,
        zh: text`领导者能联系上超过半数的管理节点。`,
      };
    case 'converged': {
      const { service } = condition;
      return {
        en: text`All tasks${service ? text` of ${service}` : []} are running, and no update is in progress.`,
        zh: text`${service ? text`${service} 的` : []}所有任务都在运行，也没有进行中的更新。`,
      };
    }
    case 'all converged':
      return {
        en: text`All tasks are running, and there is a leader.`,
        zh: text`所有任务都在运行，并且有领导者。`,
      };
    case 'all settled':
      return { en: text`The swarm has done all that it can do.`, zh: text`集群已经稳定，不再有变化。` };
    case 'leader':
      return {
        en: text`${condition.node ?? text`A manager`} is the leader.`,
        zh: condition.node ? text`${condition.node} 是领导者。` : text`集群有领导者。`,
      };
    case 'managers':
      return {
        en: text`${condition.count} ${condition.count === 1 ? text`manager is` : text`managers are`} running.`,
        zh: text`有 ${condition.count} 个管理节点在运行。`,
      };
    case 'node':
      return {
        en: text`${condition.node} is a node of the swarm, with the status ${condition.state}.`,
        zh: text`${condition.node} 是集群的节点，状态为 ${condition.state}。`,
      };
    case 'update': {
      const { service, state } = condition;
      return {
        en: text`The update of ${service} ${state === 'ended' ? text`has ended` : text`has the state ${state}`}.`,
        zh: text`${service} 的更新${state === 'ended' ? text`已经结束` : text`状态为 ${state}`}。`,
      };
    }
    case 'failed':
      return {
        en: text`A task of ${condition.service} has failed.`,
        zh: text`${condition.service} 有任务失败过。`,
      };
    case 'image':
      return {
        en: text`All running tasks of ${condition.service} have the image ${condition.image}.`,
        zh: text`${condition.service} 正在运行的任务都使用镜像 ${condition.image}。`,
      };
  }
}

function ofSearch(command: string): Sentences | undefined {
  const [, not, piped, quoted, bare, file] = search.exec(command) ?? [];
  const source = piped ?? file;
  const pattern = (quoted ?? bare)?.replace(/ ?\.\* ?/g, ' … ').replaceAll(' ?', '');
  if (source === undefined || pattern === undefined) return undefined;
  return {
    en: text`${source} ${piped ? text`prints` : text`has`} ${not ? text`no` : text`a`} line that matches ${pattern}.`,
    zh: text`${source} ${piped ? text`的输出` : []}中${not ? text`没有` : text`有`}匹配 ${pattern} 的行。`,
  };
}

function ofEquation(command: string): Sentences | undefined {
  const [, source, operator, quoted, bare] = equation.exec(command) ?? [];
  const value = quoted ?? bare;
  if (source === undefined || value === undefined) return undefined;
  const { en, zh } = comparisons[operator === '=' ? '=' : '>='];
  return { en: text`${source} prints ${en}${value}.`, zh: text`${source} 的输出${zh}为 ${value}。` };
}

function ofCommand(command: string): Sentences {
  const [, file] = fileTest.exec(command) ?? [];
  if (file !== undefined) return { en: text`The file ${file} exists.`, zh: text`文件 ${file} 存在。` };
  const [, negated] = /^! ([^;&|]+)$/.exec(command) ?? [];
  return negated === undefined
    ? { en: text`${command} succeeds.`, zh: text`${command} 执行成功。` }
    : { en: text`${negated} fails.`, zh: text`${negated} 执行失败。` };
}
