// Asks `lab explain` what the history of a run says about a service, at the moment of a failure.

import { english } from '../../lab/explain/catalogue/english.ts';
import { render } from '../../lab/explain/catalogue/message.ts';
import { RunRecord, tooLongText } from '../../lab/explain/record.ts';
import { replayUntil } from '../../lab/explain/replay.ts';
import { explainService } from '../../lab/explain/services/service.ts';
import type { CheckedFailure } from './diagnose.ts';

/** The first line of the explanation. Undefined if it finds nothing to note, and in a run that is too long to replay. */
export function historyOf({ checked, failure }: CheckedFailure, name: string): string | undefined {
  const { world } = checked.run.session.swarm;
  if (tooLongText(world, name) !== undefined) return undefined;
  const record = RunRecord.of(failure.at < world.now ? replayUntil(world, failure.at) : world);
  const service = record.state()?.findByName('service', name);
  if (service === undefined) return undefined;
  const { line, isWell, isNoteworthy } = explainService(record, service);
  // A job that is done is well, and that is why none of its tasks runs.
  return !isWell || isNoteworthy || service.jobStatus !== undefined ? render(line, english) : undefined;
}
