// Finds the faults or commands that made a request fail, also if they are over.

import { isFault } from '../../../simulation/faults/records.ts';
import { millisecond, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { formatTime } from '../../base/time.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { faultSummary, rootLink } from '../causes/links.ts';
import { inputsBehind } from '../causes/without-inputs.ts';
import type { Diagnosis } from '../diagnosis.ts';
import { fitLine, list, quote } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { firstTestStream, isSuccess } from './network-faults.ts';
import type { Request } from './recorded-requests.ts';

/** The last failure is at the edge of its outage, which any change moves a little. So earlier requests count too. */
const margin = 5 * second;
/** Sent with the request, so that luck with the load balancer is not taken for a cure. */
const companions = 12;
/** For a request whose client has set no timeout. */
const defaultTimeout = 5 * second;

/**
 * Undefined if the request fails without the recent faults and commands too.
 * @param outcome the start of the line
 * @param isOver whether the request would succeed now
 */
export function explainByPastCauses(
  record: RunRecord,
  request: Request,
  outcome: Message,
  isOver: boolean,
): Pick<Diagnosis, 'line' | 'chain' | 'ifOnly'> | undefined {
  const causes = inputsBehindRequest(record, request);
  const last = causes.at(-1);
  if (last === undefined) return undefined;
  const link = rootLink(record, last);
  const isInjected = link.root === 'fault';
  const time = formatTime(last.at);
  const what = isFault(last.body) ? faultSummary(last.body) : quote(`${link.facts.command ?? ''}`);
  const short = msg('causedBy', outcome, isInjected, time, isOver);
  const isNamed = isFault(last.body) || link.facts.command !== undefined;
  return {
    line: fitLine(
      isNamed ? msg('causedBy', outcome, isInjected, what, isOver) : short,
      fitLine(short, msg('sentence', outcome)),
    ),
    chain: causes.map((cause) => rootLink(record, cause)),
    ifOnly: msg(
      'succeedsWithout',
      list(causes.map(({ at }) => formatTime(at)).filter((each, i, all) => each !== all[i - 1])),
    ),
  };
}

function inputsBehindRequest(record: RunRecord, request: Request): readonly Event[] {
  const { host, target, ended, time = 0, timeout = defaultTimeout } = request;
  const sent = Math.max(0, ended.at - time);
  const streams = new Set([
    firstTestStream,
    ...record.events.flatMap(({ to, body }) =>
      body.kind === 'requests.start' && to === host && equalData(body.target, target) ? body.stream : [],
    ),
  ]);
  const probe = { stream: firstTestStream, target, every: millisecond, timeout, count: companions };
  return inputsBehind(record, {
    seq: ended.seq,
    start: sent,
    isAbsentIn(world) {
      let [hasFailed, answered] = [false, 0];
      world.watch({
        note: (_host, note) => {
          if (note.kind !== 'request.ended' || !streams.has(note.stream) || world.now < sent - margin) return;
          if (!isSuccess(note.ending)) hasFailed = true;
          else if (note.stream === firstTestStream) answered += 1;
        },
      });
      world.schedule([
        { at: sent, input: { kind: 'command', host, body: { kind: 'requests.start', ...probe } } },
      ]);
      while (!hasFailed && answered < companions && world.step(sent + timeout + second)) {}
      return !hasFailed && answered === companions;
    },
  });
}
