// Applies the flags of `docker service update` to a container spec, for fields that need no engine lookup.

import type { ContainerSpec, Mount } from '../../engine/api.ts';
import { splitAt, splitPair } from '../../model/labels.ts';
import type { Flags } from '../command-line/flags.ts';
import { CommandFailure } from '../failure.ts';
import { compareText } from '../output/format.ts';
import type { DockerHost } from '../process.ts';
import { parseExtraHost, parseNameServer, parseSearchDomain } from './addresses.ts';
import { updatedCapabilities } from './capabilities.ts';
import { expandFromEnv } from './environment.ts';
import { changedAny } from './flag-groups.ts';
import { parseMount } from './mounts.ts';
import { splitWords } from './shell-words.ts';
import { parseUlimit, sortUlimits } from './ulimits.ts';
import { updateMap, updateSorted, updateVariables } from './update-lists.ts';

/**
 * Does not update the health check.
 * @throws CommandFailure for two mounts with the same target
 */
export function updateContainer(flags: Flags, container: ContainerSpec, host: DockerHost): ContainerSpec {
  return {
    ...container,
    ...textFields(flags, container),
    Labels: updateMap(container.Labels, flags.list('container-label-add'), flags.list('container-label-rm')),
    Env: updateVariables(
      container.Env,
      flags.list('env-add').map((text) => expandFromEnv(text, host.env)),
      flags.list('env-rm'),
    ),
    Mounts: updateMounts(flags, container.Mounts ?? [], host),
    Sysctls: updateMap(
      container.Sysctls,
      flags.list('sysctl-add'),
      flags.list('sysctl-rm').map((text) => splitPair(text)[0]),
    ),
    Ulimits: updateUlimits(flags, container),
    ...listFields(flags, container),
  };
}

/** Fields that a flag replaces as a whole. */
function textFields(flags: Flags, container: ContainerSpec): ContainerSpec {
  const { ifGiven, text, on } = flags;
  const words = (flag: string): readonly string[] => splitWords(text(flag));
  return {
    Image: ifGiven('image', text) ?? container.Image,
    Args: ifGiven('args', words) ?? container.Args,
    Command: ifGiven('entrypoint', words) ?? container.Command,
    Dir: ifGiven('workdir', text) ?? container.Dir,
    User: ifGiven('user', text) ?? container.User,
    Hostname: ifGiven('hostname', text) ?? container.Hostname,
    StopSignal: ifGiven('stop-signal', text) ?? container.StopSignal,
    Isolation: ifGiven('isolation', text) ?? container.Isolation,
    Init: ifGiven('init', on) ?? container.Init,
    TTY: ifGiven('tty', on) ?? container.TTY,
    ReadOnly: ifGiven('read-only', on) ?? container.ReadOnly,
    OomScoreAdj: ifGiven('oom-score-adj', flags.integer) ?? container.OomScoreAdj,
    StopGracePeriod: ifGiven('stop-grace-period', flags.nanoseconds) ?? container.StopGracePeriod,
  };
}

/** Lists that are rewritten, and thereby reordered, only if one of their flags is given. */
function listFields(flags: Flags, container: ContainerSpec): ContainerSpec {
  let changed: ContainerSpec = {};
  if (changedAny(flags, ['group-add', 'group-rm'])) {
    changed = {
      Groups: updateSorted(container.Groups, flags.list('group-add'), flags.list('group-rm')),
    };
  }
  if (changedAny(flags, ['host-add', 'host-rm'])) {
    const added = flags.list('host-add').map(parseExtraHost);
    changed = { ...changed, Hosts: updateHosts(container.Hosts ?? [], added, flags.list('host-rm')) };
  }
  const dns = ['dns', 'dns-option', 'dns-search'].flatMap((name) => [`${name}-add`, `${name}-rm`]);
  if (changedAny(flags, dns)) changed = { ...changed, DNSConfig: updateDns(flags, container) };
  if (changedAny(flags, ['cap-add', 'cap-drop'])) {
    const { CapabilityAdd: add = [], CapabilityDrop: drop = [] } = container;
    const next = updatedCapabilities({ add, drop }, flags.list('cap-add'), flags.list('cap-drop'));
    changed = { ...changed, CapabilityAdd: next.add, CapabilityDrop: next.drop };
  }
  return changed;
}

function updateDns(flags: Flags, { DNSConfig: dns }: ContainerSpec): ContainerSpec['DNSConfig'] {
  const update = (
    current: readonly string[] | undefined,
    name: string,
    read: (text: string) => string,
  ): readonly string[] => {
    const added = flags.list(`${name}-add`).map(read);
    return [...new Set(updateSorted(current, added, flags.list(`${name}-rm`)))];
  };
  return {
    Nameservers: update(dns?.Nameservers, 'dns', parseNameServer),
    Search: update(dns?.Search, 'dns-search', parseSearchDomain),
    Options: update(dns?.Options, 'dns-option', (text) => text),
  };
}

/**
 * A new mount replaces the one with the same target. Sorted by source and target, so that the same mounts
 * give the same spec.
 */
function updateMounts(flags: Flags, current: readonly Mount[], { cwd }: DockerHost): readonly Mount[] {
  const byTarget = new Map<string | undefined, Mount>();
  for (const mount of flags.list('mount-add').map((text) => parseMount(text, cwd))) {
    if (byTarget.has(mount.Target)) throw new CommandFailure('duplicate mount target');
    byTarget.set(mount.Target, mount);
  }
  for (const mount of current) {
    if (!byTarget.has(mount.Target)) byTarget.set(mount.Target, mount);
  }
  for (const target of flags.list('mount-rm')) byTarget.delete(target);
  return [...byTarget.values()].sort(
    (a, b) => compareText(a.Source ?? '', b.Source ?? '') || compareText(a.Target ?? '', b.Target ?? ''),
  );
}

function updateUlimits(flags: Flags, { Ulimits: current = [] }: ContainerSpec): ContainerSpec['Ulimits'] {
  const removed = flags.list('ulimit-rm').map((text) => splitPair(text)[0]);
  const kept = current.filter(({ Name }) => !removed.includes(Name));
  return sortUlimits([...kept, ...flags.list('ulimit-add').map(parseUlimit)]);
}

/**
 * Applies `--host-add` and `--host-rm` to the lines of a hosts file, `ip name alias...`.
 * Removes names from their lines, or only from the lines of one address for `name:ip`. Lines left without
 * names are dropped. New lines are appended, and duplicate lines are removed.
 */
export function updateHosts(
  current: readonly string[],
  added: readonly string[],
  removed: readonly string[],
): readonly string[] {
  const kept = current.flatMap((line) => {
    const [ip = '', ...names] = line.split(/\s+/).filter((word) => word !== '');
    const left = names.filter((name) => !removed.some((entry) => matchesEntry(entry, name, ip)));
    return left.length === 0 ? [] : [[ip, ...left].join(' ')];
  });
  return [...new Set([...kept, ...added])];
}

function matchesEntry(entry: string, name: string, ip: string): boolean {
  const [host, address] = splitAt(entry, ':');
  return host === name && (address === '' || address === ip);
}
