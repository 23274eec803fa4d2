// Builds the advice that the report of a failure gives when no tested fix was found.

import type { Cause, QuorumCause } from '../../lab/observe/cause/cause.ts';
import type { DataFate } from '../../lab/observe/data/disks.ts';
import { isUnderHostname } from '../../lab/observe/data/mounts.ts';
import { DataObserver } from '../../lab/observe/data/observer.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { shortImage } from '../../simulation/docker/output/tasks.ts';
import type { Hop } from '../../simulation/model/networking/traffic.ts';
import { workloadSucceeds } from '../run/check-test.ts';
import type { Rejected } from './attempts.ts';

const replicate = 'a program that replicates its data';

const destructions: Partial<Record<DataFate, string>> = {
  'disk erased': 'disk is erased',
  'lost in a crash': 'machine crashes before its slow disk has stored it',
};

/** Says why a service has no fix: it has lost its data, or the remedies were rejected for endangering its data. */
export function dataObstacle(
  rejections: readonly Rejected[],
  cause: Cause | undefined,
  swarm: Swarm,
): string | undefined {
  if (cause?.kind === 'data lost') return lossObstacle(cause.service.spec.name, rejections, swarm);
  const [harm] = rejections
    .flatMap(({ harms = [] }) => harms)
    .filter((each) => 'use' in each || each.kind === 'further database');
  if (harm === undefined) return undefined;
  if (!('use' in harm))
    return `A further replica of ${harm.service} would be a separate database. Use ${replicate}.`;
  const { service, source, path } = harm.use;
  if (source === '')
    return `${service} keeps ${path} in no named volume, so another task would start without that data. Copy the data to a volume, and mount that.`;
  const obstacle =
    harm.kind === 'second writer'
      ? `${service} keeps its data in ${source}, and a further task there would be a second writer`
      : `${service} keeps its data in ${source} on ${'from' in harm ? harm.from : 'its machine'}, so a task on another machine would start without it`;
  return `${obstacle}. Use ${harm.kind === 'second writer' ? '' : 'shared storage, or '}${replicate}.`;
}

function lossObstacle(name: string, rejections: readonly Rejected[], { world }: Swarm): string {
  const data = DataObserver.of(world);
  const home = data.lostHomeOf(name);
  const fate = home && data.fateOf(home);
  const { breaks } = rejections.find((each) => each.breaks !== undefined) ?? {};
  if (home !== undefined && isUnderHostname(home))
    return `${name} stores its data under its hostname. Give it a fixed one, as with --hostname ${name.replaceAll('_', '-')}, and use shared storage or pin ${name} to one machine.`;
  if (home !== undefined && (fate === 'in its container' || fate === 'ends with its container'))
    return `${name} keeps ${home.path} in no named volume. Mount one there, and use shared storage or pin ${name} to one machine.`;
  if (fate === 'emptied')
    return `No setting of ${name} keeps data that is deleted. Restore it from a backup.`;
  const obstacle =
    fate !== undefined && fate !== 'kept'
      ? `No setting of ${name} keeps data whose ${destructions[fate] ?? 'volume is removed'}`
      : breaks !== undefined
        ? `A pin to one machine keeps the data of ${name}, but then ${breaks === workloadSucceeds ? 'the workload' : JSON.stringify(breaks)} fails`
        : (home?.replicas ?? 1) > 1
          ? `No constraint holds each replica of ${name} on its own machine`
          : `No change that was tried keeps the data of ${name}`;
  return `${obstacle}. Use shared storage, or ${replicate}.`;
}

/** Advises a change that no run can test, because it is outside the swarm, or in the user's own commands. */
export function adviceFor(cause: Cause, swarm: Swarm): string | undefined {
  if (!('service' in cause)) return quorumAdvice(cause, swarm);
  if (cause.kind === 'not serving' && cause.how === 'proxy') return proxyAdvice(cause.hop);
  const loss = 'loss' in cause ? cause.loss : undefined;
  const image = shortImage((loss?.task.spec ?? cause.service.spec.task).container.image);
  if (loss?.kind === 'lack' && loss.lack.kind === 'image')
    return `Push ${image} to a registry that every node can reach, and use the name that it has there.`;
  if (cause.kind === 'shortfall' && cause.obstacle.kind === 'no node' && cause.obstacle.lacks === 'platform')
    return `Build ${image} for the platforms of the other machines too (docker buildx build --platform).`;
  return undefined;
}

function proxyAdvice({ from, service, problem }: Hop): string {
  if (problem === 'no manager')
    return `Keep ${service} on the managers, with the constraint node.role==manager.`;
  if (problem === 'other network')
    return `Tell ${from} which network to use for ${service}, and attach both to it.`;
  return `Let ${from} use the virtual IP of ${service} (in Traefik 3, the label traefik.swarm.lbswarm=true), or let it poll more often.`;
}

function quorumAdvice({ kind, absent, votes, locked }: QuorumCause, swarm: Swarm): string | undefined {
  if (locked.length > 0) return 'Unlock each manager after it has restarted (docker swarm unlock).';
  const left = absent.flatMap(({ host, why }) => (why === 'left' ? host : [])).join(' ');
  if (left !== '')
    return `Demote a manager before it leaves, or else afterwards, while the swarm has its quorum (docker node demote ${left}).`;
  // While no manager runs, only the workers are known.
  const managers =
    votes?.of ??
    swarm.machines.filter(({ name }) => swarm.memoryOf(name)?.identity?.role !== 'worker').length;
  return kind === 'no quorum' && managers < 3
    ? 'The swarm has fewer than 3 managers. Promote machines until it has 3 (docker node promote NODE).'
    : undefined;
}
