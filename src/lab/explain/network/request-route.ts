// Explains the route of a request: the machine that received it, and the task that the machine picked.

import type { PathMessage } from '../../observe/view-model/network/exchange.ts';
import { isPathMessage, keyOf } from '../../observe/view-model/network/request-traces.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { inputBefore } from '../origins/origins.ts';
import type { Event, RunRecord } from '../record.ts';
import { replayRequests } from '../replay.ts';
import { requestsOf } from './recorded-requests.ts';
import { explainSharedName, isShared, lookupLink, resolvedName, sharingClause } from './service-names.ts';

/** A message of a request that is described. Connection setup is left out. */
interface Hop {
  readonly event: Event;
  readonly body: PathMessage;
}

/** @param request the client's machine and the request's number there, such as `client/12` */
export function explainRequestRoute(record: RunRecord, request: string): Draft | undefined {
  const route = explainHops(record, request);
  const trace = route && replayRequests(record.run).find(request);
  return trace === undefined ? route : route && { ...route, picture: msg('pathPicture', trace) };
}

function explainHops(record: RunRecord, request: string): Draft | undefined {
  const hops = record.events.flatMap((event): readonly Hop[] =>
    event.kind === 'message' && isPathMessage(event.body) && keyOf(event.body, event.to) === request
      ? [{ event, body: event.body }]
      : [],
  );
  const [first] = hops;
  const last = hops.findLast(({ body }) => 'answer' in body);
  if (first === undefined) return undefined;
  const entryHost = first.event.to;
  const answer = last !== undefined && 'answer' in last.body ? last.body.answer : undefined;
  const links = [
    rootLink(record, inputBefore(record, first.event.seq)),
    ...hops.flatMap(({ event, body }) => linkOf(record, event, body)),
  ];
  // Between two containers of one machine, only the answer is a message.
  if ('answer' in first.body && !isForContainer(record, request)) return undefined;
  if (answer?.kind !== 'response') {
    if ('answer' in first.body) return undefined;
    const { port } = first.body;
    const address = `${first.body.kind === 'overlay.request' ? first.body.address : entryHost}:${port}`;
    const outcome = msg(
      answer === undefined
        ? 'requestUnanswered'
        : answer.kind === 'refused'
          ? 'requestRefused'
          : 'requestAborted',
    );
    return {
      subject: 'request',
      line: msg('sentence', msg('requestOutcome', address, outcome)),
      chain: chainOf(links),
    };
  }
  const { by } = answer;
  if (first.body.kind !== 'request')
    return explainInnerRoute(record, request, links, msg('respondsOn', by.name, by.host));
  const line =
    by.host === entryHost
      ? msg('servedLocally', by.name, entryHost)
      : msg('servedRemotely', by.name, by.host, entryHost);
  return {
    subject: 'request',
    line,
    chain: chainOf(links),
    rule: sourceRule('R-N5', msg('ruleRoutingMesh')),
  };
}

function isForContainer(record: RunRecord, request: string): boolean {
  return requestsOf(record).some(
    ({ ended: { host, note }, target }) =>
      target.kind === 'container' && 'id' in note && `${host}/${note.id}` === request,
  );
}

/** The route of a request from a container to another one, which begins with a lookup and passes no published port. */
function explainInnerRoute(
  record: RunRecord,
  request: string,
  links: readonly ChainLink[],
  outcome: Message,
): Draft {
  const route: Draft = {
    subject: 'request',
    line: msg('sentence', outcome),
    chain: chainOf(links),
    rule: sourceRule('R-N12', msg('ruleDiscovery')),
  };
  const sent = record.notes.find(
    ({ host, note }) => note.kind === 'container.connection' && `${host}/${note.id}` === request,
  );
  if (sent?.note.kind !== 'container.connection' || sent.note.name === sent.note.address) return route;
  const { name, address } = sent.note;
  const found = resolvedName(record, name, address, sent.seq);
  const lookup = found ? lookupLink(sent, found) : linkAt(sent, 'DNS', msg('nameResolvesTo', name, address));
  const chain = chainOf(links.toSpliced(1, 0, lookup));
  if (found === undefined || !isShared(found)) return { ...route, chain };
  return {
    ...explainSharedName(record, found),
    subject: 'request',
    line: msg('but', outcome, sharingClause(found)),
    chain,
  };
}

/** The route of the last request; undefined if there is none, or if it got no answer. */
export function explainLastRoute(record: RunRecord): Draft | undefined {
  const last = requestsOf(record).at(-1);
  if (last === undefined) return undefined;
  const { note, seq, host } = last.ended;
  if (note.kind === 'container.connection') {
    const isAnswered = last.ending.kind === 'response' || last.ending.kind === 'refused';
    return isAnswered ? explainRequestRoute(record, `${host}/${note.id}`) : undefined;
  }
  const { body, to } = record.eventOf(seq);
  return isPathMessage(body) ? explainRequestRoute(record, keyOf(body, to)) : undefined;
}

function linkOf(record: RunRecord, event: Event, body: PathMessage): readonly ChainLink[] {
  const { from, to } = event;
  const link = (actor: string, sentence: Message): readonly ChainLink[] => [linkAt(event, actor, sentence)];
  switch (body.kind) {
    case 'request':
      return link(to, msg('requestReceived', to, body.port));
    case 'overlay.request': {
      const task = taskAt(record, body.address);
      return link(from, msg('requestForwarded', from, task ?? body.address, to));
    }
    case 'overlay.answered':
    case 'request.answered': {
      const { answer } = body;
      if (answer.kind !== 'response') return [];
      return answer.by.host === from
        ? link(answer.by.name, msg('taskResponds', answer.by.name))
        : link(from, msg('responseForwarded', from));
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
