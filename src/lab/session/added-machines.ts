// Gives the machines that a setting has added, as with `workers=5`, the labels and links that the workload's commands give
// to all its own machines of that role. The workload's author would have written one more command for each added machine.

import { isZoneKey } from '../../simulation/model/labels.ts';
import { groupsOf } from '../base/groups.ts';
import { namesOf } from '../setup/cluster.ts';
import type { Session } from './session.ts';
import { SettingEffects } from './settings.ts';

type Names = readonly string[];
type NodeLabels = ReadonlyMap<string, string>;
type LabelsByMachine = ReadonlyMap<string, NodeLabels>;

/** The machines of one role. */
interface Peers {
  readonly own: Names;
  readonly added: Names;
}

/** Only the roles that have added machines. */
function peersIn(session: Session): readonly Peers[] {
  const { beginning } = session;
  const added = new Set(
    [...session.feature(SettingEffects).byText.values()].flatMap(
      (effect) => effect.added?.map(({ name }) => name) ?? [],
    ),
  );
  if (added.size === 0) return [];
  return groupsOf(namesOf(beginning.cluster), ({ role }) => role)
    .map((machines) => machines.map(({ name }) => name))
    .map((names) => ({
      own: names.filter((name) => !added.has(name)),
      added: names.filter((name) => added.has(name)),
    }))
    .filter((peers) => peers.own.length > 0 && peers.added.length > 0);
}

function labelsIn({ swarm }: Session): LabelsByMachine {
  const nodes = swarm.state()?.list('node') ?? [];
  return new Map(nodes.map(({ description, spec }) => [description?.hostname ?? '', new Map(spec.labels)]));
}

export interface LabelCommand {
  /** The arguments to run in place of the workload's. */
  readonly args: Names;
  /** Call it once the command has succeeded. Returns the arguments of the docker commands that must follow it. */
  followers(): readonly Names[];
}

/**
 * Call it before a docker command runs.
 * @returns undefined unless the command changes the labels of a node, in a swarm with added machines
 */
export function labelCommand(session: Session, args: Names): LabelCommand | undefined {
  const start = args.findIndex((word, i) => word === 'node' && args[i + 1] === 'update');
  const roles = start >= 0 && args.some((word) => word.startsWith('--label-')) ? peersIn(session) : [];
  if (roles.length === 0) return undefined;
  const before = labelsIn(session);
  const followers = (): readonly Names[] => {
    const after = labelsIn(session);
    return roles
      .flatMap((peers) => labelFlags(peers, before, after))
      .map((words) => [...args.slice(0, start + 2), ...words]);
  };
  return { args: withoutRepeatedRemovals(session, args, roles), followers };
}

/** A loop over all nodes also reaches the added ones, and Docker rejects the removal of a label that is gone already. */
function withoutRepeatedRemovals({ swarm }: Session, args: Names, roles: readonly Peers[]): Names {
  const added = roles.flatMap((peers) => peers.added);
  const node = swarm
    .state()
    ?.list('node')
    .find(({ id, description: { hostname = '' } = {} }) => {
      return added.includes(hostname) && (args.includes(hostname) || args.includes(id));
    });
  if (node === undefined) return args;
  const labels = new Map(node.spec.labels);
  const removesNothing = (i: number): boolean => {
    const key = args[i] === '--label-rm' ? args[i + 1] : /^--label-rm=(.*)/.exec(args[i] ?? '')?.[1];
    return key !== undefined && !labels.has(key);
  };
  return args.filter(
    (_, i) => !removesNothing(i) && !(args[i - 1] === '--label-rm' && removesNothing(i - 1)),
  );
}

/** For each added machine that has to follow a change of the others: the flags of `docker node update`, and its name. */
function labelFlags(
  { own, added }: Peers,
  before: LabelsByMachine,
  after: LabelsByMachine,
): readonly Names[] {
  const labelsOf = (name: string): NodeLabels => after.get(name) ?? new Map();
  const models = own.filter((name) => after.has(name));
  const changed = models.flatMap((name) => {
    const [old = new Map<string, string>(), current] = [before.get(name), labelsOf(name)];
    return [...current.keys(), ...old.keys()].filter((key) => old.get(key) !== current.get(key));
  });
  const members = new Map(
    [...own, ...added].flatMap((name) => (after.has(name) ? [[name, new Map(labelsOf(name))] as const] : [])),
  );
  return added.flatMap((name) => {
    const labels = members.get(name);
    if (labels === undefined) return [];
    const flags = [...new Set(changed)].flatMap((key) => {
      const values = [...new Set(models.map((model) => labelsOf(model).get(key)))];
      const needsZone = isZoneKey(key) && !labels.has(key) && !values.includes(undefined);
      if (values.length > 1 && !needsZone) return [];
      const value = values.length > 1 ? emptiestZone(key, labels, [...members.values()]) : values[0];
      if (value === labels.get(key)) return [];
      if (value === undefined) return ['--label-rm', key];
      labels.set(key, value);
      return ['--label-add', `${key}=${value}`];
    });
    return flags.length > 0 ? [[...flags, name]] : [];
  });
}

/** The value of `key` that the fewest machines have, among those that fit the other zones of a machine, such as its region. */
function emptiestZone(key: string, labels: NodeLabels, members: readonly NodeLabels[]): string | undefined {
  const zones = [...labels].filter(([other]) => isZoneKey(other));
  const values = members
    .filter((member) => zones.every(([other, value]) => member.get(other) === value))
    .flatMap((member) => member.get(key) ?? []);
  return groupsOf(values, (value) => value).toSorted((one, other) => one.length - other.length)[0]?.[0];
}

/**
 * The links of added machines that need the settings of a `lab link`, because all the other machines of their role will
 * have them. Call it before the command changes a link.
 * @param isSet whether a link has those settings already
 */
export function addedLinks(
  session: Session,
  [one, other]: readonly [Names, Names],
  isSet: (from: string, to: string) => boolean,
): readonly { readonly from: Names; readonly to: Names }[] {
  const roles = peersIn(session);
  const isNamed = (a: string, b: string): boolean =>
    (one.includes(a) && other.includes(b)) || (one.includes(b) && other.includes(a));
  const linksOf = (from: Names, to: Names) =>
    from.flatMap((a) => to.flatMap((b) => (a === b ? [] : { a, b })));
  return roles.flatMap(({ own, added }, i) => {
    const hosts = session.swarm.world
      .hostNames()
      .filter((host) => roles.every((each) => !each.added.includes(host)));
    // The other end is one machine, or the added machines of a role, for which the other machines of that role stand.
    const ends = [...hosts.map((host) => ({ own: [host], added: [host] })), ...roles.slice(i)];
    const to = ends.flatMap((end) => {
      const models = linksOf(own, end.own);
      const isGiven =
        models.some(({ a, b }) => isNamed(a, b)) && models.every(({ a, b }) => isNamed(a, b) || isSet(a, b));
      return isGiven && linksOf(added, end.added).some(({ a, b }) => !isNamed(a, b)) ? end.added : [];
    });
    return to.length > 0 ? { from: added, to } : [];
  });
}
