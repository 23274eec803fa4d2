// The remedy for a request that SIGKILL has cut off: a stop grace period that is longer than the request.

import { defaultStopGracePeriod } from '../../../simulation/model/defaults.ts';
import { second } from '../../../simulation/model/duration.ts';
import { edits } from '../../fixes/catalogue.ts';
import { msg } from '../catalogue/message.ts';
import type { Fix } from '../draft.ts';
import { changeService, withChangedSpec } from '../future/advice.ts';
import { runAhead } from '../future/look-ahead.ts';
import { verifiedAdvice } from '../future/trial.ts';
import { type ApiCall, replayModified } from '../replay.ts';
import type { Incident } from './incident.ts';

/** A suggested grace period is a multiple of this. */
const step = 10 * second;

/**
 * Undefined unless the request would have got its response with that grace period.
 * @param responseTime how long the task's program needs for a request, in microseconds
 */
export function graceAdvice(
  incident: Incident,
  taskId: string,
  responseTime: number,
): readonly Fix[] | undefined {
  const { record } = incident;
  const service = record.state()?.get('service', record.taskOf(taskId)?.serviceId ?? '');
  const grace = (Math.floor(responseTime / step) + 1) * step;
  if (service === undefined) return undefined;
  const { name, task } = service.spec;
  if ((task.container.stopGracePeriod ?? defaultStopGracePeriod) >= grace) return undefined;
  if (!wouldRespond(incident, name, grace)) return undefined;
  const advice = changeService(record, msg('raiseGracePeriod'), service, edits.stopGracePeriod(grace));
  return verifiedAdvice(record, [advice], withChangedSpec(service));
}

/** Repeats the run as if the service had always had the grace period. */
function wouldRespond({ past, request: { ended } }: Incident, service: string, grace: number): boolean {
  const withGrace = (call: ApiCall): ApiCall => {
    if (call.method !== 'service.create' && call.method !== 'service.update') return call;
    return call.spec.name === service ? { ...call, spec: edits.stopGracePeriod(grace)(call.spec) } : call;
  };
  const world = replayModified(past.run, withGrace, () => false);
  const id = 'id' in ended.note ? ended.note.id : undefined;
  let outcome: string | undefined;
  world.watch({
    note: (host, note) => {
      if (host !== ended.host || note.kind !== ended.note.kind) return;
      if (note.kind === 'request.ended' && note.id === id) outcome = note.ending.kind;
      if (note.kind === 'container.connection' && note.id === id) outcome = note.outcome?.kind;
    },
  });
  runAhead(world, () => outcome !== undefined, grace);
  return outcome === 'response';
}
