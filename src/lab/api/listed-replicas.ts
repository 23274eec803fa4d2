// Finds the services whose replica counts or task states a docker command prints. Those come from the managers' store
// and can be out of date, so the caller warns if they include a task that no longer runs.

import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import type { Inspector } from '../observe/inspector.ts';
import { stackOf } from '../observe/view-model/service-view.ts';
import type { TaskView } from '../observe/views.ts';

export function servicesWithListedReplicas(
  [group, command, ...options]: readonly string[],
  swarm: Swarm,
): readonly string[] {
  const isOfStack = group === 'stack' && command === 'services';
  const isOfAll = group === 'service' && (command === 'ls' || command === 'list');
  if (!(isOfStack || isOfAll) || !printsReplicas(options)) return [];
  const passes = (spec: ServiceSpec): boolean =>
    passesFilter(options, 'name', (name) => spec.name.startsWith(name)) &&
    passesFilter(options, 'mode', (mode) => spec.mode.kind.startsWith(mode)) &&
    filterValues(options, 'label').every((label) => hasLabel(spec, label));
  return servicesWhere(swarm, (spec) => (isOfAll || options.includes(stackOf(spec) ?? '')) && passes(spec));
}

/** @param label `KEY` or `KEY=VALUE` */
function hasLabel({ labels }: ServiceSpec, label: string): boolean {
  const [key = ''] = label.split('=');
  const value = lookupLabel(labels, key);
  return value !== undefined && (label === key || label === `${key}=${value}`);
}

interface ListedStates {
  /** The listed tasks, by service. Tasks that Swarm no longer wants to run are included, even if `isFiltered`. */
  readonly tasks: ReadonlyMap<string, readonly TaskView[]>;
  /** Whether the command lists only tasks whose desired state is `running`. */
  readonly isFiltered: boolean;
  /** Whether the command has that filter, or prints the desired state. */
  readonly hasDesiredState: boolean;
}

/** The tasks whose states `service ps`, `stack ps`, `node ps` or `inspect` prints. Other commands have none. */
export function listedStates(words: readonly string[], swarm: Swarm, inspector: Inspector): ListedStates {
  const [group, command] = words;
  const formats = group === 'inspect' ? valuesOf(words, '--format', '-f') : valuesOf(words, '--format');
  const prints = (field: RegExp): boolean => formats.every((format) => field.test(format) || isWhole(format));
  const isQuiet = words.includes('-q') || words.includes('--quiet');
  const printsState =
    group === 'inspect'
      ? prints(/\.Status(?:\.State|\s*}})/)
      : command === 'ps' && !isQuiet && prints(/\.CurrentState/);
  const showsRunning = passesFilter(words, 'desired-state', (state) => state === 'running');
  const isFiltered = filterValues(words, 'desired-state').join() === 'running';
  return {
    tasks: printsState && showsRunning ? selectedTasks(words, swarm, inspector) : new Map(),
    isFiltered,
    hasDesiredState: isFiltered || prints(/\.DesiredState/),
  };
}

function selectedTasks(
  [group, ...options]: readonly string[],
  swarm: Swarm,
  inspector: Inspector,
): ListedStates['tasks'] {
  const isNamed = (spec: ServiceSpec): boolean =>
    (group === 'service' && options.includes(spec.name)) ||
    (group === 'stack' && options.includes(stackOf(spec) ?? ''));
  const isSelected = ({ id, name, node }: TaskView): boolean => {
    if (group === 'inspect') return options.some((word) => word.length > 3 && id.startsWith(word));
    const nodeId = swarm.state()?.get('task', id)?.nodeId;
    const isItsNode = (word: string): boolean => word === node || word === nodeId;
    return (
      (group !== 'node' || options.some(isItsNode)) &&
      passesFilter(options, 'node', isItsNode) &&
      passesFilter(options, 'name', (prefix) => name.startsWith(prefix)) &&
      passesFilter(options, 'id', (prefix) => id.startsWith(prefix))
    );
  };
  const isOfAnyService = group === 'node' || group === 'inspect';
  const found = servicesWhere(swarm, (spec) => isOfAnyService || isNamed(spec)).map(
    (service) => [service, inspector.tasks(service).filter(isSelected)] as const,
  );
  return new Map(found.filter(([, tasks]) => !isOfAnyService || tasks.length > 0));
}

/** Whether `test` accepts any value of the filters with this key. True if there is no such filter. */
function passesFilter(options: readonly string[], key: string, test: (value: string) => boolean): boolean {
  const values = filterValues(options, key);
  return values.length === 0 || values.some(test);
}

function filterValues(options: readonly string[], key: string): readonly string[] {
  return valuesOf(options, '--filter', '-f').flatMap((filter) =>
    filter.startsWith(`${key}=`) ? filter.slice(key.length + 1) : [],
  );
}

function servicesWhere(swarm: Swarm, test: (spec: ServiceSpec) => boolean): readonly string[] {
  return (swarm.state()?.list('service') ?? []).flatMap(({ spec }) => (test(spec) ? spec.name : []));
}

/** Whether a format prints all fields. */
function isWhole(format: string): boolean {
  return /^json$|json \.\s*}}|^table$/.test(format);
}

function printsReplicas(options: readonly string[]): boolean {
  if (options.includes('-q') || options.includes('--quiet')) return false;
  return valuesOf(options, '--format').every((format) => format.includes('.Replicas') || isWhole(format));
}

/** The values of the flags, written as `--flag VALUE` or `--flag=VALUE`. */
function valuesOf(options: readonly string[], ...flags: readonly string[]): readonly string[] {
  return options.flatMap((option, i) => {
    if (flags.includes(option)) return options[i + 1] ?? [];
    return flags.filter((flag) => option.startsWith(`${flag}=`)).map((flag) => option.slice(flag.length + 1));
  });
}
