// Finds the requests of a replay that are worth a step: the first of each stream, the first with each other outcome, and
// the totals of a stream at its end.

import type { RequestTrace, TraceOutcome } from '../../../lab/observe/view-model/network/network-view.ts';
import { outcomeOf, RequestTraces } from '../../../lab/observe/view-model/network/request-traces.ts';
import type { Swarm } from '../../../simulation/cluster/swarm.ts';
import type { RequestEvent } from './step.ts';

/** @returns a function that lists the events once the replay has ended */
export function watchRequests(swarm: Swarm): () => readonly RequestEvent[] {
  const events: RequestEvent[] = [];
  /** For each source, its latest request with each outcome. */
  const latest = new Map<string, Map<TraceOutcome | undefined, RequestTrace>>();
  /** A fast stream has more requests than are traced, so the totals are counted apart. */
  const streams = new Map<string, { at: number; readonly totals: Map<TraceOutcome, number> }>();
  RequestTraces.of(swarm).onEnd = (trace) => {
    const known = latest.get(trace.source) ?? new Map<TraceOutcome | undefined, RequestTrace>();
    // The response to a scenario's last request may arrive just after the end of its chapter.
    const at = known.size === 0 ? trace.at : swarm.world.now;
    if (!known.has(trace.outcome)) events.push({ what: 'request', at, trace });
    latest.set(trace.source, known.set(trace.outcome, trace));
  };
  const stopped = new Set<string>();
  swarm.watch({
    event: ({ to, body }) => {
      if (body.kind === 'requests.stop') stopped.add(`${to}/${body.stream}`);
    },
    note: (host, note) => {
      if (note.kind !== 'request.sent' && note.kind !== 'request.ended') return;
      const source = `${host}/${note.stream}`;
      const stream = streams.get(source) ?? { at: 0, totals: new Map<TraceOutcome, number>() };
      streams.set(source, stream);
      if (note.kind === 'request.sent') stream.at = swarm.world.now;
      else stream.totals.set(outcomeOf(note.ending), (stream.totals.get(outcomeOf(note.ending)) ?? 0) + 1);
    },
  });
  return () => [
    ...events,
    ...[...streams].flatMap(([source, { at, totals }]): readonly RequestEvent[] => {
      const [trace, ...others] = latest.get(source)?.values() ?? [];
      const sent = [...totals.values()].reduce((sum, each) => sum + each, 0);
      if (trace === undefined || sent < 2 || !stopped.has(source)) return [];
      const last = Math.max(at, ...events.flatMap((each) => (each.trace.source === source ? each.at : [])));
      return [{ what: 'load', at: last, trace, others, sent, totals: [...totals] }];
    }),
  ];
}
