// Runs rounds of faults beside a workload. Each fault is aimed at the swarm as it is at that moment, and the next
// round waits until the swarm has recovered.

import { shouldRun } from '../../lab/observe/converged.ts';
import { runsOn } from '../../lab/observe/running.ts';
import { simplificationsInReach } from '../../lab/observe/simplifications/in-reach.ts';
import { quorumLimit, replacementLimit } from '../../lab/properties/default-limits.ts';
import { reactionTime } from '../../lab/properties/result.ts';
import type { FaultSource, PlannedFault } from '../../lab/session/faults/injector.ts';
import type { Session } from '../../lab/session/session.ts';
import { layoutOf } from '../../lab/setup/layout.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { second } from '../../simulation/model/duration.ts';
import { TaskState } from '../../simulation/model/state.ts';
import type { FaultOptions } from './fault-options.ts';
import { type FaultPick, type FaultWindow, kindsOf, type Round, startOf, timingOf } from './fault-rounds.ts';
import { maxFaultsOf, RoundTargets, reachOf, servicesUnderTest, taskCounts } from './fault-targets.ts';
import { Losses } from './next-loss.ts';
import { longFault } from './strata.ts';

/** Gives the rounds for a swarm in which one round may have this many faults. */
export type Rounds = (maxPicks: number, session: Session, window: FaultWindow) => readonly Round[];

/** Faults that begin when the workload has ended come just after its last command. */
export const afterWorkload: FaultWindow = { length: 0, commands: [] };

/** systemd refuses a fourth start of Docker within a minute. */
const restartInterval = 20 * second;

/** The most rounds of a run that meets obligations, unless the user gives a number. */
const maxRounds = 80;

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
    let isUsingUpAttempts = false;
    let lastHit: ReadonlySet<string> | undefined;
    let roundsLeft = (options.rounds ?? maxRounds) - inOrder.length;
    const losses = meetsObligations ? new Losses(session, options, inOrder.length === 0) : undefined;
    listSimplifications(session, options);
    for (const round of inOrder) {
      if (lastHit !== undefined) yield* recover();
      yield* play(round);
    }
    if (losses === undefined) return;
    yield* meetObligations(losses);
    // The workload may yet create services and state properties.
    if (!injector.isWorkloadOver) injector.afterWorkload = meetObligations(losses);

    function* meetObligations(open: Losses): Fiber<void> {
      for (; roundsLeft > 0 && !session.properties.endsRun && open.hasMore; roundsLeft--) {
        yield* recover();
        listSimplifications(session, options);
        const loss = open.take();
        if (loss === undefined) return;
        const leader = open.leaderFor(loss);
        if (leader !== undefined) yield* handOverTo(leader);
        const { kind, machines, targets, service } = loss;
        isUsingUpAttempts = targets.some(({ obligation }) => obligation.kind === 'attempts');
        if (kind === 'daemon-restart') earliest += restartInterval;
        const length = Math.max(...targets.map(({ outlasts }) => outlasts)) + reactionTime;
        yield* play(longFault(kind, machines, service, options), length);
      }
    }

    function* handOverTo(manager: string): Fiber<void> {
      yield* injector.play([], [{ manager, start: injector.elapsed }]);
      lastHit = new Set();
      yield* recover();
    }

    function* recover(): Fiber<void> {
      if (lastHit === undefined && injector.elapsed === 0) return;
      yield* recovery(session, lastHit ?? new Set(), isUsingUpAttempts);
      earliest = (Math.floor(injector.elapsed / second) + 1) * second;
    }

    /** @param atLeast how long a round lasts that is to outlast every limit, if that is longer */
    function* play(round: Round, atLeast = 0): Fiber<void> {
      const picks = round.picks.slice(0, maxPicks);
      const { starts, hold } = timingOf({ ...round, picks }, options);
      const begin = Math.max(earliest, startOf(round, window));
      // The workload may state its properties only after `lab faults begin`.
      if (begin > injector.elapsed + 1) yield* sleepUntil(swarm.world.now + begin - injector.elapsed - 1);
      const length =
        (starts.at(-1) ?? 0) + (hold === 'outlast' ? Math.max(injector.outlastingTime, atLeast) : hold);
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

function listSimplifications({ swarm, notSimulated }: Session, options: FaultOptions): void {
  for (const each of simplificationsInReach(swarm, kindsOf(options)))
    notSimulated.add({ ...each, kind: 'simplification' });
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

/** A machine that has come back needs a moment to show the swarm that it was away. */
const minRecovery = 3 * second;

/** Without this wait, two rounds together could take down more machines than one may. */
function* recovery(
  { swarm, inspector }: Session,
  hit: ReadonlySet<string>,
  isUsingUpAttempts: boolean,
): Fiber<void> {
  const { world } = swarm;
  const since = world.now;
  const isRecovering = (): boolean => {
    const waited = world.now - since;
    if (!haveRejoined(swarm, hit)) return waited < quorumLimit;
    return (
      waited < replacementLimit && !inspector.converged() && !(isUsingUpAttempts && runsAllItWill(swarm))
    );
  };
  yield* sleepUntil(world.now + minRecovery);
  while (isRecovering()) yield* sleepUntil(world.now + second);
}

/** A service with a task that Swarm has given up never converges, and the window of its attempts must not pass meanwhile. */
function runsAllItWill(swarm: Swarm): boolean {
  const state = swarm.state();
  return (state?.list('task') ?? []).filter(shouldRun).every(({ id, nodeId, status }) => {
    const host = state?.get('node', nodeId)?.description?.hostname;
    return status.state === TaskState.Running && host !== undefined && runsOn(swarm.world, host, id);
  });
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
