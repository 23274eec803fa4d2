// Chooses the machines whose return should end an outage. follower.ts repairs only these machines, so that the recovery
// time in a report does not depend on a repair that the report does not name.

import type { Cause, Outage, QuorumCause } from '../../lab/observe/cause/cause.ts';
import { majority } from '../../simulation/raft/quorum.ts';

/** @param drained the nodes whose drain is an injected fault. A drain or a pause by the workload is not repaired */
export function awaitedMachines(cause: Cause, drained: readonly string[]): readonly string[] {
  const repairable = (outages: readonly Outage[]): readonly string[] =>
    outages.flatMap(({ state, machines }) =>
      state === 'drained' || state === 'paused'
        ? machines.filter((name) => drained.includes(name))
        : machines,
    );
  if (!('service' in cause)) return withMajority(cause, repairable(cause.stranded?.machines?.outages ?? []));
  if (cause.root !== undefined) return awaitedMachines(cause.root.cause, drained);
  const holder = cause.kind === 'shortfall' ? cause.obstacle : cause.kind === 'updating' ? cause.lost : cause;
  return repairable(holder !== undefined && 'outages' in holder ? holder.outages : []);
}

/** Adds just enough managers for a majority. Hosts of the lost task come last, because any majority must do. */
function withMajority(
  { absent, votes, stranded }: QuorumCause,
  machines: readonly string[],
): readonly string[] {
  const hosts = absent.map(({ host }) => host);
  const others = hosts.filter((host) => !machines.includes(host));
  const members = votes?.of ?? 0;
  const missing = majority(members) - (members - others.length);
  const ranTask =
    stranded?.loss.kind === 'machine' ? stranded.loss.outages.flatMap((each) => each.machines) : [];
  const ranked = others.toSorted((a, b) => Number(ranTask.includes(a)) - Number(ranTask.includes(b)));
  return [...machines, ...ranked.slice(0, Math.max(0, missing))];
}
