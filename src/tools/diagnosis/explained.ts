// Asks `lab explain` for the remedy of a failure. It reads the history of the run, so it also knows mistakes in the
// user's own commands, such as a firewall rule or a deploy that has changed nothing.

import { english } from '../../lab/explain/catalogue/english.ts';
import { localize } from '../../lab/explain/draft.ts';
import { draftExplanation } from '../../lab/explain/explain.ts';
import { pastedLine, type Suggestion } from '../../lab/explain/explanation.ts';
import { hasSteps } from '../../lab/explain/future/trial.ts';
import { requestsOf } from '../../lab/explain/network/recorded-requests.ts';
import { RunRecord, tooLongText } from '../../lab/explain/record.ts';
import { replayUntil } from '../../lab/explain/replay.ts';
import { type CheckedFailure, causeOfFailure, type RemedyRows } from './diagnose.ts';

/**
 * The advice of `lab explain`. Undefined if the subject is healthy. Also undefined if an injected fault is to blame,
 * because repairing a fault is no fix, unless the incident lasts until the operator acts.
 * @param service absent to ask about the last failed request
 */
export function explained(found: CheckedFailure, service?: string): RemedyRows | undefined {
  const { checked, failure } = found;
  const { world } = checked.run.session.swarm;
  const subject = service ?? 'request';
  const note = tooLongText(world, subject);
  if (note !== undefined) return { note };
  const record = RunRecord.of(failure.at < world.now ? replayUntil(world, failure.at) : world);
  const isKnown =
    service === undefined ? requestsOf(record).length > 0 : record.state()?.findByName('service', service);
  if (!isKnown) return undefined;
  const subjectDraft = draftExplanation(record, subject);
  // If the subject is healthy, explain the property's own service instead, which may be unable to reach it.
  const client =
    subjectDraft.isWell && subjectDraft.youCan === undefined ? propertyService(found) : undefined;
  const isClientKnown =
    client !== undefined && client !== subject && record.state()?.findByName('service', client);
  const draft = isClientKnown ? draftExplanation(record, client) : subjectDraft;
  const links = [...draft.chain, ...(draft.faults ?? [])];
  const isOwnMistake = !draft.isWell && links.every(({ root }) => root !== 'fault');
  const hasCommand = draft.youCan?.some(({ command }) => command !== undefined);
  if (!isOwnMistake && !hasCommand && !awaitsOperator(found)) return undefined;
  const { line, suggestions } = localize(draft, english);
  const sentences = suggestions?.map(sentenceOf).join(' ');
  return { explanation: line, [hasSteps(draft.youCan) ? 'advice' : 'noFix']: sentences };
}

/** The remedy of `lab explain` for an incident that needs the operator now. A fix only prevents the next incident. */
export function remedyBesideFix(found: CheckedFailure): string | undefined {
  const cause = causeOfFailure(found);
  return cause && 'service' in cause && awaitsOperator(found)
    ? explained(found, cause.service.spec.name)?.advice
    : undefined;
}

/** Whether the cause is a paused container, an update that waits for a lost machine, a node that stays empty, or a dependency. */
function awaitsOperator(found: CheckedFailure): boolean {
  const cause = causeOfFailure(found);
  if (cause === undefined || !('service' in cause)) return false;
  if (cause.kind === 'replaced' && cause.loss.kind === 'given up')
    return found.outage?.length.isOver === false;
  const kinds = cause.kind === 'shortfall' ? [cause.obstacle.kind, cause.loss?.kind] : [];
  const { faults } = found.checked.run.session;
  const { name } = cause.service.spec;
  const service = propertyService(found) ?? name;
  // A search repairs its own faults.
  const lacksDependency =
    faults.schedule.faults.length === 0 && (kinds.includes('dependency') || service !== name);
  return cause.lost !== undefined || kinds.includes('paused') || lacksDependency;
}

function propertyService({ checked, failure }: CheckedFailure): string | undefined {
  return checked.run.session.properties.results.find(({ text }) => text === failure.property)?.service;
}

function sentenceOf(suggestion: Suggestion): string {
  const command = pastedLine(suggestion);
  return command === undefined ? suggestion.text : `${suggestion.text} (${command}).`;
}
