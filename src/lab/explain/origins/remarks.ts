// Explains a subject (such as a service or a network) by a docker command that did not do what the user
// asked. A "remark" is recorded with such a command: an error, a warning, or an existing network that a
// deploy skipped. What the command failed to do leaves no trace in the store, so the subject's history does
// not show it.

import type { Service } from '../../../simulation/model/objects.ts';
import type { Remark, Sender } from '../../../simulation/sim/event.ts';
import { senderLine } from '../../observe/cause/sender.ts';
import { type Message, msg } from '../catalogue/message.ts';
import type { ChainLink, Draft } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { deployRemedy } from '../future/steps.ts';
import { lastDeployOf } from '../network/service-names.ts';
import { removalRemedy } from '../nodes/removal.ts';
import { list, quote } from '../phrases.ts';
import type { Event, RunRecord } from '../record.ts';
import { causesOf } from './causes.ts';
import { rootLink } from './links.ts';
import { commandedChanges } from './spec-origins.ts';

const readingCommands = new Set([
  'inspect',
  'ls',
  'list',
  'ps',
  'logs',
  'services',
  'info',
  'events',
  'exec',
]);

/**
 * Finds the last command that names the subject or appears in `base`, and explains that command's remark.
 * Undefined if it has none, or if the remark is not an error and `base` is already noteworthy.
 * @param base the explanation of the subject without remarks, if there is one
 */
export function explainRemark(record: RunRecord, subject: string, base?: Draft): Draft | undefined {
  const inChain = new Set(base?.chain.map(({ event }) => event));
  const event = record.events.findLast(
    (each) => each.kind === 'command' && (inChain.has(each.seq) || isAbout(record, subject, each)),
  );
  const sender = event && record.senderOf(event);
  const remarks = sender?.remarks?.filter(({ at }) => at <= record.world.now) ?? [];
  // Prefer a remark about the subject's network. Otherwise take the last, which is the error if there is one.
  const remark = remarks.find((each) => 'network' in each && each.network === subject) ?? remarks.at(-1);
  if (event === undefined || sender === undefined || remark === undefined) return undefined;
  const [line, sentence] = sentencesOf(sender, remark);
  const links = remarkLinks(record, event, remark, sentence);
  if (remark.kind === 'error' || base === undefined) {
    const call = event.body.kind === 'node.call' ? event.body.call : undefined;
    const youCan = call?.method === 'node.remove' ? removalRemedy(record, call.nodeId) : deployRemedy(remark);
    return {
      subject,
      line,
      chain: chainOf([...namedChanges(record, remark), ...links]),
      ...(youCan && { youCan }),
      ...(base?.others && { others: base.others }),
    };
  }
  return base.isNoteworthy ? undefined : { ...base, line, chain: chainOf([...base.chain, ...links]) };
}

/**
 * Explains a service that the last deploy of its stack did not reach, because it ended with an error.
 * @param well the explanation of the service without remarks. A later cause in it takes precedence.
 */
export function explainUndeployed(record: RunRecord, service: Service, well: Draft): Draft | undefined {
  const sender = lastDeployOf(record, service);
  const error = sender?.remarks?.find(({ kind, at }) => kind === 'error' && at <= record.world.now);
  if (sender === undefined || error === undefined) return undefined;
  const requests = record.events.filter(
    (each) => each.kind === 'command' && record.senderOf(each) === sender,
  );
  const [first, last] = [requests[0], requests.at(-1)];
  if (first === undefined || last === undefined) return undefined;
  const hasChanged = commandedChanges(record, service.id).some(({ at }) => at >= first.at);
  if (hasChanged || (well.isNoteworthy && well.chain.some((link) => isUserCause(link) && link.at > error.at)))
    return undefined;
  const { name } = service.spec;
  const youCan = deployRemedy(error);
  return {
    subject: name,
    line: sentencesOf(sender, error)[0],
    chain: remarkLinks(record, last, error, msg('deployStops', name)),
    ...(youCan && { youCan }),
  };
}

type TimedRemark = Remark & { readonly at: number };

/** Two links: the command, and the client's reaction to the remark. */
function remarkLinks(
  record: RunRecord,
  event: Event,
  remark: TimedRemark,
  sentence: Message,
): readonly ChainLink[] {
  const facts = 'text' in remark ? { error: firstLine(remark.text) } : {};
  return [rootLink(record, event), { at: remark.at, actor: 'client', sentence, facts, event: event.seq }];
}

/**
 * Whether a docker command that changes something concerns the subject. The empty subject is the whole swarm.
 * The request and the remarks are searched too, because `docker stack deploy` affects objects that its
 * arguments do not name.
 */
function isAbout(record: RunRecord, subject: string, event: Event): boolean {
  const call = event.body.kind === 'node.call' ? event.body.call : undefined;
  const { words = [], remarks = [] } = record.senderOf(event) ?? {};
  if (words[0] !== 'docker' || words.slice(1, 3).some((word) => readingCommands.has(word))) return false;
  return [
    '', // Every such command concerns the whole swarm.
    ...words.slice(2).flatMap((word) => word.split(/[=,]/)), // `web=3` names web.
    ...remarks.flatMap((remark) => ('network' in remark ? remark.network : [])),
    ...(words[1] === 'swarm' ? [event.to] : []),
    ...(call && 'serviceId' in call ? [record.nameOf('service', call.serviceId)] : []),
    ...(call && 'spec' in call && 'name' in call.spec ? [call.spec.name] : []),
  ].includes(subject);
}

function sentencesOf(sender: Sender, remark: Remark): readonly [line: Message, link: Message] {
  if (remark.kind === 'existing network')
    return [
      msg('networkNotChanged', remark.network, list(remark.settings)),
      msg('deploySkipsNetwork', remark.network),
    ];
  const text = quote(firstLine(remark.text));
  const command = quote(senderLine(sender));
  return [
    msg(remark.kind === 'error' ? 'commandRefused' : 'commandWarned', command, text),
    msg('clientReports', remark.kind === 'error'),
  ];
}

/**
 * The causes of the last creation or removal of an object that Docker's error message names, such as the
 * service that already uses a port.
 */
function namedChanges(record: RunRecord, remark: TimedRemark): readonly ChainLink[] {
  const words = new Set(remark.kind === 'error' ? remark.text.split(/[^\w.-]+/) : []);
  const change = record.changes.findLast(({ event, at }) => {
    if (event.action === 'update' || event.kind === 'task' || event.kind === 'node' || at > remark.at)
      return false;
    return words.has((event.action === 'create' ? event.after : event.before).spec.name);
  });
  return causesOf(record, change);
}

function firstLine(text: string): string {
  return text.split('\n', 1).join();
}
