// Suggests changes to a service or to the cluster that may remove the cause of a failed test, such as one
// more replica. They are only candidates: `findFix` tests them, and prints only changes that pass.

import { type Harm, pinsAgainst } from '../../lab/explain/future/harm.ts';
import { usualValues } from '../../lab/fixes/usual-values.ts';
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
import type { Candidate, Suggestion } from './candidate.ts';
import type { MachineCandidates } from './machine-candidates.ts';
import {
  activations,
  furtherLabels,
  hardwareLabels,
  lostLabel,
  oldEntries,
  pathCopies,
} from './node-candidates.ts';
import { lowerReservation, reservationsFor } from './resource-candidates.ts';
import { type ServiceCandidates, serviceCandidates } from './service-candidates.ts';

/** Most promising first. */
type Candidates = readonly Suggestion[];

const withoutAutolock: Candidate = {
  setting: 'autolock',
  text: 'turn autolock off (docker swarm update --autolock=false)',
  swarm: (spec) => ({ ...spec, autoLock: false }),
  price:
    'leaves the key to the secrets on the disks of the managers: to keep it on, unlock each manager after a restart',
};

/** Only managers bring a quorum back. More replicas may keep a count true, but leave the swarm unable to act. */
export function changesFor(cause: Cause, session: Session, machines: MachineCandidates): Candidates {
  if ('service' in cause) return serviceChanges(cause, session, machines);
  const repairs = [cause.locked.length > 0 && withoutAutolock, ...oldEntries(cause, session.swarm)];
  return [...repairs, ...machines.forQuorum(cause, session)];
}

export function changesAgainst({ name, subject }: MetRace, session: Session): Candidates {
  const service = session.swarm.state()?.findByName('service', subject);
  if (service === undefined || races[name].subjectKind !== 'service') return [];
  return serviceCandidates(service.spec, session).against(name);
}

/** The pins with which changes would no longer do this harm. */
export function pinsFor(harms: readonly Harm[], services: readonly Service[], session: Session): Suggestion {
  return [...pinsAgainst(harms)].flatMap(([name, machine]) => {
    const service = services.find(({ spec }) => spec.name === name);
    return (service && serviceCandidates(service.spec, session).pinToData(machine)) || [];
  });
}

/** Global mode for each of these services that has a replica for each machine, and has not returned to one. */
export function changesForVacancies(names: readonly string[], session: Session): Candidates {
  const { swarm } = session;
  const state = swarm.state();
  return names.flatMap((name) => {
    const service = state?.findByName('service', name);
    if (!state || !service || vacatedMachines({ swarm, state, service }).length === 0) return [];
    const { mode } = service.spec;
    const isOneEach = mode.kind === 'replicated' && mode.replicas === eligibleNodesOf(state, service).length;
    const edit = serviceCandidates(service.spec, session);
    return [isOneEach && edit.global, edit.onePerNode];
  });
}

/**
 * A `shortfall` is a lack of serving tasks. In a cause, `loss` says why the previous task ended, `obstacle`
 * says why the next task does not serve yet, and `typo` is a constraint that no node meets.
 */
function serviceChanges(cause: ServiceCause, session: Session, machines: MachineCandidates): Candidates {
  const edit = serviceCandidates(cause.service.spec, session);
  const { swarm } = session;
  const spread = machines.zoneLabels.map(edit.spread);
  const loss = 'loss' in cause ? cause.loss : undefined;
  if (loss?.kind === 'out of memory') return [edit.moreMemory];
  if (loss?.kind === 'lack') return lackChanges(loss.lack, cause.service, edit, session);
  if (loss?.kind === 'registry') return [edit.startFirst, edit.oneMoreReplica];
  // `times` counts the consecutive tasks of a slot that ended in the same way, as in a crash loop.
  if (
    loss !== undefined &&
    (loss.times > 1 || (cause.noRollback !== undefined && cause.kind !== 'update stopped'))
  )
    return [
      loss.kind === 'unhealthy' && edit.longerStartPeriod,
      cause.kind === 'shortfall' && cause.obstacle.kind === 'not restarted' && edit.alwaysRestart,
      ...(cause.service.previousSpec === undefined ? [] : edit.rollBack),
    ];
  switch (cause.kind) {
    case 'shortfall':
      return cause.obstacle.kind === 'no node'
        ? placementChanges(cause, cause.obstacle, session, machines)
        : shortfallChanges(cause, edit, spread);
    case 'replaced':
      return [
        edit.healthCheck,
        cause.loss.kind === 'update' && edit.startFirst,
        ...spread,
        edit.oneMoreReplica,
      ];
    case 'surplus':
      if (cause.why === 'revived') return [];
      return [cause.why === 'given up' ? edit.pin(cause.machine) : edit.stopFirst];
    case 'too few wanted':
      return [
        edit.correction(cause.typo),
        ...activations(cause.outages, faultTargets(session), swarm, machines.isSpared),
        cause.outages.length > 0 && machines.oneMoreWorker(session),
      ];
    case 'updating':
      return [
        !cause.hasHealthCheck && edit.healthCheck,
        edit.startFirst,
        edit.rolloutDelay(rolloutOf(cause.service), usualValues.updateDelay),
      ];
    case 'update stopped':
      return [
        cause.loss?.kind === 'unhealthy' && edit.longerStartPeriod,
        loss !== undefined &&
          isLostToFault(loss) &&
          cause.failure !== undefined &&
          edit.higherFailureRatio(cause.failure),
      ];
    case 'not serving':
      return [
        (cause.how === 'hangs' || cause.how === 'early') && edit.healthCheck,
        cause.how === 'proxy' && cause.hop.problem === 'no manager' && edit.onManagers,
        cause.how === 'host port' && edit.ingress,
        cause.how === 'host port' && edit.global,
      ];
    case 'silent manager':
      return [edit.offManagers];
    case 'unreachable':
      return [...spread, edit.oneMoreReplica];
    case 'data lost':
      return [edit.volume(cause.unmounted), edit.pin(machineWithData(cause, swarm))];
    default:
      return [];
  }
}

function shortfallChanges(
  { obstacle, loss, other, service }: Shortfall & ServiceCount,
  edit: ServiceCandidates,
  spread: Candidates,
): Candidates {
  if (obstacle.kind === 'not restarted') return [edit.alwaysRestart];
  if ('mistake' in obstacle || (loss && 'mistake' in loss)) return [];
  if (loss?.kind === 'unhealthy') return [edit.longerStartPeriod];
  if (obstacle.kind === 'no address') return [];
  const isUpdate = loss?.kind === 'update' || other?.loss.kind === 'update';
  return [
    obstacle.kind === 'restart delay' && edit.restartDelay(usualValues.restartDelay),
    obstacle.kind === 'program starts' && edit.healthCheck,
    ...(isUpdate && rolloutOf(service) === 'rollback' ? edit.gentlerRollbacks : []),
    isUpdate && edit.oneAtATime,
    isUpdate && edit.startFirst,
    ...spread,
    edit.oneMoreReplica,
    edit.onePerNode,
    edit.restartDelay(usualValues.shortRestartDelay),
  ];
}

function lackChanges(lack: Lack, { spec }: Service, edit: ServiceCandidates, session: Session): Candidates {
  switch (lack.kind) {
    case 'path':
      return [
        pathCopies(spec, lack.path, lack.holders, session.swarm),
        ...lack.holders.slice(0, 1).map(edit.pin),
      ];
    case 'credentials':
      return [edit.registryLogin()];
    case 'memory':
      return [reservationsFor(lack.users, session)];
    case 'image':
    case 'push':
      return [];
  }
}

function placementChanges(
  { service, loss }: Shortfall & ServiceCount,
  { typo, isBesideOldTask, lacks, outages, allowed }: NoNode,
  session: Session,
  machines: MachineCandidates,
): Candidates {
  const { swarm } = session;
  const edit = serviceCandidates(service.spec, session);
  const lost = [
    ...faultTargets(session),
    swarm.state()?.get('node', loss?.task.nodeId ?? '')?.description?.hostname ?? '',
  ];
  // An added machine has no label that all the others lack.
  const lacksLabel = usableConstraints(typo ? [typo.written] : []).some(({ field }) =>
    field.endsWith('label'),
  );
  // Nor does it have the name or the ID of a machine that exists.
  const isPinned =
    allowed.length > 0 &&
    usableConstraints(service.spec.task.placement.constraints).some(
      ({ field, operator }) => operator === '==' && (field === 'hostname' || field === 'id'),
    );
  const hardware = hardwareLabels(service.spec);
  const mayUseNewWorker = lacks !== 'platform' && !lacksLabel && !isPinned && hardware.length === 0;
  return [
    edit.correction(typo),
    ...activations(outages, lost, swarm, machines.isSpared),
    isBesideOldTask && edit.stopFirst,
    edit.morePerNode,
    edit.ingress,
    lostLabel(service.spec, swarm),
    hardware.length > 0 && machines.workerWith(hardware, session),
    ...furtherLabels(service.spec, swarm, machines.isSpared),
    typo === undefined && edit.unpin,
    ...machines.zoneLabels.map(edit.leaveZone),
    mayUseNewWorker && machines.oneMoreWorker(session),
    lacks === 'resources' && lowerReservation(service, session),
  ];
}

/** A fix must not undo the faults of the test. */
function faultTargets({ faults }: Session): readonly string[] {
  return faults.schedule.faults.flatMap(({ targets }) => targets);
}

function machineWithData({ service }: ServiceCause, { world }: Swarm): string {
  return DataObserver.of(world).homesOf(service.spec.name)[0]?.machine ?? '';
}
