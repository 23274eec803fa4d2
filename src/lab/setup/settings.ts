// Settings: changes to a test that its author could have made, such as `workers=5`, `web.replicas=3` or `PAUSE=30`.
// Users give them with `--set`, and the search for a fix tries them. This file parses them and changes the cluster.

import { namespaceLabel } from '../../simulation/docker/compose/convert/namespace.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { isZoneKey } from '../../simulation/model/labels.ts';
import { sizeLimits } from '../../simulation/model/limits.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import type { NodeRole } from '../../simulation/model/state.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { groupsOf } from '../base/groups.ts';
import { quoted } from '../base/shell-words.ts';
import type { ServiceSetting } from '../fixes/service-setting.ts';
import { type ClusterRequest, type MachineRequest, namesOf, resized, withMachines } from './cluster.ts';
import type { WorldSetup } from './world-setup.ts';

export interface SizeSetting {
  readonly role: NodeRole;
  readonly size: number;
}

interface VariableSetting {
  readonly variable: string;
  readonly value: string;
}

/** The settings that stand for a flag. The command line turns them into that flag before a test gets its settings. */
export const flagSettings: readonly string[] = ['faults', 'engine'];

/** What a setting has done in a run. A setting whose service was never defined has no such record. */
export interface SettingEffect {
  readonly hasChanged: boolean;
  /** The full names of the services that the setting has matched. */
  readonly services?: readonly string[];
  /** The workload's first definition of the service, without the setting. */
  readonly first?: ServiceSpec;
  /** The last service definition that the setting has changed, and the command that made that definition. */
  readonly change?: {
    readonly before: ServiceSpec;
    readonly after: ServiceSpec;
    readonly words: readonly string[];
  };
  /** The machines that the setting has added. */
  readonly added?: readonly AddedMachine[];
  /** Why Docker rejects the setting. */
  readonly problem?: string | undefined;
  /** The first later command of the workload that has undone the setting. */
  readonly overriddenBy?: string;
  /** Set if a later definition of the service has undone the setting, and not only an update. */
  readonly isRedefined?: true;
}

export interface AddedMachine {
  readonly name: string;
  /** The machine's zone labels, such as `zone=b`. Empty in a swarm without zones. */
  readonly zone: string;
  /** The machine that it was copied from, if that machine differs from the default in more than its zone. */
  readonly like?: string;
}

/** The part before the first `=`. */
export function settingName(text: string): string {
  return text.replace(/=.*/s, '');
}

/** The settings as they are typed in bash. */
export function setFlags(set: readonly string[]): string {
  return set.map((text) => `--set ${quoted(text)}`).join(' ');
}

/** @throws ScenarioFailure for a malformed setting. Docker's parser checks the flag of a service later */
export function parseSetting(text: string): SizeSetting | ServiceSetting | VariableSetting {
  const name = settingName(text);
  const value = text.slice(name.length + 1);
  const role = (['manager', 'worker'] as const).find((each) => name === `${each}s`);
  if (role !== undefined) {
    const [least, most] = [Number(role === 'manager'), sizeLimits[`${role}s`]];
    if (/^\d+$/.test(value) && Number(value) >= least && Number(value) <= most)
      return { role, size: Number(value) };
    throw new ScenarioFailure(`the setting ${name} must be a whole number from ${least} to ${most}`);
  }
  if (isVariableName(name) && name !== text) return { variable: name, value };
  if (flagSettings.includes(name))
    throw new ScenarioFailure(`${name} is a setting only on the command line: use the option \`${name}\``);
  const [, service, flag] = /^(.+)\.-*([^.]+)$/.exec(name) ?? [];
  if (service !== undefined && flag !== undefined && name !== text) return { service, flag, value };
  throw new ScenarioFailure(
    `${JSON.stringify(name)} is no setting: write managers=N, workers=N, faults=SCHEDULE, engine=VERSION, a flag of a service such as web.replicas=3, or a variable in capitals such as PAUSE=30`,
  );
}

export function isVariableName(name: string): boolean {
  return /^[A-Z_][A-Z\d_]*$/.test(name);
}

/** The variables among the settings. Of two values for one name, the later one counts. */
export function variablesIn(set: readonly string[] = []): ReadonlyMap<string, string> {
  return new Map(
    set.map(parseSetting).flatMap((each) => ('variable' in each ? [[each.variable, each.value]] : [])),
  );
}

/** The `set` member of a plan. It has only service settings, because the plan's cluster and lines include the rest. */
export function setMember({ set: all = [] }: Pick<WorldSetup, 'set'>): Pick<WorldSetup, 'set'> {
  const set = all.filter((text) => 'service' in parseSetting(text));
  return set.length === 0 ? {} : { set };
}

/** @param onEffect receives what each setting has done to the cluster */
export function clusterWith(
  cluster: ClusterRequest,
  set: readonly string[],
  onEffect: (text: string, effect: SettingEffect) => void = () => {},
): ClusterRequest {
  return set.reduce((before, text) => {
    const setting = parseSetting(text);
    if ('variable' in setting) return before;
    if ('service' in setting) return withSavedReplicas(before, setting, (effect) => onEffect(text, effect));
    const { cluster: after, added } = withSize(before, setting);
    onEffect(text, { hasChanged: namesOf(after).length !== namesOf(before).length, added });
    return after;
  }, cluster);
}

/**
 * Removes the last machines of a role, or adds machines like the last one. Each added machine goes to the zone that has
 * the fewest machines of its role.
 */
export function withSize(
  before: ClusterRequest,
  { role, size }: SizeSetting,
): { readonly cluster: ClusterRequest; readonly added: readonly AddedMachine[] } {
  const { managers, workers = 0 } = before;
  const cluster = role === 'manager' ? resized(before, size, workers) : resized(before, managers, size);
  const machines = namesOf(before).map((each) => ({ ...each, request: before.nodes?.[each.name] ?? {} }));
  const peers = machines.filter((each) => each.role === role);
  const zones = groupsOf(machines, ({ request }) => zoneText(request))
    .filter(([{ request }]) => zoneText(request) !== '')
    .map((zone) => ({ of: zone[0].request, size: zone.filter((each) => peers.includes(each)).length }));
  const last = peers.at(-1);
  // A new machine is on and active, whatever state the last one is in.
  const { off, availability, ...model } = last?.request ?? {};
  const nodes: Record<string, MachineRequest> = {};
  const added = namesOf(cluster)
    .filter((each) => each.role === role)
    .slice(peers.length)
    .map(({ name }): AddedMachine => {
      const [emptiest] = zones.toSorted((one, other) => one.size - other.size);
      if (emptiest !== undefined) emptiest.size += 1;
      const request = inZone(model, emptiest?.of ?? {});
      if (Object.keys(request).length > 0) nodes[name] = request;
      const isPlain = Object.keys(inZone(model, {})).length === 0;
      return { name, zone: zoneText(request), ...(last && !isPlain && { like: last.name }) };
    });
  return { cluster: Object.keys(nodes).length > 0 ? withMachines(cluster, { nodes }) : cluster, added };
}

function zoneText({ labels, engineLabels }: MachineRequest): string {
  return Object.entries({ ...engineLabels, ...labels })
    .flatMap(([key, value]) => (isZoneKey(key) ? `${key}=${value}` : []))
    .sort((a, b) => (a < b ? -1 : 1))
    .join();
}

/** The machine with the zone labels of another machine in place of its own. */
function inZone(machine: MachineRequest, other: MachineRequest): MachineRequest {
  const moved = (kind: 'labels' | 'engineLabels'): MachineRequest => {
    const entries = [
      ...Object.entries(machine[kind] ?? {}).filter(([key]) => !isZoneKey(key)),
      ...Object.entries(other[kind] ?? {}).filter(([key]) => isZoneKey(key)),
    ];
    return entries.length === 0 ? {} : { [kind]: Object.fromEntries(entries) };
  };
  const { labels, engineLabels, ...rest } = machine;
  return { ...rest, ...moved('labels'), ...moved('engineLabels') };
}

/** Applies a `replicas` setting to a saved swarm. Its tasks stay where they are, and only new ones are scheduled. */
function withSavedReplicas(
  cluster: ClusterRequest,
  { service, flag, value }: ServiceSetting,
  onEffect: (effect: SettingEffect) => void,
): ClusterRequest {
  if (flag !== 'replicas' || !/^\d+$/.test(value) || cluster.content?.services === undefined) return cluster;
  const services = cluster.content.services.map((each) => {
    const { Name, Labels, Mode } = each;
    const stack = isRecord(Labels) ? Labels[namespaceLabel] : undefined;
    if (!isCalled(service, String(Name), stack) || !isRecord(Mode) || !isRecord(Mode.Replicated)) return each;
    const Replicas = Number(value);
    onEffect({ hasChanged: Number(Mode.Replicated.Replicas) !== Replicas, services: [String(Name)] });
    return { ...each, Mode: { Replicated: { Replicas } } };
  });
  return { ...cluster, content: { ...cluster.content, services } };
}

/** Whether the service name in a setting matches a service, with or without the prefix of its stack. */
export function isCalled(shortName: string, name: string, stack: unknown): boolean {
  return name === shortName || (typeof stack === 'string' && name === `${stack}_${shortName}`);
}
