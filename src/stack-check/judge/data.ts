// Whether what was written is there wherever the service runs next.

import type { Weakness } from '../result.ts';
import { dataPaths, isIn, type Member } from '../services.ts';
import { type Case, type Finding, firstWhere, seenIn, weaknessOf } from './trial-result.ts';

export function judgeData(one: Case): readonly Weakness[] {
  const { member } = one;
  const why = beside(member);
  if (why !== undefined) {
    const found: Finding = {
      name: 'data-not-in-volume',
      promise: 'data',
      breaks: `${member.name} starts without its data`,
      why,
    };
    const shown = firstWhere(one, ['new image'], () => found);
    return shown === undefined ? [] : [weaknessOf(one, shown)];
  }
  return [leftBehind(one), twoWriters(one)].filter((weakness) => weakness !== undefined);
}

/** Why a program writes its data where the next container does not find it. */
function beside({ spec: { mode, task }, nature, data }: Member): string | undefined {
  const { env, mounts, hostname } = task.container;
  if (mode.kind !== 'replicated' || mode.replicas === 0) return undefined;
  const paths = dataPaths(env, nature) ?? [];
  const [path] = paths;
  const volumes = mounts.filter(({ type }) => type === 'volume');
  const isNamed = hostname !== '' || env.some((variable) => variable.startsWith('RABBITMQ_NODENAME='));
  if (nature.kind === 'rabbitmq' && data.length > 0 && !isNamed)
    return 'it keeps its data under the name of its host, and without a hostname each container has a new one';
  if (!nature.isDatabase || path === undefined) return undefined;
  if (paths.some((each) => mounts.some(({ target }) => isIn(each, target)))) return undefined;
  const near = volumes.find(({ target }) => isIn(target, path));
  if (near !== undefined)
    return `this version keeps its data in ${path}, and the volume is mounted below that, at ${near.target}`;
  return volumes.length > 0
    ? `it keeps its data in ${path}, and the volume is mounted at ${volumes[0]?.target}`
    : `it keeps its data in ${path}, where no volume is mounted: each new container begins with nothing`;
}

function leftBehind(one: Case): Weakness | undefined {
  const { member, others } = one;
  const { name, nature, data, copies } = member;
  // Members of a cluster copy from each other what they lack.
  const isCluster = copies > 1 || others.some((other) => other.nature.kind === nature.kind);
  if (nature.writer === 'own' && nature.kind !== undefined && isCluster) return undefined;
  const shown = firstWhere(
    one,
    ['machine drained', 'machine lost', 'new image', 'asked for'],
    ({ lostData }): Finding | undefined =>
      lostData === undefined
        ? undefined
        : {
            name: 'data-left-behind',
            promise: 'data',
            breaks: `${name} starts without its data`,
            why: `its volume ${data[0]?.source ?? ''} stays on ${lostData.from}, and ${name} starts on ${lostData.to} with an empty one`,
          },
  );
  return shown && weaknessOf(one, shown);
}

/** A moment counts: the files may be damaged. */
function twoWriters(one: Case): Weakness | undefined {
  const { name } = one.member;
  const shown = firstWhere(one, ['new image'], ({ twoWriters }): Finding | undefined =>
    twoWriters === 0
      ? undefined
      : {
          name: 'two-writers',
          promise: 'data',
          breaks: `two programs of ${name} write to the same files`,
          why: `start-first starts the new program ${twoWriters} s before the old one has ended, and both have the same volume`,
        },
  );
  return shown && weaknessOf(one, shown);
}

/** What became of data in a try. */
export function dataIn(one: Case, tried: Case['all'][number]): 'kept' | 'lost' | undefined {
  if (beside(one.member) !== undefined) return 'lost';
  if (one.member.data.length === 0) return undefined;
  return seenIn(tried, one.member).lostData === undefined ? 'kept' : 'lost';
}
