// Members of a cluster that look for each other by the name of their service: who is not healthy yet has no name.

import type { Weakness } from '../result.ts';
import { type Case, type Finding, firstWhere, weaknessOf } from './trial-result.ts';

export function judgeMembers(one: Case): readonly Weakness[] {
  const { name, spec } = one.member;
  const { env, command, args, healthCheck } = spec.task.container;
  const isChecked = healthCheck !== undefined && healthCheck.test[0] !== 'NONE';
  const looksFor = `tasks.${name}`;
  if (!isChecked || ![...env, ...command, ...args].some((text) => text.includes(looksFor))) return [];
  const found: Finding = {
    name: 'members-apart',
    promise: 'back',
    breaks: `the copies of ${name} do not find each other`,
    why: `they look for ${looksFor}, which has no address until one of them is healthy, and they have a health check`,
  };
  const shown = firstWhere(one, ['new image'], () => found);
  return shown === undefined ? [] : [{ ...weaknessOf(one, shown), when: 'they start' }];
}
