// Follows a service's dependencies ("needs") to the root of a failure. For example, web needs api, api needs db, and
// the machine of db is off. All tasks of web and api run, but their requests fail because of that machine.

import { registryHost } from '../../../simulation/cluster/shape.ts';
import { second } from '../../../simulation/model/duration.ts';
import { behaviourOf } from '../../../simulation/model/images/image-behaviour.ts';
import type { Service, Task } from '../../../simulation/model/objects.ts';
import { serviceCause } from '../../observe/cause/cause-of.ts';
import { serviceFacts } from '../../observe/cause/facts.ts';
import { isYetToComplete } from '../../observe/converged.ts';
import { shortOutage } from '../../observe/outages/phases.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { causeText } from '../cause-text.ts';
import { type ChainLink, type Draft, withDetails } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { serviceRemedy } from '../future/service-remedies.ts';
import { dependencyOf, gapLink, networkGap, sharesNetwork } from '../network/dependencies.ts';
import { runningContainers } from '../origins/availability.ts';
import { causesOf } from '../origins/causes.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { withOrigins } from '../origins/fact-origins.ts';
import { linkAt } from '../origins/links.ts';
import { secondsText } from '../phase-text.ts';
import { fitLine } from '../phrases.ts';
import { containerOf, type RunRecord } from '../record.ts';
import { outageCauses } from './hindsight.ts';
import { lastEndedOutage } from './outages.ts';

/** A service that another one needs, directly or through further services. */
interface Need {
  /** The task whose program has the need. */
  readonly client: Task;
  /** For a removed service: its last definition. */
  readonly target: Service;
  /** The names from the first needed service to `target`. */
  readonly path: readonly string[];
}

/** One reason why a need is not met. It would be enough by itself. */
interface UnmetNeed extends Need {
  readonly why: 'down' | 'removed' | 'unreachable';
  readonly links: readonly ChainLink[];
}

/**
 * Adds a service's unmet needs and their causes. If the draft found no problem, they replace its summary line.
 * @param summary the start of that line
 */
export function withNeeds(record: RunRecord, service: Service, summary: Message, draft: Draft): Draft {
  const failures = needsOf(record, service).flatMap((need) => failuresOf(record, need));
  const [first] = failures;
  if (first === undefined) return draft;
  const clauseOf = ({ path, why }: UnmetNeed, who = '') => msg('needsFailing', who, path, msg('needIs', why));
  const details = failures.map((each) => msg('sentence', clauseOf(each, service.spec.name)));
  const links = failures.flatMap((each) => each.links);
  // Drop the service's creation from the chain if the needs have causes of their own, unless a network is missing.
  const [creation] = causesOf(record, record.historyOf('service', service.id)[0]);
  const lacksSharedNetwork = failures.some(({ client, target }) => !sharesNetwork(client.spec, target));
  const isRoot = ({ event }: ChainLink) =>
    lacksSharedNetwork || event !== creation?.event || !links.some(isUserCause);
  const chain = chainOf(
    draft.isWell && !lacksSharedNetwork ? [] : draft.chain.filter(isRoot),
    links.slice(0, 5),
  );
  if (!draft.isWell) return withDetails({ ...draft, chain }, details.slice(0, 2));
  const youCan =
    networkGap(record, first.client, first.target)?.youCan ?? serviceRemedy(record, first.target.id);
  const line = fitLine(msg('but', summary, clauseOf(first)), msg('sentence', clauseOf(first, draft.subject)));
  return withDetails({ subject: draft.subject, line, chain, ...(youCan && { youCan }) }, [
    ...details.slice(1, 3),
    ...(draft.isNoteworthy ? [draft.line] : []),
  ]);
}

/** If the draft found no problem, adds the last outage of a needed service, because requests failed during it. */
export function withPastNeed(record: RunRecord, service: Service, summary: Message, draft: Draft): Draft {
  const createdAt = record.historyOf('service', service.id)[0]?.at ?? 0;
  const [last] = (draft.isWell ? needsOf(record, service) : [])
    .flatMap(({ path, target }) => {
      const outage = lastEndedOutage(record, target);
      return outage && outage.end.at - Math.max(createdAt, outage.start.at) >= shortOutage
        ? { path, outage }
        : [];
    })
    .sort((a, b) => b.outage.end.at - a.outage.end.at);
  if (last === undefined) return draft;
  const { start, end } = last.outage;
  const wasDown = msg('needWasDown', secondsText((end.at - start.at) / second));
  const sentence = msg('sentence', msg('needsFailing', service.spec.name, last.path, wasDown));
  if (draft.isNoteworthy || draft.chain.some((link) => isUserCause(link) && link.at > start.at))
    return withDetails(draft, [sentence]);
  return {
    subject: draft.subject,
    line: fitLine(msg('because', summary, msg('needsFailing', '', last.path, wasDown)), sentence),
    chain: chainOf(outageCauses(record, last.outage)),
    isWell: true,
    isNoteworthy: true,
  };
}

/** The direct and indirect needs that have no alternative, nearest first. Each appears once, even in a cycle. */
function needsOf(record: RunRecord, service: Service): readonly Need[] {
  const needs: Need[] = [];
  const addNeedsOf = ({ id }: Service, path: readonly string[]): void => {
    const client = record.state()?.tasksOfService(id).findLast(isYetToComplete);
    if (client === undefined) return;
    for (const { name, others = [], atLeast } of programOf(record, client)?.needs?.services ?? []) {
      const target = atLeast === 0 || others.length > 0 ? undefined : serviceNamed(record, client, name);
      if (target && target.id !== service.id && needs.every((each) => each.target.id !== target.id))
        needs.push({ client, target, path: [...path, target.spec.name] });
    }
  };
  addNeedsOf(service, []);
  for (const { target, path } of needs) addNeedsOf(target, path);
  return needs;
}

/** What the container of a task does, or will do once it has been created. */
function programOf(record: RunRecord, { id, nodeId, spec, serviceAnnotations }: Task) {
  const registry = record.world.configOf(registryHost);
  const host = record.nodeName(nodeId);
  const container = record.world.hasHost(host) ? containerOf(record.world, host, id) : undefined;
  if (container !== undefined || registry.role !== 'registry') return container?.behaviour;
  return (
    registry.images.programs?.get(serviceAnnotations.name) ??
    behaviourOf(registry.images, '', spec.container.image)
  );
}

/** Resolves a DNS name. Stacks may share an alias, so prefer the client's networks. A removed service comes last. */
function serviceNamed(record: RunRecord, client: Task, dnsName: string): Service | undefined {
  const name = dnsName.replace(/^tasks\./, '');
  const removed = record
    .changesOf('service')
    .flatMap(({ event }) => (event.action === 'remove' ? event.before : []));
  const named = [...(record.state()?.list('service') ?? []), ...removed.reverse()].filter(
    ({ spec }) => spec.name === name || spec.task.networks.some(({ aliases }) => aliases.includes(name)),
  );
  const isRecreated = ({ id, spec }: Service) =>
    (record.state()?.findByName('service', spec.name)?.id ?? id) !== id;
  return named.find((each) => sharesNetwork(client.spec, each) && !isRecreated(each)) ?? named[0];
}

function failuresOf(record: RunRecord, need: Need): readonly UnmetNeed[] {
  const { client, target } = need;
  const state = record.state();
  if (state?.get('service', target.id) === undefined)
    return [
      { ...need, why: 'removed', links: causesOf(record, record.historyOf('service', target.id).at(-1)) },
    ];
  const scope = { swarm: record.swarm, state, service: target };
  const barrier = gapLink(record, client, target) ?? cutLink(record, need);
  const failures: UnmetNeed[] = barrier ? [{ ...need, why: 'unreachable', links: [barrier] }] : [];
  const cause = serviceCause(scope, { about: 'requests' });
  const isLoopback = cause.kind === 'not serving' && cause.how === 'loopback';
  if (record.outages.downSince(target.id) === undefined && !isLoopback) return failures;
  // Skip a service that is down only because its own dependency is down. That dependency is reported instead.
  const lacked = cause.kind === 'shortfall' ? dependencyOf(record, cause) : undefined;
  if (lacked !== undefined && record.outages.downSince(lacked.id) !== undefined) return failures;
  const { line } = causeText(cause);
  const own = { subject: target.spec.name, line, chain: [linkAt(record.present, target.spec.name, line)] };
  const { chain } = withOrigins(record, own, serviceFacts(scope, cause));
  return [...failures, { ...need, why: isLoopback ? 'unreachable' : 'down', links: chain }];
}

/** The fault that separates all containers of the client's service from all those of the target. */
function cutLink(record: RunRecord, { client, target }: Need): ChainLink | undefined {
  const { world } = record;
  const [from = [], to = []] = [client.serviceId, target.id].map((id) =>
    runningContainers(world).flatMap(({ task, machine }) => (task.serviceId === id ? machine : [])),
  );
  const isCut = (one: string) => to.every((other) => world.isCut(one, other) || world.isCut(other, one));
  if (from.length === 0 || to.length === 0 || !from.every(isCut)) return undefined;
  return [...to, ...from].flatMap(
    (host) => lastDisruption(record, host, record.last.seq, ['cut', 'partition'])?.link ?? [],
  )[0];
}
