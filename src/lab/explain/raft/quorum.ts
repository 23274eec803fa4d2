// Explains why there is no leader: how many managers can reach each other, and how commands were answered in
// the meantime. `group` is the largest set of managers that one manager can talk to, itself included. The
// `silent` managers are outside that group because of a "disruption": a fault or a command.

import { second } from '../../../simulation/model/duration.ts';
import { quorumFacts } from '../../observe/cause/facts.ts';
import { quorumCause } from '../../observe/cause/votes.ts';
import { type Message, mentions, msg } from '../catalogue/message.ts';
import { absenceTexts, causeText } from '../cause-text.ts';
import { type ChainLink, type Draft, docsRule, sourceRule, withDetails } from '../draft.ts';
import { chainOf, isUserCause } from '../explanation.ts';
import { futureOf, horizon } from '../future/look-ahead.ts';
import { faultRepairs } from '../future/repairs.ts';
import { departedManagers, forceNewCluster, removeNode, restoreHosts } from '../future/steps.ts';
import { type Goal, hasSteps, testedRemedy } from '../future/trial.ts';
import { lockLinks } from '../nodes/lock.ts';
import { bootEnd, currentOutage } from '../origins/availability.ts';
import type { Disruption } from '../origins/disruptions.ts';
import { withOrigins } from '../origins/fact-origins.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { originLinks } from '../origins/origins.ts';
import { faultThatDeposed } from '../origins/timeouts.ts';
import { list, quantity, quote, repeats } from '../phrases.ts';
import { leaderOf, managerOn, type RunRecord } from '../record.ts';
import { deposal, stepDownOf } from './deposal.ts';
import { type ManagerReach, managerReach, type SilentManager, stalledConnection } from './manager-reach.ts';
import { campaignsOf, type RaftNote, raftNotes, rootBefore, timeoutRange } from './raft-facts.ts';

/** @param serviceId the service that the user has asked about */
export function explainNoLeader(record: RunRecord, serviceId?: string): Draft {
  const goal = { serviceId, isMet: hasLeader };
  const reach = managerReach(record);
  const newest = reach.silent.at(-1)?.disruption;
  const draft: Draft = {
    subject: 'leader',
    chain: chainOf(linksSince(newest, record, reach)),
    ...(newest && { since: { at: newest.event.at, what: newest.what } }),
    ...(reach.hasQuorum ? withQuorum(record, reach, goal) : withoutQuorum(record, reach, goal)),
  };
  return withDetails(
    reach.hasQuorum ? draft : withQuorumOrigins(record, reach, draft),
    absenceDetails(record, reach),
  );
}

function withQuorumOrigins(record: RunRecord, reach: ManagerReach, draft: Draft): Draft {
  // Managers that were lost at the same time share the last manager's link, so skip the facts about the others.
  const merged = areLostAtOnce(reach.silent) ? reach.silent.slice(0, -1).map(({ host }) => host) : [];
  return withOrigins(
    record,
    draft,
    quorumFacts(reach).filter((fact) => !('host' in fact && merged.includes(fact.host))),
  );
}

/** Why each member outside the largest group cannot vote. */
export function absenceDetails({ swarm }: RunRecord, { absent }: ManagerReach): readonly Message[] {
  const rejoined = absent.filter(
    ({ host, why }) => why === 'left' && swarm.memoryOf(host)?.identity !== undefined,
  );
  return [
    ...absenceTexts(absent.filter((member) => !rejoined.includes(member))).map(([, text]) => text),
    ...rejoined.map(({ host }) => msg('oldMemberCannotVote', host)),
  ];
}

/** Adds a lost quorum, with its origins, to the explanation of a subject that waits for the managers. */
export function withLostQuorum(record: RunRecord, draft: Draft): Draft {
  const cause = quorumCause(record.swarm);
  if (cause === undefined || mentions(draft.line, 'hasNoLeader', 'serviceWithoutLeader')) return draft;
  const reach = managerReach(record);
  const { line } = causeText(cause);
  const { chain } = withQuorumOrigins(record, reach, {
    subject: 'leader',
    line,
    chain: silenceLinks(reach.silent),
  });
  const origins = [...draft.chain.filter(isUserCause).slice(0, 1), ...chain.slice(0, 2)];
  return withDetails({ ...draft, chain: chainOf(draft.chain, origins) }, [
    line,
    ...absenceDetails(record, reach),
  ]);
}

type Conclusion = Pick<Draft, 'line' | 'rule' | 'youCan'>;

function hasLeader(world: RunRecord['world']): boolean {
  return leaderOf(world) !== undefined;
}

function withoutQuorum(
  record: RunRecord,
  { members, needed, group, absent }: ManagerReach,
  goal: Goal,
): Conclusion {
  const [survivor] = group;
  const restore = restoreHosts(
    record,
    absent.map(({ host }) => host),
  );
  // Once the quorum is back, also remove the managers that have left, so that the next failure does not lose it again.
  const removals = departedManagers(record).flatMap((node) => removeNode(record, node));
  const repair = testedRemedy(record, [[...restore, ...removals], restore, ...faultRepairs(record)], goal);
  // Suggest `--force-new-cluster` only if no repair works, or if a machine is off, because it may never return.
  const booting = absent.filter(({ host }) => bootEnd(record, host) !== undefined);
  const needsRecovery =
    survivor !== undefined &&
    group.length + booting.length < needed &&
    (!hasSteps(repair) || absent.some(({ why }) => why === 'off'));
  const recovery = needsRecovery
    ? testedRemedy(record, [forceNewCluster(survivor, members)], goal)
    : undefined;
  const steps = [repair, recovery].filter(hasSteps).flat();
  const advice = steps.length > 0 ? steps : (repair ?? recovery);
  return {
    line: msg('quorumLost', group.length, members.length, needed),
    rule: docsRule('R-R29', msg('sentences', [msg('ruleQuorum'), msg('withoutQuorum')])),
    ...(advice !== undefined && { youCan: advice }),
  };
}

function withQuorum(record: RunRecord, reach: ManagerReach, goal: Goal): Conclusion {
  const stalled = stalledConnection(record, reach);
  // Blame the stalled connection only if a leader is elected when a copy of the world runs ahead.
  if (stalled !== undefined && hasLeader(futureOf(record).world))
    return {
      line: msg('notReconnected', stalled.host, stalled.peer),
      rule: sourceRule('R-R232', msg('ruleReconnect')),
    };
  const youCan = testedRemedy(record, faultRepairs(record), goal);
  return {
    ...(youCan && { youCan }),
    line: electionLine(record, reach),
    rule: sourceRule('R-R3', msg('ruleElectionTimeout', ...timeoutRange(record, reach.group))),
  };
}

/** Enough managers reach each other, so an election is due. A copy of the world shows whether it succeeds. */
function electionLine(record: RunRecord, { group, members }: ManagerReach): Message {
  // With a long election tick, the copy ends too early to show that elections fail.
  const isTooSlow = 3 * timeoutRange(record, group)[1] * second > horizon;
  if (!hasLeader(futureOf(record).world))
    return msg(isTooSlow ? 'electionDue' : 'electionFails', group.length, members.length);
  const lastLeader = raftNotes(record, 'raft.elected').at(-1)?.host;
  const outage = lastLeader === undefined ? undefined : currentOutage(record, lastLeader);
  if (lastLeader === undefined || outage === undefined)
    return msg('electionDue', group.length, members.length);
  return msg('leaderLost', lastLeader, outage.text, group.length, members.length);
}

/** @param disruption what silenced the last manager; undefined if none is silent */
function linksSince(disruption: Disruption | undefined, record: RunRecord, reach: ManagerReach): ChainLink[] {
  const stepDown = stepDownAfter(record, disruption);
  const outageLinks = [
    ...silenceLinks(reach.silent),
    ...replacementLinks(record, reach),
    ...staleAnswer(record, disruption, stepDown),
    ...stepDownLinks(stepDown, reach),
    ...campaignLinks(record, reach, stepDown?.seq ?? disruption?.event.seq),
    ...commandErrors(record, disruption),
    ...lockLinks(record, reach.members),
  ];
  if (disruption !== undefined) return outageLinks;
  const previous = raftNotes(record, 'raft.elected').at(-1);
  const deposed = previous && stepDownOf(record, previous, record.last.seq);
  if (previous && deposed && deposed.term > previous.term)
    return [...outageLinks, ...deposal(record, previous, deposed).links];
  const fault = previous && faultThatDeposed(record, previous, record.eventOf((deposed ?? record.last).seq));
  return [
    ...outageLinks,
    ...(fault
      ? [rootLink(record, fault)]
      : originLinks(record, rootBefore(record, (deposed ?? previous ?? record.last).seq))),
  ];
}

/** A step-down within the leader's own term, so caused by check-quorum and not by a higher term. */
function stepDownAfter(record: RunRecord, disruption: Disruption | undefined): RaftNote | undefined {
  const elections = raftNotes(record, 'raft.elected');
  return raftNotes(record, 'raft.deposed').findLast(({ host, term, seq }) => {
    if (disruption !== undefined && record.isBefore(seq, disruption.event.seq)) return false;
    return elections.some((won) => won.host === host && won.term === term);
  });
}

function stepDownLinks(stepDown: RaftNote | undefined, { members, needed }: ManagerReach): ChainLink[] {
  if (stepDown === undefined) return [];
  return [
    linkAt(stepDown, stepDown.host, msg('steppedDownWithoutQuorum', stepDown.host, members.length, needed), {
      members: members.length,
      needed,
      term: stepDown.term,
    }),
  ];
}

/** One link for all the elections that the group has started since the event `from`. */
function campaignLinks(record: RunRecord, { group }: ManagerReach, from: number | undefined): ChainLink[] {
  if (from === undefined) return [];
  const campaigns = group
    .flatMap((host) => campaignsOf(record, host, from, record.last.seq).map((each) => ({ ...each, host })))
    .sort((a, b) => a.at - b.at);
  const [first] = campaigns;
  if (first === undefined) return [];
  const candidates = [...new Set(campaigns.map(({ host }) => host))];
  const term = Math.max(0, ...group.map((host) => managerOn(record.world, host)?.raft.term ?? 0));
  return [
    linkAt(
      first,
      first.host,
      msg('votesWithoutQuorum', list(candidates), candidates.length, repeats(campaigns.length), term),
      { campaigns: campaigns.length, term },
    ),
  ];
}

function areLostAtOnce(silent: readonly SilentManager[]): boolean {
  const [first, second] = silent;
  return (
    second !== undefined &&
    silent.every(({ disruption: { link } }) => link.root === 'fault' && link.at === first?.disruption.link.at)
  );
}

/** One link for each silent manager, or one for all if faults have hit them at once. */
function silenceLinks(silent: readonly SilentManager[]): ChainLink[] {
  const last = silent.at(-1);
  if (last === undefined || !areLostAtOnce(silent)) return silent.map(({ disruption }) => disruption.link);
  const hosts = silent.map(({ host }) => host);
  const faults = new Set(silent.map(({ disruption }) => disruption.event)).size;
  const sentence = msg('managersUnreachable', list(hosts), quantity(faults, 'injected fault'));
  return [
    {
      ...last.disruption.link,
      actor: hosts[0] ?? last.host,
      sentence,
      facts: { managers: hosts.length, faults, commands: 0 },
    },
  ];
}

/** Reports a manager that was added after another was lost, and so has raised the quorum. */
function replacementLinks(record: RunRecord, { silent: [lost], members }: ManagerReach): ChainLink[] {
  const added = record
    .changesOf('node')
    .findLast(
      ({ event }) =>
        event.action !== 'remove' &&
        event.after.role === 'manager' &&
        (event.action === 'create' || event.before.role !== 'manager') &&
        members.includes(record.nodeName(event.id)),
    );
  if (lost === undefined || added === undefined || added.at < lost.disruption.event.at) return [];
  const host = record.nodeName(added.event.id);
  return [linkAt(added, host, msg('staysMember', host, lost.host))];
}

/** A list request that the old leader still answered from its local store. */
function staleAnswer(
  record: RunRecord,
  disruption: Disruption | undefined,
  stepDown: RaftNote | undefined,
): ChainLink[] {
  if (disruption === undefined || stepDown === undefined) return [];
  const answer = record.notes.findLast(
    ({ note, host, seq }) =>
      note.kind === 'answer' &&
      'reply' in note &&
      note.reply.method === 'control.done' &&
      note.reply.result.kind === 'records' &&
      host === stepDown.host &&
      record.isBefore(disruption.event.seq, seq) &&
      record.isBefore(seq, stepDown.seq),
  );
  if (answer === undefined) return [];
  return [linkAt(answer, answer.host, msg('staleRead', answer.host))];
}

/** The last two distinct errors that operators received since the disruption. */
function commandErrors(record: RunRecord, disruption: Disruption | undefined): ChainLink[] {
  const links = new Map<string, ChainLink>();
  for (const { note, host, at, seq } of record.notes) {
    if (note.kind !== 'answer' || (disruption !== undefined && !record.isBefore(disruption.event.seq, seq)))
      continue;
    const error =
      'error' in note
        ? note.error
        : 'reply' in note && note.reply.method === 'control.failed'
          ? note.reply.error
          : undefined;
    if (error === undefined || links.has(error.message)) continue;
    const { code, message } = error;
    links.set(
      message,
      linkAt({ at, seq }, host, msg('commandRejected', host, quote(message)), { code, message }),
    );
  }
  return [...links.values()].slice(-2);
}
