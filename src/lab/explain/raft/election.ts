// Explains why a manager is the leader: which manager went silent or returned with a higher term, whose
// election timer expired first, and who voted.

import { second } from '../../../simulation/model/duration.ts';
import { quorumFacts } from '../../observe/cause/facts.ts';
import { type Message, msg } from '../catalogue/message.ts';
import { type ChainLink, type Draft, sourceRule, withDetails } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { departedManagers } from '../future/steps.ts';
import { removalRemedy } from '../nodes/removal.ts';
import { currentOutage } from '../origins/availability.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { originsOf, withOrigins } from '../origins/fact-origins.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { originLinks, timerOrigin } from '../origins/origins.ts';
import { list } from '../phrases.ts';
import { type Event, managerOn, type RunRecord } from '../record.ts';
import { deposal, type StepDown, stepDownOf } from './deposal.ts';
import { followersOf, managerReach } from './manager-reach.ts';
import { absenceDetails, explainNoLeader } from './quorum.ts';
import { gapLinks, quorumGapBefore } from './quorum-gap.ts';
import {
  drawBefore,
  electionTimeoutsOfOthers,
  lastHeard,
  type RaftNote,
  raftNotes,
  rootBefore,
  timeoutRange,
  timeoutTicks,
  votersFor,
} from './raft-facts.ts';
import { explainSeveralLeaders, formerLeaderLinks } from './several-leaders.ts';
import { explainOpenSplit, splitBetween, withContest } from './votes.ts';

/** How many elections have been won. */
export function electionCount(record: RunRecord): number {
  return raftNotes(record, 'raft.elected').length;
}

/**
 * Explains why the current leader was elected, why there is no leader, or why there are several.
 * @param serviceId the service that the user has asked about
 */
export function explainLeader(record: RunRecord, serviceId?: string): Draft {
  const leader = record.leader();
  if (leader === undefined) return explainVacancy(record, serviceId);
  const split = explainSeveralLeaders(record);
  if (split !== undefined) return split;
  const [host, manager] = leader;
  const won = raftNotes(record, 'raft.elected').findLastIndex(
    (note) => note.host === host && note.term === manager.leadership?.term,
  );
  const described = describeElection(record, won + 1);
  if (described === undefined) return explainNoLeader(record);
  const [elected, because] = described;
  const members = manager.members.size;
  const followers = followersOf(record, host, manager);
  const [outage, reach] = [currentOutage(record, host), managerReach(record)];
  if (outage !== undefined || 2 * followers <= members) {
    const disruption = outage?.cause ?? lastDisruption(record, host, record.last.seq);
    const lacksMajority = msg('reachesFewManagers', followers, members);
    const draft: Draft = {
      subject: 'leader',
      line: msg('staleLeader', host, outage?.text ?? lacksMajority),
      chain: chainOf([
        ...elected.chain.slice(-1),
        ...(disruption ? [disruption.link] : firstRootLink(elected)),
      ]),
      rule: sourceRule('R-R4', msg('ruleCheckQuorum')),
    };
    return withDetails(withOrigins(record, draft, quorumFacts(reach)), absenceDetails(record, reach));
  }
  const [departed] = departedManagers(record);
  const youCan = departed && removalRemedy(record, departed.id);
  return withDetails(
    {
      ...elected,
      ...(youCan && { youCan }),
      chain: chainOf(
        [...elected.chain, ...formerLeaderLinks(record, host)],
        originsOf(record, quorumFacts(reach)),
      ),
      subject: 'leader',
      line:
        members === 1 ? msg('onlyManager', host) : msg('leaderWithQuorum', host, followers, members, because),
    },
    absenceDetails(record, reach),
  );
}

/** Explains why there is no leader. Blames a split vote only if the managers could elect a leader. */
function explainVacancy(record: RunRecord, serviceId: string | undefined): Draft {
  const general = explainNoLeader(record, serviceId);
  // R-R3 is the rule of the election timeout. It is cited only if a quorum of managers is connected.
  const couldElect = general.rule?.reference === 'R-R3';
  return (couldElect && explainOpenSplit(record, 'leader')) || general;
}

function firstRootLink({ chain }: Draft): readonly ChainLink[] {
  return chain.filter(({ root }) => root !== undefined).slice(0, 1);
}

/** The recorded facts of an election that was won. */
interface Election {
  readonly subject: string;
  readonly won: RaftNote;
  /** The previous election that was won. */
  readonly previous: RaftNote | undefined;
  readonly members: number;
  readonly voters: readonly string[];
  /** The root event: the tick on which the winner's timer expired, or what made it campaign immediately. */
  readonly start: Event;
}

/** Explains the `number`-th election that was won, counting from 1. Undefined if there were fewer. */
export function explainElection(record: RunRecord, number: number): Draft | undefined {
  return describeElection(record, number)?.[0];
}

/** Returns the explanation of an election, and the reason for the win as a past-tense clause. */
function describeElection(
  record: RunRecord,
  number: number,
): readonly [explanation: Draft, because: Message] | undefined {
  const elections = raftNotes(record, 'raft.elected');
  const won = elections[number - 1];
  if (won === undefined) return undefined;
  const previous = elections[number - 2];
  const members = managerOn(record.worldAfter(won.seq), won.host)?.members.values() ?? [];
  const managers = [...members].map(({ host }) => host);
  const election: Election = {
    subject: `election ${number}`,
    won,
    previous,
    members: Math.max(1, managers.length),
    voters: votersFor(record, won),
    start: rootBefore(record, won.seq),
  };
  if (election.members === 1) return [explainSingleManager(record, election), msg('electedAlone')];
  const transfer = transferTo(record, election);
  if (transfer !== undefined) {
    return [explainTransfer(record, election, transfer), msg('electedByTransfer', transfer.from)];
  }
  const deposed = previous && stepDownOf(record, previous, won.seq);
  const [explanation, because] =
    previous !== undefined && deposed !== undefined && deposed.term > previous.term
      ? [explainHigherTerm(record, election, previous, deposed), msg('electedInTerm', won.term)]
      : [explainSilence(record, election), silenceReason(record, election)];
  return [withLongOutage(record, won, managers, withFailedVotes(record, election, explanation)), because];
}

/** If the election ended a long time without a leader, starts the chain at the cause, and adds the total duration. */
function withLongOutage(
  record: RunRecord,
  won: RaftNote,
  managers: readonly string[],
  explanation: Draft,
): Draft {
  const outage = quorumGapBefore(record, won);
  // An outage that is longer than the longest election timeout must have another cause than the election.
  const [, longest] = timeoutRange(record, [won.host, ...managers]);
  if (outage === undefined || outage.length <= (longest + 1) * second) return explanation;
  const links = gapLinks(record, outage, won, managers);
  const start = links[0]?.at;
  if (start === undefined) return explanation;
  return {
    ...explanation,
    chain: chainOf([
      ...links,
      ...explanation.chain.filter(({ at, root }) => at >= start || root === 'fault'),
    ]),
    next: outage.text,
  };
}

/** Adds the refusals and the split vote that came before the win. */
function withFailedVotes(record: RunRecord, election: Election, explanation: Draft): Draft {
  const { won, previous, voters, members } = election;
  const after = previous?.seq ?? 0;
  const split = splitBetween(record, after, won.seq);
  return {
    ...explanation,
    ...(split && { line: msg('wonAfterSplit', won.host, won.term, voters.length, members, split.term) }),
    chain: withContest(record, explanation.chain, after, won.seq),
  };
}

function victoryLink({ won, voters, members }: Election): ChainLink {
  const { host, term } = won;
  const sentence = msg('electionWonWith', host, term, voters.length, members, list(voters));
  return linkAt(won, host, sentence, { term, votes: voters.length, members });
}

/** The winner's randomized election timeout, compared with those of the other managers. */
function timeoutLinks(record: RunRecord, { won: { host }, start }: Election): ChainLink[] {
  if (start.body.kind === 'node.election-timeout') return [rootLink(record, start)];
  const draw = drawBefore(record, host, start.seq);
  if (draw === undefined) return [];
  const others = electionTimeoutsOfOthers(record, host, start.seq);
  const range = timeoutRange(record, [host]).join('–');
  const otherTimeouts = list(others.map(([name, timeout]) => msg('otherTimeout', name, timeout)));
  const sentence =
    others.length === 0
      ? msg('electionTimeout', host, timeoutTicks(draw), range)
      : msg('electionTimeouts', host, timeoutTicks(draw), range, otherTimeouts);
  const facts = { drawn: timeoutTicks(draw), ...Object.fromEntries(others) };
  return [{ ...linkAt({ at: start.at, seq: draw.seq }, host, sentence, facts), root: 'draw' }];
}

function explainSingleManager(record: RunRecord, election: Election): Draft {
  const { subject, won, start } = election;
  return {
    subject,
    line: msg('singleManagerElected', won.host, won.term),
    chain: chainOf([...originLinks(record, start), victoryLink(election)]),
    rule: sourceRule('R-R108', msg('ruleSingleManager')),
  };
}

/** The old leader's `timeout-now` message to the winner, if the election was a leadership transfer. */
function transferTo(record: RunRecord, { won, start }: Election): Event | undefined {
  const timeoutNow = record.lastEvent(
    won.seq,
    ({ kind, to, body }) =>
      kind === 'message' && to === won.host && body.kind === 'raft' && body.message.kind === 'timeout-now',
  );
  return timeoutNow === undefined || record.isBefore(timeoutNow.seq, start.seq) ? undefined : timeoutNow;
}

function explainTransfer(record: RunRecord, election: Election, timeoutNow: Event): Draft {
  const { subject, won, voters, members, start } = election;
  const { host, term } = won;
  return {
    subject,
    line: msg('wonByTransfer', host, term, voters.length, members, timeoutNow.from),
    chain: chainOf([
      ...originLinks(record, start),
      linkAt(timeoutNow, timeoutNow.from, msg('timeoutNow', timeoutNow.from, host), { term }),
      victoryLink(election),
    ]),
    rule: sourceRule('R-R133', msg('ruleTransfer')),
  };
}

/**
 * The previous leader stepped down on seeing a higher term, which an isolated manager had campaigned up to.
 */
function explainHigherTerm(
  record: RunRecord,
  election: Election,
  previous: RaftNote,
  deposed: StepDown,
): Draft {
  const { subject, won, voters, members } = election;
  const { links, healed } = deposal(record, previous, deposed);
  const outage = quorumGapBefore(record, won);
  return {
    subject,
    line: msg(
      'deposedAndElected',
      previous.host,
      previous.term,
      deposed.term,
      won.host,
      won.term,
      voters.length,
      members,
    ),
    chain: chainOf([...links, ...timeoutLinks(record, election), victoryLink(election)]),
    ...(healed && { since: { at: healed.event.at, what: healed.what } }),
    rule: sourceRule('R-R90', msg('ruleHigherTerm')),
    ...(outage && { next: outage.text }),
  };
}

/**
 * The reason clause: the fault that silenced the previous leader, if any, and that the winner timed out
 * first.
 */
function silenceReason(record: RunRecord, { previous, start }: Election): Message {
  const disruption = previous && lastDisruption(record, previous.host, start.seq);
  return disruption ? msg('timedOutFirstAfter', previous.host, disruption.what) : msg('timedOutFirst');
}

/** The followers stopped hearing from a leader. */
function explainSilence(record: RunRecord, election: Election): Draft {
  const { subject, won, previous, voters, members, start } = election;
  const { host, term } = won;
  const disruption = previous && lastDisruption(record, previous.host, start.seq);
  const heard = lastHeard(record, host, start);
  const lastContactLinks: ChainLink[] =
    heard === undefined ? [] : [linkAt(heard, host, msg('lastLeaderContact', host, heard.from))];
  const campaignLink: ChainLink = linkAt(start, host, msg('electionStarts', host, term), { term });
  return {
    subject,
    line: msg('wonByTimeout', host, term, voters.length, members),
    chain: chainOf([
      ...(disruption ? [disruption.link] : timerOrigin(record, start)),
      ...lastContactLinks,
      ...timeoutLinks(record, election),
      campaignLink,
      victoryLink(election),
    ]),
    ...(disruption && { since: { at: disruption.event.at, what: disruption.what } }),
    rule: sourceRule('R-R3', msg('ruleElectionTimeout', ...timeoutRange(record, [host]))),
  };
}
