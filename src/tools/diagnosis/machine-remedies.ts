// Suggests changes to the machines of a failed test: more of them, or managers in other zones. A zone is a value of
// a label whose machines fail together, such as that of `--by`. An added machine gets a zone, because the test
// would otherwise never let it fail.

import { count, listOf } from '../../lab/base/wording.ts';
import { moreManagers } from '../../lab/fixes/machine-remedies.ts';
import type { Cause, QuorumCause } from '../../lab/observe/cause/cause.ts';
import type { Session } from '../../lab/session/session.ts';
import { type ClusterRequest, namesOf } from '../../lab/setup/cluster.ts';
import { groupsBy, initialLayout, type Layout, layoutOf, type Machine } from '../../lab/setup/layout.ts';
import { clusterWith, setFlags, withSize } from '../../lab/setup/settings.ts';
import { engineLabelPrefix, nodeLabelPrefix } from '../../simulation/model/constraint.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { Labels } from '../../simulation/model/spec.ts';
import type { NodeRole } from '../../simulation/model/state.ts';
import type { FaultOptions } from '../search/fault-options.ts';
import { allowedMachines, maxPicksOf, minorityOf, targetsAround } from '../search/fault-targets.ts';
import { labelsText, withLabels } from './node-remedies.ts';
import type { RemedyPart } from './remedy-part.ts';

/** The value of the label for a zone that the swarm does not have yet. */
const thirdZone = 'third';

interface Zone {
  /** The labels that place a machine there, such as its zone and its region. */
  readonly labels: Labels;
  /** The names of the zone's machines that have the role in question. */
  readonly members: string[];
}

type Places = readonly (readonly [machine: string, labels: Labels])[];

export class MachineRemedies {
  /** The labels of zones as a placement names them, such as `node.labels.zone`. */
  readonly zoneLabels: readonly string[];
  readonly #cluster: ClusterRequest;
  readonly #layout: Layout;
  /** The layout as it is without faults. */
  readonly #whole: Layout;
  readonly #options: FaultOptions;
  readonly #zoneKeys: readonly string[];
  /** How many zones may fail together. */
  readonly #lostZones: number;

  /** @param session the failed run, without any change */
  constructor({ beginning, swarm }: Session, options: FaultOptions = {}) {
    this.#cluster = beginning.cluster;
    this.#layout = layoutOf(swarm);
    this.#whole = {
      ...this.#layout,
      machines: this.#layout.machines.map((each) => ({ ...each, isAlive: true })),
    };
    this.#options = options;
    this.#zoneKeys = [...new Set([options.by ?? [], this.#layout.domains].flat())];
    this.#lostZones = options.by === undefined ? 1 : maxPicksOf(this.#layout.machines.length, options);
    this.zoneLabels = this.#zoneKeys.map((key) => {
      const isOfEngine = swarm.machines.some(({ engineLabels = [] }) => lookupLabel(engineLabels, key));
      return (isOfEngine ? engineLabelPrefix : nodeLabelPrefix) + key;
    });
  }

  /** Whether no fault of the test hits a machine. A service that moves there passes without being any safer. */
  readonly isSpared = (machine: string): boolean =>
    targetsAround(machine, this.#whole, this.#options).length === 0;

  /** Says why no change of the machines within the present zones can help. Undefined if a change may help. */
  obstacle(cause: Cause): string | undefined {
    const { by } = this.#options;
    const { machines } = this.#layout;
    // There is no obstacle if some machine never fails, because that machine is a safe place.
    if (by === undefined || allowedMachines(this.#layout, this.#options).length < machines.length)
      return undefined;
    const [zones, lost] = [groupsBy(machines, by).size, this.#lostZones];
    if (cause.kind === 'no quorum' && zones <= 2 * lost)
      return `No number of managers in ${count(zones, by)} survives every loss of ${count(Math.min(lost, zones), by)}, which can take half of them or more. Put managers in ${count(2 * lost + 1, by)}.`;
    const isAllLost = machines.every(({ isAlive }) => !isAlive);
    return isAllLost
      ? `No change can help while every ${by} is lost. Add machines in a further ${by}.`
      : undefined;
  }

  /** @param session a run with the changes so far */
  forQuorum(cause: QuorumCause, session: Session): readonly (RemedyPart | false)[] {
    const key = this.#options.by ?? this.#lostZoneKey(cause);
    const needsThird =
      key !== undefined && this.#lostZones === 1 && groupsBy(this.#layout.machines, key).size === 2;
    if (cause.locked.length > 0 || (!needsThird && this.obstacle(cause) !== undefined)) return [];
    const third = { labels: this.#zoneKeys.map((each) => [each, thirdZone] as const) };
    const zones = (): readonly Zone[] => [
      ...(needsThird ? [{ ...third, members: [] }] : []),
      ...this.#zones('manager'),
    ];
    const more = moreManagers(countOf('manager', session.beginning.cluster));
    const drawback = `needs a third ${key}, because one of two always has half of the managers or more`;
    return [
      key !== undefined && this.#movedManagers(key, zones()),
      more !== undefined && { ...this.#resized('manager', more.managers, zones()), drawback: more.drawback },
    ].map((change) => (change && needsThird ? { ...change, drawback } : change));
  }

  /** The key of a label for which one zone has several managers, and has lost them all. */
  #lostZoneKey({ absent }: QuorumCause): string | undefined {
    const managers = this.#layout.machines.filter(({ role }) => role === 'manager');
    return this.#zoneKeys.find((key) =>
      [...groupsBy(managers, key).values()].some(
        (zone) => zone.length > 1 && zone.every(({ name }) => absent.some(({ host }) => host === name)),
      ),
    );
  }

  /** @param session a run with the changes so far */
  oneMoreWorker({ beginning }: Session, labels?: Labels): RemedyPart {
    return this.#resized('worker', countOf('worker', beginning.cluster) + 1, this.#zones('worker'), labels);
  }

  /** Offered only if the machines are still unchanged, because a search fails more machines at once in a larger swarm. */
  workerWith(labels: Labels, session: Session): RemedyPart | false {
    return equalData(session.beginning.cluster, this.#cluster) && this.oneMoreWorker(session, labels);
  }

  #count(role: NodeRole): number {
    return this.#layout.machines.filter((machine) => machine.role === role).length;
  }

  /**
   * Adds machines. Each goes to the zone with the fewest machines of its role, and gets `labels`. The change is offered
   * as a setting if that gives the same layout, which is not so if only the test or its commands know the zones.
   */
  #resized(role: NodeRole, size: number, zones: readonly Zone[], labels: Labels = []): RemedyPart {
    const { cluster: resized, added } = withSize(this.#cluster, { role, size });
    const places = added.flatMap(({ name }): Places => {
      const [emptiest] = zones.toSorted(bySize);
      emptiest?.members.push(name);
      return emptiest === undefined ? [] : [[name, emptiest.labels]];
    });
    const labelled = labels.length > 0 ? added.map(({ name }) => [name, labels] as const) : [];
    const details = [
      places.length > 0 && placesText(places, 'in'),
      labels.length > 0 && `the label ${labelsText(labels)} on ${listOf(added.map(({ name }) => name))}`,
    ].filter(Boolean);
    const like = added[0]?.like === undefined ? '' : ` like ${added[0].like}`;
    const text = `use ${count(size, role)}${like}${details.length > 0 ? `, with ${details.join(' and ')}` : ''}`;
    const set = [`${role}s=${size}`];
    const cluster = (given: ClusterRequest) => placed(clusterWith(given, set), [...places, ...labelled]);
    const isSetting = equalData(initialLayout(cluster(this.#cluster)), initialLayout(resized));
    return {
      setting: `${role}s`,
      text,
      ...(isSetting ? { settings: { set, text: `${text} (${setFlags(set)})` } } : { cluster }),
      ...(details.length > 0 && { labels: 'added' }),
    };
  }

  /** Moves the fewest managers with which a majority survives every loss of zones. */
  #movedManagers(by: string, zones: readonly Zone[]): RemedyPart | false {
    const places: Places[number][] = [];
    for (;;) {
      const sorted = zones.toSorted(bySize);
      const [emptiest, fullest] = [sorted[0], sorted.at(-1)];
      const lost = sorted.slice(-this.#lostZones).flatMap(({ members }) => members);
      if (lost.length <= minorityOf(this.#count('manager'))) break;
      if (!emptiest || !fullest || fullest.members.length - emptiest.members.length < 2) return false;
      const name = fullest.members.pop() ?? '';
      // Give up if the label comes from a command of the workload, which would set it again.
      if (this.#cluster.nodes?.[name]?.labels?.[by] === undefined) return false;
      emptiest.members.push(name);
      places.push([name, emptiest.labels]);
    }
    return (
      places.length > 0 && {
        setting: 'managers',
        text: `move ${placesText(places, 'to')}`,
        cluster: (cluster) => placed(cluster, places),
        labels: 'moved',
      }
    );
  }

  #zones(role: NodeRole): readonly Zone[] {
    const [key] = this.#zoneKeys;
    const zones = key === undefined ? [] : [...groupsBy(this.#layout.machines, key).values()];
    return zones.map((machines: readonly Machine[]) => ({
      labels: machines[0]?.labels.filter(([each]) => this.#zoneKeys.includes(each)) ?? [],
      members: machines.flatMap((machine) => (machine.role === role ? machine.name : [])),
    }));
  }
}

function bySize(one: Zone, other: Zone): number {
  return one.members.length - other.members.length;
}

function countOf(role: NodeRole, cluster: ClusterRequest): number {
  return namesOf(cluster).filter((machine) => machine.role === role).length;
}

function placed(cluster: ClusterRequest, places: Places): ClusterRequest {
  return places.reduce((all, [machine, labels]) => withLabels(all, machine, labels), cluster);
}

/** Such as `manager4 in zone=b and manager5 in zone=c`. */
function placesText(places: Places, preposition: string): string {
  return listOf(
    places.map(
      ([machine, labels]) => `${machine} ${preposition} ${labels.map((pair) => pair.join('=')).join(',')}`,
    ),
  );
}
