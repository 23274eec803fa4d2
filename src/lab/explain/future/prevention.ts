// Preventive remedies, for a service that runs or soon will, but whose spec has caused a problem that would recur.

import { SwarmView } from '../../../simulation/cluster/swarm-view.ts';
import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import { second } from '../../../simulation/model/duration.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { fileChanges } from '../../fixes/forms.ts';
import { proposedTest, unknownTest } from '../../fixes/health-tests.ts';
import { pathCopy } from '../../fixes/machine-remedies.ts';
import { type Remedy, remediesFor } from '../../fixes/remedies.ts';
import { holdersOfPath, missingSourceOf } from '../../observe/cause/lacks.ts';
import { eligibleNodesOf } from '../../observe/converged.ts';
import { incidentsOf } from '../../observe/data/incidents.ts';
import { DataObserver } from '../../observe/data/observer.ts';
import { shortOutage } from '../../observe/outages/phases.ts';
import { type ServiceOutage, ServiceOutages } from '../../observe/outages/service-outages.ts';
import { msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { list } from '../phrases.ts';
import { type RunRecord, stateOf } from '../record.ts';
import { type ApiCall, type ReplayableRun, replayModified } from '../replay.ts';
import { offerFor, stepFor, withChangedSpec } from './steps.ts';
import { type Goal, isFullRepair, testedRemedy } from './trial.ts';

/** Replays a run until `isDone`, with the remedy applied to each command that creates or updates the service. */
export function replayWith(
  run: ReplayableRun,
  { spec, edit }: Remedy,
  isDone: (world: SwarmWorld) => boolean,
): SwarmWorld {
  return replayModified(
    run,
    (call) => {
      if (call.method !== 'service.create' && call.method !== 'service.update') return call;
      return call.spec.name === spec.name ? { ...call, spec: edit(call.spec) } : call;
    },
    isDone,
  );
}

/**
 * Suggests a health check if a start-first update stopped the old task before the new program listened. Undefined
 * unless a replay with that health check in the service's updates has no outage.
 */
export function startupRemedy(
  record: RunRecord,
  service: Service,
  { start, end }: ServiceOutage,
): readonly PrintedStep[] | undefined {
  const { id, spec } = service;
  const port = spec.endpoint?.ports[0]?.targetPort;
  const hasWaitedForProgram = end.event === undefined && end.at - start.at >= shortOutage;
  if (!hasWaitedForProgram || spec.update?.order !== 'start-first' || !port) return undefined;
  const test = proposedTest(spec.task.container.image, port);
  const remedy = offerFor(record, service)('healthCheck', test, port);
  if (!remedy) return undefined;
  // Add the check only to updates. At creation, it would delay the first tasks and the commands that follow.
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
  const step = stepFor(record, remedy);
  return testedRemedy(record, [step && { ...step, text: msg('addHealthCheck') }], withChangedSpec(service));
}

/** Undefined if the service also has another problem, because a preventive remedy would distract from that problem. */
export function prevention(record: RunRecord, service: Service): readonly PrintedStep[] | undefined {
  const steps = secondWriterRemedy(record, service) ?? bindSourceRemedy(record, service);
  return isFullRepair(steps) ? steps : undefined;
}

/** Suggests stop-first if two tasks wrote to the same files at once, and a replay with stop-first avoids that. */
function secondWriterRemedy(record: RunRecord, service: Service): readonly PrintedStep[] | undefined {
  const hasOverlapped = (data: DataObserver | undefined): boolean =>
    data === undefined ||
    incidentsOf(data).some(({ kind, access }) => kind === 'writers' && access.service === service.spec.name);
  const remedy = remediesFor(service.spec)('stopFirst');
  if (!remedy || !hasOverlapped(record.data)) return undefined;
  let repeated: DataObserver | undefined;
  replayWith(record.run, remedy, (world) => {
    repeated ??= new DataObserver(world);
    return false;
  });
  return hasOverlapped(repeated)
    ? undefined
    : testedRemedy(record, [stepFor(record, remedy)], withRemedy(service, remedy));
}

/**
 * The remedy for a service whose tasks are rejected on machines that lack the source of its bind mount: copy the path
 * to those machines. If the mount is writable, pinning the service is preferred, because the copies would diverge.
 */
function bindSourceRemedy(record: RunRecord, service: Service): readonly PrintedStep[] | undefined {
  const { id, spec } = service;
  const state = record.state();
  const missed = (state?.tasksOfService(id) ?? []).map(missingSourceOf);
  const mount = spec.task.container.mounts.find(({ source }) => missed.includes(source));
  if (state === undefined || mount === undefined) return undefined;
  const path = mount.source;
  const holders = holdersOfPath(record.swarm, path);
  const copy = pathCopy(spec, path, holders, eligibleNodesOf(state, service));
  const home = record.data.homesOf(spec.name)[0]?.machine ?? holders[0];
  if (copy === undefined || home === undefined) return undefined;
  const pin = !mount.readOnly && remediesFor(spec)('pin', home);
  if (pin) return testedRemedy(record, [stepFor(record, pin)], withRemedy(service, pin));
  const step = {
    text: msg('copySource', path, home, list(copy.machines)),
    copies: path,
    inputs: copy.inputs,
  };
  const isMet = (world: SwarmWorld) =>
    copy.machines.every((each) => holdersOfPath(SwarmView.of(world), path).includes(each));
  return testedRemedy(record, [step], { serviceId: id, isMet });
}

/** The goal that the service's spec has the remedy's settings. No task needs to be replaced. */
function withRemedy({ id: serviceId }: Service, { edit }: Remedy): Goal {
  const isMet = (world: SwarmWorld): boolean => {
    const service = stateOf(world)?.get('service', serviceId);
    return service !== undefined && fileChanges(service.spec, edit).length === 0;
  };
  return { serviceId, isMet };
}
