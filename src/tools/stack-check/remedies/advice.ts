// What the user can do about a finding without a verified fix. These remedies need knowledge or a decision
// that only the operator has.

import { timeText } from '../../../lab/base/time.ts';
import { startPeriodFor, usualValues } from '../../../lab/fixes/values.ts';
import { isSettingsFile } from '../../../lab/observe/data/storage.ts';
import { parseDuration } from '../../../simulation/model/duration.ts';
import { mistakeIn } from '../../../simulation/model/health-test.ts';
import { rowOf } from '../../../simulation/model/images/image-profile.ts';
import { requiredPaths } from '../../../simulation/model/images/persistence.ts';
import { healthTest } from '../../project/services/health-tests.ts';
import {
  canOverlap,
  hasHealthCheck,
  needsExclusiveAccess,
  type StackService,
  startsFirst,
} from '../../project/services/services.ts';
import { volumeSharers } from '../../project/services/sharing.ts';
import type { Store } from '../catalogue/en/advice.ts';
import { list, type Message, msg, type Text } from '../catalogue/message.ts';
import type { Finding } from '../finding.ts';
import { refusalAdvice } from '../judge/refusal.ts';
import { allStoppedFirst } from '../judge/update.ts';

export function startAdvice({ refusal, spec }: StackService, cause: Finding['cause']): Message | undefined {
  if (cause.includes('test'))
    return msg(mistakeIn(spec.task.container.healthCheck?.test) ? 'testForms' : 'correctTest');
  if (cause.includes('replicas')) return msg('oneContainer');
  const isSetting = ['environment', 'command', 'volumes'].includes(cause[0] ?? '');
  return isSetting ? refusal && refusalAdvice(refusal) : undefined;
}

export function volumeAdvice({ name, replicas, profile }: StackService, cause: Finding['cause']): Message {
  if (cause[0] === 'hostname') return msg('fixHostname', name, replicas > 1);
  const data: readonly Text[] = requiredPaths(profile) ?? [msg('theDataDirectory')];
  const paths = list(rowOf(profile).needsAllData ? data : data.slice(0, 1));
  if (replicas > 1 && profile.writer === 'own') return msg('ownVolumes', paths);
  return msg('mountVolume', replicas > 1, paths, name);
}

/** Advice for labels that a proxy ignores. It is specific where possible, because general advice could mislead. */
export function labelAdvice({ routing }: StackService): Message {
  const { refusal, routerMistake, exposure } = routing?.link?.labels ?? {};
  if (refusal !== undefined) return msg('reachEngine');
  if (exposure?.isOnContainers) return msg('checkLabels');
  if (exposure?.mistake === 'other version' || exposure?.mistake === 'no provider')
    return msg('matchVersions');
  if (routerMistake?.kind === 'shared service') return msg('renamePool');
  return msg((routerMistake ?? exposure?.unknownLabel) === undefined ? 'checkLabels' : 'correctLabel');
}

/** Advice for a missing host path. It advises copies only of files that no service writes, which cannot diverge. */
export function pathAdvice(service: StackService, target: string, all: readonly StackService[]): Message {
  const mount = service.storage.find((each) => each.target === target);
  if (mount !== undefined && (mount.holdsData || volumeSharers(service, mount, all).length > 0))
    return dataAdvice(service, 'directory');
  if (isSettingsFile(target)) return msg('deliverFile');
  return mount?.readOnly ? msg('copyFiles') : msg('shareDirectory');
}

export function dataAdvice(service: StackService, what: Store): Message {
  if (service.role === 'quorum member') return msg('pinEachMember', what);
  const isExclusive = needsExclusiveAccess(service);
  if (isExclusive && service.replicas > 1) return msg('pinOneReplica');
  return msg('shareOrPin', what, isExclusive && startsFirst(service));
}

/** Everything that the service lacks for an update without an outage, or for the recovery from a bad one. */
export function updateAdvice(service: StackService): Message | undefined {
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
  const startPeriod = timeText(startPeriodFor(parseDuration(service.profile.respondsAfter)));
  const check = msg('addHealthCheck', name, timeText(usualValues.healthInterval), startPeriod);
  const steps = [
    keys.length > 0 && msg('setUpdateConfig', keys.join(', ')),
    !hasHealthCheck(service) &&
      (healthTest(service) === undefined ? msg('noTestKnown', check, service.imageVariable ?? image) : check),
  ].filter((step) => step !== false);
  return steps.length === 0 ? undefined : msg('steps', steps);
}
