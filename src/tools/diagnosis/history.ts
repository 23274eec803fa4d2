// Asks `lab explain` what the history of a run says about a service, at the moment of a failure.

import { formatTime } from '../../lab/base/time.ts';
import { english } from '../../lab/explain/catalogue/english.ts';
import { render } from '../../lab/explain/catalogue/message.ts';
import { originsOf } from '../../lab/explain/origins/fact-origins.ts';
import { RunRecord, tooLongText } from '../../lab/explain/record.ts';
import { replayUntil } from '../../lab/explain/replay.ts';
import { explainService } from '../../lab/explain/services/service.ts';
import type { ServiceCause } from '../../lab/observe/cause/cause.ts';
import { serviceFacts } from '../../lab/observe/cause/facts.ts';
import type { CheckedFailure } from './diagnose.ts';

/** Undefined in a run that is too long to replay. */
function recordAtFailure({ checked, failure }: CheckedFailure, name: string): RunRecord | undefined {
  const { world } = checked.run.session.swarm;
  if (tooLongText(world, name) !== undefined) return undefined;
  return RunRecord.of(failure.at < world.now ? replayUntil(world, failure.at) : world);
}

/** The first line of the explanation of a service. Undefined if `lab explain` finds nothing to note. */
export function historyOf(found: CheckedFailure, name: string): string | undefined {
  const record = recordAtFailure(found, name);
  const service = record?.state()?.findByName('service', name);
  if (record === undefined || service === undefined) return undefined;
  const { line, isWell, isNoteworthy } = explainService(record, service);
  // A finished job is healthy, but is still explained, because that says why none of its tasks runs.
  return !isWell || isNoteworthy || service.jobStatus !== undefined ? render(line, english) : undefined;
}

/**
 * Returns a sentence for each command that changed a setting on which the cause depends. If the command line does not
 * show that change, as with a deploy, a second sentence describes it.
 */
export function commandsBehind(found: CheckedFailure, reported: ServiceCause): readonly string[] {
  const cause = reported.root?.cause ?? reported;
  const { service } = cause;
  const record = recordAtFailure(found, service.spec.name);
  const state = record?.state();
  if (record === undefined || state === undefined) return [];
  const facts = serviceFacts({ swarm: record.swarm, state, service }, cause).filter(
    (fact) => fact.kind === 'setting' || fact.kind === 'inactive' || fact.kind === 'nodes excluded',
  );
  // The report already has the settings with which the service was created.
  const links = originsOf(
    record,
    facts.map((fact) => ('isDecisive' in fact ? { ...fact, isDecisive: false } : fact)),
  );
  return links.flatMap(({ at, root, sentence, facts: { command } }) => {
    if (root === undefined) return render(sentence, english);
    return command === undefined ? [] : `The command "${command}" at ${formatTime(at)} has led to this.`;
  });
}
