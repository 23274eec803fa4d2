// Explains a node that has lost the swarm because a manager is not at its recorded address (R-R242).

import { listenAddress } from '../../../simulation/cluster/membership/listen.ts';
import { isAtItsAddress, machineOfMember } from '../../observe/blockers.ts';
import { knownMembers } from '../../observe/cause/votes.ts';
import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { faultRepairs } from '../future/repairs.ts';
import { isReady } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { currentOutage } from '../origins/availability.ts';
import { originsOf } from '../origins/fact-origins.ts';
import { leaderOf, type RunRecord } from '../record.ts';

/** Returns undefined unless this node is a manager that is not at its recorded address, or no manager is at its own. */
export function explainWrongAddress(record: RunRecord, host: string, nodeId: string): Draft | undefined {
  const { swarm } = record;
  const members = knownMembers(swarm);
  const lost = members.filter(
    (member) => member.host === machineOfMember(swarm, member) && !isAtItsAddress(swarm, member),
  );
  const member =
    lost.find((each) => each.nodeId === nodeId) ?? (lost.length === members.length ? lost[0] : undefined);
  if (member === undefined || currentOutage(record, host) !== undefined) return undefined;
  const youCan = testedRemedy(record, faultRepairs(record), {
    isMet: (world) =>
      world.addresses.reach(member) === member.host &&
      leaderOf(world) !== undefined &&
      isReady(world, nodeId),
  });
  const { addresses } = record.world;
  const isOnMachine = addresses.reach(member) === member.host;
  return {
    subject: host,
    line: isOnMachine
      ? msg('notListeningAt', member.host, member.addr, listenAddress(swarm.memoryOf(member.host)?.identity))
      : msg('notAtAddress', member.host, member.addr, addresses.current(member.host)),
    chain: originsOf(record, [{ kind: 'misaddressed', host: member.host, nodeId: member.nodeId }]),
    rule: sourceRule('R-R242', msg('ruleRecordedAddress')),
    ...(youCan && { youCan }),
  };
}
