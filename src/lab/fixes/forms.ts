// Formats a suggested change to a service in the form that the user works in: a docker command, flags, `--set`
// settings, options of the lab object, or keys of a stack file. Every form derives from the difference between the
// specs before and after the change.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { namespaceLabel } from '../../simulation/docker/compose/convert/namespace.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { attempt } from '../../simulation/model/failure.ts';
import { parseImage } from '../../simulation/model/images/image.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { NodeSpec, ServiceSpec } from '../../simulation/model/spec.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { groupsOf } from '../base/groups.ts';
import { quoted } from '../base/shell-words.ts';
import { type Content, type Setting, serviceSettings } from '../observe/service-settings.ts';
import type { SpecEdit } from './catalogue.ts';
import type { Change } from './change.ts';
import { withSetting } from './service-setting.ts';
import { type Fragment, fragmentOf, pairText } from './yaml-fragment.ts';

const settingsByKey = new Map(Object.entries(serviceSettings));

interface Difference extends Setting {
  readonly key: string;
  readonly before: Content;
  readonly after: Content;
}

function differences(spec: ServiceSpec, edit: SpecEdit): readonly Difference[] {
  const changed = edit(spec);
  return [...settingsByKey]
    .map(([key, setting]) => ({ ...setting, key, before: setting.read(spec), after: setting.read(changed) }))
    .filter(({ key }) => key !== 'deploy.replicas' || changed.mode.kind === spec.mode.kind)
    .filter(({ before, after }) => !equalData(before, after));
}

/** The items of a list that the other list lacks. */
function itemsOnlyIn(list: Content, other: Content): readonly Content[] {
  return [list].flat().filter((item) => ![other].flat().some((each) => equalData(each, item)));
}

/** An edit as changes to a stack file, in which the service is called `name`. */
export function fileChanges(spec: ServiceSpec, edit: SpecEdit, name = spec.name): readonly Change[] {
  return differences(spec, edit).flatMap(({ key, before, after }): readonly Change[] => {
    const at = ['services', name, ...key.split('.')];
    if (!Array.isArray(after)) return [{ at, value: after }];
    return [
      ...itemsOnlyIn(before, after).map((value): Change => ({ at, value, removes: true })),
      ...itemsOnlyIn(after, before).map((value): Change => ({ at, value, adds: true })),
    ];
  });
}

/** The command that makes an edit in a running swarm. */
export function updateCommand(spec: ServiceSpec, edit: SpecEdit): string {
  const changes = fileChanges(spec, edit);
  const [first, second] = changes;
  const force = edit(spec).task.forceUpdate === spec.task.forceUpdate ? [] : ['--force'];
  if (first?.at.at(-1) === 'replicas' && second === undefined && force.length === 0)
    return `docker service scale ${spec.name}=${first.value}`;
  return ['docker service update', ...force, ...changes.map(updateFlag), spec.name].join(' ');
}

/** The `docker service update` command that is equivalent to changes to a stack file. Undefined if one has no flag. */
export function updateLine(changes: readonly Change[], service: string): string | undefined {
  // Skip the top-level `volumes`, because Docker creates a volume when it is first mounted.
  const words = changes.filter(({ at }) => at[0] !== 'volumes').map(updateFlag);
  if (words.includes(undefined)) return undefined;
  return `docker service update --detach ${words.join(' ')} ${quoted(service)}`;
}

function updateFlag(change: Change): string | undefined {
  return flagOf(change, updateSuffix(change));
}

function updateSuffix({ adds, removes }: Change): string {
  return adds ? '-add' : removes ? '-rm' : '';
}

/**
 * Expresses an edit as `--set` settings, such as `web.replicas=2`. Also returns the edit that those settings make.
 * @returns undefined if no settings give the same spec
 */
export function settingsFor(
  spec: ServiceSpec,
  wanted: SpecEdit,
  swarm: Swarm,
): { readonly set: readonly string[]; readonly edit: SpecEdit } | undefined {
  const settings = fileChanges(spec, wanted).map((change) => {
    const [flag = '', value = 'true'] = flagWords(change, updateSuffix(change)) ?? [];
    return { service: spec.name, flag: flag.slice('--'.length), value };
  });
  const edit: SpecEdit = (given) =>
    settings.reduce(
      (all, each) => attempt(ScenarioFailure, () => withSetting(all, each, swarm)) ?? all,
      given,
    );
  if (fileChanges(edit(spec), () => wanted(spec)).length > 0) return undefined;
  return { set: settings.map(({ service, flag, value }) => `${service}.${flag}=${value}`), edit };
}

/** The flags to change in `docker service create`. */
export function createFlags(spec: ServiceSpec, edit: SpecEdit): string {
  const flags = (isRemoved: boolean): string =>
    fileChanges(spec, edit)
      .filter(({ removes = false }) => removes === isRemoved)
      .map((change) => flagOf(change, ''))
      .join(' ');
  const [added, removed] = [flags(false), flags(true)];
  if (removed === '') return added;
  return added === '' ? `remove ${removed}` : `${added} instead of ${removed}`;
}

function flagOf(change: Change, suffix: string): string | undefined {
  return flagWords(change, suffix)?.map(quoted).join(' ');
}

function flagWords({ at, value }: Change, suffix: string): readonly string[] | undefined {
  const key = at.slice(2).join('.');
  if (key === 'healthcheck.test' && String(value) === 'NONE') return ['--no-healthcheck'];
  // No flag sets a test that runs without a shell.
  if (key === 'healthcheck.test' && Array.isArray(value)) return undefined;
  const flag = settingsByKey.get(key)?.flag;
  const [source = '', target = source] = String(value).split(':');
  const mount = suffix === '-rm' ? target : { type: 'volume', source, target };
  return flag === undefined ? undefined : [flag + suffix, argumentOf(key === 'volumes' ? mount : value)];
}

/** A mapping becomes `key=value,key=value`. */
function argumentOf(value: Content): string {
  if (typeof value !== 'object') return String(value);
  return Object.entries(value)
    .map((pair) => pair.join('='))
    .join();
}

/** The keys to set in the service's stack file, as one line of YAML. Empty if the file needs no change. */
export function fileKeys(spec: ServiceSpec, edit: SpecEdit): string {
  const prefix = `${lookupLabel(spec.labels, namespaceLabel)}_`;
  const asWritten = (value: Content): Fragment =>
    fragmentOf(typeof value === 'string' && value.startsWith(prefix) ? value.slice(prefix.length) : value);
  return nestedText(differences(spec, edit).map((each) => [each.key, newValue(each, asWritten)]));
}

/** The options to set in `lab.service.create`. */
export function typedOptions(spec: ServiceSpec, edit: SpecEdit): string {
  const literal = (value: Content): string =>
    typeof value === 'number' ? `${value}` : `'${argumentOf(value).replace(/['\\]/g, '\\$&')}'`;
  return nestedText(
    differences(spec, edit).flatMap(({ option, read, readOption = read }) =>
      option
        ? [[option, newValue({ before: readOption(spec), after: readOption(edit(spec)) }, literal)]]
        : [],
    ),
  );
}

/**
 * Formats the new value of a setting. If items were only added to a list, `...` stands for the existing items, because
 * the user may have written those with variables.
 */
function newValue(
  { before, after }: Pick<Difference, 'before' | 'after'>,
  write: (value: Content) => Fragment,
): Fragment {
  if (!Array.isArray(after)) return write(after);
  const added = itemsOnlyIn(after, before);
  const isAppended = added.length < after.length && itemsOnlyIn(before, after).length === 0;
  return isAppended ? ['...', ...added.map(write)] : after.map(write);
}

/** Writes values with dotted paths as `a: { b: 1, c: 2 }`. */
function nestedText(values: readonly (readonly [path: string, value: Fragment])[]): string {
  return groupsOf(values, ([path]) => path.split('.')[0])
    .map((group) => {
      const [[path, value]] = group;
      const [key = '', below] = path.split('.');
      if (below === undefined) return pairText(key, value);
      return `${key}: { ${nestedText(group.map(([each, inner]) => [each.slice(key.length + 1), inner]))} }`;
    })
    .join(', ');
}

/** The command that changes the availability or the labels of a node. */
export function nodeCommand(host: string, before: NodeSpec, after: NodeSpec): string {
  const words = [
    ...(before.availability === after.availability ? [] : ['--availability', after.availability]),
    ...before.labels.flatMap(([key]) =>
      lookupLabel(after.labels, key) === undefined ? ['--label-rm', key] : [],
    ),
    ...after.labels.flatMap(([key, value]) =>
      lookupLabel(before.labels, key) === value ? [] : ['--label-add', `${key}=${value}`],
    ),
  ];
  return `docker node update ${[...words, host].map(quoted).join(' ')}`;
}

/** The command that logs in to the registry of an image. */
export function loginCommand(image: string): string {
  const { domain } = parseImage(image);
  return domain === 'docker.io' ? 'docker login' : `docker login ${quoted(domain)}`;
}
