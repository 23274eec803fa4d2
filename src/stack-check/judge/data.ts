// Findings about data: whether a service still has its data wherever it runs next.

import type { Finding } from '../result.ts';
import { dataPaths, isIn, type StackService } from '../services.ts';
import {
  type FindingDetails,
  findingOf,
  firstWhere,
  observationOf,
  type ServiceResults,
  type TrialResult,
} from './trial-result.ts';

export function judgeData(subject: ServiceResults): readonly Finding[] {
  const { service } = subject;
  const why = whyNotPersisted(service);
  if (why !== undefined) {
    const found: FindingDetails = {
      name: 'data-not-in-volume',
      promise: 'data',
      breaks: `${service.name} starts without its data`,
      why,
    };
    const match = firstWhere(subject, ['new image'], () => found);
    return match === undefined ? [] : [findingOf(subject, match)];
  }
  return [leftBehind(subject), twoWriters(subject)].filter((finding) => finding !== undefined);
}

/** Explains why a new container cannot find the data of the previous one; undefined if it can. */
function whyNotPersisted({ spec: { mode, task }, profile, data }: StackService): string | undefined {
  const { env, mounts, hostname } = task.container;
  if (mode.kind !== 'replicated' || mode.replicas === 0) return undefined;
  const paths = dataPaths(env, profile) ?? [];
  const [path] = paths;
  const volumes = mounts.filter(({ type }) => type === 'volume');
  const isNamed = hostname !== '' || env.some((variable) => variable.startsWith('RABBITMQ_NODENAME='));
  if (profile.kind === 'rabbitmq' && data.length > 0 && !isNamed)
    return 'it keeps its data under the name of its host, and without a hostname each container has a new one';
  if (!profile.isDatabase || path === undefined) return undefined;
  if (paths.some((each) => mounts.some(({ target }) => isIn(each, target)))) return undefined;
  const near = volumes.find(({ target }) => isIn(target, path));
  if (near !== undefined)
    return `this version keeps its data in ${path}, and the volume is mounted below that, at ${near.target}`;
  return volumes.length > 0
    ? `it keeps its data in ${path}, and the volume is mounted at ${volumes[0]?.target}`
    : `it keeps its data in ${path}, where no volume is mounted: each new container begins with nothing`;
}

function leftBehind(subject: ServiceResults): Finding | undefined {
  const { service, others } = subject;
  const { name, profile, data, replicas } = service;
  // Members of a cluster replicate missing data from each other.
  const isCluster = replicas > 1 || others.some((other) => other.profile.kind === profile.kind);
  if (profile.writer === 'own' && profile.kind !== undefined && isCluster) return undefined;
  const match = firstWhere(
    subject,
    ['machine drained', 'machine lost', 'new image', 'asked for'],
    ({ lostData }): FindingDetails | undefined =>
      lostData === undefined
        ? undefined
        : {
            name: 'data-left-behind',
            promise: 'data',
            breaks: `${name} starts without its data`,
            why: `its volume ${data[0]?.source ?? ''} stays on ${lostData.from}, and ${name} starts on ${lostData.to} with an empty one`,
          },
  );
  return match && findingOf(subject, match);
}

/** Any overlap is a finding, because it can corrupt the files. */
function twoWriters(subject: ServiceResults): Finding | undefined {
  const { name } = subject.service;
  const match = firstWhere(subject, ['new image'], ({ twoWriters }): FindingDetails | undefined =>
    twoWriters === 0
      ? undefined
      : {
          name: 'two-writers',
          promise: 'data',
          breaks: `two programs of ${name} write to the same files`,
          why: `start-first starts the new program ${twoWriters} s before the old one has ended, and both have the same volume`,
        },
  );
  return match && findingOf(subject, match);
}

/** Whether the data survived a trial; undefined if the service has none. */
export function dataIn(subject: ServiceResults, result: TrialResult): 'kept' | 'lost' | undefined {
  if (whyNotPersisted(subject.service) !== undefined) return 'lost';
  if (subject.service.data.length === 0) return undefined;
  return observationOf(result, subject.service).lostData === undefined ? 'kept' : 'lost';
}
