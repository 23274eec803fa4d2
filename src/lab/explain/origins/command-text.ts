// Describes a command from outside the swarm as one sentence of an explanation. If the command line was
// recorded, the sentence quotes it as the user typed it.

import type { Target } from '../../../simulation/cluster/traffic/requests.ts';
import { senderLine } from '../../observe/cause/sender.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { Facts } from '../explanation.ts';
import { quote } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';

/** An actor, a sentence about it, and the raw values behind the sentence. */
export type Statement = readonly [actor: string, sentence: Message, facts?: Facts];

/** Describes an external command. Most are typed by an operator. */
export function describeCommand(record: RunRecord, event: Event): Statement {
  const { body, to } = event;
  switch (body.kind) {
    case 'node.election-timeout':
      return ['operator', msg('operatorExpiresTimeout', to)];
    case 'requests.start': {
      const { count, target } = body;
      return record.world.configOf(to).role === 'client'
        ? ['client', msg('externalClientSends', count === 1, addressOf(target))]
        : ['client', msg('clientSendsRequests', to, count === 1, addressOf(target))];
    }
    default: {
      const sender = record.senderOf(event);
      const injected = sender === undefined ? injectedClause(record, event) : undefined;
      if (injected !== undefined) return [to, msg('sentence', injected)];
      if (sender === undefined) return ['client', msg('clientCalls', to, requestOf(record, body))];
      const [command, location] = [senderLine(sender), sender.location ?? ''];
      const facts = { command, ...(location && { location }) };
      return ['operator', msg('operatorTypes', quote(command), to), facts];
    }
  }
}

/** A schedule injects some faults as commands that nobody has typed. */
export function injectedClause(record: RunRecord, { body, to }: Event): Message | undefined {
  if (body.kind === 'node.kill') return msg('killsContainer', to, record.taskNameOf(body.taskId));
  return body.kind === 'node.stop-daemon' ? msg('stopsEngine', to) : undefined;
}

/** The name of a request, such as `service.update web`. */
function requestOf(record: RunRecord, body: Event['body']): string {
  if (body.kind !== 'node.call')
    return 'taskId' in body ? `${body.kind} ${record.taskNameOf(body.taskId)}` : body.kind;
  const { call } = body;
  if ('nodeId' in call) return `${call.method} ${record.nodeName(call.nodeId)}`;
  if ('serviceId' in call) return `${call.method} ${record.nameOf('service', call.serviceId)}`;
  return 'spec' in call ? `${call.method} ${call.spec.name}` : call.method;
}

/** Formats a request target like `db` or `worker1:8080`. */
export function addressOf(target: Target): string {
  const site = target.http?.site;
  // Prefer the HTTP host if it is a domain name, and not a machine name or an IP address.
  if (site !== undefined && /\.[a-z]/.test(site.host)) return `${site.host}:${site.port}`;
  if (target.kind === 'port') return `${target.host}:${target.port}`;
  return target.port === 80 ? target.to : `${target.to}:${target.port}`;
}
