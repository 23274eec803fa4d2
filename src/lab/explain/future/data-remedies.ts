// The remedy for a service whose task has started without its data, which is still on another machine.

import type { SwarmWorld } from '../../../simulation/cluster/types.ts';
import type { Service } from '../../../simulation/model/objects.ts';
import { allEdits, edits } from '../../fixes/catalogue.ts';
import { msg } from '../catalogue/message.ts';
import type { PrintedStep } from '../draft.ts';
import { runningContainers } from '../origins/availability.ts';
import { nodeRepairs, unmetConstraints } from '../placement/remedies.ts';
import type { RunRecord } from '../record.ts';
import { changeService } from './steps.ts';
import { testedRemedy } from './trial.ts';

/** Undefined for a service with several replicas, because a constraint cannot pin each replica to its own machine. */
export function dataRemedy(record: RunRecord, service: Service): readonly PrintedStep[] | undefined {
  const { data } = record;
  const { name, mode } = service.spec;
  const loss = runningContainers(record.world)
    .flatMap(({ task }) => (task.serviceId === service.id ? data.lossesOf(task) : []))
    .find(
      ({ home, machine }) => home.isEssential && home.machine !== machine && data.fateOf(home) === 'kept',
    );
  if (loss === undefined || mode.kind !== 'replicated' || mode.replicas !== 1) return undefined;
  const { home, machine } = loss;
  const node = record.state()?.get('node', record.nodeId(home.machine) ?? '');
  if (node === undefined) return undefined;
  // Restore a label that the node has lost, and remove a constraint that has moved the service off the node.
  const added = unmetConstraints(service, node).filter(
    (each) => !home.task.spec.placement.constraints.includes(each),
  );
  const edit = allEdits(
    edits.removeConstraints(...added),
    edits.addConstraints(`node.hostname==${home.machine}`),
    edits.stopFirst(),
  );
  const pin = changeService(record, msg('returnToData', name, home.machine, machine), service, edit);
  const isHome = (world: SwarmWorld): boolean =>
    runningContainers(world).some(
      (each) =>
        each.task.serviceId === service.id &&
        each.machine === home.machine &&
        each.container.mounts.some(({ source }) => source === home.source),
    );
  const repairs = nodeRepairs(record, { ...service, spec: edit(service.spec) }, [node]);
  return testedRemedy(
    record,
    repairs.map((steps) => [...steps, pin]),
    { serviceId: service.id, isMet: isHome },
  );
}
