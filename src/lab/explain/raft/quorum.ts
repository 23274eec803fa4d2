// Explains why there is no leader: how many managers can reach each other, and how commands were answered in
// the meantime.

import { managersPort } from '../../../simulation/cluster/ports.ts';
import { isConnected } from '../../../simulation/manager/peers.ts';
import { majority } from '../../../simulation/raft/quorum.ts';
import { msg } from '../catalogue/message.ts';
import { currentOutage } from '../causes/availability.ts';
import { type Disruption, lastDisruption } from '../causes/disruptions.ts';
import { originLinks } from '../causes/origins.ts';
import type { Diagnosis, Step } from '../diagnosis.ts';
import { chainOf } from '../explanation.ts';
import { comesTrue, forceNewCluster, restoreHosts, verifiedAdvice } from '../future/advice.ts';
import { lockLinks } from '../nodes/lock.ts';
import { list, quantity, quote, repeats } from '../phrases.ts';
import { leaderOf, managerOn, type RunRecord } from '../record.ts';
import { campaignsOf, type RaftNote, raftNotes, rootBefore } from './raft-facts.ts';

export function explainNoLeader(record: RunRecord): Diagnosis {
  const { world } = record;
  const running = world.hostNames().filter((host) => managerOn(world, host) !== undefined);
  const [any] = running;
  const known = any === undefined ? undefined : managerOn(world, any)?.members;
  const elections = raftNotes(record, 'raft.elected');
  const last = elections.at(-1);
  const hosts = known
    ? [...known.values()].map(({ host }) => host)
    : last
      ? [...(managerOn(record.worldAfter(last.seq), last.host)?.members.values() ?? [])].map(
          ({ host }) => host,
        )
      : [];
  const members = hosts.length;
  const needed = majority(members);
  const hears = (host: string, other: string) =>
    !world.isCut(other, host) && !world.isClosed(host, managersPort, other);
  const reachableFrom = (host: string) =>
    running.filter(
      (other) => other === host || (hears(host, other) && hears(other, host) && !world.isPaused(other)),
    );
  // Among groups of equal size, prefer one that could elect a leader: a manager whose port is closed counts
  // as silent.
  const isFirewalled = (host: string) => Number(world.isClosed(host, managersPort));
  const group =
    [...running]
      .sort((a, b) => isFirewalled(a) - isFirewalled(b))
      .map(reachableFrom)
      .sort((a, b) => b.length - a.length)[0] ?? [];
  const subject = 'leader';
  const end = record.last.seq;
  const silent = hosts
    .filter((host) => !group.includes(host))
    .flatMap((host) => {
      const disruption = lastDisruption(record, host, end) ?? currentOutage(record, host)?.cause;
      return disruption === undefined ? [] : [{ host, disruption }];
    })
    .sort((a, b) => a.disruption.event.at - b.disruption.event.at);
  const newest = silent.at(-1)?.disruption;
  // A step-down within the leader's own term, so caused by check-quorum and not by a higher term.
  const stepDown = raftNotes(record, 'raft.deposed').findLast(
    ({ host, term: left, seq }) =>
      (newest === undefined || !record.isBefore(seq, newest.event.seq)) &&
      elections.some((won) => won.host === host && won.term === left),
  );
  const from = stepDown?.seq ?? newest?.event.seq;
  const campaigns =
    from === undefined
      ? []
      : group
          .flatMap((host) => campaignsOf(record, host, from, end).map((each) => ({ ...each, host })))
          .sort((a, b) => a.at - b.at);
  const [firstCampaign] = campaigns;
  const term = Math.max(0, ...group.map((host) => managerOn(world, host)?.raft.term ?? 0));
  const candidates = [...new Set(campaigns.map(({ host }) => host))];
  const hasQuorum = group.length >= needed;
  const stalled = hasQuorum ? stalledConnection(record, group, needed) : undefined;
  const outage = last && currentOutage(record, last.host);
  const lost = last && outage && { host: last.host, text: outage.text };
  const [survivor] = group;
  const advice = hasQuorum
    ? undefined
    : verifiedAdvice(
        record,
        [
          restoreHosts(
            record,
            silent.map(({ host }) => host),
          ),
          survivor === undefined ? undefined : forceNewCluster(survivor),
        ].filter((each) => each !== undefined),
        (after) => leaderOf(after) !== undefined,
      );
  const line = !hasQuorum
    ? msg('quorumLost', group.length, members, needed)
    : !comesTrue(record, (after) => leaderOf(after) !== undefined)
      ? msg('electionFails', group.length, members)
      : lost === undefined
        ? msg('electionDue', group.length, members)
        : msg('leaderLost', lost.host, lost.text, group.length, members);
  const diagnosis: Diagnosis = {
    subject,
    line,
    chain: chainOf([
      ...silenceLinks(silent),
      ...staleAnswer(record, newest, stepDown),
      ...(stepDown === undefined
        ? []
        : [
            {
              at: stepDown.at,
              actor: stepDown.host,
              sentence: msg('steppedDownWithoutQuorum', stepDown.host, members, needed),
              facts: { members, needed, term: stepDown.term },
              event: stepDown.seq,
            } satisfies Step,
          ]),
      ...(firstCampaign === undefined
        ? []
        : [
            {
              at: firstCampaign.at,
              actor: firstCampaign.host,
              sentence: msg(
                'votesWithoutQuorum',
                list(candidates),
                candidates.length,
                repeats(campaigns.length),
                term,
              ),
              facts: { campaigns: campaigns.length, term },
              event: firstCampaign.seq,
            } satisfies Step,
          ]),
      ...commandErrors(record, newest),
      ...lockLinks(record, hosts),
      ...(newest === undefined
        ? originLinks(record, rootBefore(record, (stepDown ?? last)?.seq ?? end))
        : []),
    ]),
    ...(newest && { since: { at: newest.event.at, what: newest.what } }),
    ...(hasQuorum
      ? {
          rule: {
            text: msg('ruleElectionTimeout'),
            tag: 'src',
            reference: 'R-R3',
          },
        }
      : {
          rule: {
            text: msg('ruleQuorum'),
            tag: 'docs',
            reference: 'R-R29',
          },
          next: msg('withoutQuorum'),
        }),
    ...(advice !== undefined && { youCan: advice }),
  };
  if (stalled === undefined) return diagnosis;
  return {
    ...diagnosis,
    line: msg('notReconnected', stalled.host, stalled.peer),
    rule: { text: msg('ruleReconnect'), tag: 'src', reference: 'R-R232' },
  };
}

/**
 * A connection that has not recovered from an outage, if such connections keep every manager of `group` from
 * getting the `needed` votes.
 */
function stalledConnection(
  { world }: RunRecord,
  group: readonly string[],
  needed: number,
): { readonly host: string; readonly peer: string } | undefined {
  const isStalled = (host: string, peer: string): boolean => {
    const [from, to] = [managerOn(world, host), managerOn(world, peer)];
    return from !== undefined && to !== undefined && !isConnected(from, to.raft.id);
  };
  const votersOf = (host: string) => group.filter((peer) => !isStalled(host, peer) && !isStalled(peer, host));
  if (group.some((host) => votersOf(host).length >= needed)) return undefined;
  return group.flatMap((host) =>
    group.filter((peer) => isStalled(host, peer)).map((peer) => ({ host, peer })),
  )[0];
}

function silenceLinks(silent: readonly { readonly host: string; readonly disruption: Disruption }[]): Step[] {
  const last = silent.at(-1);
  if (last === undefined) return [];
  const roots = new Map(silent.map(({ disruption }) => [disruption.event.seq, disruption.event.kind]));
  const faults = [...roots.values()].filter((kind) => kind === 'fault').length;
  const commands = roots.size - faults;
  const isAtOnce = silent.every(({ disruption }) => disruption.event.at === last.disruption.event.at);
  if (silent.length === 1 || (silent.length === 2 && !isAtOnce))
    return silent.map(({ disruption }) => disruption.link);
  const names = list(silent.map(({ host }) => host));
  return [
    {
      ...last.disruption.link,
      actor: silent[0]?.host ?? last.host,
      sentence: msg(
        'managersUnreachable',
        names,
        list([
          ...(faults > 0 ? [quantity(faults, 'injected fault')] : []),
          ...(commands > 0 ? [quantity(commands, 'command')] : []),
        ]),
      ),
      facts: { managers: silent.length, faults, commands },
    },
  ];
}

/** A list request that the old leader still answered from its local store. */
function staleAnswer(
  record: RunRecord,
  disruption: Disruption | undefined,
  stepDown: RaftNote | undefined,
): Step[] {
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
  return [
    {
      at: answer.at,
      actor: answer.host,
      sentence: msg('staleRead', answer.host),
      facts: {},
      event: answer.seq,
    },
  ];
}

/** The last two distinct errors that operators received since the disruption. */
function commandErrors(record: RunRecord, disruption: Disruption | undefined): Step[] {
  const links = new Map<string, Step>();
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
    links.set(error.message, {
      at,
      actor: host,
      sentence: msg('commandRejected', host, quote(error.message)),
      facts: { code: error.code, message: error.message },
      event: seq,
    });
  }
  return [...links.values()].slice(-2);
}
