// Explanations are about the swarm under test. These functions add the other swarms of the world where they matter.

import {
  inSwarm,
  isInOtherSwarm,
  swarmOfMachine,
  swarmsOf,
} from '../../simulation/cluster/swarm-under-test.ts';
import type { Service } from '../../simulation/model/objects.ts';
import { committedState } from '../observe/raft/committed-state.ts';
import { argumentsOf, msg } from './catalogue/message.ts';
import type { Draft } from './draft.ts';
import { linkAt } from './origins/links.ts';
import { list } from './phrases.ts';
import { hasQuorumLeader } from './raft/manager-reach.ts';
import { leaderOf, type RunRecord } from './record.ts';

/** The record of another swarm, if the subject is a machine, service, task or port that only that swarm has. */
export function recordOfSubject(record: RunRecord, subject: string): RunRecord {
  const { world, swarm } = record;
  const others = swarmsOf(world).filter((swarmId) => swarmId !== world.focus);
  if (others.length === 0) return record;
  const isStranger = world.hasHost(subject) && record.nodeId(subject) === undefined;
  // The subject may also be `web.1`, `placement web.1` or `53/udp`.
  const [name] = subject.replace(/.* /, '').split(/[./]/);
  const isSubject = ({ spec, endpoint }: Service): boolean =>
    spec.name === name || (endpoint?.ports ?? []).some(({ publishedPort }) => `${publishedPort}` === name);
  const hasSubject = (): boolean =>
    isStranger
      ? swarmOfMachine(world, subject) === world.focus
      : (committedState(swarm)?.list('service') ?? []).some(isSubject);
  const swarmId = hasSubject() ? undefined : others.find((each) => inSwarm(world, each, hasSubject));
  return swarmId === undefined ? record : record.about(swarmId);
}

/**
 * Adds a link for each other swarm that has a machine of which the explanation speaks. Without a quorum, it also adds
 * one for each other swarm with a leader, which a user could take for the missing one.
 */
export function withOtherSwarms(record: RunRecord, draft: Draft): Draft {
  const { world } = record;
  const strangers = world.hostNames().filter((host) => isInOtherSwarm(world, host));
  if (strangers.length === 0) return draft;
  const sentences = [draft.line, ...draft.chain.map(({ sentence }) => sentence)];
  const named = [draft.subject, ...draft.chain.map(({ actor }) => actor), ...sentences.flatMap(argumentsOf)];
  const links = swarmsOf(world).flatMap((swarmId) => {
    const machines = strangers.filter((host) => swarmOfMachine(world, host) === swarmId);
    const [leader] = inSwarm(world, swarmId, () => leaderOf(world)) ?? [];
    const host =
      machines.find((each) => named.includes(each)) ?? (hasQuorumLeader(record) ? undefined : leader);
    if (host === undefined || !machines.includes(host)) return [];
    return linkAt(record.present, host, msg('inOtherSwarm', list(machines, 3), machines.length));
  });
  return { ...draft, chain: [...draft.chain, ...links] };
}
