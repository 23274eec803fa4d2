// Draws requests in flight over the diagram: from the published port to a machine, on to the task that it
// chooses, and back. Each of these hops is a `RequestLeg`. A leg without `due`, its arrival time, is lost on
// the way. The kind `silence` means that the client timed out. The machine '' is outside the swarm.

import { effect, type Signal, signal } from '@preact/signals';
import type { JSX } from 'preact';
import { useContext } from 'preact/hooks';
import type { Flight, RequestLeg } from '../../../../lab/observe/view-model/view-model.ts';
import type { Frame } from '../../protocol.ts';
import { BranchBeside, explainLeg } from '../state/explanation.ts';
import { isFirstExperiment } from '../state/first-world.ts';
import { prefersReducedMotion } from '../state/preferences.ts';
import { texts } from '../texts/texts.ts';
import { second } from '../timeline/format-time.ts';
import { entryMachines, noteClients } from './clients.ts';
import { HitArea, Pill } from './messages.tsx';
import { drawn, type Instant, maxDrawnSpeed, slowSpeed, useMotion } from './motion.ts';
import { isOnTask, pathBetween, pointOnPath, type StopPlaces, stopsAt } from './request-paths.ts';

/** How long one hop is shown at 1x, in wall-clock milliseconds. */
const hopDuration = 320;
/** How long the end of a lost request is shown: wall-clock ms, or virtual microseconds in slow motion. */
const lostEndDuration = 1_400;
/** The maximum number of requests drawn at once. A lost request is still added up to `mostLost`. */
const mostDrawn = 30;
const mostLost = 60;
/** The duration with which a lost message is drawn, in virtual microseconds. */
const lostHopDuration = 500;
/** A request is forgotten after this long without a hop, in virtual microseconds. */
const longestRest = 30_000_000;

interface Hop {
  readonly leg: RequestLeg;
  /** When its animation starts, in wall-clock milliseconds; undefined if it is drawn at its real position. */
  readonly begins: number | undefined;
}

/** A request with its hops so far. */
type Trip = readonly Hop[];

const noTrips: ReadonlyMap<string, Trip> = new Map();

/** The number of requests on a path, and how many failed there. */
interface Count {
  readonly leg: RequestLeg;
  readonly all: number;
  readonly lost: number;
}

const noCounts: ReadonlyMap<string, Count> = new Map();

/** The requests of a branch. */
interface Traffic {
  readonly trips: Signal<ReadonlyMap<string, Trip>>;
  /** Counts of the last wall-clock second. */
  readonly counts: Signal<ReadonlyMap<string, Count>>;
  /** The counts of the current wall-clock second, by path. They replace `counts` when it ends. */
  counting: { readonly since: number; readonly ways: ReadonlyMap<string, Count> };
}

function noTraffic(): Traffic {
  return { trips: signal(noTrips), counts: signal(noCounts), counting: { since: 0, ways: noCounts } };
}

/** `beside` is the branch that is drawn next to the shown one in a comparison. */
const traffic = { shown: noTraffic(), beside: noTraffic() };

/**
 * Receives the requests of a frame.
 * @param at wall-clock time
 * @param isBack whether virtual time has moved backwards
 */
export function takeRequests(
  { now, speed, requests = [], flights, beside }: Frame,
  at: number,
  isBack: boolean,
): void {
  // Drop old requests, which arrive after a jump in time, as when a lesson opens at a later step.
  const since = now - Math.max(1, speed) * second;
  const recent = (legs: readonly RequestLeg[] = []) =>
    legs.filter(({ sent }) => sent >= since && sent <= now);
  noteClients(requests, now, isBack);
  const heartbeats = isFirstExperiment.peek() && speed === 1 ? flights.flatMap(heartbeatOf) : [];
  takeLegs(traffic.shown, recent([...requests, ...heartbeats]), speed, at, isBack);
  takeLegs(traffic.beside, recent(beside?.requests), speed, at, isBack || beside === undefined);
  if (speed > 0) return;
  for (const { counts } of Object.values(traffic)) {
    const all = [...counts.peek()];
    if (all.some(([, { leg }]) => leg.sent < since))
      counts.value = new Map(all.filter(([, { leg }]) => leg.sent >= since));
  }
}

function heartbeatOf({ id, from, to, sent, due, isNodeHeartbeat }: Flight): RequestLeg[] {
  const ends = { from: { machine: from }, to: { machine: to } };
  return isNodeHeartbeat && due
    ? [{ request: `heartbeat ${id}`, kind: 'heartbeat', ...ends, sent, due }]
    : [];
}

function takeLegs(
  target: Traffic,
  legs: readonly RequestLeg[],
  speed: number,
  at: number,
  isRestart: boolean,
): void {
  const { trips, counts, counting } = target;
  if (speed > maxDrawnSpeed || prefersReducedMotion.peek()) {
    trips.value = noTrips;
    if (isRestart || at - counting.since > 1_000) {
      counts.value = isRestart ? noCounts : counting.ways;
      target.counting = { since: at, ways: noCounts };
    }
    if (legs.length > 0) target.counting = { ...target.counting, ways: countAll(legs, target.counting.ways) };
    return;
  }
  if (counts.peek().size > 0) counts.value = noCounts;
  if (isRestart) trips.value = noTrips;
  if (legs.length > 0) trips.value = legs.reduce((all, leg) => withLeg(all, leg, speed, at), trips.peek());
}

function isLost({ due, kind }: RequestLeg): boolean {
  return due === undefined || kind === 'failure' || kind === 'silence';
}

function countAll(
  legs: readonly RequestLeg[],
  before: ReadonlyMap<string, Count>,
): ReadonlyMap<string, Count> {
  const next = new Map(before);
  for (const leg of legs) {
    // A response belongs to a request that was already counted.
    if (leg.kind !== 'request' && !isLost(leg)) continue;
    const way = JSON.stringify(leg.kind === 'request' ? [leg.from, leg.to] : [leg.to, leg.from]);
    const { all, lost } = next.get(way) ?? { all: 0, lost: 0 };
    next.set(way, { leg, all: all + (leg.kind === 'request' ? 1 : 0), lost: lost + (isLost(leg) ? 1 : 0) });
  }
  return next;
}

function withLeg(
  all: ReadonlyMap<string, Trip>,
  leg: RequestLeg,
  speed: number,
  at: number,
): ReadonlyMap<string, Trip> {
  const trip = all.get(leg.request) ?? [];
  // Start no new trip for a timeout, which has no path to draw, or if too many trips are drawn.
  if (trip.length === 0 && (leg.kind === 'silence' || all.size >= (isLost(leg) ? mostLost : mostDrawn))) {
    return all;
  }
  const start = trip[0]?.leg.from;
  // Outside the swarm, a response returns to where its request came from.
  const to = leg.to.machine === '' && start !== undefined ? start : leg.to;
  const last = trip.at(-1);
  // Ignore the timeout of a request that is already shown as lost.
  if (leg.kind === 'silence' && last !== undefined && isLost(last.leg)) return all;
  const after = last?.begins === undefined ? at : Math.max(at, last.begins + durationOf(last.leg));
  return new Map(all).set(leg.request, [
    ...trip,
    { leg: { ...leg, to }, begins: speed < slowSpeed ? undefined : after },
  ]);
}

/** In wall-clock milliseconds. A hop to a task on the same machine is short. */
function durationOf({ kind, from, to }: RequestLeg): number {
  if (kind === 'heartbeat') return 4 * hopDuration;
  return from.machine === to.machine ? hopDuration / 2 : hopDuration;
}

/** The progress of a hop: below 0 before it starts, above 1 after it ends. */
function progressOf({ leg, begins }: Hop, { now, at }: Instant): number {
  if (begins !== undefined) return (at - begins) / durationOf(leg);
  const { sent, due = sent + lostHopDuration } = leg;
  return due === sent ? (now < sent ? -1 : 1) : (now - sent) / (due - sent);
}

/** How long ago a hop ended, as a fraction of the time for which its end is shown. */
function endedFor(hop: Hop, { now, at }: Instant): number {
  const { leg, begins } = hop;
  if (begins !== undefined) return (at - begins - durationOf(leg)) / lostEndDuration;
  return (now - (leg.due ?? leg.sent + lostHopDuration)) / lostEndDuration;
}

/** Whether this hop brings the request back to its client. */
function returnsToClient(trip: Trip, { kind, to }: RequestLeg): boolean {
  const { machine = '', task } = trip[0]?.leg.from ?? {};
  return kind !== 'request' && (to.task === undefined || to.task === task) && to.machine === machine;
}

function isOver(trip: Trip, instant: Instant): boolean {
  const last = trip.at(-1);
  // A request from the future belongs to a world that has been replaced.
  if (last === undefined || last.leg.sent > instant.now) return true;
  const ended = endedFor(last, instant);
  if (ended < 0 || last.leg.kind === 'heartbeat') return ended >= 0;
  // A lost request stays for `lostEndDuration`. An error response that has yet to reach the client waits for
  // its next hop instead, like any other request, for at most `longestRest`.
  if (isLost(last.leg) && (returnsToClient(trip, last.leg) || last.leg.kind !== 'failure')) return ended > 1;
  return returnsToClient(trip, last.leg) || instant.now - last.leg.sent > longestRest;
}

/** Removes the requests that have ended. */
effect(() => {
  const instant = drawn.value;
  for (const { trips } of Object.values(traffic)) {
    const all = trips.peek();
    if ([...all.values()].some((trip) => isOver(trip, instant))) {
      trips.value = new Map([...all].filter(([, trip]) => !isOver(trip, instant)));
    }
  }
});

/** @param picture a selector for the diagram to draw in, if the stage has several */
export function Requests({
  of = 'shown',
  picture = '',
}: {
  readonly of?: keyof typeof traffic;
  readonly picture?: string;
}): JSX.Element | null {
  const { trips, counts } = traffic[of];
  const all = trips.value;
  useMotion(all.size > 0);
  const entries = of === 'shown' ? entryMachines.value : [];
  if (all.size === 0 && counts.value.size === 0 && entries.length === 0) return null;
  const places = stopsAt(drawn.value.at, picture);
  const oldestHeartbeat = [...all.values()].find(([hop]) => hop?.leg.kind === 'heartbeat');
  return (
    <svg class="ring requests" aria-hidden="true">
      {[...counts.value].map(([way, count]) => (
        <CountedWay key={way} count={count} places={places} />
      ))}
      {[...all].map(([request, trip]) => (
        <MovingRequest
          key={request}
          trip={trip}
          places={places}
          hasRoomForLabels={all.size < 3 || trip === oldestHeartbeat}
        />
      ))}
      {entries.map((machine) => {
        const place = places({ machine }, 'client');
        return place && <Pill key={machine} {...place} words={texts.value.client} lost={false} />;
      })}
    </svg>
  );
}

interface MovingRequestProps {
  readonly trip: Trip;
  readonly places: StopPlaces;
  readonly hasRoomForLabels: boolean;
}

function MovingRequest({ trip, places, hasRoomForLabels }: MovingRequestProps): JSX.Element | null {
  const instant = drawn.value;
  const branch = useContext(BranchBeside);
  const hop = trip.findLast((each) => progressOf(each, instant) >= 0);
  if (hop === undefined) return null;
  const { leg, begins } = hop;
  const lost = isLost(leg);
  const progress = Math.min(1, progressOf(hop, instant));
  // A client that times out does not know where its request is.
  const drawnLeg = leg.kind === 'silence' ? trip.at(-2)?.leg : leg;
  const way = drawnLeg && pathBetween(places, drawnLeg);
  if (drawnLeg === undefined || way === undefined) return null;
  // The label of a lost request is in the free corner of a machine's card, where it covers no name or port.
  const card = places({
    machine:
      (drawnLeg.kind === 'request' ? drawnLeg.to.machine : drawnLeg.from.machine) || drawnLeg.to.machine,
  });
  const inSlowMotion = begins === undefined;
  const { x, y } = pointOnPath(way, leg.kind === 'silence' ? 1 : progress);
  const words = texts.value.requests[leg.due === undefined ? 'lost' : leg.kind];
  if (leg.kind === 'heartbeat')
    return (
      <text class="count" x={x} y={y}>
        ♥ {hasRoomForLabels && !isOnTask({ x: x + 40, y }) && words}
      </text>
    );
  return (
    <g>
      <path class={`trail ${lost ? 'lost' : ''}`} d={way.path} />
      {lost && (progress === 1 || leg.kind === 'silence') ? (
        <path class="end" d={`M${x - 4} ${y - 4}l8 8m0-8l-8 8`} />
      ) : (
        <circle class={lost ? 'doomed' : leg.kind === 'answer' ? 'reply' : 'ask'} cx={x} cy={y} r={5} />
      )}
      {(inSlowMotion || lost) && <HitArea x={x} y={y} act={() => explainLeg(leg, branch)} />}
      {lost && card !== undefined && <Pill x={card.x} y={card.y + 15} side={1} words={words} lost />}
      {!lost && inSlowMotion && hasRoomForLabels && !isOnTask({ x, y: y - 20 }) && (
        <Pill x={x} y={y - 20} words={words} lost={false} />
      )}
    </g>
  );
}

/** A path with too many requests to draw them one by one. */
function CountedWay({
  count: { leg, all, lost },
  places,
}: {
  readonly count: Count;
  readonly places: StopPlaces;
}): JSX.Element | null {
  const way = pathBetween(places, leg);
  if (way === undefined) return null;
  const { x, y } = pointOnPath(way, 0.5);
  return (
    <g>
      <path
        class={`busy-wire ${lost > 0 ? 'lost' : ''}`}
        d={way.path}
        stroke-width={Math.min(6, 1.5 + all / 8)}
      />
      {(leg.from.machine === '' || lost > 0) && (
        <text class={`count ${lost > 0 ? 'lost' : ''}`} x={x} y={y + 4}>
          {/* A request may have been sent before this count began. */}
          {lost > 0 ? texts.value.lostOf(lost, Math.max(lost, all)) : all}
        </text>
      )}
    </g>
  );
}
