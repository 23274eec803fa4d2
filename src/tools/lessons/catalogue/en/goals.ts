// English sentences for the conditions of a goal.

import type { Comparison } from '../../../../lab/properties/conditions/comparison.ts';
import { allRequests, type Condition } from '../../../../lab/properties/conditions/condition.ts';
import { type Sentence, text } from '../sentence.ts';

const comparisons: Readonly<Record<Comparison, Sentence>> = {
  '=': [],
  '>=': text`at least `,
  '<=': text`at most `,
  '>': text`more than `,
  '<': text`fewer than `,
};

function conditionSentence(condition: Condition): Sentence {
  switch (condition.kind) {
    case 'running': {
      const { service, count, comparison } = condition;
      return text`${service} has ${comparisons[comparison]}${count} running ${count === 1 ? text`container` : text`containers`}.`;
    }
    case 'tasks': {
      const { service, count, node } = condition;
      return text`${service} has ${count} running ${count === 1 ? text`task` : text`tasks`}${node ? text` on ${node}` : []}.`;
    }
    case 'responds':
      return text`${condition.service} responds to requests.`;
    case 'success': {
      const percent = (condition.share * 100) / allRequests;
      return text`${condition.service} responds to ${comparisons[condition.comparison]}${percent}% of its requests.`;
    }
    case 'keeps its data':
      return text`${condition.service} keeps its data.`;
    case 'has quorum':
      return text`A leader reaches a majority of the managers.`;
    case 'converged': {
      const { service } = condition;
      return text`All tasks${service ? text` of ${service}` : []} are running, and no update is in progress.`;
    }
    case 'all converged':
      return text`All tasks are running, and there is a leader.`;
    case 'all settled':
      return text`The swarm has done all that it can do.`;
    case 'leader':
      return text`${condition.node ?? text`A manager`} is the leader.`;
    case 'managers':
      return text`${condition.count} ${condition.count === 1 ? text`manager is` : text`managers are`} running.`;
    case 'node':
      return text`${condition.node} is a node of the swarm, with the status ${condition.state}.`;
    case 'update': {
      const { service, state } = condition;
      return text`The update of ${service} ${state === 'ended' ? text`has ended` : text`has the state ${state}`}.`;
    }
    case 'failed':
      return text`A task of ${condition.service} has failed.`;
    case 'image':
      return text`All running tasks of ${condition.service} have the image ${condition.image}.`;
  }
}

export const goals = {
  condition: conditionSentence,
  noLonger: (condition: Sentence) => text`This is no longer true: ${condition}`,
  printsLine: (command: string, pattern: string, isWanted: boolean) =>
    text`${command} prints ${isWanted ? text`a` : text`no`} line that matches ${pattern}.`,
  hasLine: (file: string, pattern: string, isWanted: boolean) =>
    text`${file} has ${isWanted ? text`a` : text`no`} line that matches ${pattern}.`,
  printsValue: (command: string, comparison: Comparison, value: string) =>
    text`${command} prints ${comparisons[comparison]}${value}.`,
  fileExists: (file: string) => text`The file ${file} exists.`,
  succeeds: (command: string) => text`${command} succeeds.`,
  fails: (command: string) => text`${command} fails.`,
};
