// Chooses the remedies that may remove the cause of a failed test, such as one more replica. `findFix` tests them, and
// prints only those that pass.

import { type Harm, pinsAgainst } from '../../lab/explain/future/harm.ts';
import {
  mayUseNewWorker,
  namesHardware,
  requiredLabels,
  withoutAutolock,
} from '../../lab/fixes/machine-remedies.ts';
import { type Offer, remediesAgainst, remediesFor, reservationsFor } from '../../lab/fixes/remedies.ts';
import { fittingReservations, observedNeeds, usualValues } from '../../lab/fixes/values.ts';
import type { Cause, NoNode, ServiceCause, ServiceCount, Shortfall } from '../../lab/observe/cause/cause.ts';
import type { Lack } from '../../lab/observe/cause/lacks.ts';
import { isLostToFault } from '../../lab/observe/cause/losses.ts';
import { vacatedMachines } from '../../lab/observe/cause/vacancy.ts';
import { eligibleNodesOf } from '../../lab/observe/converged.ts';
import { DataObserver } from '../../lab/observe/data/observer.ts';
import { rolloutOf } from '../../lab/observe/quiescence.ts';
import type { MetRace } from '../../lab/session/races.ts';
import type { Session } from '../../lab/session/session.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import type { Service } from '../../simulation/model/objects.ts';
import { races } from '../../simulation/model/races.ts';
import type { MachineRemedies } from './machine-remedies.ts';
import { activations, furtherLabels, lostLabel, oldEntries, pathCopies } from './node-remedies.ts';
import type { OfferedRemedy } from './remedy-part.ts';
import { healthTestFor } from './service-parts.ts';

/** Most promising first. */
type Remedies = readonly OfferedRemedy[];

/** For a lost quorum, no change of a service is offered. More replicas would still leave the swarm unable to act. */
export function changesFor(cause: Cause, session: Session, machines: MachineRemedies): Remedies {
  if ('service' in cause) return serviceChanges(cause, session, machines);
  const repairs = [cause.locked.length > 0 && withoutAutolock, ...oldEntries(cause, session.swarm)];
  return [...repairs, ...machines.forQuorum(cause, session)];
}

export function changesAgainst({ name, subject }: MetRace, session: Session): Remedies {
  const service = session.swarm.state()?.findByName('service', subject);
  if (service === undefined || races[name].subjectKind !== 'service') return [];
  return remediesAgainst(name, service.spec);
}

/** Pins services to the machines that have their data, so that a rejected change no longer does these harms. */
export function pinsFor(harms: readonly Harm[], services: readonly Service[]): OfferedRemedy {
  return [...pinsAgainst(harms)].flatMap(([name, machine]) => {
    const service = services.find(({ spec }) => spec.name === name);
    return service ? remediesFor(service.spec)('pinToData', machine) : [];
  });
}

/** For each service that has not returned to a machine, offers one replica per node, and perhaps global mode. */
export function changesForVacancies(names: readonly string[], session: Session): Remedies {
  const { swarm } = session;
  const state = swarm.state();
  return names.flatMap((name) => {
    const service = state?.findByName('service', name);
    if (!state || !service || vacatedMachines({ swarm, state, service }).length === 0) return [];
    const { mode } = service.spec;
    const isOneEach = mode.kind === 'replicated' && mode.replicas === eligibleNodesOf(state, service).length;
    const offer = remediesFor(service.spec);
    return [isOneEach && offer('global'), offer('onePerNode')];
  });
}

/**
 * A `shortfall` is a lack of serving tasks. In a cause, `loss` says why the previous task ended, `obstacle`
 * says why the next task does not serve yet, and `typo` is a constraint that no node meets.
 */
function serviceChanges(cause: ServiceCause, session: Session, machines: MachineRemedies): Remedies {
  const { swarm } = session;
  const { service } = cause;
  const state = swarm.state();
  const scope = state && { swarm, state, service };
  const loss = 'loss' in cause ? cause.loss : undefined;
  const offer = remediesFor(service.spec, scope && observedNeeds(scope, loss?.task));
  const port = service.spec.endpoint?.ports[0]?.targetPort ?? 80;
  const healthCheck = offer('healthCheck', healthTestFor(service.spec, port, session), port);
  const moreReplicas = [
    ...machines.zoneLabels.map((label) => offer('spread', label)),
    offer('oneMoreReplica'),
  ];
  if (loss?.kind === 'out of memory') return [offer('moreMemory')];
  if (loss?.kind === 'lack') return lackChanges(loss.lack, service, offer, swarm);
  if (loss?.kind === 'registry') return [offer('startFirst'), offer('oneMoreReplica')];
  const moreTime = loss?.kind === 'unhealthy' && offer('longerStartPeriod');
  // `times` counts the consecutive tasks of a slot that ended in the same way, as in a crash loop.
  if (
    loss !== undefined &&
    (loss.times > 1 || (cause.noRollback !== undefined && cause.kind !== 'update stopped'))
  ) {
    const monitors = service.previousSpec ? [0, usualValues.monitor, usualValues.longMonitor] : [];
    return [
      moreTime,
      cause.kind === 'shortfall' && cause.obstacle.kind === 'not restarted' && offer('alwaysRestart'),
      ...monitors.map((monitor) => offer('autoRollback', monitor)),
    ];
  }
  switch (cause.kind) {
    case 'shortfall': {
      const { obstacle, other } = cause;
      if (obstacle.kind === 'no node') return placementChanges(cause, obstacle, offer, session, machines);
      if (obstacle.kind === 'not restarted') return [offer('alwaysRestart')];
      if ('mistake' in obstacle || (loss && 'mistake' in loss)) return [];
      if (loss?.kind === 'unhealthy' || obstacle.kind === 'no address') return [moreTime];
      const isUpdate = loss?.kind === 'update' || other?.loss.kind === 'update';
      const rollouts = isUpdate ? new Set([rolloutOf(service), 'update'] as const) : [];
      return [
        obstacle.kind === 'restart delay' && offer('restartDelay', usualValues.restartDelay),
        obstacle.kind === 'program starts' && healthCheck,
        ...[...rollouts].flatMap((rollout) => [offer('oneAtATime', rollout), offer('startFirst', rollout)]),
        ...moreReplicas,
        offer('onePerNode'),
        offer('restartDelay', usualValues.shortRestartDelay),
      ];
    }
    case 'replaced':
      return [healthCheck, cause.loss.kind === 'update' && offer('startFirst'), ...moreReplicas];
    case 'surplus':
      if (cause.why === 'revived') return [];
      return [cause.why === 'given up' ? offer('pin', cause.machine) : offer('stopFirst')];
    case 'too few wanted':
      return [
        offer('correctConstraints', cause.typo ? [cause.typo] : []),
        ...activations(cause.outages, faultTargets(session), swarm, machines.isSpared),
        cause.outages.length > 0 && machines.oneMoreWorker(session),
      ];
    case 'updating':
      return [
        !cause.hasHealthCheck && healthCheck,
        offer('startFirst'),
        offer('noDelay', rolloutOf(service)),
      ];
    case 'update stopped':
      return [
        moreTime,
        loss && isLostToFault(loss) && cause.failure ? offer('higherFailureRatio', cause.failure) : false,
      ];
    case 'not serving':
      if (cause.how === 'host port') return [offer('ingress'), offer('global')];
      if (cause.how === 'proxy') return [cause.hop.problem === 'no manager' && offer('onManagers')];
      return [(cause.how === 'hangs' || cause.how === 'early') && healthCheck];
    case 'silent manager':
      return [swarm.machines.some(({ role }) => role === 'worker') && offer('offManagers')];
    case 'unreachable':
      return moreReplicas;
    case 'two writers':
      return [cause.rival === 'update' && offer('stopFirst')];
    case 'data lost': {
      const [home] = DataObserver.of(swarm.world).homesOf(service.spec.name);
      return [
        cause.unmounted !== undefined && offer('volume', cause.unmounted),
        offer('pin', home?.machine ?? ''),
      ];
    }
    default:
      return [];
  }
}

function lackChanges(lack: Lack, { spec }: Service, offer: Offer, swarm: Swarm): Remedies {
  if (lack.kind === 'path')
    return [pathCopies(spec, lack.path, lack.holders, swarm), offer('pin', lack.holders[0] ?? '')];
  if (lack.kind === 'memory') return [reservationsFor(lack.users, swarm.state())];
  return [lack.kind === 'credentials' && offer('registryLogin')];
}

function placementChanges(
  { service, loss }: Shortfall & ServiceCount,
  { typo, isBesideOldTask, lacks, outages }: NoNode,
  offer: Offer,
  session: Session,
  machines: MachineRemedies,
): Remedies {
  const { swarm } = session;
  const { spec } = service;
  const state = swarm.state();
  if (state === undefined) return [];
  const lost = [
    ...faultTargets(session),
    state.get('node', loss?.task.nodeId ?? '')?.description?.hostname ?? '',
  ];
  // A new worker does not help if the constraint needs a label that no machine has.
  const lacksLabel = usableConstraints(typo ? [typo.written] : []).some(({ field }) =>
    field.endsWith('label'),
  );
  const needsHardware = namesHardware(requiredLabels(spec));
  const needsPlainWorker = lacks !== 'platform' && !lacksLabel && !needsHardware;
  return [
    offer('correctConstraints', typo ? [typo] : []),
    ...activations(outages, lost, swarm, machines.isSpared),
    isBesideOldTask && offer('stopFirst'),
    offer('morePerNode', eligibleNodesOf(state, service).length),
    offer('ingress'),
    lostLabel(spec, swarm),
    needsHardware && machines.workerWith(requiredLabels(spec), session),
    ...furtherLabels(spec, swarm, machines.isSpared),
    typo === undefined && offer('unpin', 'node.hostname'),
    ...machines.zoneLabels.map((label) => offer('unpin', label)),
    needsPlainWorker && mayUseNewWorker(spec, state.list('node')) && machines.oneMoreWorker(session),
    lacks === 'resources' && offer('lowerReservation', fittingReservations({ swarm, state, service })),
  ];
}

/** The targets of the test's faults. A fix must not activate them, because that would undo the fault. */
function faultTargets({ faults }: Session): readonly string[] {
  return faults.schedule.faults.flatMap(({ targets }) => targets);
}
