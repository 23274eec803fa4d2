// The structure of a loaded config: the fields of each struct, in the order `stack config` prints them, and
// their types. These tables drive decoding (decode.ts), merging (merge.ts) and printing (print.ts).

import type { Value } from './value.ts';

/** The type of a decoded field. */
export type FieldType =
  /**
   * Durations are integer nanoseconds and sizes are bytes. Counts are unsigned; short counts have 32 bits and
   * wrap around.
   */
  | {
      readonly kind: 'text' | 'boolean' | 'integer' | 'count' | 'short count' | 'float' | 'duration' | 'size';
    }
  | { readonly kind: 'list'; readonly items: FieldType; readonly merge?: ListMerge }
  | {
      readonly kind: 'map';
      readonly values: FieldType;
      /** Values may be null, and an empty value does not override a non-empty one. */
      readonly nullable?: true;
    }
  | { readonly kind: 'part'; readonly shape: Shape; readonly merge?: 'logging' | 'ulimit' };

/**
 * How lists merge: replaced whole, or item by item on the key `by`. Lists without a strategy are appended.
 */
export type ListMerge = 'replace' | { readonly by: string };

export interface Field {
  readonly key: string;
  readonly fieldType: FieldType;
  /** The name in error messages. */
  readonly name: string;
  /** Kept even if zero or empty, because its presence is significant. */
  readonly keepZero?: true;
  /** Printed even if the file omits it. */
  readonly alwaysPrint?: true;
  /** The short-syntax expansion to apply before decoding. */
  readonly expand?: Expansion;
}

/** The short-syntax expansions that expand.ts implements. */
export type Expansion =
  | 'command'
  | 'external'
  | 'files'
  | 'health test'
  | 'hosts'
  | 'networks'
  | 'nullable pairs'
  | 'pairs'
  | 'ports'
  | 'printed list'
  | 'context'
  | 'text list'
  | 'ulimits'
  | 'volumes';

export type Shape = readonly Field[];

const text: FieldType = { kind: 'text' };
const boolean: FieldType = { kind: 'boolean' };
const count: FieldType = { kind: 'count' };
const shortCount: FieldType = { kind: 'short count' };
const float: FieldType = { kind: 'float' };
const duration: FieldType = { kind: 'duration' };
const size: FieldType = { kind: 'size' };
const texts: FieldType = { kind: 'list', items: text };
const textMap: FieldType = { kind: 'map', values: text };
const nullableMap: FieldType = { kind: 'map', values: text, nullable: true };

function list(shape: Shape, by?: string): FieldType {
  return { kind: 'list', items: part(shape), ...(by !== undefined && { merge: { by } }) };
}

function part(shape: Shape): FieldType {
  return { kind: 'part', shape };
}

/**
 * The default name in error messages is the capitalized key (`Deploy`), or the key itself if it contains `_`
 * or `-` (`shm_size`).
 */
function field(key: string, holding: FieldType, overrides: Partial<Field> = {}): Field {
  const name = /[_-]/.test(key) ? key : `${key.slice(0, 1).toUpperCase()}${key.slice(1)}`;
  return { key, fieldType: holding, name, ...overrides };
}

const textList = { expand: 'text list' } as const;
const pairs = { expand: 'pairs' } as const;
const nullablePairs = { expand: 'nullable pairs' } as const;
const keepZero = { keepZero: true } as const;
const alwaysPrint = { alwaysPrint: true } as const;

const build: Shape = [
  field('context', text),
  field('dockerfile', text),
  field('args', nullableMap, nullablePairs),
  field('labels', textMap, pairs),
  field('cache_from', texts, textList),
  field('extra_hosts', texts, { expand: 'hosts' }),
  field('network', text),
  field('target', text),
];

const file: Shape = [
  field('source', text),
  field('target', text),
  field('uid', text, { name: 'UID' }),
  field('gid', text, { name: 'GID' }),
  field('mode', shortCount, keepZero),
];

const updateConfig: Shape = [
  field('parallelism', count, keepZero),
  field('delay', duration),
  field('failure_action', text),
  field('monitor', duration),
  field('max_failure_ratio', float),
  field('order', text),
];

const genericResource: Shape = [
  field(
    'discrete_resource_spec',
    part([field('kind', text, alwaysPrint), field('value', { kind: 'integer' }, alwaysPrint)]),
    keepZero,
  ),
];

const deploy: Shape = [
  field('mode', text),
  field('replicas', count, keepZero),
  field('labels', textMap, pairs),
  field('update_config', part(updateConfig), keepZero),
  field('rollback_config', part(updateConfig), keepZero),
  field(
    'resources',
    part([
      field(
        'limits',
        part([
          field('cpus', text, { name: 'cpus' }),
          field('memory', size, { name: 'memory' }),
          field('pids', { kind: 'integer' }, { name: 'pids' }),
        ]),
        keepZero,
      ),
      field(
        'reservations',
        part([
          field('cpus', text, { name: 'cpus' }),
          field('memory', size, { name: 'memory' }),
          field('generic_resources', list(genericResource)),
        ]),
        keepZero,
      ),
    ]),
  ),
  field(
    'restart_policy',
    part([
      field('condition', text),
      field('delay', duration, keepZero),
      field('max_attempts', count, keepZero),
      field('window', duration, keepZero),
    ]),
    keepZero,
  ),
  field(
    'placement',
    part([
      field('constraints', texts),
      field('preferences', list([field('spread', text)])),
      field('max_replicas_per_node', count),
    ]),
  ),
  field('endpoint_mode', text),
];

const healthcheck: Shape = [
  field('test', { kind: 'list', items: text }, { expand: 'health test' }),
  field('timeout', duration, keepZero),
  field('interval', duration, keepZero),
  field('retries', count, keepZero),
  field('start_period', duration, keepZero),
  field('start_interval', duration, keepZero),
  field('disable', boolean),
];

const serviceNetwork: Shape = [
  field('aliases', texts),
  field('driver_opts', textMap, pairs),
  field('ipv4_address', text),
  field('ipv6_address', text),
];

const port: Shape = [
  field('mode', text),
  field('target', shortCount),
  field('published', shortCount),
  field('protocol', text),
];

const ulimit: Shape = [
  field('single', { kind: 'integer' }),
  field('soft', { kind: 'integer' }),
  field('hard', { kind: 'integer' }),
];

const volumeMount: Shape = [
  field('type', text),
  field('source', text),
  field('target', text),
  field('read_only', boolean),
  field('consistency', text),
  field('bind', part([field('propagation', text)]), keepZero),
  field(
    'volume',
    part([field('nocopy', boolean, { name: 'nocopy' }), field('subpath', text, { name: 'subpath' })]),
    keepZero,
  ),
  field('tmpfs', part([field('size', { kind: 'integer' })]), keepZero),
];

const command: FieldType = { kind: 'list', items: text, merge: 'replace' };

export const serviceShape: Shape = [
  field('build', part(build), { expand: 'context' }),
  field('cap_add', texts),
  field('cap_drop', texts),
  field('cgroupns_mode', text),
  field('cgroup_parent', text),
  field('command', command, { expand: 'command' }),
  field('configs', list(file, 'source'), { expand: 'files' }),
  field('container_name', text),
  field('credential_spec', part([field('config', text), field('file', text), field('registry', text)])),
  field('depends_on', texts),
  field('deploy', part(deploy)),
  field('devices', texts),
  field('dns', texts, { expand: 'text list', keepZero: true }),
  field('dns_search', texts, { expand: 'text list', keepZero: true }),
  field('domainname', text),
  field('entrypoint', command, { expand: 'command' }),
  field('environment', nullableMap, nullablePairs),
  field('env_file', texts, textList),
  field('expose', texts, { expand: 'printed list' }),
  field('external_links', texts),
  field('extra_hosts', texts, { expand: 'hosts' }),
  field('hostname', text),
  field('healthcheck', part(healthcheck), { keepZero: true, name: 'HealthCheck' }),
  field('image', text),
  field('init', boolean, keepZero),
  field('ipc', text),
  field('isolation', text),
  field('labels', textMap, pairs),
  field('links', texts),
  field(
    'logging',
    { kind: 'part', shape: [field('driver', text), field('options', textMap, pairs)], merge: 'logging' },
    keepZero,
  ),
  field('mac_address', text),
  field('network_mode', text),
  field('networks', { kind: 'map', values: part(serviceNetwork) }, { expand: 'networks' }),
  field('pid', text),
  field('ports', list(port, 'published'), { expand: 'ports' }),
  field('privileged', boolean),
  field('read_only', boolean),
  field('restart', text),
  field('secrets', list(file, 'source'), { expand: 'files' }),
  field('security_opt', texts),
  field('shm_size', text),
  field('stdin_open', boolean),
  field('stop_grace_period', duration, keepZero),
  field('stop_signal', text),
  field('sysctls', textMap, pairs),
  field('tmpfs', texts, textList),
  field('tty', boolean),
  field(
    'ulimits',
    { kind: 'map', values: { kind: 'part', shape: ulimit, merge: 'ulimit' } },
    { expand: 'ulimits' },
  ),
  field('user', text),
  field('userns_mode', text),
  field('volumes', list(volumeMount, 'target'), { expand: 'volumes' }),
  field('working_dir', text),
];

const external = field('external', part([field('name', text), field('external', boolean)]), {
  expand: 'external',
});

export const networkShape: Shape = [
  field('name', text),
  field('driver', text),
  field('driver_opts', textMap, pairs),
  field('ipam', part([field('driver', text), field('config', list([field('subnet', text)]))])),
  external,
  field('internal', boolean),
  field('attachable', boolean),
  field('labels', textMap, pairs),
];

const topology: Shape = [field('segments', textMap, pairs)];

const clusterSpec: Shape = [
  field('group', text),
  field(
    'access_mode',
    part([
      field('scope', text),
      field('sharing', text),
      field('mount_volume', part([field('fs_type', text), field('mount_flags', texts)]), keepZero),
      field('block_volume', part([]), keepZero),
    ]),
    keepZero,
  ),
  field(
    'accessibility_requirements',
    part([field('requisite', list(topology)), field('preferred', list(topology))]),
    keepZero,
  ),
  field('capacity_range', part([field('required_bytes', size), field('limit_bytes', size)]), keepZero),
  field('secrets', list([field('key', text), field('secret', text)])),
  field('availability', text),
];

export const volumeShape: Shape = [
  field('name', text),
  field('driver', text),
  field('driver_opts', textMap, pairs),
  external,
  field('labels', textMap, pairs),
  field('x-cluster-spec', part(clusterSpec), keepZero),
];

/** Secrets and configs. */
export const fileObjectShape: Shape = [
  field('name', text),
  field('file', text),
  external,
  field('labels', textMap, pairs),
  field('driver', text),
  field('driver_opts', textMap, pairs),
  field('template_driver', text),
];

/** Whether a value is the zero value of its type, which printing omits and merging ignores. */
export function isZero(value: Value | undefined): boolean {
  if (value === undefined || value === null || value === '' || value === false) return true;
  if (value instanceof Map || Array.isArray(value)) return [...value].length === 0;
  if (typeof value !== 'object' || !('kind' in value)) return false;
  if (value.kind === 'integer') return value.digits === '0';
  return value.kind === 'float' && value.value === 0;
}
