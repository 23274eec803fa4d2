// Finds replicas that discover each other through `tasks.SERVICE` and have a health check. DNS lists only
// healthy tasks.

import type { Finding } from '../result.ts';
import { type FindingDetails, findingOf, firstWhere, type ServiceResults } from './trial-result.ts';

export function judgePeers(subject: ServiceResults): readonly Finding[] {
  const { name, spec } = subject.service;
  const { env, command, args, healthCheck } = spec.task.container;
  const hasHealthCheck = healthCheck !== undefined && healthCheck.test[0] !== 'NONE';
  const looksFor = `tasks.${name}`;
  if (!hasHealthCheck || ![...env, ...command, ...args].some((text) => text.includes(looksFor))) return [];
  const found: FindingDetails = {
    name: 'members-apart',
    promise: 'back',
    breaks: `the copies of ${name} do not find each other`,
    why: `they look for ${looksFor}, which has no address until one of them is healthy, and they have a health check`,
  };
  const match = firstWhere(subject, ['new image'], () => found);
  return match === undefined ? [] : [{ ...findingOf(subject, match), when: 'they start' }];
}
