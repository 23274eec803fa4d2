// Findings about updates: whether they finish, and how many requests fail meanwhile.

import type { Finding } from '../result.ts';
import { type FindingDetails, findingOf, firstWhere, type ServiceResults } from './trial-result.ts';

/** The most that an update may lose, in seconds of requests. */
const maxLostSeconds = 5;
/** The same limit if the leader is lost during the update. */
const maxLostSecondsLeaderless = 10;

export function judgeUpdate(subject: ServiceResults): readonly Finding[] {
  const stuck = neverEnds(subject);
  if (stuck !== undefined) return [stuck];
  // Downtime is expected with a single replica, unless the user has asked for start-first.
  if (subject.service.replicas < 2 && !startsFirst(subject)) return [];
  const loses = updateLoses(subject);
  const spreads = badImageSpreads(subject);
  // Both have the same cause, so they are one finding.
  if (loses !== undefined && spreads !== undefined)
    return [{ ...loses, also: [...loses.also, spreads.when, ...spreads.also] }];
  return [loses ?? spreads].filter((finding) => finding !== undefined);
}

function startsFirst({ service }: ServiceResults): boolean {
  return service.spec.update?.order === 'start-first';
}

function neverEnds(subject: ServiceResults): Finding | undefined {
  const { name } = subject.service;
  const match = firstWhere(subject, ['new image'], ({ update, shortfall }): FindingDetails | undefined =>
    update !== 'updating'
      ? undefined
      : {
          name: 'update-stuck',
          promise: 'change',
          breaks: `${name} is never updated`,
          why: startsFirst(subject)
            ? `start-first needs a second place beside the old copy, and there is none: ${shortfall?.waiting.why ?? ''}`
            : `its new copy finds no place: ${shortfall?.waiting.why ?? ''}`,
        },
  );
  return match && findingOf(subject, match);
}

function updateLoses(subject: ServiceResults): Finding | undefined {
  const { name, spec, profile } = subject.service;
  const check = spec.task.container.healthCheck;
  const hasHealthCheck = check !== undefined && check.test[0] !== 'NONE';
  const match = firstWhere(
    subject,
    ['new image', 'leader lost during an update'],
    ({ requests }, { trial }): FindingDetails | undefined => {
      const limit = trial.group === 'new image' ? maxLostSeconds : maxLostSecondsLeaderless;
      if (requests === undefined || requests.lostSeconds <= limit) return undefined;
      return {
        name: 'update-loses',
        promise: 'change',
        breaks: `${name} loses ${requests.lost} of ${requests.sent} requests`,
        why: hasHealthCheck
          ? 'the old copies are gone before the new ones answer'
          : `there is no health check: a copy is sent requests at once, but answers after ${profile.respondsAfter}`,
        measured: requests,
      };
    },
  );
  return match && findingOf(subject, match);
}

function badImageSpreads(subject: ServiceResults): Finding | undefined {
  const { name, spec, profile } = subject.service;
  // Well-known images are rarely broken, so only the user's own images are tested.
  if (profile.kind !== undefined) return undefined;
  const check = spec.task.container.healthCheck;
  const match = firstWhere(subject, ['bad image'], ({ requests }): FindingDetails | undefined =>
    requests === undefined || requests.lostSeconds <= maxLostSeconds
      ? undefined
      : {
          name: 'bad-image-spreads',
          promise: 'change',
          breaks: `${name} is gone until somebody acts`,
          why:
            check === undefined
              ? 'there is no health check: each new copy counts as good as soon as it starts, and the next old one is stopped'
              : 'the update goes on though the new copies fail',
          measured: requests,
        },
  );
  return match && findingOf(subject, match);
}
