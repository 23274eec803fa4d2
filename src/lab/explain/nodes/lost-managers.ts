// Explains a worker that stays down because all the manager addresses that it knows belong to former managers.

import { msg } from '../catalogue/message.ts';
import { type Draft, sourceRule } from '../draft.ts';
import { chainOf } from '../explanation.ts';
import { rejoin } from '../future/steps.ts';
import { testedRemedy } from '../future/trial.ts';
import { lastDisruption } from '../origins/disruptions.ts';
import { linkAt, rootLink } from '../origins/links.ts';
import { list } from '../phrases.ts';
import { type RunRecord, stateOf } from '../record.ts';

/** Returns undefined if the machine runs a manager, or knows a member of the leader's group. */
export function explainLostManagers(record: RunRecord, host: string): Draft | undefined {
  const memory = record.world.stateOf(host);
  // Use the node's name, because a restored manager keeps the address of its former machine (R-R242).
  const members = [...(record.leader()?.[1].members.values() ?? [])].map(({ nodeId }) =>
    record.nodeName(nodeId),
  );
  if (memory?.role !== 'node' || memory.agent === undefined || memory.manager !== undefined) return undefined;
  const known = [...memory.agent.remotes.keys()];
  if (known.length === 0 || known.some((each) => members.includes(each))) return undefined;
  const recovery = record.foundings.at(-1);
  const advice = rejoin(record, host);
  const youCan = testedRemedy(record, [advice], {
    isMet: (world) =>
      (stateOf(world)?.list('node') ?? []).some(
        ({ description, status }) => description?.hostname === host && status.state === 'ready',
      ),
  });
  return {
    subject: host,
    line: msg('knowsNoManager', host, list(known, 2)),
    chain: chainOf([
      ...known.flatMap((each) => lastDisruption(record, each, record.last.seq)?.link ?? []),
      ...(recovery === undefined ? [] : [rootLink(record, recovery)]),
      linkAt(record.present, 'agent', msg('callsFormerManagers', host, list(known, 3), list(members, 3))),
    ]),
    rule: sourceRule('R-R187', msg('ruleKnownManagers')),
    ...(youCan && { youCan }),
  };
}
