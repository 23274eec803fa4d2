// The order in which `docker stack deploy` goes through its services (R-D11).
//
// The client copies the services from one Go map to the next. A map of up to eight entries keeps them in eight slots,
// in the order of insertion, and an iteration starts at a random slot. So each copy can only rotate the order: api, db,
// web can become db, web, api or web, api, db, but usually stays. A larger map hashes its entries.

import type { PortConfig, Service, ServiceSpec } from '../../engine/api.ts';
import type { DeployRace } from '../../engine/deploy-race.ts';
import { equalData } from '../../model/equal.ts';
import { inMapOrder, type MapOrder } from '../../sim/map-order.ts';

/** Full names of services. */
type Order = readonly string[];

/** A published port that a deploy takes from one of its services and gives to another. */
export interface PortMove {
  readonly port: number;
  readonly from: string;
  readonly to: string;
}

export interface DeployedServices {
  readonly byName: Order;
  /** The order in the stack file. Undefined if there are several files, because merging them sorts the services. */
  readonly inFile: Order | undefined;
  readonly moves: readonly PortMove[];
}

export interface ChosenOrder {
  readonly order: Order;
  /** Whether `order` differs from the order by name. */
  readonly isReordered: boolean;
  /**
   * Whether a port move makes the deploy fail in only one of `order` and the order by name. Undefined if every rotation
   * has the same outcome as the order by name.
   */
  readonly changesPortMove: boolean | undefined;
}

const smallMapSlots = 8;
/** `ParseYAML`, `Interpolate`, `LoadServices` and `deployServices` each iterate over the services. */
const iterationsOfOneFile = 4;

export function chooseOrder(services: DeployedServices, race: DeployRace | undefined): ChosenOrder {
  const { byName, inFile = byName, moves } = services;
  const isReordered = (order: Order): boolean => !equalData(order, byName);
  const fails = (order: Order): boolean => moves.some((move) => comesTooEarly(move, order));
  const changesOutcome = (order: Order): boolean => fails(order) !== fails(byName);
  const rotations = inFile.map((_, start) => rotated(inFile, start));
  const decisive = rotations.find(changesOutcome);
  let order = race === undefined || race.mode === 'never' ? byName : drawOrder(services, race.random);
  if (race?.mode === 'always') order = decisive ?? [order, ...rotations].find(isReordered) ?? order;
  return {
    order,
    isReordered: isReordered(order),
    changesPortMove: decisive === undefined ? undefined : changesOutcome(order),
  };
}

function drawOrder({ byName, inFile }: DeployedServices, random: MapOrder): Order {
  if (byName.length > smallMapSlots) return inMapOrder(byName, random);
  let order = inFile ?? byName;
  for (let i = 0; i < (inFile === undefined ? 1 : iterationsOfOneFile); i++)
    order = rotated(order, random(smallMapSlots));
  return order;
}

/** Rotates the order so that it begins at `start`. A start past the end changes nothing, as Go skips empty slots. */
function rotated(order: Order, start: number): Order {
  return [...order.slice(start), ...order.slice(0, start)];
}

/** Whether the deploy asks for the port while its old service still has it. */
export function comesTooEarly({ from, to }: PortMove, order: Order): boolean {
  return order.indexOf(to) < order.indexOf(from);
}

/** Finds the ports that the deploy moves between services. @param existing the stack's services before the deploy */
export function portMoves(specs: readonly ServiceSpec[], existing: readonly Service[]): readonly PortMove[] {
  const portsOf = (spec: ServiceSpec): readonly PortConfig[] => spec.EndpointSpec?.Ports ?? [];
  return existing.flatMap(({ Spec: old }) => {
    const next = specs.find(({ Name }) => Name === old.Name);
    if (next === undefined) return [];
    return specs.flatMap((other) => {
      const isUsedBy = (spec: ServiceSpec, port: PortConfig): boolean =>
        portsOf(spec).some((each) => conflicts(each, port));
      return portsOf(other)
        .filter((port) => other !== next && isUsedBy(old, port) && !isUsedBy(next, port))
        .map(({ PublishedPort: port = 0 }) => ({ port, from: old.Name ?? '', to: other.Name ?? '' }));
    });
  });
}

/** Whether two services cannot both publish these ports. They can share a port only if both use host mode (R-A33). */
function conflicts(a: PortConfig, b: PortConfig): boolean {
  if (!a.PublishedPort || a.PublishedPort !== b.PublishedPort) return false;
  return (
    (a.Protocol || 'tcp') === (b.Protocol || 'tcp') && (a.PublishMode !== 'host' || b.PublishMode !== 'host')
  );
}
