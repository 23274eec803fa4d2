// Level 3 of the fault search (../plan.ts): chooses targets for each kind of fault other than `crash`. These
// kinds need their own runs, because unlike a crash they may leave containers running, or stop them slowly.

import { distinctBy } from '../../../lab/base/groups.ts';
import { registryHost } from '../../../simulation/cluster/shape.ts';
import type { FaultKind } from '../../../simulation/faults/kinds.ts';
import { type Arrangement, tasksOn } from '../arrangement.ts';
import { kindsOf } from '../random/rounds.ts';
import { type Loss, lossesOf, unitsOf } from './losses.ts';
import { byHarmIn } from './worst-loss.ts';

export interface FaultOfKind {
  readonly kind: FaultKind;
  readonly loss: Loss;
  /** For `kill`: the service whose container is killed. */
  readonly service?: string;
}

/**
 * Each kind hits the most harmful machine of each class of interchangeable machines. If a needed service has
 * no task on any of those machines, each kind also hits the most harmful machine of that service.
 */
export function faultsOfOtherKinds(arrangement: Arrangement): readonly FaultOfKind[] {
  const { options, needs, classes, leaders } = arrangement;
  const singles = unitsOf(arrangement)
    .flatMap((unit) => lossesOf(arrangement, unit))
    .sort(byHarmIn(arrangement));
  const hosts = needs.flatMap((need) => {
    const loss = singles.find(({ machines }) => tasksOn(need, machines) > 0);
    return loss === undefined ? [] : { need, loss };
  });
  const chosen = distinctBy(singles, ({ machines }) =>
    options.by === undefined ? machines.map((name) => classes.get(name)) : machines,
  );
  for (const { need, loss } of hosts)
    if (chosen.every(({ machines }) => tasksOn(need, machines) === 0)) chosen.push(loss);

  const kinds = [...new Set(kindsOf(options))];
  return kinds.flatMap((kind): readonly FaultOfKind[] => {
    // If crashes are tried, `registry` needs no run of its own: the registry is down during each crash.
    if (kind === 'crash' || (kind === 'registry' && kinds.includes('crash'))) return [];
    if (kind === 'registry') return [{ kind, loss: { machines: [registryHost], leader: leaders[0] } }];
    if (kind !== 'kill') return chosen.map((loss) => ({ kind, loss }));
    return hosts.flatMap(({ need: { service }, loss }) =>
      service === undefined ? [] : { kind, loss, service },
    );
  });
}
