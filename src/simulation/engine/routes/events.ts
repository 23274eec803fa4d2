// `GET /events`: streams buffered and future events, one JSON object per line (R-D8).

import { second } from '../../model/duration.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { attempt, ParseFailure } from '../../model/failure.ts';
import { repositoryOf } from '../../model/images/image-behaviour.ts';
import {
  type Filters,
  hasLabels,
  matchesExactly,
  matchesPrefix,
  parseFilters,
  valuesFor,
} from '../encoding/filters.ts';
import { encodeJsonEscapingHtml } from '../encoding/json.ts';
import type { Query } from '../encoding/query.ts';
import { parseUnixTime } from '../encoding/time.ts';
import type { EngineEvent } from '../events/event-log.ts';
import { eventLogOf } from '../events/events.ts';
import { invalid } from '../failure.ts';
import type { Fiber } from '../fiber.ts';
import { ConnectionLost, type Stream } from '../http.ts';
import { type Engine, instantOf, volatileStateOf, waitFor } from '../node.ts';
import type { Reply, Route, RouteCall } from '../route.ts';
import { engineRelease } from '../version.ts';

export const eventRoutes: readonly Route[] = [{ method: 'GET', path: '/events', handle: follow }];

function follow(engine: Engine, call: RouteCall): Reply {
  const { query } = call;
  const since = timeParameter(query, 'since');
  const until = timeParameter(query, 'until');
  if (since !== undefined && until !== undefined && since > until) {
    const [from, to] = [query.get('since') ?? '', query.get('until') ?? ''];
    throw invalid(`\`since\` time (${from}) cannot be after \`until\` time (${to})`);
  }
  const filters = parseFilters(query);
  const events = eventLogOf(engine);
  const range = { since: since ?? Number.NEGATIVE_INFINITY, until: until ?? Number.POSITIVE_INFINITY };
  const first = since === undefined && until === undefined ? events.count : 0;
  const format = formatOf(engine, call);
  return { status: 200, type: format.type, body: streamOf(engine, first, range, filters, format) };
}

interface Format {
  readonly type: string;
  readonly hasLegacyFields: boolean;
}

const jsonLines = 'application/jsonl';
/** RFC 7464: a record separator precedes each line. */
const jsonSequence = 'application/json-seq';

/** An engine that can negotiate the content type does so for every API version. */
function formatOf(engine: Engine, { request, version }: RouteCall): Format {
  const hasLegacyFields = isOlder(version, '1.52');
  const offered = isOlder(engineRelease(engine).api.newest, '1.52')
    ? []
    : [jsonLines, 'application/x-ndjson', jsonSequence];
  const [best] = (request.headers.get('accept') ?? '')
    .split(',')
    .map((entry) => ({
      type: entry.replace(/;.*/, '').trim(),
      quality: Number(/;\s*q=([\d.]+)/.exec(entry)?.[1] ?? 1),
    }))
    .filter(({ type, quality }) => quality > 0 && offered.includes(type))
    .sort((a, b) => b.quality - a.quality);
  return { type: best?.type ?? (hasLegacyFields ? 'application/json' : jsonLines), hasLegacyFields };
}

/** A time parameter in microseconds since 1970; undefined if absent. */
function timeParameter(query: Query, name: string): number | undefined {
  const text = query.get(name) ?? '';
  if (text === '') return undefined;
  const instant = parseUnixTime(text);
  if (instant !== undefined) return instant;
  throw invalid(`strconv.ParseInt: parsing ${JSON.stringify(text)}: invalid syntax`);
}

/** Microseconds since 1970. */
interface Range {
  readonly since: number;
  readonly until: number;
}

/** When `until` is reached may only be an estimate, so it is worked out again after this much virtual time. */
const untilCheckPeriod = 10 * second;

/** @param first the number of initial events to skip, whether or not they match */
function streamOf(
  engine: Engine,
  first: number,
  { since, until }: Range,
  filters: Filters,
  format: Format,
): Stream {
  const { swarm, view } = engine;
  const isInRange = ({ at }: EngineEvent): boolean => {
    const date = instantOf(engine, at);
    return date >= since && date <= until;
  };
  const events = eventLogOf(engine);
  let seen = first;
  let closed = false;
  const memoryAtOpen = volatileStateOf(engine);
  return {
    *next(): Fiber<Uint8Array | undefined> {
      while (!closed) {
        if (swarm.memoryOf(engine.host) !== memoryAtOpen) throw new ConnectionLost();
        const found = events.since(seen).filter((event) => isInRange(event) && matches(event, filters));
        seen = events.count;
        if (found.length > 0) return linesOf(engine, found, format);
        const end = view.calendar.timeOf(until);
        if (swarm.world.now >= end) return undefined;
        const deadline =
          end === Number.POSITIVE_INFINITY ? end : Math.min(end, swarm.world.now + untilCheckPeriod);
        yield* waitFor(engine, () => closed || events.count > seen, deadline);
      }
      return undefined;
    },
    isPassive: () => until === Number.POSITIVE_INFINITY,
    close: () => {
      closed = true;
    },
  };
}

function linesOf(engine: Engine, events: readonly EngineEvent[], format: Format): Uint8Array {
  const separator = format.type === jsonSequence ? '\x1e' : '';
  const lines = events.map(({ Type, Action, Actor, scope, at }) => {
    const instant = instantOf(engine, at);
    const time = Math.floor(instant / 1_000_000);
    // Nanoseconds since 1970 do not fit a number.
    const timeNano = BigInt(instant) * 1_000n;
    const legacy = format.hasLegacyFields && legacyFieldsOf({ Type, Action, Actor });
    return `${separator}${encodeJsonEscapingHtml({ ...legacy, Type, Action, Actor, scope, time, timeNano })}\n`;
  });
  return new TextEncoder().encode(lines.join(''));
}

/** Events of containers and images repeat some fields under their names of API 1.21 (moby: daemon/events). */
function legacyFieldsOf({ Type, Action, Actor }: Pick<EngineEvent, 'Type' | 'Action' | 'Actor'>) {
  if (Type !== 'container' && Type !== 'image') return {};
  const from = Type === 'container' ? Actor.Attributes.image : undefined;
  return { status: Action, ...(Actor.ID !== '' && { id: Actor.ID }), ...(from && { from }) };
}

const objects = ['container', 'daemon', 'network', 'node', 'plugin', 'secret', 'service', 'volume', 'config'];

/** These actions are followed by a colon and details, so filters match them by prefix. */
const prefixActions = ['health_status', 'exec_create', 'exec_start'];

/**
 * Object filters match a prefix of the actor's ID or name, regardless of the event type. Unknown filters are
 * ignored.
 */
function matches(event: EngineEvent, filters: Filters): boolean {
  const { Type, Action, Actor, scope } = event;
  const { ID, Attributes } = Actor;
  const byPrefix = valuesFor(filters, 'event').some((action) => prefixActions.includes(action));
  return (
    (byPrefix ? matchesPrefix : matchesExactly)(filters, 'event', Action) &&
    matchesExactly(filters, 'type', Type) &&
    matchesExactly(filters, 'scope', scope) &&
    hasLabels(filters, 'label', Attributes) &&
    objects.every((object) => matchesPrefix(filters, object, ID, Attributes.name ?? '')) &&
    matchesExactly(filters, 'image', ...imageNamesOf(event))
  );
}

/** The image of an event, or of its container, with and without its tag. */
function imageNamesOf({ Type, Actor: { ID, Attributes } }: EngineEvent): readonly string[] {
  const name = (Type === 'image' ? Attributes.name : Attributes.image) ?? '';
  const withoutTag = (image: string): string => attempt(ParseFailure, () => repositoryOf(image)) ?? image;
  return [ID, name, withoutTag(ID), withoutTag(name)];
}
