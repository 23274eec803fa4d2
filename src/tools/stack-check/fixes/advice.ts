// What the user can do about a finding without a verified fix. These remedies need knowledge or a decision
// that only the operator has.

import { rowOf, untagged } from '../../project/services/images.ts';
import { requiredPaths } from '../../project/services/persistence.ts';
import {
  canOverlap,
  hasHealthCheck,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { volumeSharers } from '../../project/services/sharing.ts';
import { isSettingsFile } from '../../project/services/storage.ts';
import type { Store } from '../catalogue/en/advice.ts';
import { list, type Message, msg, type Text } from '../catalogue/message.ts';
import type { Finding } from '../finding.ts';
import { nameAdvice } from '../judge/names.ts';
import { refusalAdvice } from '../judge/refusal.ts';
import { allStoppedFirst } from '../judge/update.ts';
import { healthTest } from './health-tests.ts';

/** A sentence without a full stop; undefined if there is nothing to add to the finding. */
export function adviceFor(
  { name, cause, service: serviceName }: Finding,
  all: readonly StackService[],
): Message | undefined {
  const service = all.find((each) => each.name === serviceName);
  if (service === undefined) return undefined;
  switch (name) {
    case 'update-loses':
    case 'bad-image-spreads':
      return updateAdvice(service);
    case 'loss-silences':
      return msg('shortenDelay', canOverlap(service));
    case 'never-comes-up':
      if (cause.includes('test')) return msg('correctTest');
      return ['environment', 'command', 'volumes'].includes(cause[0] ?? '')
        ? service.refusal && refusalAdvice(service.refusal)
        : undefined;
    case 'update-stuck':
      return cause.includes('order') ? msg('makeRoom') : undefined;
    case 'replicas-diverge':
      return msg('replicate');
    case 'data-swapped':
      return msg('pinEachReplica');
    case 'machine-tied':
      if (cause[0] !== 'volumes') return msg('removeConstraint');
      return pathAdvice(service, cause[1] ?? '', all);
    case 'data-left-behind':
    case 'volume-split':
      return dataAdvice(service, 'volume');
    case 'data-not-in-volume': {
      if (cause[0] === 'hostname') return msg('fixHostname', service.name, service.replicas > 1);
      const data: readonly Text[] = requiredPaths(service.profile) ?? [msg('theDataDirectory')];
      const paths = list(rowOf(service.profile).needsAllData ? data : data.slice(0, 1));
      if (service.replicas > 1 && service.profile.writer === 'own') return msg('ownVolumes', paths);
      return msg('mountVolume', service.replicas > 1, paths, service.name);
    }
    case 'two-writers':
      return service.role === 'quorum member' ? msg('separateMembers') : msg('oneContainer');
    case 'never-back':
      return cause.includes('condition') ? msg('restartAlways', service.name) : undefined;
    case 'needs-manager':
      return service.routing?.socketProxy === undefined
        ? msg('pinToManager')
        : msg('constrainToManagers', service.routing.socketProxy);
    case 'network-full':
      return cause[0] === 'ports' ? msg('largerIngress') : msg('largerNetwork');
    case 'proxy-ignores-labels':
      return labelAdvice(service);
    case 'proxy-cannot-reach':
    case 'proxy-wrong-network':
      return msg('joinProxyNetwork');
    case 'address-fails':
      return msg('checkRoute', service.routing?.link?.labels !== undefined);
    case 'stale-addresses':
      return service.routing?.link === undefined
        ? msg('nameVirtualIp')
        : msg('keepServing', untagged(service.image));
    case 'out-of-memory':
      return cause.includes('limits') ? msg('raiseLimit') : msg('reserveMemory');
    case 'no-room':
      return msg('addMachine');
    case 'ambiguous-name':
      return nameAdvice(service, all);
    case 'no-shared-network':
      return msg('shareNetwork');
    default:
      return undefined;
  }
}

/** Where the finding names what the proxy lacks, general advice on labels would lead away from that. */
function labelAdvice({ routing }: StackService): Message {
  const { refusal, routerMistake, exposure } = routing?.link?.labels ?? {};
  if (refusal !== undefined) return msg('reachEngine');
  if (exposure?.isOnContainers) return msg('checkLabels');
  if (exposure?.mistake === 'other version' || exposure?.mistake === 'no provider')
    return msg('matchVersions');
  if (routerMistake?.kind === 'shared service') return msg('renamePool');
  return msg((routerMistake ?? exposure?.unknownLabel) === undefined ? 'checkLabels' : 'correctLabel');
}

/** Only files that no service writes can be copied: the copies of others would drift apart. */
function pathAdvice(service: StackService, target: string, all: readonly StackService[]): Message {
  const mount = service.storage.find((each) => each.target === target);
  if (mount !== undefined && (mount.holdsData || volumeSharers(service, mount, all).length > 0))
    return dataAdvice(service, 'directory');
  if (isSettingsFile(target)) return msg('deliverFile');
  return mount?.readOnly ? msg('copyFiles') : msg('shareDirectory');
}

function dataAdvice(service: StackService, what: Store): Message {
  if (service.role === 'quorum member') return msg('pinEachMember', what);
  const isExclusive = needsExclusiveAccess(service);
  if (isExclusive && service.replicas > 1) return msg('pinOneReplica');
  return msg('shareOrPin', what, isExclusive && startsFirst(service));
}

/** Everything that the service lacks for an update without an outage, or for the recovery from a bad one. */
function updateAdvice(service: StackService): Message | undefined {
  const { name, image, role, replicas, spec } = service;
  if (role === 'quorum member') return msg('oneMemberAtATime');
  const stopsAll = allStoppedFirst(service) !== undefined;
  if (stopsAll && replicas === 1 && service.needsZeroDowntime && !canOverlap(service))
    return msg('cannotAvoidDowntime', name);
  const keys = [
    stopsAll && replicas > 1 && 'parallelism: 1',
    stopsAll && replicas === 1 && canOverlap(service) && 'order: start-first',
    spec.update?.failureAction !== 'rollback' && !service.profile.releasesWork && 'failure_action: rollback',
  ].filter((key) => key !== false);
  const check = msg('addHealthCheck', name);
  const steps = [
    keys.length > 0 && msg('setUpdateConfig', keys.join(', ')),
    !hasHealthCheck(service) &&
      (healthTest(service) === undefined ? msg('noTestKnown', check, image) : check),
  ].filter((step) => step !== false);
  return steps.length === 0 ? undefined : msg('steps', steps);
}
