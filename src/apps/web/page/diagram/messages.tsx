// Draws the messages in flight between managers. In slow motion a message is drawn at its real position. At
// 1x it would be too fast to see, so its flight is stretched. Above 10x each link shows a count.
// A `Flight` is one message, with the virtual times `sent` and `due` (its arrival; undefined if it is lost).

import { effect, signal } from '@preact/signals';
import type { JSX } from 'preact';
import type {
  Flight,
  FlightKind,
  RaftMessageFields,
  RaftMessageViewModel,
  SwarmView,
} from '../../../../lab/observe/view-model/view-model.ts';
import type { Frame } from '../../protocol.ts';
import { explainFlight } from '../state/explanation.ts';
import { prefersReducedMotion } from '../state/preferences.ts';
import { speed } from '../state/world.ts';
import { texts } from '../texts/texts.ts';
import { isCrossedOut } from './log.tsx';
import { drawn, type Instant, maxDrawnSpeed, slowSpeed, useMotion } from './motion.ts';
import { between, type Place, type RingShape } from './ring-layout.ts';

/** How long a message is shown at 1x, in wall-clock milliseconds. */
const stretchedDuration = 450;
/** A reply that would have to wait longer than this for its request's animation is not drawn. */
const longestWait = 1_500;

interface ShownFlight {
  readonly flight: Flight;
  /** When its animation starts, in wall-clock milliseconds; undefined if it is drawn at its real position. */
  readonly begins: number | undefined;
}

/** The number of messages on each link, by its two ends. */
type Counts = ReadonlyMap<string, number>;

const noCounts: Counts = new Map();

const shownFlights = signal<readonly ShownFlight[]>([]);
/** Counts of the last wall-clock second. */
const counts = signal(noCounts);
/** The counts of the current wall-clock second, which replace `counts` when it ends. */
let counting = { since: 0, messages: noCounts };

/**
 * Receives the messages of a frame.
 * @param at wall-clock time
 * @param isBack whether virtual time has moved backwards
 */
export function takeFlights({ now, speed, flights }: Frame, at: number, isBack: boolean): void {
  if (speed > maxDrawnSpeed) {
    if (at - counting.since > 1_000) {
      counts.value = counting.messages;
      counting = { since: at, messages: noCounts };
    }
    counting = { ...counting, messages: countAll(flights, counting.messages) };
    shownFlights.value = [];
  } else {
    counts.value = noCounts;
    const before = isBack ? [] : shownFlights.value.filter((each) => isUnderWay(each, { now, at }));
    const all = withFlights(before, flights, { speed, at });
    // While time is paused or slow, a message is drawn at its real position, and only until it has arrived.
    shownFlights.value =
      speed < slowSpeed
        ? all
            .map(({ flight }) => ({ flight, begins: undefined }))
            .filter((each) => isUnderWay(each, { now, at }))
        : all;
  }
}

/** Removes the messages that have arrived. */
effect(() => {
  const instant = drawn.value;
  const all = shownFlights.peek();
  if (all.some((each) => !isUnderWay(each, instant))) {
    shownFlights.value = all.filter((each) => isUnderWay(each, instant));
  }
});

function countAll(flights: readonly Dot['flight'][], before: Counts): Counts {
  const counts = new Map(before);
  for (const { from, to } of flights) {
    const link = from < to ? `${from}/${to}` : `${to}/${from}`;
    counts.set(link, (counts.get(link) ?? 0) + 1);
  }
  return counts;
}

/** Adds the new flights. It looks them up in maps, because a large swarm has thousands of messages in flight. */
function withFlights(
  before: readonly ShownFlight[],
  flights: readonly Flight[],
  { speed, at }: { readonly speed: number; readonly at: number },
): readonly ShownFlight[] {
  const byId = new Map<Flight['id'], ShownFlight>();
  const lastBySender = new Map<string, Map<string, ShownFlight>>();
  const add = (shown: ShownFlight): void => {
    const { id, from, to } = shown.flight;
    byId.set(id, shown);
    lastBySender.set(from, (lastBySender.get(from) ?? new Map<string, ShownFlight>()).set(to, shown));
  };
  for (const shown of before) add(shown);
  for (const flight of flights) {
    if (byId.has(flight.id)) continue;
    const request = lastBySender.get(flight.to)?.get(flight.from);
    const begins = Math.max(at, request?.begins === undefined ? 0 : request.begins + stretchedDuration);
    if (speed < slowSpeed || begins - at <= longestWait) add({ flight, begins });
  }
  return [...byId.values()];
}

function isUnderWay({ flight, begins }: ShownFlight, { now, at }: Instant): boolean {
  return begins === undefined
    ? now <= (flight.due ?? flight.sent + lostDuration)
    : at < begins + stretchedDuration;
}

/** The duration with which a lost message is drawn, in virtual microseconds. */
const lostDuration = 500;

/** The progress of a message from 0 to 1; negative while it waits to be drawn. */
function progressOf({ flight, begins }: ShownFlight, { now, at }: Instant): number {
  if (begins !== undefined) return (at - begins) / stretchedDuration;
  return (now - flight.sent) / Math.max(1, (flight.due ?? flight.sent + lostDuration) - flight.sent);
}

const answers: ReadonlySet<FlightKind> = new Set([
  'heartbeat-answer',
  'entries-taken',
  'entries-refused',
  'yes',
  'no',
  'report',
]);

/** The kind by which a Raft message is drawn and explained. */
export function kindOf(message: RaftMessageFields): FlightKind {
  switch (message.type) {
    case 'vote-request':
      return 'vote?';
    case 'vote-response':
      return message.isAccepted ? 'yes' : 'no';
    case 'append':
      return 'entries';
    case 'append-response':
      return message.isAccepted ? 'entries-taken' : 'entries-refused';
    case 'heartbeat-response':
      return 'heartbeat-answer';
    case 'timeout-now':
      return 'other';
    default:
      return message.type;
  }
}

const unlabelledKinds: ReadonlySet<FlightKind> = new Set(['tasks', 'report', 'other']);

export interface Dot {
  readonly flight: Pick<Flight, 'event' | 'from' | 'to' | 'kind'>;
  readonly key: string;
  /** From 0 to 1. */
  readonly progress: number;
  /** Whether it is drawn at its real position, as in slow motion. */
  readonly isSlow: boolean;
  readonly isLost: boolean;
  /** The message's position in the list of Raft messages, from 1. */
  readonly number?: number;
}

/**
 * The dots to draw. In slow motion, Raft messages come from the swarm's current list and not from `flights`,
 * because a message may have been dropped or delayed since it was sent.
 */
function dotsOf(flights: readonly ShownFlight[], { managers, messages }: SwarmView): readonly Dot[] {
  // Messages to a manager that does not run are lost.
  const dead = managers.filter(({ state }) => isCrossedOut(state)).map(({ name }) => name);
  const pending = speed.value < slowSpeed ? messages : [];
  const isSame = ({ flight }: ShownFlight, { event, to, due }: RaftMessageViewModel) =>
    flight.event === event && flight.to === to && flight.due === due;
  const others = flights.flatMap((each): Dot[] => {
    const { flight, begins } = each;
    const isLost = flight.due === undefined || dead.includes(flight.to);
    const isSlow = begins === undefined;
    // Skip a flight that `listed` covers: one at its real position that has a label (only Raft messages do), and
    // is not lost.
    const isListed = isSlow && !isLost && isRaft(flight);
    return isListed
      ? []
      : [{ flight, key: `${flight.id}`, progress: progressOf(each, drawn.value), isSlow, isLost }];
  });
  const listed = pending.map((message, i): Dot => {
    const sent = flights.find((each) => isSame(each, message));
    const progress = sent === undefined ? 0.5 : Math.min(1, progressOf(sent, drawn.value));
    const flight = { ...message, kind: kindOf(message) };
    return { flight, key: `raft ${message.seq}`, progress, isSlow: true, isLost: false, number: i + 1 };
  });
  return [...others, ...listed];
}

/** The Raft messages between these managers that are drawn as lost. The swarm's list does not have them. */
export function lostMessages(swarm: SwarmView): number {
  const isManager = (host: string) => swarm.managers.some(({ name }) => name === host);
  return dotsOf(shownFlights.value, swarm).filter(
    ({ flight, isLost }) => isLost && isRaft(flight) && isManager(flight.from) && isManager(flight.to),
  ).length;
}

function isRaft({ kind }: Dot['flight']): boolean {
  return !unlabelledKinds.has(kind);
}

export interface MessagesProps {
  readonly shape: RingShape;
  readonly swarm: SwarmView;
  /** Raft messages show their numbers in the list, in place of labels. */
  readonly isNumbered: boolean;
  /** Draws a message in place of its numbered dot, or returns null to leave it out. */
  readonly symbolOf?: (dot: Dot, place: Place) => JSX.Element | null;
}

export function Messages({ shape, swarm, isNumbered, symbolOf }: MessagesProps): JSX.Element {
  const flights = shownFlights.value;
  useMotion(flights.length > 0 && !prefersReducedMotion.value);
  const placeOf = (name: string) =>
    shape.places[swarm.managers.findIndex((manager) => manager.name === name)];
  const middle = shape.places.reduce((sum, { x }) => sum + x, 0) / shape.places.length;
  // Draw only Raft messages beside their list, because any other message would seem to be missing from the list.
  const dots = dotsOf(flights, swarm).filter(
    ({ flight, number }) => !isNumbered || number !== undefined || isRaft(flight),
  );
  // Reduced motion shows counts instead of dots, except for numbered dots while time is paused.
  if ((prefersReducedMotion.value && !(isNumbered && speed.value === 0)) || dots.length === 0)
    return <Counted placeOf={placeOf} flights={dots.map(({ flight }) => flight)} radius={shape.radius} />;
  return (
    <>
      {dots.map((dot) => {
        const { flight, key, progress, isSlow, isLost, number } = dot;
        const [from, to] = [placeOf(flight.from), placeOf(flight.to)];
        if (from === undefined || to === undefined || progress < 0 || progress > 1) return null;
        const hasNumber = isNumbered && number !== undefined;
        // Keep numbered dots between 30% and 85% of the way: at a manager's edge they would hide each other.
        const drawnProgress = isNumbered && isSlow ? 0.3 + 0.55 * progress : progress;
        const start = between(from, to, shape.radius, 0);
        const { x, y } = between(from, to, shape.radius, isLost ? drawnProgress / 2 : drawnProgress);
        const symbol = symbolOf?.(dot, { x, y });
        if (symbol === null) return null;
        const finish = between(from, to, shape.radius, 1);
        const size = hasNumber ? 9 : shape.small || isNumbered ? 3.5 : isSlow ? 6 : 3.5;
        // A label stays beside the middle of its link. If it followed the dot, it would cover the manager at each end.
        const label = between(from, to, shape.radius, 0.5);
        const isHorizontal = Math.abs(to.y - from.y) < shape.radius;
        const side = isHorizontal ? 0 : from.x + to.x < 2 * middle ? -1 : 1;
        return (
          <g key={key}>
            {isSlow && (
              <path class={`trail ${isLost ? 'lost' : ''}`} d={`M${start.x} ${start.y}L${x} ${y}`} />
            )}
            {isLost && <path class="end" d={`M${finish.x - 4} ${finish.y - 4}l8 8m0-8l-8 8`} />}
            {symbol ?? <circle class={classOf(dot)} cx={x} cy={y} r={size} />}
            {hasNumber && !symbol && (
              <text class="number" x={x} y={y + 4}>
                {number}
              </text>
            )}
            {isSlow && !shape.small && !isNumbered && isRaft(flight) && (
              <Pill
                x={label.x}
                y={isHorizontal ? label.y - 24 : label.y + 4}
                side={side}
                words={texts.value.messages[flight.kind]}
                lost={isLost}
              />
            )}
            <HitArea x={x} y={y} act={() => explainFlight(flight)} />
          </g>
        );
      })}
    </>
  );
}

export function classOf({ flight, isLost }: Dot): string {
  return isLost ? 'doomed' : isAnswer(flight.kind) ? 'reply' : 'ask';
}

export function isAnswer(kind: FlightKind): boolean {
  return answers.has(kind);
}

interface HitProps {
  readonly x: number;
  readonly y: number;
  readonly act: () => void;
}

/** A larger click target for a message, which is small and moves. Keyboard users get a list instead. */
export function HitArea({ x, y, act }: HitProps): JSX.Element {
  return (
    <foreignObject x={x - 14} y={y - 14} width={28} height={28}>
      <button type="button" class="hit" tabIndex={-1} onClick={act} />
    </foreignObject>
  );
}

interface PillProps {
  readonly x: number;
  readonly y: number;
  /** Puts the label to the left (-1) or right (1) of the point, or centres it (0). */
  readonly side?: -1 | 0 | 1;
  readonly words: string;
  readonly lost: boolean;
}

export function Pill({ x, y, side = 0, words, lost }: PillProps): JSX.Element {
  // Chinese characters are as wide as they are high.
  const width = [...words].reduce((sum, char) => sum + (char > '\u2e80' ? 12.5 : 6.7), 18);
  const middle = x + side * (width / 2 + 10);
  return (
    <>
      <rect
        class={`pill ${lost ? 'lost' : ''}`}
        x={middle - width / 2}
        y={y - 11}
        width={width}
        height={22}
        rx={11}
      />
      <text x={middle} y={y + 4}>
        {words}
      </text>
    </>
  );
}

/** The messages in flight as a list, for users without a pointer. */
export function MessagesInFlight(): JSX.Element | null {
  const t = texts.value;
  const flights = shownFlights.value.filter(({ begins }) => begins === undefined);
  if (flights.length === 0) return null;
  return (
    <div class="stack tight">
      <h3 class="label">{t.underWay}</h3>
      <ul class="stack tight">
        {flights.slice(0, maxListedFlights).map(({ flight }) => (
          <li key={flight.id}>
            <button type="button" class="go" onClick={() => explainFlight(flight)}>
              {flight.from} → {flight.to}: {t.messages[flight.kind]}
            </button>
          </li>
        ))}
      </ul>
    </div>
  );
}

const maxListedFlights = 12;

interface CountedProps {
  readonly placeOf: (name: string) => Place | undefined;
  readonly flights: readonly Dot['flight'][];
  readonly radius: number;
}

/** Links with message counts, for high speeds and reduced motion. */
function Counted({ placeOf, flights, radius }: CountedProps): JSX.Element {
  const messages = countAll(flights, counts.value);
  return (
    <>
      {[...messages].map(([link, count]) => {
        const [a, b] = link.split('/').map(placeOf);
        if (a === undefined || b === undefined) return null;
        const [start, finish] = [between(a, b, radius, 0), between(a, b, radius, 1)];
        const [x, y] = [(a.x + b.x) / 2, (a.y + b.y) / 2];
        return (
          <g key={link}>
            <path
              class="busy-wire"
              d={`M${start.x} ${start.y}L${finish.x} ${finish.y}`}
              stroke-width={Math.min(6, 1.5 + count / 8)}
            />
            <text class="count" x={x} y={y + 4}>
              {count}
            </text>
          </g>
        );
      })}
    </>
  );
}
