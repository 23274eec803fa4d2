// Finds causes of a violation that neither its condition nor the errors of tasks show: out-of-memory kills, bugs of
// Docker Engine, slow joins of overlay networks, and machines that are still booting.

import { ownerOf } from '../../simulation/agent/container.ts';
import { bulkSyncTimeout, delayOf } from '../../simulation/agent/network/bulk-sync.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { second } from '../../simulation/model/duration.ts';
import { changedIn, type EngineChange } from '../../simulation/model/engine-versions.ts';
import { readClock } from '../../simulation/sim/clock.ts';
import { findBug, hasLateHealthCheck } from '../observe/engine-bugs.ts';
import { joinRacesSince } from '../observe/join-races.ts';
import { memoryKillsSince, memoryKillText } from '../observe/memory.ts';
import { stillBooting } from './assumed-boots.ts';
import { type Condition, isAboutRequests } from './conditions/condition.ts';
import { servicesBehind } from './dependencies.ts';

/** A condition is not evaluated all the time, so its outage can begin this long after its cause. */
const detectionTime = 5 * second;

/** Returns a clause about each cause, for the message about a condition that has been false since the time `since`. */
export function hiddenCauses(swarm: Swarm, condition: Condition, since: number): readonly string[] {
  const { world } = swarm;
  const subjects = servicesBehind(condition, swarm);
  if (subjects === undefined && condition.kind !== 'all converged') return [];
  const isSubject = (service: string): boolean => subjects?.includes(service) ?? true;
  const kills = memoryKillsSince(swarm, since - detectionTime).filter(({ owner }) => isSubject(owner));
  const causes = new Set(kills.slice(0, 1).map(memoryKillText));
  const needed = new Set<string>();
  for (const { name: host } of swarm.machines) {
    const now = readClock(world.hostOf(host).clock, world.now);
    for (const container of swarm.memoryOf(host)?.daemon.containers.values() ?? []) {
      const owner = ownerOf(container);
      if (!isSubject(owner)) continue;
      for (const need of container.behaviour.needs?.services ?? []) needed.add(need.name);
      if (hasLateHealthCheck(container, now))
        causes.add(`${bugText('lateHealthCheck')} delays the health check of ${owner}`);
    }
  }
  const store = swarm.state();
  const isUsed = (host: string, networkId: string): boolean =>
    [...(swarm.memoryOf(host)?.agent?.tasks.values() ?? [])].some(
      ({ task }) =>
        isSubject(task.serviceAnnotations.name) && task.networks.some((each) => each.networkId === networkId),
    );
  const late = joinRacesSince(swarm, since - 2 * bulkSyncTimeout).find(
    (race) => race.isLost && race.endsAt >= since && isUsed(race.host, race.networkId),
  );
  if (late !== undefined) {
    const reason = late.cause === 'collision' ? bugText('syncCollision') : 'a race in gossip';
    causes.add(`${reason} makes ${late.host} wait ${delayOf(late) / second}s to join ${late.overlay}`);
  }
  for (const service of store?.list('service') ?? []) {
    const { name: own, task } = service.spec;
    const usesPorts = isAboutRequests(condition) && isSubject(own);
    const usesAlias = task.networks.some(({ aliases }) => aliases.some((alias) => needed.has(alias)));
    const what = usesPorts || usesAlias ? findBug(world, store, service)?.what : undefined;
    if (what === 'ports' && usesPorts)
      causes.add(`${bugText('stalePorts')} keeps the ports of ${own} closed`);
    if (what === 'aliases' && usesAlias)
      causes.add(`${bugText('staleAliases')} keeps the old aliases of ${own}`);
  }
  const booting = stillBooting(world);
  return booting === undefined ? [...causes] : [...causes, booting];
}

function bugText(fix: EngineChange): string {
  return `a bug that Docker Engine ${changedIn[fix]} has fixed`;
}
