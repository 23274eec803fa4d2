// Builds the body of `POST /containers/create` from the flags of `docker run` and `docker create`.

import { containerConfig } from '../../engine/api/container.ts';
import { hostConfig } from '../../engine/api/host-config.ts';
import type { TypeOf } from '../../engine/api/schema.ts';
import type { ContainerEndpoint, HealthConfig, HostConfig } from '../../engine/api.ts';
import { parseBytes } from '../../model/encoding/size.ts';
import { ParseFailure } from '../../model/failure.ts';
import { splitAt, splitPair } from '../../model/labels.ts';
import { absolute } from '../../text/path.ts';
import type { Invocation } from '../command-line/command.ts';
import type { Flags } from '../command-line/flags.ts';
import { readMount } from '../compose/mount.ts';
import { sortedMap } from '../maps.ts';
import { compareText } from '../output/format.ts';
import type { DockerHost } from '../process.ts';
import { parseExtraHost, parseNameServer, parseSearchDomain } from '../service/addresses.ts';
import { expandFromEnv, readVariables } from '../service/environment.ts';
import { parseMount } from '../service/mounts.ts';
import { parseCpus } from '../service/numbers.ts';
import { parseUlimit, sortUlimits } from '../service/ulimits.ts';
import { parseSwap } from './flags.ts';
import { parseNetworks } from './networks.ts';
import { parsePorts } from './ports.ts';
import { consoleSize } from './streams.ts';
import { rejectUnsupportedFlags } from './unsupported-flags.ts';

export type CreateRequest = TypeOf<typeof containerConfig> & {
  readonly HostConfig: HostConfig;
  readonly NetworkingConfig: { readonly EndpointsConfig: Readonly<Record<string, ContainerEndpoint>> };
};

/** @throws ParseFailure, FileError or CommandFailure with docker's message */
export function createRequest({ args: [image = '', ...command], flags, host }: Invocation): CreateRequest {
  rejectUnsupportedFlags(flags, host);
  const { binds, anonymous } = parseVolumes(flags.list('volume'), host.cwd);
  const { exposed, bindings } = parsePorts(flags.list('publish'), flags.list('expose'));
  const variables = new Map(
    flags.list('env').map((text) => [splitPair(text)[0], expandFromEnv(text, host.env)]),
  );
  const env = readVariables(flags.list('env-file'), [...variables.values()], host);
  // A label without a value does not come from the environment.
  const labels = readVariables(flags.list('label-file'), flags.list('label'), { ...host, env: new Map() });
  const settings = hostSettings(flags, host);
  const health = healthcheck(flags);
  if (settings.AutoRemove && !['', 'no'].includes(settings.RestartPolicy.Name)) {
    throw new ParseFailure('conflicting options: cannot specify both --restart and --rm');
  }
  const { mode, endpoints } = parseNetworks(flags, host);
  const attached = flags.list('attach').map((name) => name.toLowerCase());
  return {
    ...containerConfig.zero(),
    Hostname: flags.text('hostname'),
    Domainname: flags.text('domainname'),
    User: flags.text('user'),
    AttachStdin: flags.on('interactive') || attached.includes('stdin'),
    AttachStdout: attached.length === 0 || attached.includes('stdout'),
    AttachStderr: attached.length === 0 || attached.includes('stderr'),
    ExposedPorts: exposed.size > 0 ? goSet(exposed) : undefined,
    Tty: flags.on('tty'),
    OpenStdin: flags.on('interactive'),
    StdinOnce: flags.on('interactive'),
    Env: orNull(env),
    Cmd: orNull(command),
    Healthcheck: health,
    Image: image,
    Volumes: goSet(anonymous),
    WorkingDir: flags.text('workdir'),
    Entrypoint: flags.changed('entrypoint') ? [flags.text('entrypoint')] : null,
    Labels: sortedMap(labels.map((text) => splitPair(text.trimStart()))),
    StopSignal: flags.text('stop-signal') || undefined,
    StopTimeout: flags.ifGiven('stop-timeout', flags.integer),
    HostConfig: {
      ...settings,
      Binds: orNull(binds),
      NetworkMode: mode,
      PortBindings: sortedMap(bindings),
    },
    NetworkingConfig: { EndpointsConfig: sortedMap(endpoints) },
  };
}

function hostSettings(flags: Flags, host: DockerHost): HostConfig {
  const size = (name: string): number => (flags.changed(name) ? parseBytes(flags.text(name)) : 0);
  const restartPolicy = parseRestartPolicy(flags.text('restart'));
  if (flags.text('log-driver') === 'none' && flags.changed('log-opt')) {
    throw new ParseFailure('invalid logging opts for driver none');
  }
  return {
    ...hostConfig.zero(),
    LogConfig: { Type: flags.text('log-driver'), Config: sortedMap(flags.list('log-opt').map(splitPair)) },
    RestartPolicy: restartPolicy,
    AutoRemove: flags.on('rm'),
    VolumeDriver: flags.text('volume-driver'),
    VolumesFrom: orNull(flags.list('volumes-from')),
    ConsoleSize: consoleSize(host),
    CapAdd: capabilities(flags.list('cap-add')),
    CapDrop: capabilities(flags.list('cap-drop')),
    Dns: flags.list('dns').map(parseNameServer),
    DnsOptions: [...flags.list('dns-option'), ...flags.list('dns-opt')],
    DnsSearch: flags.list('dns-search').map(parseSearchDomain),
    ExtraHosts: orNull(
      flags.list('add-host').map((text) => parseExtraHost(text).replace(/^(\S+) (.*)$/, '$2:$1')),
    ),
    GroupAdd: orNull(flags.list('group-add')),
    OomScoreAdj: flags.integer('oom-score-adj'),
    Privileged: flags.on('privileged'),
    PublishAllPorts: flags.on('publish-all'),
    ReadonlyRootfs: flags.on('read-only'),
    Tmpfs: flags.ifGiven('tmpfs', (name) => sortedMap(flags.list(name).map((text) => splitAt(text, ':')))),
    ShmSize: size('shm-size'),
    Sysctls: flags.ifGiven('sysctl', (name) => sortedMap(flags.list(name).map(splitPair))),
    CpuShares: flags.integer('cpu-shares'),
    Memory: size('memory'),
    NanoCpus: flags.changed('cpus') ? parseCpus(flags.text('cpus')) : 0,
    BlkioWeightDevice: [],
    BlkioDeviceReadBps: [],
    BlkioDeviceWriteBps: [],
    BlkioDeviceReadIOps: [],
    BlkioDeviceWriteIOps: [],
    Devices: [],
    MemoryReservation: size('memory-reservation'),
    MemorySwap: flags.changed('memory-swap') ? parseSwap(flags.text('memory-swap')) : 0,
    MemorySwappiness: -1,
    OomKillDisable: false,
    PidsLimit: flags.integer('pids-limit'),
    Ulimits: sortUlimits(flags.list('ulimit').map(parseUlimit)),
    Mounts: flags.ifGiven('mount', (name) => flags.list(name).map((text) => parseMount(text, host.cwd))),
    Init: flags.ifGiven('init', flags.on),
  };
}

/** Splits `--volume` into mounts with a source, whose relative paths become absolute, and anonymous volumes. */
function parseVolumes(
  given: readonly string[],
  cwd: string,
): { readonly binds: string[]; readonly anonymous: string[] } {
  const binds: string[] = [];
  const anonymous: string[] = [];
  for (const text of new Set(given)) {
    const mount = readMount(text);
    if ('problem' in mount) throw new ParseFailure(mount.problem);
    const [source, rest] = splitAt(text, ':');
    if (!mount.value.has('source')) anonymous.push(text);
    else binds.push(source.startsWith('.') ? `${absolute(source, cwd)}:${rest}` : text);
  }
  return { binds, anonymous };
}

/** `on-failure:3`. The engine validates the name. */
export function parseRestartPolicy(text: string): HostConfig['RestartPolicy'] {
  const [name, count] = splitAt(text, ':');
  if (text.startsWith(':'))
    throw new ParseFailure('invalid restart policy format: no policy provided before colon');
  if (!/^(?:[+-]?\d{1,15})?$/.test(count)) {
    throw new ParseFailure('invalid restart policy format: maximum retry count must be an integer');
  }
  return { Name: name, MaximumRetryCount: Number(count) };
}

/** Undefined to inherit the image's health check. Unlike for a service, a zero counts as not given. */
function healthcheck(flags: Flags): HealthConfig | undefined {
  const command = flags.text('health-cmd');
  const numbers = new Map([
    ['interval', flags.nanoseconds('health-interval')],
    ['timeout', flags.nanoseconds('health-timeout')],
    ['retries', flags.integer('health-retries')],
    ['start-period', flags.nanoseconds('health-start-period')],
    ['start-interval', flags.nanoseconds('health-start-interval')],
  ]);
  const isGiven = command !== '' || [...numbers.values()].some((value) => value !== 0);
  if (flags.on('no-healthcheck')) {
    if (isGiven) throw new ParseFailure('--no-healthcheck conflicts with --health-* options');
    return { Test: ['NONE'] };
  }
  if (!isGiven) return undefined;
  for (const [name, value] of numbers) {
    if (value < 0) throw new ParseFailure(`--health-${name} cannot be negative`);
  }
  return {
    Test: command === '' ? undefined : ['CMD-SHELL', command],
    Interval: numbers.get('interval') || undefined,
    Timeout: numbers.get('timeout') || undefined,
    StartPeriod: numbers.get('start-period') || undefined,
    StartInterval: numbers.get('start-interval') || undefined,
    Retries: numbers.get('retries') || undefined,
  };
}

function capabilities(names: readonly string[]): readonly string[] | null {
  const full = names.map((name) => name.toUpperCase().replace(/^(?!ALL$|CAP_)/, 'CAP_'));
  return orNull([...new Set(full)].sort(compareText));
}

/** Go encodes a set as an object whose values are empty. */
function goSet(keys: Iterable<string>): Readonly<Record<string, Record<string, never>>> {
  return sortedMap([...keys].map((key) => [key, {}]));
}

/** Go encodes a slice that nothing was appended to as null. */
function orNull<T>(items: readonly T[]): readonly T[] | null {
  return items.length > 0 ? items : null;
}
