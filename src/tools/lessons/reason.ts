// Tells a learner why a step of a lesson is not done yet. The goal of a step is a list of shell commands
// (conditions) that must succeed. This file finds the reason why one of them has failed, in the same copy of the world
// and at the same moment, with the code of `lab explain`.

import { chinese } from '../../lab/explain/catalogue/chinese.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { render } from '../../lab/explain/catalogue/message.ts';
import { causeText } from '../../lab/explain/cause-text.ts';
import { type Draft, localize } from '../../lab/explain/draft.ts';
import { draftExplanation } from '../../lab/explain/explain.ts';
import { requestsOf } from '../../lab/explain/network/recorded-requests.ts';
import { hasFailed } from '../../lab/explain/network/request.ts';
import { RunRecord } from '../../lab/explain/record.ts';
import type { Cause } from '../../lab/observe/cause/cause.ts';
import { causeAmong } from '../../lab/observe/cause/cause-of.ts';
import { quorumCause } from '../../lab/observe/cause/votes.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { joined, type Sentence } from './catalogue/sentence.ts';
import { differenceText } from './difference-text.ts';
import type { FailedCondition } from './goal.ts';
import { type Language, type Section, type SourceLine, withCode } from './lesson.ts';

export type Reason =
  /** A line of the step's `sh mistake` block. */
  | { readonly kind: 'mistake'; readonly mistake: SourceLine }
  /** How the learner's own commands differ from those of the step. */
  | { readonly kind: 'difference'; readonly section: Section; readonly typed: readonly string[] }
  | { readonly kind: 'cause'; readonly cause: Cause }
  /** What happened to a request that the condition has sent in a copy of the world. */
  | { readonly kind: 'request'; readonly explanation: Draft; readonly isFailed: boolean };

/**
 * Explains the last request that a condition has sent. If it has sent none, finds an unhealthy service that its
 * commands name, or a lost quorum. Undefined if there is nothing to explain.
 * @param copy the swarm in which the condition has just failed
 */
export function reasonFor({ expected, trace }: FailedCondition, copy: Swarm): Reason | undefined {
  if (trace === undefined) return undefined;
  const record = trace.hasRequested ? RunRecord.of(copy.world) : undefined;
  const request = record && requestsOf(record).at(-1);
  if (record !== undefined && request !== undefined) {
    const isFailed = hasFailed(record, request);
    const explanation = draftExplanation(record, isFailed ? 'request' : 'request route');
    return { kind: 'request', explanation, isFailed };
  }
  // A pattern of `grep` may be the only place that names the service.
  const names = [...trace.words, expected.text].flatMap((word) => word.split(/[ .:'"]/));
  const cause = troubleAmong(copy, names);
  return cause && { kind: 'cause', cause };
}

/** Finds a cause among the named services, or a lost quorum. Ignores replaced tasks, because their service runs now. */
function troubleAmong(swarm: Swarm, names: readonly string[]): Cause | undefined {
  const causes = [...new Set(names)].map((name) => causeAmong(swarm, [name]));
  return causes.find((cause) => cause !== undefined && cause.kind !== 'replaced') ?? quorumCause(swarm);
}

/**
 * Records which services are healthy now, and whether the swarm has a quorum.
 * @returns a test for whether a later reason is about one of those, and so does not reveal the exercise's cause
 */
export function newTroubleTest(swarm: Swarm): (reason: Reason) => boolean {
  const hasQuorum = quorumCause(swarm) === undefined;
  const names =
    swarm
      .state()
      ?.list('service')
      .map(({ spec }) => spec.name) ?? [];
  const wellServices = names.filter((name) => causeAmong(swarm, [name]) === undefined);
  return (reason) =>
    reason.kind === 'cause' &&
    ('service' in reason.cause ? wellServices.includes(reason.cause.service.spec.name) : hasQuorum);
}

export function reasonText(reason: Reason, language: Language): Sentence {
  if (reason.kind === 'mistake') return withCode(reason.mistake.comment ?? '');
  if (reason.kind === 'difference')
    return joined(differenceText(reason.section, reason.typed, language), language);
  const catalogue = { en: english, zh: chinese }[language];
  if (reason.kind === 'request') {
    const { line, chain, details = [] } = localize(reason.explanation, catalogue);
    // Add one more sentence. The line of a failed request states its outcome, but the line of a route does not.
    const more = reason.isFailed ? details[0] : chain.at(-1)?.sentence;
    return withCode(catalogue.sentences([line, more ?? []].flat()));
  }
  const { line, details } = causeText(reason.cause);
  return withCode(catalogue.sentences([line, ...details.slice(0, 1)].map((each) => render(each, catalogue))));
}
