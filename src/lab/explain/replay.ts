// Replays a run from its seed and journal in a separate world, which is how explanations inspect the past.
// The original run is not changed.

import { swarmProgram } from '../../simulation/cluster/program.ts';
import { swarmsOf } from '../../simulation/cluster/swarm-under-test.ts';
import { SwarmView } from '../../simulation/cluster/swarm-view.ts';
import type { SwarmTypes, SwarmWorld, WithoutId } from '../../simulation/cluster/types.ts';
import type { ControlCall } from '../../simulation/model/calls.ts';
import { second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { assert } from '../../simulation/sim/assert.ts';
import type { Input } from '../../simulation/sim/event.ts';
import { type SavedWorld, World, WorldError } from '../../simulation/sim/world.ts';
import { whyNoQuorum } from '../observe/blockers.ts';
import type { Question } from '../observe/cause/cause-of.ts';
import { createWaitLog, type OutagePhases, phasesOf, shortOutage } from '../observe/outages/phases.ts';
import { OutageRecorder } from '../observe/outages/recorder.ts';
import { WaitWatcher } from '../observe/outages/wait-watcher.ts';
import { waitsOf } from '../observe/outages/waits.ts';
import { RequestTraces } from '../observe/view-model/network/request-traces.ts';

interface ReplayOptions {
  /** Receives the world before its first event, to watch it. */
  readonly onStart?: (world: SwarmWorld) => void;
  /** Stop after this many events. Default: the run's current position. */
  readonly events?: number;
}

/** What a replay needs: a world, or these fields of it sent to another thread. */
export type ReplayableRun = Pick<
  SwarmWorld,
  'seed' | 'origin' | 'journal' | 'handled' | 'now' | 'digest' | 'focus'
> &
  /** The original world's races. A replay runs no docker client, so it does not meet the client's races. */
  Partial<Pick<SwarmWorld, 'races'>> &
  Partial<Pick<SwarmWorld, 'meter'>>;

/** Replays `run` up to its current position or an earlier event. */
export function replay(run: ReplayableRun, { onStart, events }: ReplayOptions = {}): SwarmWorld {
  const world = startOf(run);
  onStart?.(world);
  return continueReplay(world, run, events);
}

/** Continues a replay of `run` up to the run's current position, or until it has handled `events` events. */
export function continueReplay(world: SwarmWorld, run: ReplayableRun, events?: number): SwarmWorld {
  feedInputs(world, run, events ?? run.handled);
  if (events === undefined) {
    // Events that are due at this exact time but were not handled yet stay pending.
    if (world.now < run.now) world.runUntil(run.now);
    assert(world.digest === run.digest, 'a run made again is the same run');
  }
  return world;
}

/** Replays `run`, and follows its requests. */
export function replayRequests(run: ReplayableRun): RequestTraces {
  const world = startOf(run);
  const traces = RequestTraces.of({ world });
  feedInputs(world, run, run.handled);
  return traces;
}

/** Replays `run`, and records the outages of `has quorum` from the time at which it is first true. */
export function replayQuorum(run: ReplayableRun): OutageRecorder {
  const world = startOf(run);
  const recorder = new OutageRecorder();
  let swarm = SwarmView.of(world);
  let wasTrue = false;
  world.watch({
    handled: ({ kind, at }) => {
      if (kind === 'fault') swarm = SwarmView.of(world);
      const isTrue = whyNoQuorum(swarm) === undefined;
      wasTrue ||= isTrue;
      if (wasTrue) recorder.record(isTrue, at);
    },
  });
  feedInputs(world, run, run.handled);
  return recorder;
}

/**
 * Replays `run`, and divides one outage into phases. Undefined if the outage is short.
 * @param to default: the outage lasts until the present
 * @param start returns a replay that has not reached the outage yet
 */
export function replayPhases(
  run: ReplayableRun,
  question: Question,
  from: number,
  to?: number,
  start: () => SwarmWorld = () => startOf(run),
): OutagePhases | undefined {
  const [end, isOver] = [to ?? run.now, to !== undefined];
  if (end - from < shortOutage) return undefined;
  const world = start();
  const log = createWaitLog();
  let watcher: WaitWatcher | undefined;
  let hasEnded = false;
  world.watch({
    handled: (event) => {
      if (event.at < from || hasEnded) return;
      // A view knows only the machines that exist when it is made.
      if (watcher === undefined || event.kind === 'fault') {
        const swarm = SwarmView.of(world);
        watcher = new WaitWatcher(swarm, () => waitsOf(swarm, question));
      }
      hasEnded = event.at > end;
      if (hasEnded) watcher.read(log);
      else watcher.handled(log, event);
    },
  });
  feedInputs(world, run, run.handled, () => hasEnded);
  return { seconds: (end - from) / second, isOver, phases: phasesOf(log, from, end, isOver) };
}

/** Replays `run` up to an earlier virtual time, with all events of that time. */
export function replayUntil(run: ReplayableRun, time: number): SwarmWorld {
  const world = startOf(run);
  for (const entry of run.journal.slice(world.journal.length)) if (entry.given <= time) world.repeat(entry);
  world.runUntil(time);
  return world;
}

/** Replays `run` until just before a virtual time, without the inputs that were scheduled for then or later. */
export function replayBefore(run: ReplayableRun, time: number): SwarmWorld {
  const world = startOf(run);
  for (const entry of run.journal.slice(world.journal.length)) if (entry.at < time) world.repeat(entry);
  world.runUntil(time - 1);
  return world;
}

/**
 * Replays `run` up to a virtual time, without some of its inputs. A fault changes the versions of nodes, so each update
 * of a node gets the version that its client would have read.
 */
export function replayWithout(
  run: ReplayableRun,
  isOmitted: (input: Input<SwarmTypes>) => boolean,
  time: number,
): SwarmWorld {
  const world = startOf(run);
  const inputs = run.journal.slice(world.journal.length).filter(({ at }) => at <= time);
  world.schedule(inputs.filter(({ input }) => !isOmitted(input) && nodeUpdateOf(input) === undefined));
  for (const { at, input } of inputs) {
    const call = nodeUpdateOf(input);
    if (call === undefined) continue;
    world.runUntil(Math.max(world.now, at - 1));
    const { version } = SwarmView.of(world).state()?.get('node', call.nodeId)?.meta ?? call;
    world.schedule([{ at, input: withCall(input, () => ({ ...call, version })) }]);
  }
  world.runUntil(time);
  return world;
}

function nodeUpdateOf(input: Input<SwarmTypes>) {
  const call = input.kind === 'command' && input.body.kind === 'node.call' ? input.body.call : undefined;
  return call?.method === 'node.update' ? call : undefined;
}

function withCall(input: Input<SwarmTypes>, change: (call: ApiCall) => ApiCall): Input<SwarmTypes> {
  return input.kind === 'command' && input.body.kind === 'node.call'
    ? { ...input, body: { ...input.body, call: change(input.body.call) } }
    : input;
}

/** Feeds a world the run's remaining inputs until it has handled `end` events, or until `isDone`. */
function feedInputs(
  world: SwarmWorld,
  { journal }: ReplayableRun,
  end: number,
  isDone: () => boolean = () => false,
): void {
  for (const entry of journal.slice(world.journal.length)) {
    if (entry.after > end) break;
    while (world.handled < entry.after && !isDone() && world.step()) {}
    if (isDone()) return;
    // Time passed without events: none is due before the input was given.
    if (world.now < entry.given) world.runUntil(entry.given);
    world.schedule([entry]);
  }
  while (world.handled < end && !isDone() && world.step()) {}
}

type WorldFactory = () => SwarmWorld;

/** A cache, keyed by the saved world that was loaded. */
const factories = new WeakMap<object, WorldFactory>();

/**
 * Where a replay starts: at the seed, or at the saved world if another release produced it and this release
 * does not reproduce its digest.
 */
function startOf({ seed, origin, focus, meter }: ReplayableRun): SwarmWorld {
  const world = (origin === undefined ? atSeed(seed) : startingPointOf(seed, origin))();
  // The whole replay is about the swarm that is under test at its end.
  world.focus = focus;
  world.meter = meter;
  return world;
}

function startingPointOf(seed: string, origin: SavedWorld<SwarmTypes>): WorldFactory {
  let factory = factories.get(origin);
  if (factory === undefined) {
    factory = findStartingPoint(seed, origin);
    factories.set(origin, factory);
  }
  return factory;
}

function atSeed(seed: string): WorldFactory {
  return () => new World<SwarmTypes>(swarmProgram, seed);
}

function findStartingPoint(seed: string, origin: SavedWorld<SwarmTypes>): WorldFactory {
  const atOrigin = (): SwarmWorld => World.load(swarmProgram, origin);
  const loaded = atOrigin();
  const world = atSeed(seed)();
  try {
    feedInputs(world, loaded, loaded.handled);
  } catch (error) {
    if (error instanceof WorldError) return atOrigin;
    throw error;
  }
  // Compare the swarms too, because migrating the saved world may have given a swarm a different ID than the replay.
  return world.digest === loaded.digest && equalData(swarmsOf(world), swarmsOf(loaded))
    ? atSeed(seed)
    : atOrigin;
}

export type ApiCall = WithoutId<ControlCall>;

/**
 * Replays `run` with the same seed and timing, but with its API calls mapped through `change`. Stops when `test`
 * is true or at the end time of `run`.
 */
export function replayModified(
  run: ReplayableRun,
  change: (call: ApiCall) => ApiCall,
  test: (world: SwarmWorld) => boolean,
): SwarmWorld {
  const world = startOf(run);
  const inputs = run.journal.slice(world.journal.length);
  world.schedule(inputs.map(({ at, input }) => ({ at, input: withCall(input, change) })));
  while (world.step(run.now) && !test(world)) {}
  return world;
}
