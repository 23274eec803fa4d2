// Asks `lab explain` about a failure that has no fix. It reads the history of the run, so it also knows mistakes in the
// user's own commands, such as a firewall rule or a deploy that has changed nothing.

import { english } from '../../lab/explain/catalogue/english.ts';
import { localize } from '../../lab/explain/draft.ts';
import { draftExplanation } from '../../lab/explain/explain.ts';
import { pastedLine, type Suggestion } from '../../lab/explain/explanation.ts';
import { hasSteps } from '../../lab/explain/future/trial.ts';
import { requestsOf } from '../../lab/explain/network/recorded-requests.ts';
import { RunRecord, tooLongText } from '../../lab/explain/record.ts';
import { replayUntil } from '../../lab/explain/replay.ts';
import type { Advice, CheckedFailure } from './diagnose.ts';

/**
 * Undefined if the subject is well, or if an injected fault is to blame, because its repair is no fix.
 * @param service absent to ask about the last failed request
 */
export function explained({ checked, failure }: CheckedFailure, service?: string): Advice | undefined {
  const { world } = checked.run.session.swarm;
  const subject = service ?? 'request';
  const note = tooLongText(world, subject);
  if (note !== undefined) return { note };
  const record = RunRecord.of(failure.at < world.now ? replayUntil(world, failure.at) : world);
  const isKnown =
    service === undefined ? requestsOf(record).length > 0 : record.state()?.findByName('service', service);
  if (!isKnown) return undefined;
  const draft = draftExplanation(record, subject);
  const links = [...draft.chain, ...(draft.faults ?? [])];
  if (draft.isWell || links.some(({ root }) => root === 'fault')) return undefined;
  const { line, suggestions } = localize(draft, english);
  const sentences = suggestions?.map(sentenceOf).join(' ');
  return { explanation: line, [hasSteps(draft.youCan) ? 'advice' : 'noFix']: sentences };
}

function sentenceOf(suggestion: Suggestion): string {
  const command = pastedLine(suggestion);
  return command === undefined ? suggestion.text : `${suggestion.text} (${command}).`;
}
