// The `lab cluster` command that creates the world of a plan.

import { sizeLimits } from '../../../simulation/model/limits.ts';
import { quoted } from '../../base/shell-words.ts';
import type { ClusterRequest, MachineRequest } from '../../setup/cluster.ts';
import { tickFlags } from '../../setup/ticks.ts';
import { withHeredoc } from '../plan/input.ts';
import type { Plan } from '../plan/plan.ts';

/** The limits of the flags. A cluster given as JSON may exceed them. */
export const flagLimits = { managers: 100, workers: sizeLimits.workers, cpus: 1_024 } as const;

/** Uses flags where they can express the cluster exactly, and JSON otherwise. */
export function clusterLine({ cluster, fresh, seed }: Plan): string {
  const start = `${fresh === true ? ' --fresh' : ''} --seed ${quoted(seed)}`;
  if (fitsFlags(cluster)) return `lab cluster ${clusterFlags(cluster).join(' ')}${start}`;
  // `--from` recognizes this format by its first key.
  const { managers, ...rest } = cluster;
  const json = JSON.stringify({ managers, ...rest }, undefined, 2);
  return withHeredoc(`lab cluster --from /dev/stdin${start}`, `${json}\n`, 'END');
}

function fitsFlags({ managers, workers = 0, names, content, nodes = {} }: ClusterRequest): boolean {
  return (
    names === undefined &&
    content === undefined &&
    managers <= flagLimits.managers &&
    workers <= flagLimits.workers &&
    Object.values(nodes).every(machineFitsFlags)
  );
}

/** The flags are split at commas, as CSV, and then at `:` and `=`. */
const flagKey = /^[\w./-]+$/;
const flagValue = /^[^,"\p{Cc}\p{Cs}\u2028\u2029]+$/u;

function machineFitsFlags(machine: MachineRequest): boolean {
  const {
    labels,
    engineLabels,
    csi,
    cpus = 1,
    memory,
    platform,
    generic,
    electionTick,
    heartbeatTick,
    ...others
  } = machine;
  const pairs = [labels, engineLabels, csi].flatMap((each) => Object.entries(each ?? {}));
  return (
    Object.values(others).every((value) => value === undefined) &&
    Number.isInteger(cpus) &&
    cpus <= flagLimits.cpus &&
    pairs.every(([key, value]) => flagKey.test(key) && flagValue.test(value)) &&
    [memory, platform, generic].every((value) => value === undefined || flagValue.test(value))
  );
}

function clusterFlags(cluster: ClusterRequest): readonly string[] {
  const { managers, workers = 0, engine, preVote, nodes = {} } = cluster;
  return [
    `--managers ${managers}`,
    `--workers ${workers}`,
    ...(engine === undefined ? [] : [`--engine ${quoted(String(engine))}`]),
    ...(preVote === true ? ['--pre-vote'] : []),
    ...tickFlags(cluster),
    ...Object.entries(nodes).flatMap(([name, node]) => machineFlags(name, node)),
  ];
}

function machineFlags(name: string, node: MachineRequest): readonly string[] {
  const { labels = {}, engineLabels = {}, cpus, memory, platform, generic, csi = {} } = node;
  const flag = (key: string, value: string): string => `--${key} ${quoted(`${name}${value}`)}`;
  return [
    ...Object.entries(labels).map(([key, value]) => flag('label', `:${key}=${value}`)),
    ...Object.entries(engineLabels).map(([key, value]) => flag('engine-label', `:${key}=${value}`)),
    ...(cpus === undefined ? [] : [flag('cpus', `=${cpus}`)]),
    ...(memory === undefined ? [] : [flag('memory', `=${memory}`)]),
    ...(platform === undefined ? [] : [flag('platform', `=${platform}`)]),
    ...(generic === undefined ? [] : [flag('generic', `=${generic}`)]),
    ...Object.entries(csi).map(([plugin, place]) => flag('csi', `=${plugin}:${place}`)),
    ...tickFlags(node, name),
  ];
}
