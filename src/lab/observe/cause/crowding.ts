// Finds out whether a service has lost too many replicas because they shared a machine or a zone.
//
// For example, two replicas on two workers survive the loss of either. If both are on worker1, its loss takes both.

import { isZoneKey, lookupLabel } from '../../../simulation/model/labels.ts';
import type { Node, Service, Task } from '../../../simulation/model/objects.ts';
import { byDescending } from '../../base/order.ts';
import { compareStrings } from '../../base/wording.ts';
import { eligibleNodesOf, shouldRun } from '../converged.ts';
import type { Crowding } from './cause.ts';
import { gapOf } from './obstacles.ts';
import { outagesOf } from './outages.ts';
import type { ServiceScope, Slot } from './slots.ts';
import { labelsOf } from './typos.ts';

/** One way to group machines into "places" that can fail together: by name, or by the value of a zone label. */
interface Division {
  /** As `--placement-pref` names the label, such as `node.labels.zone`. Absent for single machines. */
  readonly descriptor?: string;
  readonly placeOf: (node: Node) => string | undefined;
}

/** The machines or zones that could have run replicas, with the number that each ran. The fullest comes first. */
type Shares = readonly { readonly name: string; readonly tasks: number }[];

const byMachine: Division = { placeOf: ({ description }) => description?.hostname };

/**
 * Returns the lost machine or zone in which the replicas were concentrated, and why they were. Undefined unless fewer
 * than `atLeast` replicas are left, all ran in one lost place, and an even spread would have left `atLeast`.
 * @param slots the slots of the service
 */
export function crowdingOf(
  scope: ServiceScope,
  slots: readonly Slot[],
  atLeast: number,
): Crowding | undefined {
  const { swarm, state, service } = scope;
  if (service.spec.mode.kind !== 'replicated') return undefined;
  const lost: Task[] = [];
  const left: Task[] = [];
  for (const slot of slots) {
    const loss = gapOf(scope, slot)?.loss;
    if (loss?.kind === 'machine') lost.push(loss.task);
    else left.push(...slot.filter(shouldRun).slice(0, 1));
  }
  if (lost.length < 2 || left.length >= atLeast) return undefined;
  const nodesOf = (tasks: readonly Task[]) => tasks.flatMap(({ nodeId }) => state.get('node', nodeId) ?? []);
  const available = eligibleNodesOf(state, service).filter((node) => outagesOf(swarm, [node]).length === 0);
  const nodes = [...new Set([...nodesOf(lost), ...available])];
  const sharesOf = ({ placeOf }: Division): Shares => {
    const ran = nodesOf([...lost, ...left]).map(placeOf);
    return [...new Set(nodes.flatMap((node) => placeOf(node) ?? []))]
      .sort(compareStrings)
      .map((name) => ({ name, tasks: ran.filter((place) => place === name).length }))
      .sort(byDescending(({ tasks }) => tasks));
  };
  const { spread } = service.spec.task.placement;
  const zones = zonesOf(nodes, spread);
  const crowded = [...(new Set(nodesOf(lost)).size > 1 ? zones : []), byMachine].find((division) => {
    const lostPlaces = new Set(nodesOf(lost).map(division.placeOf));
    if (lostPlaces.has(undefined) || available.some((node) => lostPlaces.has(division.placeOf(node))))
      return false;
    return leftOfEvenSpread(lost.length + left.length, sharesOf(division).length, lostPlaces.size) >= atLeast;
  });
  if (crowded === undefined) return undefined;
  const { descriptor } = crowded;
  const [fullest, next] = sharesOf(crowded);
  if (fullest === undefined || next?.tasks !== 0) return undefined;
  const place = fullest.name;
  if (descriptor !== undefined && !spread.includes(descriptor))
    return { place, descriptor, why: 'no preference' };
  const preferred =
    descriptor === undefined ? zones.find((zone) => zone.descriptor === spread[0]) : undefined;
  const why = wasUpdatedStartFirst(service, lost)
    ? 'start-first'
    : preferred && isEven(sharesOf(preferred))
      ? 'preference'
      : 'never moved';
  return { place, ...(descriptor !== undefined && { descriptor }), why };
}

function isEven(places: Shares): boolean {
  return (places[0]?.tasks ?? 0) - (places.at(-1)?.tasks ?? 0) <= 1;
}

/** The fewest replicas that are left if they are spread evenly over the places, and some places are lost. */
function leftOfEvenSpread(replicas: number, places: number, lostPlaces: number): number {
  return replicas - lostPlaces * Math.floor(replicas / places) - Math.min(lostPlaces, replicas % places);
}

function zonesOf(nodes: readonly Node[], spread: readonly string[]): readonly Division[] {
  const keyOf = (descriptor: string): string => descriptor.replace(/^(node|engine)\.labels\./, '');
  const descriptors = new Set(nodes.flatMap(labelsOf).map(([descriptor]) => descriptor));
  return [...descriptors]
    .filter((descriptor) => isZoneKey(keyOf(descriptor)) || spread.includes(descriptor))
    .map((descriptor) => ({
      descriptor,
      placeOf: (node) => {
        const value = lookupLabel(labelsOf(node), descriptor);
        return value === undefined ? undefined : `${keyOf(descriptor)}=${value}`;
      },
    }));
}

function wasUpdatedStartFirst({ spec, updateStatus }: Service, tasks: readonly Task[]): boolean {
  const updatedAt = spec.update?.order === 'start-first' ? updateStatus?.startedAt : undefined;
  return updatedAt !== undefined && tasks.some(({ meta }) => meta.createdAt >= updatedAt);
}
