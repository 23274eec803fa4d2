// Runs rounds of faults beside a workload. Each fault is aimed at the swarm as it is at that moment, and the next
// round waits until the swarm has recovered.

import type { Obligation } from '../../lab/properties/result.ts';
import type { FaultSource, PlannedFault } from '../../lab/session/faults/injector.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { minute, second } from '../../simulation/model/duration.ts';
import type { FaultOptions } from './fault-options.ts';
import { type FaultPick, type FaultWindow, type Round, startOf, timingOf } from './fault-rounds.ts';
import { maxFaultsOf, RoundTargets, reachOf, servicesUnderTest, taskCounts } from './fault-targets.ts';
import { nextLoss } from './next-loss.ts';
import { longFault, maxListedMachines } from './strata.ts';

/** Gives the rounds for a swarm in which one round may have this many faults. */
export type Rounds = (maxPicks: number, session: Session, window: FaultWindow) => readonly Round[];

/** Faults that begin when the workload has ended come just after its last command. */
export const afterWorkload: FaultWindow = { length: 0, commands: [] };

/** systemd refuses a fourth start of Docker within a minute. */
const restartInterval = 20 * second;

/** @param meetsObligations after the rounds, faults come one by one until no obligation in reach is open */
export function fromRounds(
  rounds: Rounds,
  options: FaultOptions,
  window: FaultWindow,
  meetsObligations = false,
): FaultSource {
  return function* (injector, session) {
    const { swarm } = session;
    const maxPicks = maxFaultsOf(swarm.machines.length, options);
    const inOrder = rounds(maxPicks, session, window).toSorted(
      (one, other) => startOf(one, window) - startOf(other, window),
    );
    let earliest = 0;
    let lastHit: ReadonlySet<string> | undefined;
    for (const round of inOrder) {
      yield* recover();
      yield* play(round);
    }
    const tries = new Map<Obligation, number>();
    for (let i = 0; meetsObligations && i < maxListedMachines && nextLoss(session, options, tries); i++) {
      yield* recover();
      // Tasks may have moved meanwhile.
      const loss = nextLoss(session, options, tries);
      if (loss === undefined) break;
      for (const obligation of loss.obligations) tries.set(obligation, (tries.get(obligation) ?? 0) + 1);
      if (loss.kind !== 'crash') earliest += restartInterval;
      yield* play(longFault(loss.kind, loss.machines));
    }

    function* recover(): Fiber<void> {
      if (lastHit === undefined) return;
      yield* recovery(session, lastHit);
      earliest = (Math.floor(injector.elapsed / second) + 1) * second;
    }

    function* play(round: Round): Fiber<void> {
      const picks = round.picks.slice(0, maxPicks);
      const { starts, hold } = timingOf({ ...round, picks }, options);
      const begin = Math.max(earliest, startOf(round, window));
      // The workload may state its properties only after `lab faults begin`.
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
      lastHit = new Set(hits.flatMap((hit) => hit?.targets ?? []));
    }
  };
}

function aimed(
  pick: FaultPick,
  round: RoundTargets,
  session: Session,
): Pick<PlannedFault, 'kind' | 'targets' | 'service'> {
  const { kind, index, machines } = pick;
  const services = servicesUnderTest(session);
  const service = kind === 'kill' ? (pick.service ?? services[index % services.length]) : undefined;
  const random = (): readonly string[] => {
    const hosts = taskCounts(session, service === undefined ? servicesUnderTest(session) : [service]);
    const aim = service === undefined ? pick.aim : 'service';
    return round.pick({ ...pick, aim }, layoutOf(session.swarm), new Set(hosts.keys()));
  };
  return { kind, targets: machines ?? random, ...(service !== undefined && { service }) };
}

/** A service that cannot converge delays the next round by this much. */
const recoveryTimeout = 2 * minute;
/** A machine that has come back needs a moment to show the swarm that it was away. */
const minRecovery = 3 * second;

/** Without this wait, two rounds together could take down more machines than one may. */
function* recovery({ swarm, inspector }: Session, hit: ReadonlySet<string>): Fiber<void> {
  const { world } = swarm;
  const deadline = world.now + recoveryTimeout;
  yield* sleepUntil(world.now + minRecovery);
  while (world.now < deadline && !(haveRejoined(swarm, hit) && inspector.converged()))
    yield* sleepUntil(world.now + second);
}

/** Whether all managers follow one leader, which knows that these machines are back. */
function haveRejoined(swarm: Swarm, machines: ReadonlySet<string>): boolean {
  const name = swarm.leader();
  const leader = name === undefined ? undefined : swarm.managerOf(name);
  const nodes = swarm.state()?.list('node');
  if (leader === undefined || nodes === undefined) return false;
  return (
    swarm
      .managers()
      .every(
        ([, { raft, store }]) => raft.term === leader.raft.term && store.version === leader.store.version,
      ) &&
    nodes.every(({ status, description }) =>
      machines.has(description?.hostname ?? '') ? status.state === 'ready' : status.state !== 'unknown',
    )
  );
}
