// Suggests changes to a service or to the cluster that may remove the cause of a failed test, such as one
// more replica. They are only candidates: `findFix` tests them, and prints only changes that pass.

import { count } from '../../lab/base/wording.ts';
import type { Cause, NoNode, ServiceCause, Shortfall } from '../../lab/observe/cause/cause.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { defaultRestartDelay } from '../../simulation/model/defaults.ts';
import { second } from '../../simulation/model/duration.ts';
import { type Change, ServiceEdits } from './service-edits.ts';

const maxManagers = 5;

/** The candidate changes for a cause, most promising first. */
export function changesFor(cause: Cause, swarm: Swarm): readonly Change[] {
  if (cause.kind !== 'no quorum') return serviceChanges(cause, swarm).filter((change) => change !== false);
  const present = swarm.machines.filter(({ role }) => role === 'manager').length;
  // The next odd number.
  const managers = present + 1 + (present % 2);
  if (managers > maxManagers || cause.locked.length > 0) return [];
  return [
    {
      setting: 'managers',
      text: `use ${managers} managers`,
      cluster: (cluster) => ({ ...cluster, managers }),
    },
  ];
}

/** `false` stands for an edit that does not apply. */
type Candidates = readonly (Change | false)[];

/**
 * A `shortfall` is a lack of serving tasks. In a cause, `loss` says why the previous task ended, `obstacle`
 * says why the next task does not serve yet, and `slip` is a constraint that no node meets.
 */
function serviceChanges(cause: ServiceCause, swarm: Swarm): Candidates {
  const edit = new ServiceEdits(cause.service.spec);
  const loss = 'loss' in cause ? cause.loss : undefined;
  if (loss?.kind === 'out of memory') return [edit.moreMemory()];
  // `times` counts the consecutive tasks of a slot that ended in the same way, as in a crash loop.
  if (loss !== undefined && loss.times > 1)
    return [
      loss.kind === 'unhealthy' && edit.longerStartPeriod(),
      cause.kind === 'shortfall' && cause.obstacle.kind === 'not restarted' && edit.alwaysRestart(),
      cause.service.previousSpec !== undefined && edit.rollBack(),
    ];
  switch (cause.kind) {
    case 'shortfall':
      return shortfallChanges(cause, edit, swarm);
    case 'replaced':
      return [
        edit.healthCheck(),
        cause.loss.kind === 'update' && edit.order('start-first'),
        edit.oneMoreReplica(),
      ];
    case 'surplus':
      return [cause.why === 'given up' ? edit.pin(cause.machine) : edit.order('stop-first')];
    case 'too few wanted':
      return [edit.correction(cause.slip), cause.outages.length > 0 && oneMoreWorker(swarm)];
    case 'updating':
      return [!cause.hasHealthCheck && edit.healthCheck(), edit.order('start-first'), edit.noUpdateDelay()];
    case 'update stopped':
      return [cause.loss?.kind === 'unhealthy' && edit.longerStartPeriod()];
    case 'not serving':
      return [cause.how === 'hangs' && edit.healthCheck(), cause.how === 'host port' && edit.ingress()];
    case 'data lost':
      return [edit.volume(cause.unmounted), edit.pin(firstMachine(cause, swarm))];
    default:
      return [];
  }
}

function shortfallChanges({ obstacle, loss }: Shortfall, edit: ServiceEdits, swarm: Swarm): Candidates {
  if (obstacle.kind === 'no node') return placementChanges(obstacle, edit, swarm);
  if (obstacle.kind === 'not restarted') return [edit.alwaysRestart()];
  if (loss?.kind === 'unhealthy') return [edit.longerStartPeriod()];
  if (obstacle.kind === 'no address') return [];
  return [
    edit.restartDelay(defaultRestartDelay),
    obstacle.kind === 'program starts' && edit.healthCheck(),
    obstacle.kind === 'health check' && edit.shorterHealthInterval(),
    loss?.kind === 'update' && edit.order('start-first'),
    loss?.kind === 'update' && edit.oneAtATime(),
    edit.oneMoreReplica(),
    edit.onePerNode(),
    edit.restartDelay(second),
  ];
}

function placementChanges({ slip, isBesideOldTask }: NoNode, edit: ServiceEdits, swarm: Swarm): Candidates {
  const nodes = swarm.state()?.list('node') ?? [];
  return [
    edit.correction(slip),
    isBesideOldTask && edit.order('stop-first'),
    edit.anyPerNode(),
    edit.ingress(),
    edit.label(
      swarm.machines.flatMap(({ name }) => nodes.filter((node) => node.description?.hostname === name)),
    ),
    slip === undefined && edit.unpin(),
    oneMoreWorker(swarm),
  ];
}

function oneMoreWorker({ machines }: Swarm): Change {
  const workers = machines.filter(({ role }) => role === 'worker').length + 1;
  return {
    setting: 'workers',
    text: `use ${count(workers, 'worker')}`,
    cluster: (cluster) => ({ ...cluster, workers }),
  };
}

/** The machine of the oldest task, which has the data. */
function firstMachine({ service }: ServiceCause, swarm: Swarm): string {
  const state = swarm.state();
  const [first] =
    state?.tasksOfService(service.id).toSorted((a, b) => a.meta.createdAt - b.meta.createdAt) ?? [];
  return state?.get('node', first?.nodeId ?? '')?.description?.hostname ?? '';
}
