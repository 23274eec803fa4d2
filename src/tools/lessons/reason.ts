// Tells a learner why a step of a lesson is not done yet. The goal of a step is a list of shell commands
// (conditions) that must succeed. This file picks the subject of a failed condition, and asks `lab explain`.

import { chinese } from '../../lab/explain/catalogue/chinese.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { explainIn } from '../../lab/explain/explain.ts';
import { requestsOf } from '../../lab/explain/network/recorded-requests.ts';
import { hasFailed } from '../../lab/explain/network/request.ts';
import { RunRecord } from '../../lab/explain/record.ts';
import { causeAmong } from '../../lab/observe/cause/cause-of.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { Language } from './lesson.ts';
import type { CommandResult } from './sandbox.ts';

/**
 * Explains the last request that the condition sent. If it sent none, explains a lost quorum, or an unhealthy
 * service that its commands name directly or through a machine. Undefined if there is nothing to explain.
 * @param swarm the copy of the learner's swarm in which the condition has just run
 */
export function reasonFor(
  { words, hasRequested }: CommandResult,
  swarm: Swarm,
  language: Language,
): string | undefined {
  const cause = causeAmong(
    swarm,
    words.flatMap((word) => word.split(/[ .:]/)),
  );
  if (!hasRequested && cause === undefined) return undefined;
  const record = RunRecord.of(swarm.world);
  const catalogue = { en: english, zh: chinese }[language];
  const request = hasRequested ? requestsOf(record).at(-1) : undefined;
  const requestSubject = request && (hasFailed(record, request) ? 'request' : 'request route');
  const subject = requestSubject ?? (cause?.kind === 'no quorum' ? 'leader' : cause?.service.spec.name);
  if (subject === undefined) return undefined;
  const { line, chain } = explainIn(record, subject, catalogue);
  return catalogue.sentences([line, chain.at(-1)?.sentence ?? '']);
}
