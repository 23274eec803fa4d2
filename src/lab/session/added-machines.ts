// Labels and links the machines that a setting such as `workers=5` has added. If the workload gives a label or a link
// setting to all its original machines of a role, the added machines get it too, as the author would have intended.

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
  readonly original: Names;
  readonly added: Names;
}

/** The original and added machines of each role that has both. */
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
      original: names.filter((name) => !added.has(name)),
      added: names.filter((name) => added.has(name)),
    }))
    .filter((peers) => peers.original.length > 0 && peers.added.length > 0);
}

function labelsIn({ swarm }: Session): LabelsByMachine {
  const nodes = swarm.state()?.list('node') ?? [];
  return new Map(nodes.map(({ description, spec }) => [description?.hostname ?? '', new Map(spec.labels)]));
}

export interface LabelCommand {
  /** The arguments to run in place of the workload's. */
  readonly args: Names;
  /** Returns the arguments of the docker commands that label the added machines. Call it after the command succeeds. */
  followers(): readonly Names[];
}

/**
 * Extends a `docker node update` that changes labels to the added machines. Call it before the command runs.
 * @returns undefined for any other command, or if the swarm has no added machines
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

/** Drops `--label-rm` for a label that an added machine has lost already. Docker would reject a loop over all nodes. */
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

/** Returns the arguments of `docker node update` for each added machine whose labels must follow the original ones. */
function labelFlags(
  { original, added }: Peers,
  before: LabelsByMachine,
  after: LabelsByMachine,
): readonly Names[] {
  const labelsOf = (name: string): NodeLabels => after.get(name) ?? new Map();
  const models = original.filter((name) => after.has(name));
  const changed = models.flatMap((name) => {
    const [old = new Map<string, string>(), current] = [before.get(name), labelsOf(name)];
    return [...current.keys(), ...old.keys()].filter((key) => old.get(key) !== current.get(key));
  });
  const members = new Map(
    [...original, ...added].flatMap((name) =>
      after.has(name) ? [[name, new Map(labelsOf(name))] as const] : [],
    ),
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

/** The least used value of `key`, among the machines that match the other zone labels in `labels`, such as a region. */
function emptiestZone(key: string, labels: NodeLabels, members: readonly NodeLabels[]): string | undefined {
  const zones = [...labels].filter(([other]) => isZoneKey(other));
  const values = members
    .filter((member) => zones.every(([other, value]) => member.get(other) === value))
    .flatMap((member) => member.get(key) ?? []);
  return groupsOf(values, (value) => value).toSorted((one, other) => one.length - other.length)[0]?.[0];
}

/**
 * Returns the links of added machines that a `lab link` must also change, because all original machines of their role
 * will have its settings. Call it before the command changes a link.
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
  return roles.flatMap(({ original, added }, i) => {
    const hosts = session.swarm.world
      .hostNames()
      .filter((host) => roles.every((each) => !each.added.includes(host)));
    // The other end is one original machine, or a role, whose added machines follow its original ones.
    const ends = [...hosts.map((host) => ({ original: [host], added: [host] })), ...roles.slice(i)];
    const to = ends.flatMap((end) => {
      const models = linksOf(original, end.original);
      const isGiven =
        models.some(({ a, b }) => isNamed(a, b)) && models.every(({ a, b }) => isNamed(a, b) || isSet(a, b));
      return isGiven && linksOf(added, end.added).some(({ a, b }) => !isNamed(a, b)) ? end.added : [];
    });
    return to.length > 0 ? { from: added, to } : [];
  });
}
