// Advice for the next time, after a start-first update has stopped the old task before the new program listened.

import { second } from '../../../simulation/model/duration.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { proposedTest, unknownTest } from '../../fixes/health-tests.ts';
import { shortOutage } from '../../observe/outages/phases.ts';
import { type ServiceOutage, ServiceOutages } from '../../observe/outages/service-outages.ts';
import { msg } from '../catalogue/message.ts';
import type { Fix } from '../draft.ts';
import type { RunRecord } from '../record.ts';
import { type ApiCall, replayModified } from '../replay.ts';
import { offerFor, stepFor, withChangedSpec } from './advice.ts';
import { verifiedAdvice } from './trial.ts';

/** Undefined unless the run has no outage when it is repeated with a health check in the service's updates. */
export function startupAdvice(
  record: RunRecord,
  service: Service,
  { start, end }: ServiceOutage,
): readonly Fix[] | undefined {
  const { id, spec } = service;
  const port = spec.endpoint?.ports[0]?.targetPort;
  const hasWaitedForProgram = end.event === undefined && end.at - start.at >= shortOutage;
  if (!hasWaitedForProgram || spec.update?.order !== 'start-first' || !port) return undefined;
  const test = proposedTest(spec.task.container.image, port);
  const remedy = offerFor(record, service)('healthCheck', test, port);
  if (!remedy) return undefined;
  const withCheck = (call: ApiCall): ApiCall =>
    call.method === 'service.update' && call.serviceId === id
      ? { ...call, spec: remedy.edit(call.spec) }
      : call;
  let outages: ServiceOutages | undefined;
  const world = replayModified(record.run, withCheck, (each) => {
    if (each.now >= start.at - second) outages ??= ServiceOutages.watching(each);
    return each.now > end.at + shortOutage * 5;
  });
  const hasUpdated = world.now > end.at && outages?.downSince(id) === undefined;
  const hasOutage = outages?.ended.some((each) => each.start.task.serviceId === id) !== false;
  if (!hasUpdated || hasOutage) return undefined;
  // Only the user knows which command of the image can test the port.
  if (test === unknownTest) return [{ text: msg('addOwnHealthCheck', port) }];
  return verifiedAdvice(record, [stepFor(record, remedy)], withChangedSpec(service));
}
