// Tells a learner why a step of a lesson is not done yet. The goal of a step is a list of shell commands
// (conditions) that must succeed. This file finds the reason why one of them fails.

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
import { type Language, type Section, type SourceLine, withCode } from './lesson.ts';
import type { Sandbox } from './sandbox.ts';

export type Reason =
  /** A line of the step's `sh mistake` block. */
  | { readonly kind: 'mistake'; readonly mistake: SourceLine }
  /** How the learner's own commands differ from those of the step. */
  | { readonly kind: 'difference'; readonly section: Section; readonly typed: readonly string[] }
  | { readonly kind: 'cause'; readonly cause: Cause }
  /** What happened to a request that the condition has sent in a copy of the world. */
  | { readonly kind: 'request'; readonly explanation: Draft };

/**
 * Explains the last request that a condition sends. If it sends none, finds a lost quorum, or an unhealthy service
 * that its commands name. Undefined if there is nothing to explain.
 * @param present the learner's swarm. A cause is read from it, because the sandbox's copy may be in the future
 */
export function reasonFor(condition: string, sandbox: Sandbox, present: Swarm): Reason | undefined {
  const { words, hasRequested } = sandbox.condition(condition);
  const record = hasRequested ? RunRecord.of(sandbox.swarm.world) : undefined;
  const request = record && requestsOf(record).at(-1);
  if (record !== undefined && request !== undefined) {
    const subject = hasFailed(record, request) ? 'request' : 'request route';
    return { kind: 'request', explanation: draftExplanation(record, subject) };
  }
  const names = words.flatMap((word) => word.split(/[ .:]/));
  const cause = causeAmong(present, names) ?? quorumCause(present);
  return cause && { kind: 'cause', cause };
}

export function reasonText(reason: Reason, language: Language): Sentence {
  if (reason.kind === 'mistake') return withCode(reason.mistake.comment ?? '');
  if (reason.kind === 'difference')
    return joined(differenceText(reason.section, reason.typed, language), language);
  const catalogue = { en: english, zh: chinese }[language];
  if (reason.kind === 'request') {
    const { line, chain } = localize(reason.explanation, catalogue);
    return withCode(catalogue.sentences([line, chain.at(-1)?.sentence ?? '']));
  }
  const { line, details } = causeText(reason.cause);
  return withCode(catalogue.sentences([line, ...details.slice(0, 1)].map((each) => render(each, catalogue))));
}
