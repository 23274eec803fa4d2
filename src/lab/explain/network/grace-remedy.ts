// The remedy for a request that SIGKILL has cut off: a stop grace period that is longer than the request.

import { type Remedy, remediesFor } from '../../fixes/remedies.ts';
import type { PrintedStep } from '../draft.ts';
import { runAhead } from '../future/look-ahead.ts';
import { replayWith } from '../future/prevention.ts';
import { stepFor, withChangedSpec } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import type { Incident } from './incident.ts';

/**
 * Undefined unless the request would have got its response with that grace period.
 * @param responseTime how long the task's program needs for a request, in microseconds
 */
export function graceRemedy(
  incident: Incident,
  taskId: string,
  responseTime: number,
): readonly PrintedStep[] | undefined {
  const { record } = incident;
  const service = record.state()?.get('service', record.taskOf(taskId)?.serviceId ?? '');
  const remedy = service && remediesFor(service.spec)('longerGrace', responseTime);
  if (!remedy || !wouldRespond(incident, remedy, responseTime)) return undefined;
  return testedRemedy(record, [stepFor(record, remedy)], withChangedSpec(service));
}

/** Whether the request gets a response in a replay in which the service always had the longer grace period. */
function wouldRespond({ past, request: { ended } }: Incident, remedy: Remedy, responseTime: number): boolean {
  const world = replayWith(past.run, remedy, () => false);
  const id = 'id' in ended.note ? ended.note.id : undefined;
  let outcome: string | undefined;
  world.watch({
    note: (host, note) => {
      if (host !== ended.host || note.kind !== ended.note.kind) return;
      if (note.kind === 'request.ended' && note.id === id) outcome = note.ending.kind;
      if (note.kind === 'container.connection' && note.id === id) outcome = note.outcome?.kind;
    },
  });
  runAhead(world, () => outcome !== undefined, 2 * responseTime);
  return outcome === 'response';
}
