// The flags that `docker run` and `docker create` share.

import { parseBytes } from '../../model/encoding/size.ts';
import { ParseFailure } from '../../model/failure.ts';
import { splitPair } from '../../model/labels.ts';
import { platformFlag } from '../command-line/common-flags.ts';
import { bool, duration, type Flag, type FlagType, int, labels, list, string } from '../command-line/flag.ts';
import {
  bytes,
  decimal,
  extraHosts,
  mount,
  nameServers,
  network,
  searchDomains,
  ulimit,
  variables,
} from '../service/flag-types.ts';
import { unsupportedFlags } from './unsupported-flags.ts';

const streams: FlagType = {
  name: 'list',
  check: (text) => {
    if (!/^std(?:in|out|err)$/i.test(text))
      throw new ParseFailure('valid streams are STDIN, STDOUT and STDERR');
  },
};

/** The kernel parameters that belong to a container's namespaces. */
const namespacedSysctl =
  /^(?:net\.|fs\.mqueue\.|kernel\.(?:msg(?:max|mnb|mni)|sem|shm(?:all|max|mni|_rmid_forced))$)/;

const sysctls: FlagType = {
  name: 'map',
  check: (text) => {
    if (!text.includes('=') || !namespacedSysctl.test(splitPair(text)[0])) {
      throw new ParseFailure(`sysctl '${text}' is not allowed`);
    }
  },
};

export const swapBytes: FlagType = { name: 'bytes', check: parseSwap };

/** A size in bytes, or -1 for no limit. */
export function parseSwap(text: string): number {
  return text === '-1' ? -1 : parseBytes(text);
}

export const detachKeysFlag: Flag = {
  name: 'detach-keys',
  kind: string,
  usage: 'Override the key sequence for detaching a container',
};

export const containerFlags: readonly Flag[] = [
  { name: 'add-host', kind: extraHosts, usage: 'Add a custom host-to-IP mapping (host:ip)' },
  { name: 'attach', shorthand: 'a', kind: streams, usage: 'Attach to STDIN, STDOUT or STDERR' },
  { name: 'cap-add', kind: list, usage: 'Add Linux capabilities' },
  { name: 'cap-drop', kind: list, usage: 'Drop Linux capabilities' },
  { name: 'cpu-shares', shorthand: 'c', kind: int, usage: 'CPU shares (relative weight)' },
  { name: 'cpus', kind: decimal, usage: 'Number of CPUs', version: '1.25' },
  { name: 'disable-content-trust', kind: bool, usage: 'Skip image verification', defaultValue: 'true' },
  { name: 'dns', kind: nameServers, usage: 'Set custom DNS servers' },
  { name: 'dns-opt', kind: list, usage: 'Set DNS options', hidden: true },
  { name: 'dns-option', kind: list, usage: 'Set DNS options' },
  { name: 'dns-search', kind: searchDomains, usage: 'Set custom DNS search domains' },
  { name: 'domainname', kind: string, usage: 'Container NIS domain name' },
  { name: 'entrypoint', kind: string, usage: 'Overwrite the default ENTRYPOINT of the image' },
  { name: 'env', shorthand: 'e', kind: variables, usage: 'Set environment variables' },
  { name: 'env-file', kind: list, usage: 'Read in a file of environment variables' },
  { name: 'expose', kind: list, usage: 'Expose a port or a range of ports' },
  { name: 'group-add', kind: list, usage: 'Add additional groups to join' },
  { name: 'health-cmd', kind: string, usage: 'Command to run to check health' },
  {
    name: 'health-interval',
    kind: duration,
    usage: 'Time between running the check (ms|s|m|h) (default 0s)',
  },
  { name: 'health-retries', kind: int, usage: 'Consecutive failures needed to report unhealthy' },
  {
    name: 'health-start-interval',
    kind: duration,
    usage: 'Time between running the check during the start period (ms|s|m|h) (default 0s)',
    version: '1.44',
  },
  {
    name: 'health-start-period',
    kind: duration,
    usage:
      'Start period for the container to initialize before starting health-retries countdown (ms|s|m|h) (default 0s)',
    version: '1.29',
  },
  {
    name: 'health-timeout',
    kind: duration,
    usage: 'Maximum time to allow one check to run (ms|s|m|h) (default 0s)',
  },
  { name: 'help', kind: bool, usage: 'Print usage' },
  { name: 'hostname', shorthand: 'h', kind: string, usage: 'Container host name' },
  {
    name: 'init',
    kind: bool,
    usage: 'Run an init inside the container that forwards signals and reaps processes',
    version: '1.25',
  },
  { name: 'interactive', shorthand: 'i', kind: bool, usage: 'Keep STDIN open even if not attached' },
  { name: 'ip', kind: string, usage: 'IPv4 address (e.g., 172.30.100.104)' },
  { name: 'label', shorthand: 'l', kind: labels, usage: 'Set meta data on a container' },
  { name: 'label-file', kind: list, usage: 'Read in a line delimited file of labels' },
  { name: 'log-driver', kind: string, usage: 'Logging driver for the container' },
  { name: 'log-opt', kind: list, usage: 'Log driver options' },
  { name: 'memory', shorthand: 'm', kind: bytes, usage: 'Memory limit' },
  { name: 'memory-reservation', kind: bytes, usage: 'Memory soft limit' },
  {
    name: 'memory-swap',
    kind: swapBytes,
    usage: "Swap limit equal to memory plus swap: '-1' to enable unlimited swap",
  },
  { name: 'mount', kind: mount, usage: 'Attach a filesystem mount to the container' },
  { name: 'name', kind: string, usage: 'Assign a name to the container' },
  { name: 'net', kind: network, usage: 'Connect a container to a network', hidden: true },
  { name: 'net-alias', kind: list, usage: 'Add network-scoped alias for the container', hidden: true },
  { name: 'network', kind: network, usage: 'Connect a container to a network' },
  { name: 'network-alias', kind: list, usage: 'Add network-scoped alias for the container' },
  { name: 'no-healthcheck', kind: bool, usage: 'Disable any container-specified HEALTHCHECK' },
  { name: 'oom-score-adj', kind: int, usage: "Tune host's OOM preferences (-1000 to 1000)" },
  { name: 'pids-limit', kind: int, usage: 'Tune container pids limit (set -1 for unlimited)' },
  platformFlag,
  { name: 'privileged', kind: bool, usage: 'Give extended privileges to this container' },
  { name: 'publish', shorthand: 'p', kind: list, usage: "Publish a container's port(s) to the host" },
  { name: 'publish-all', shorthand: 'P', kind: bool, usage: 'Publish all exposed ports to random ports' },
  { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Suppress the pull output' },
  { name: 'read-only', kind: bool, usage: "Mount the container's root filesystem as read only" },
  {
    name: 'restart',
    kind: string,
    usage: 'Restart policy to apply when a container exits',
    defaultValue: 'no',
  },
  {
    name: 'rm',
    kind: bool,
    usage: 'Automatically remove the container and its associated anonymous volumes when it exits',
  },
  { name: 'shm-size', kind: bytes, usage: 'Size of /dev/shm' },
  { name: 'stop-signal', kind: string, usage: 'Signal to stop the container' },
  { name: 'stop-timeout', kind: int, usage: 'Timeout (in seconds) to stop a container', version: '1.25' },
  { name: 'sysctl', kind: sysctls, usage: 'Sysctl options', defaultValue: 'map[]' },
  { name: 'tmpfs', kind: list, usage: 'Mount a tmpfs directory' },
  { name: 'tty', shorthand: 't', kind: bool, usage: 'Allocate a pseudo-TTY' },
  { name: 'ulimit', kind: ulimit, usage: 'Ulimit options', defaultValue: '[]' },
  { name: 'user', shorthand: 'u', kind: string, usage: 'Username or UID (format: <name|uid>[:<group|gid>])' },
  { name: 'volume', shorthand: 'v', kind: list, usage: 'Bind mount a volume' },
  { name: 'volume-driver', kind: string, usage: 'Optional volume driver for the container' },
  { name: 'workdir', shorthand: 'w', kind: string, usage: 'Working directory inside the container' },

  { name: 'mac-address', kind: string, usage: 'Container MAC address (e.g., 92:d0:c6:0a:29:33)' },
  { name: 'volumes-from', kind: list, usage: 'Mount volumes from the specified container(s)' },
  ...unsupportedFlags,
];
