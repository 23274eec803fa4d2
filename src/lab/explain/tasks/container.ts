// Explains a standalone container (`docker run`): why it runs, or why it does not.

import { attachTimeout, attachTimeoutError } from '../../../simulation/agent/attachments.ts';
import { wrongTargetPort } from '../../../simulation/agent/commands/listening.ts';
import type { Container } from '../../../simulation/agent/container.ts';
import { isRestarting } from '../../../simulation/agent/lifecycle.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type CitedRule, type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { restoreRemedy } from '../future/repairs.ts';
import { restoreHosts, unpause } from '../future/steps.ts';
import { type RemedyStep, testedRemedy } from '../future/trial.ts';
import { currentOutage } from '../origins/availability.ts';
import { disruptionSince, lastDisruption } from '../origins/disruptions.ts';
import { linkAt, rootLink, timerLink } from '../origins/links.ts';
import { fitLine, quote, repeats } from '../phrases.ts';
import { containerOf, type Event, type RunRecord } from '../record.ts';
import type { StandaloneContainer, Transition } from './container-history.ts';
import { withRefusal } from './mistakes.ts';
import { isIdOf } from './task.ts';

const restartRule: CitedRule = sourceRule('R-D10', msg('ruleContainerRestart'));

/** The container with this name or ID. Of several with one name, the newest that still exists. */
export function findStandalone(record: RunRecord, subject: string): StandaloneContainer | undefined {
  const named = record.standalone.all.filter(
    ({ container: { id, config } }) => config.name === subject || isIdOf(subject, id),
  );
  return named.findLast(({ transitions }) => transitions.at(-1)?.phase !== 'removed') ?? named.at(-1);
}

export function explainStandalone(record: RunRecord, found: StandaloneContainer): Draft {
  const { host, container, transitions } = found;
  const { name } = container.config;
  // The creation, and the last changes.
  const shown = [...transitions.slice(0, 1), ...transitions.slice(1).slice(-3)];
  const links = shown.flatMap((transition) => linksOf(record, found, transition));
  // `docker run` both creates and starts the container, so drop the second link to the same command.
  const chain = chainOf(
    links.filter(
      ({ facts: { command } }, i) => command === undefined || command !== links[i - 1]?.facts.command,
    ),
  );
  const base = { subject: name, chain, rule: restartRule };
  if (transitions.at(-1)?.phase === 'removed') {
    const line = msg('containerRemoved', name, host, container.config.autoRemove);
    return { subject: name, line, chain };
  }
  const outage = currentOutage(record, host);
  if (outage !== undefined && (!record.world.isUp(host) || outage.state === 'frozen')) {
    const youCan = restoreRemedy(record, host);
    return {
      ...base,
      line: msg('containerOnUnavailableNode', name, host, outage.text),
      chain: chainOf([...chain, ...(outage.cause ? [outage.cause.link] : [])]),
      ...(youCan && { youCan }),
    };
  }
  if (container.refusal !== undefined)
    return withRefusal(base, name, container.config.image, container.refusal);
  const agent = container.phase === 'running' ? record.swarm.memoryOf(host)?.daemon : undefined;
  const closed = agent && wrongTargetPort(agent, container);
  if (closed !== undefined)
    return withRefusal(
      { subject: name, chain },
      msg('refusesConnections', name),
      container.config.image,
      closed,
    );
  if (container.paused !== undefined) {
    const youCan = testedRemedy(record, [unpause(host, [container])], {
      isMet: (world) => containerOf(world, host, container.key)?.paused === undefined,
    });
    return { ...base, line: msg('containerPaused', name, host), ...(youCan && { youCan }) };
  }
  const isStopped = ['created', 'exited'].includes(container.phase) && !isRestarting(container);
  if (!isStopped) return { ...base, line: activeLine(container, host) };
  const youCan = testedRemedy(record, [startAdvice(record, found)], {
    isMet: (world) => containerOf(world, host, container.key)?.phase === 'running',
  });
  return {
    ...base,
    line: stoppedLine(container, host),
    ...(youCan && { youCan }),
  };
}

function activeLine(container: Container, host: string): Message {
  const { config, phase, health, restartCount, exitCode } = container;
  const { name } = config;
  if (phase === 'exited') return msg('containerRestarting', name, exitCode, config.restart.name);
  if (phase === 'starting') return msg('containerStarting', name, host);
  const runs = msg('containerRuns', name, host);
  if (health.status === 'unhealthy') return msg('but', runs, msg('containerUnhealthy'));
  if (restartCount > 0) return msg('but', runs, msg('containerWasRestarted', repeats(restartCount)));
  return msg('sentence', runs);
}

function stoppedLine({ config: { name }, phase, startError, exitCode }: Container, host: string): Message {
  if (startError.includes(attachTimeoutError)) return msg('containerNotAttached', name);
  if (startError !== '') {
    const failed = msg('containerStartFailed', name, host);
    return fitLine(msg('because', failed, quote(startError)), msg('sentence', failed));
  }
  return phase === 'created'
    ? msg('containerNeverStarted', name, host)
    : msg('containerExited', name, host, exitCode);
}

/** `docker start`, after the machine has been reconnected if it is cut off. */
function startAdvice(record: RunRecord, { host, container }: StandaloneContainer): readonly RemedyStep[] {
  const needsManagers = container.networks.some(({ scope }) => scope === 'swarm');
  return [
    ...(needsManagers ? restoreHosts(record, [host]) : []),
    { text: msg('startContainer'), command: `docker start ${container.config.name}`, host },
  ];
}

/** A transition, preceded by what has caused it. */
function linksOf(
  record: RunRecord,
  found: StandaloneContainer,
  transition: Transition,
): readonly ChainLink[] {
  const { event, phase, startError } = transition;
  const { host, container } = found;
  const { name } = container.config;
  const isInput = event.kind === 'command' || event.kind === 'fault';
  const input = isInput ? [rootLink(record, event)] : [];
  const byDaemon = (sentence: Message): ChainLink => linkAt(event, 'daemon', sentence);
  if (startError !== '') {
    const cut = startError.includes(attachTimeoutError)
      ? (lastDisruption(record, host, event.seq) ??
        disruptionSince(record, host, event.seq, event.at - attachTimeout))
      : undefined;
    const failed = msg('daemonCannotStart', host, name, quote(startError));
    return [...input, ...(cut ? [cut.link] : []), linkAt(event, 'daemon', failed, { error: startError })];
  }
  switch (phase) {
    case 'starting':
      return event.body.kind === 'agent.container' ? [byDaemon(msg('daemonRestarts', host, name))] : input;
    case 'running':
      return [byDaemon(msg('daemonRuns', host, name))];
    case 'exited':
      return isInput ? input : exitLinks(record, found, event);
    default:
      return input;
  }
}

/** The links for an exit: the program ended by itself, or a command stopped it after its last start. */
function exitLinks(
  record: RunRecord,
  { host, container, transitions }: StandaloneContainer,
  exit: Event,
): readonly ChainLink[] {
  const own = timerLink(record, exit);
  if (own?.root === 'image') return [own];
  const started = transitions.findLast(
    ({ phase, event }) => phase === 'starting' && record.isBefore(event.seq, exit.seq),
  );
  const command = record.lastEvent(
    exit.seq,
    ({ to, body }) =>
      to === host &&
      (body.kind === 'node.stop-daemon' ||
        ((body.kind === 'node.stop' || body.kind === 'node.signal') && body.taskId === container.key)),
  );
  const isCause = command !== undefined && !record.isBefore(command.seq, started?.event.seq ?? 0);
  const { name } = container.config;
  return [...(isCause ? [rootLink(record, command)] : []), linkAt(exit, name, msg('containerExits', name))];
}
