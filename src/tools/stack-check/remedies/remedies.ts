// The table of remedies for each kind of finding: the fixes to try, and the advice if none of them is verified.

import type { Offer, Remedy } from '../../../lab/fixes/remedies.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import type { FindingName } from '../../project/load/finding-records.ts';
import { dataLockOf } from '../../project/services/behaviour.ts';
import { canOverlap, type StackService } from '../../project/services/services.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Finding } from '../finding.ts';
import { containerNameAdvice, nameAdvice } from '../judge/names.ts';
import { closedPort, closedTarget } from '../judge/ports.ts';
import { dataAdvice, labelAdvice, pathAdvice, startAdvice, updateAdvice, volumeAdvice } from './advice.ts';
import {
  configs,
  inFile,
  largerNetworks,
  noHealthCheck,
  type Option,
  offerFor,
  persistence,
  pin,
  type RemedyContext,
  saferUpdates,
  separateMembers,
  wellFormedTest,
} from './file-remedies.ts';
import type { StackRemedy } from './fixed-result.ts';
import { labelRemedies, networkRemedies, virtualIpRemedies } from './proxy-remedies.ts';

interface FindingRow {
  fixes?(context: RemedyContext, cause: Finding['cause'], offer: Offer): readonly (Option | Remedy)[];
  advice?(service: StackService, cause: Finding['cause'], all: readonly StackService[]): Message | undefined;
}

const remedies: Readonly<Record<FindingName, FindingRow>> = {
  'invalid-file': {},
  'never-comes-up': {
    fixes: (context, cause, offer) => [
      cause.at(-1) === 'healthcheck' && offer('longerStartPeriod'),
      cause.at(-1) === 'test' && wellFormedTest(context),
    ],
    advice: startAdvice,
  },
  'network-full': {
    fixes: largerNetworks,
    advice: (_, cause) => msg(cause[0] === 'ports' ? 'largerIngress' : 'largerNetwork'),
  },
  'no-shared-network': { advice: () => msg('shareNetwork') },
  'container-name': { advice: (service, _, all) => containerNameAdvice(service, all) },
  'ambiguous-name': { advice: (service, _, all) => nameAdvice(service, all) },
  'needs-manager': {
    // A service with files on its machine would lose them by moving.
    fixes: ({ service: { routing, storage } }, _, offer) => [
      routing?.socketProxy === undefined &&
        storage.every(({ scope }) => scope !== 'local') &&
        offer('onManagers'),
    ],
    advice: ({ routing }) =>
      routing?.socketProxy === undefined
        ? msg('pinToManager')
        : msg('constrainToManagers', routing.socketProxy),
  },
  'proxy-ignores-labels': {
    fixes: labelRemedies,
    advice: labelAdvice,
  },
  'proxy-cannot-reach': {
    fixes: networkRemedies,
    advice: () => msg('joinProxyNetwork'),
  },
  'proxy-wrong-network': {
    fixes: networkRemedies,
    advice: () => msg('joinProxyNetwork'),
  },
  'address-fails': {
    advice: (service) => {
      const target = closedTarget(service);
      if (target !== undefined) return msg('howPortOpens', target);
      return closedPort(service) === undefined
        ? msg('checkRoute', service.routing?.link?.labels !== undefined)
        : msg('useContainerPort');
    },
  },
  'data-not-in-volume': { fixes: (context) => [persistence(context)], advice: volumeAdvice },
  'two-writers': {
    fixes: (context, cause, offer) => [
      cause.includes('order') ? offer('stopFirst') : separateMembers(context),
    ],
    advice: ({ role }) => msg(role === 'quorum member' ? 'separateMembers' : 'oneContainer'),
  },
  'volume-split': { advice: (service) => dataAdvice(service, 'volume') },
  'data-swapped': { advice: () => msg('pinEachReplica') },
  'data-left-behind': {
    fixes: (context) => [pin(context)],
    advice: (service) => dataAdvice(service, 'volume'),
  },
  'replicas-diverge': { advice: () => msg('replicate') },
  'out-of-memory': { advice: (_, cause) => msg(cause.includes('limits') ? 'raiseLimit' : 'reserveMemory') },
  'promise-broken': {},
  'members-apart': {
    fixes: ({ service }) => [noHealthCheck(service)],
  },
  // Its fix changes the swarm and no service: see `apply.ts`.
  'no-majority': {},
  'never-back': {
    // The condition `none` is the user's decision.
    fixes: ({ service }, _, offer) => [
      service.spec.task.restart?.condition !== 'none' && offer('alwaysRestart'),
    ],
    advice: ({ name }, cause) => (cause.includes('condition') ? msg('restartAlways', name) : undefined),
  },
  'machine-tied': {
    fixes(context, [key]) {
      if (key !== 'volumes') return [];
      const hasData = context.service.storage.some(({ scope, holdsData }) => scope === 'local' && holdsData);
      return [hasData ? pin(context) : configs(context)];
    },
    advice: (service, [key, target = ''], all) =>
      key === 'volumes' ? pathAdvice(service, target, all) : msg('removeConstraint'),
  },
  'no-room': { advice: () => msg('addMachine') },
  'update-stuck': {
    fixes: (_, cause, offer) => [cause.includes('order') && offer('stopFirst')],
    advice: (service, cause) =>
      cause.includes('order') ? msg(dataLockOf(service) ? 'oneContainer' : 'makeRoom') : undefined,
  },
  'bad-image-spreads': { fixes: (context) => saferUpdates(context, false), advice: updateAdvice },
  'update-loses': { fixes: (context) => saferUpdates(context, true), advice: updateAdvice },
  'stale-addresses': {
    fixes: virtualIpRemedies,
    advice: ({ routing, image }) =>
      routing?.link === undefined ? msg('nameVirtualIp') : msg('keepServing', untagged(image)),
  },
  'loss-silences': { advice: (service) => msg('shortenDelay', canOverlap(service)) },
};

/** The remedies, smallest first. */
export function fixesFor(
  { name, cause }: Pick<Finding, 'name' | 'cause'>,
  context: RemedyContext,
): readonly StackRemedy[] {
  const options = remedies[name].fixes?.(context, cause, offerFor(context)) ?? [];
  const fixes = options
    .map((each) => (each && 'edit' in each ? inFile(context, each) : each))
    .filter((fix): fix is StackRemedy => fix !== false && fix.changes.length > 0);
  const distinct = new Map(fixes.map((fix) => [JSON.stringify(fix.changes), fix]));
  return [...distinct.values()].sort((a, b) => a.changes.length - b.changes.length);
}

/** A sentence without a full stop; undefined if there is nothing to add to the finding. */
export function adviceFor(finding: Finding, all: readonly StackService[]): Message | undefined {
  const service = all.find(({ name }) => name === finding.service);
  return service && remedies[finding.name].advice?.(service, finding.cause, all);
}
