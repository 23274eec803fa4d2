// Summarises the worst result of each service in each trial group.

import type { ServiceSummary, TrialGroup } from '../result.ts';
import { dataIn } from './data.ts';
import { observationOf, type ServiceResults } from './trial-result.ts';

export function summariesOf(subject: ServiceResults): readonly ServiceSummary[] {
  const groups = [...new Set(subject.results.map(({ trial }) => trial.group))];
  return groups.map((group) => summaryOf(subject, group));
}

function summaryOf(subject: ServiceResults, group: TrialGroup): ServiceSummary {
  const { service } = subject;
  const trials = subject.results.filter(({ trial }) => trial.group === group);
  const seen = trials.map((result) => observationOf(result, service));
  const requests = seen
    .flatMap((each) => each.requests ?? [])
    .sort((a, b) => b.lostSeconds - a.lostSeconds)[0];
  const isBack = seen.every(({ backAfter }) => backAfter !== undefined);
  const data = trials.map((result) => dataIn(subject, result));
  const update = seen.map((each) => each.update).find((state) => state !== undefined);
  return {
    service: service.name,
    group,
    ...(requests && { requests }),
    ...(seen.some(({ shortfall }) => shortfall?.isSilent) && { staysSilent: true }),
    ...(isBack && { backAfter: Math.max(0, ...seen.map(({ backAfter = 0 }) => backAfter)) }),
    ...(data[0] !== undefined && { data: data.includes('lost') ? 'lost' : 'kept' }),
    ...(update !== undefined && { update: updateEnd(update) }),
  };
}

function updateEnd(state: string): NonNullable<ServiceSummary['update']> {
  if (state === 'updating' || state === 'rollback_started') return 'never ended';
  if (state.startsWith('rollback')) return 'rolled back';
  return state === 'paused' ? 'paused' : 'completed';
}
