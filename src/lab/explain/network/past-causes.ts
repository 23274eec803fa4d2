// Finds the faults or commands that made a request fail, even if their effect is over, by replaying the run
// without them.

import { millisecond, second } from '../../../simulation/model/duration.ts';
import { equalData } from '../../../simulation/model/equal.ts';
import { formatTime } from '../../base/time.ts';
import { type Message, msg, type Text } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { isUserCause } from '../explanation.ts';
import { inputName, rootLink } from '../origins/links.ts';
import { type Causes, inputsBehind } from '../origins/without-inputs.ts';
import { fitLine, list, quantity } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { firstTestStream, isSuccess } from './network-faults.ts';
import type { Request } from './recorded-requests.ts';

/**
 * In a replay, requests that fail up to this long before the request was sent count too. The last failure
 * lies at the end of its outage, and any change to the run moves that end a little.
 */
const margin = 5 * second;
/** How many test requests a replay adds, so that a lucky choice of backend is not mistaken for a fix. */
const testRequestCount = 12;
/** For a request whose client has set no timeout. */
const defaultTimeout = 5 * second;

/** The causes of a failed request, as found by replays. */
export interface PastCauses extends Pick<Draft, 'rule' | 'ifOnly'> {
  /** Oldest first. Empty if the request still fails without the faults and commands that were tried. */
  readonly chain: readonly ChainLink[];
  /**
   * Builds the summary line. Undefined if no cause was found.
   * @param outcome the start of the line
   * @param isOver whether the request would succeed now
   */
  line(outcome: Message, isOver: boolean): Message | undefined;
}

/**
 * @param record ends with the request
 * @param evidence a chain whose commands may be among the causes
 */
export function pastCausesOf(
  record: RunRecord,
  request: Request,
  evidence: readonly ChainLink[] = [],
): PastCauses {
  const suspects = new Set(evidence.filter(isUserCause).map(({ event }) => event));
  // Each set is a minimal group of faults and commands without which the request succeeds.
  const { sets, possible, untried } = inputsBehindRequest(record, request, suspects);
  const causes = sets.flat().sort((a, b) => (record.isBefore(a.seq, b.seq) ? -1 : 1));
  const timesOfSets = new Map(
    sets
      .map((set) => [...new Set(set.map(({ at }) => formatTime(at)))])
      .map((each) => [each.join(), list(each)]),
  );
  const findings = [
    ...[...timesOfSets.values()].map((each, i) => msg(i === 0 ? 'succeedsWithout' : 'alsoWithout', each)),
    ...(untried > 0 ? [msg('replayLimit', untried, possible)] : []),
  ];
  return {
    chain: causes.map((cause) => rootLink(record, cause)),
    line: (outcome, isOver) => lineOf(record, causes, outcome, isOver),
    ...(findings.length > 0 && { ifOnly: msg('sentences', findings) }),
    ...(causes.some(({ body }) => body.kind === 'leave-device') && {
      rule: sourceRule('R-N25', msg('ruleLeftoverVxlan')),
    }),
  };
}

/** Names the only fault or the only command, or else counts the causes. */
function lineOf(
  record: RunRecord,
  causes: readonly Event[],
  outcome: Message,
  isOver: boolean,
): Message | undefined {
  const faults = causes.filter((cause) => rootLink(record, cause).root === 'fault');
  const commands = causes.length - faults.length;
  const [main, ...others] = faults.length > 0 ? faults : causes;
  if (main === undefined) return undefined;
  const bare = msg('sentence', outcome);
  if (others.length > 0) {
    const counts = [
      ...(faults.length > 0 ? [quantity(faults.length, 'fault')] : []),
      ...(commands > 0 ? [quantity(commands, 'command')] : []),
    ];
    return fitLine(msg('causedBySeveral', outcome, list(counts), isOver), bare);
  }
  const naming = (what: Text) => msg('causedBy', outcome, faults.length > 0, what, isOver);
  const short = fitLine(naming(formatTime(main.at)), bare);
  const what = inputName(record, main);
  return what === undefined ? short : fitLine(naming(what), short);
}

/** A replay counts as a success if all test requests are answered, and none of the client's own fails. */
function inputsBehindRequest(record: RunRecord, request: Request, suspects: ReadonlySet<number>): Causes {
  const { host, target, ended, time = 0, timeout = defaultTimeout } = request;
  const sent = Math.max(0, ended.at - time);
  const streams = new Set([
    firstTestStream,
    ...record.events.flatMap(({ to, body }) =>
      body.kind === 'requests.start' && to === host && equalData(body.target, target) ? body.stream : [],
    ),
  ]);
  const probe = { stream: firstTestStream, target, every: millisecond, timeout, count: testRequestCount };
  return inputsBehind(record, {
    suspects,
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
      while (!hasFailed && answered < testRequestCount && world.step(sent + timeout + second)) {}
      return !hasFailed && answered === testRequestCount;
    },
  });
}
