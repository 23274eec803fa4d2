// Explains a request that was cut off because its container was stopped while it worked on the response.

import { TaskState } from '../../../simulation/model/state.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule } from '../draft.ts';
import { causesOf } from '../origins/causes.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { originLinks } from '../origins/origins.ts';
import { duration, fitLine } from '../phrases.ts';
import { containerOf, type Event, type RunRecord } from '../record.ts';
import { graceRemedy } from './grace-remedy.ts';
import type { Incident } from './incident.ts';

/**
 * Undefined unless the connection was closed because a container ended.
 * @param outcome the start of the summary line
 */
export function explainAborted(
  incident: Incident,
  outcome: Message,
): Pick<Draft, 'line' | 'chain' | 'rule' | 'youCan'> | undefined {
  const { past: record, request } = incident;
  const { ended, ending } = request;
  if (ending.kind !== 'closed') return undefined;
  let exit = record.eventOf(ended.seq);
  while (exit.kind === 'message' && exit.cause > 0) exit = record.eventOf(exit.cause);
  const { body, to: host } = exit;
  if (!('taskId' in body)) return undefined;
  if (body.kind !== 'agent.container' || !['stopped', 'killed', 'quit'].includes(body.what))
    return { line: msg('sentence', outcome), chain: originLinks(record, exit) };
  const name = record.taskNameOf(body.taskId);
  const signalled = record.eventOf(exit.cause);
  const { stopping, behaviour } = containerOf(record.worldAfter(signalled.seq), host, body.taskId) ?? {};
  const isKilled = body.what === 'killed' || (body.what === 'stopped' && stopping?.killed === true);
  const time = duration(exit.at - signalled.at);
  const reason = msg(isKilled ? 'killedAfterGrace' : 'exitsAfterSignal', name, time);
  const youCan = isKilled ? graceRemedy(incident, body.taskId, behaviour?.serves?.time ?? 0) : undefined;
  return {
    line: fitLine(msg('requestCutOff', reason), msg('sentence', outcome)),
    chain: [
      ...stopLinks(record, body.taskId, signalled),
      linkAt(signalled, 'daemon', msg('daemonSignals', host, name)),
      linkAt(exit, name, msg('sentence', reason)),
    ],
    rule: sourceRule('R-O7', msg('ruleGracePeriod')),
    ...(youCan && { youCan }),
  };
}

/** Why a container got its stop signal. */
function stopLinks(record: RunRecord, taskId: string, signalled: Event): readonly ChainLink[] {
  if (signalled.kind === 'command') return [rootLink(record, signalled)];
  const request = record
    .historyOf('task', taskId)
    .find(({ event }) => event.action === 'remove' || event.after.desiredState > TaskState.Running);
  if (request !== undefined && record.isBefore(request.seq, signalled.seq)) return causesOf(record, request);
  // The agent stops an unhealthy container by itself.
  const probe = record.lastEvent(
    signalled.seq,
    ({ body }) => body.kind === 'agent.container' && body.taskId === taskId && body.what.startsWith('probe'),
  );
  return originLinks(record, probe ?? signalled);
}
