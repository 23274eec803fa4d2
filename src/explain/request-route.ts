// Explains the route of a request: the machine that received it, and the task that the machine picked.

import type { OverlayAnswer, OverlayRequest, PortAnswer, PortRequest } from '../model/traffic.ts';
import { chainOf, type Explanation, type ExplanationLink } from './explanation.ts';
import { rootLink } from './links.ts';
import type { Event, RunRecord } from './record.ts';

/** The messages of a request that are described. Connection setup is left out. */
type TrafficMessage = PortRequest | OverlayRequest | OverlayAnswer | PortAnswer;

interface Hop {
  readonly event: Event;
  readonly body: TrafficMessage;
}

/** @param request the client's machine and the request's number there, such as `client/12` */
export function explainRequestRoute(record: RunRecord, request: string): Explanation | undefined {
  const hops = record.events.flatMap((event): readonly Hop[] =>
    event.kind === 'message' && isTraffic(event.body) && keyOf(event.body, event.to) === request
      ? [{ event, body: event.body }]
      : [],
  );
  const [first] = hops;
  const last = hops.findLast(({ body }) => 'answer' in body);
  if (first === undefined) return undefined;
  const entryHost = first.event.to;
  const answer = last !== undefined && 'answer' in last.body ? last.body.answer : undefined;
  const by = answer?.kind === 'response' ? answer.by : undefined;
  const links = hops.flatMap(({ event, body }) => linkOf(record, event, body));
  const line =
    by === undefined
      ? `${entryHost} has taken a request, and nothing has come back yet.`
      : by.host === entryHost
        ? `${by.name} answers: it runs on ${entryHost}, which was asked.`
        : `${by.name} on ${by.host} answers, though ${entryHost} was asked.`;
  return {
    subject: 'request',
    line,
    chain: chainOf([rootLink(record, rootOfRequest(record, first.event)), ...links]),
    rule: {
      text: 'Every machine takes requests at a published port, and passes them to the tasks in turn.',
      tag: 'src',
      reference: 'R-N5',
    },
    next: 'The next request to this machine goes to another task.',
  };
}

function isTraffic(body: Event['body']): body is TrafficMessage {
  return (
    'kind' in body &&
    (body.kind === 'request' ||
      body.kind === 'request.answered' ||
      body.kind === 'overlay.request' ||
      body.kind === 'overlay.answered')
  );
}

function keyOf({ id, route }: TrafficMessage, to: string): string {
  return `${route[0] ?? to}/${id}`;
}

/** The command that started the requests. */
function rootOfRequest(record: RunRecord, event: Event): Event {
  let root = event;
  while (root.cause > 0) root = record.eventOf(root.cause);
  return root;
}

function linkOf(
  record: RunRecord,
  { at, from, to, seq }: Event,
  body: TrafficMessage,
): readonly ExplanationLink[] {
  const link = (actor: string, sentence: string): readonly ExplanationLink[] => [
    { at, actor, sentence, facts: {}, event: seq },
  ];
  switch (body.kind) {
    case 'request':
      return link(to, `${to} takes the request at port ${body.port}.`);
    case 'overlay.request': {
      const task = taskAt(record, body.address);
      return link(from, `${from} passes it to ${task ?? body.address} on ${to}.`);
    }
    case 'overlay.answered':
    case 'request.answered': {
      const { answer } = body;
      if (answer.kind !== 'response') return link(from, `${from} refuses it.`);
      return answer.by.host === from
        ? link(answer.by.name, `${answer.by.name} answers.`)
        : link(from, `${from} passes the answer back.`);
    }
  }
}

function taskAt(record: RunRecord, address: string): string | undefined {
  const change = record
    .changesOf('task')
    .findLast(
      ({ event }) =>
        event.action !== 'remove' &&
        event.after.networks.some(({ addresses }) =>
          addresses.some((each) => each.startsWith(`${address}/`)),
        ),
    );
  return change === undefined || change.event.action === 'remove'
    ? undefined
    : record.taskName(change.event.after);
}
