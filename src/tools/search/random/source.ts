// Level 7 of the fault search (../plan.ts): injects random rounds of faults (rounds.ts) into a run. A round
// hits some machines and then repairs them. Each fault gets its targets from the swarm as it is at that
// moment, and the next round waits until the swarm has recovered.

import { compareStrings } from '../../../lab/base/wording.ts';
import { simplificationsInReach } from '../../../lab/observe/simplifications/in-reach.ts';
import { serviceNames } from '../../../lab/observe/views.ts';
import type { FaultSource, PlannedFault } from '../../../lab/session/faults/injector.ts';
import type { Session } from '../../../lab/session/session.ts';
import { layoutOf } from '../../../lab/setup/layout.ts';
import { sleepUntil } from '../../../simulation/engine/fiber.ts';
import { second } from '../../../simulation/model/duration.ts';
import { TaskState } from '../../../simulation/model/state.ts';
import type { FaultOptions } from '../fault-options.ts';
import { maxFaultsOf, RoundTargets, reachOf } from '../fault-targets.ts';
import { recovery } from '../steps.ts';
import { type FaultPick, type FaultWindow, kindsOf, type Round, startOf, timingOf } from './rounds.ts';

/** Returns the rounds for a swarm in which one round may have up to `maxPicks` faults. */
export type Rounds = (maxPicks: number) => readonly Round[];

export function fromRounds(rounds: Rounds, options: FaultOptions, window: FaultWindow): FaultSource {
  return function* (injector, session) {
    const { swarm } = session;
    const maxPicks = maxFaultsOf(swarm.machines.length, options);
    const inOrder = rounds(maxPicks).toSorted((one, other) => startOf(one, window) - startOf(other, window));
    let lastHit: readonly string[] | undefined;
    listSimplifications(session, options);
    for (const round of inOrder) {
      if (lastHit !== undefined) yield* recovery(session, lastHit);
      const earliest = lastHit === undefined ? 0 : (Math.floor(injector.elapsed / second) + 1) * second;
      const picks = round.picks.slice(0, maxPicks);
      const { starts, hold } = timingOf({ ...round, picks }, options);
      const begin = Math.max(earliest, startOf(round, window));
      // Wait until just before the round to read the properties' limits and services, because the workload
      // may state its properties after `lab faults begin`.
      if (begin > injector.elapsed + 1) yield* sleepUntil(swarm.world.now + begin - injector.elapsed - 1);
      const length = (starts.at(-1) ?? 0) + (hold === 'outlast' ? injector.outlastingTime : hold);
      const targets = new RoundTargets(options);
      const hits = yield* injector.play(
        picks.map((pick, j) => ({
          ...aimed(pick, targets, session),
          start: begin + (starts[j] ?? 0),
          duration: length - (starts[j] ?? 0),
          reach: () => reachOf(layoutOf(swarm), options),
        })),
      );
      lastHit = hits.flatMap((hit) => hit?.targets ?? []);
    }
  };
}

/** Reports the simplifications of the simulator that these kinds of fault could reach, even if none does. */
export function listSimplifications({ swarm, notSimulated }: Session, options: FaultOptions): void {
  for (const each of simplificationsInReach(swarm, kindsOf(options)))
    notSimulated.add({ ...each, kind: 'simplification' });
}

function aimed(
  pick: FaultPick,
  round: RoundTargets,
  session: Session,
): Pick<PlannedFault, 'kind' | 'targets' | 'service'> {
  const { kind, index } = pick;
  const services = servicesUnderTest(session);
  const service = kind === 'kill' ? services[index % services.length] : undefined;
  const targets = (): readonly string[] => {
    const hosts = hostsOf(session, service === undefined ? servicesUnderTest(session) : [service]);
    const aim = service === undefined ? pick.aim : 'service';
    return round.pick({ ...pick, aim }, layoutOf(session.swarm), hosts);
  };
  return { kind, targets, ...(service !== undefined && { service }) };
}

/** The services that the properties name; all services if they name none. */
function servicesUnderTest({ swarm, properties }: Session): readonly string[] {
  const names = serviceNames(swarm).sort(compareStrings);
  const named = names.filter((name) => properties.results.some(({ service }) => service === name));
  return named.length > 0 ? named : names;
}

/** The machines that run a task of these services, according to the managers. */
function hostsOf({ swarm }: Session, services: readonly string[]): ReadonlySet<string> {
  const state = swarm.state();
  const tasks = services.flatMap(
    (name) => state?.tasksOfService(state.findByName('service', name)?.id ?? '') ?? [],
  );
  const running = tasks.filter(({ status }) => status.state === TaskState.Running);
  return new Set(running.flatMap(({ nodeId }) => state?.get('node', nodeId)?.description?.hostname ?? []));
}
