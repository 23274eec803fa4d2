// Converts a stack's services to service specs.

import type {
  ConfigReference,
  NetworkAttachmentConfig,
  PortConfig,
  SecretReference,
  ServiceMode,
  ServiceSpec,
  Ulimit,
  UpdateConfig,
} from '../../../engine/api.ts';
import type { Integer } from '../../../model/encoding/integer.ts';
import { CommandFailure } from '../../failure.ts';
import { sortedMap } from '../../maps.ts';
import { compareText } from '../../output/format.ts';
import { newCapabilities } from '../../service/capabilities.ts';
import { normalizeSpec } from '../../service/normalize-spec.ts';
import type { Config } from '../config.ts';
import {
  booleanAt,
  integerAt,
  mappingAt,
  mappingsAt,
  numberAt,
  pairsAt,
  stringAt,
  stringsAt,
} from '../read.ts';
import { type Mapping, sortedEntries } from '../value.ts';
import { convertHealthcheck } from './health.ts';
import { convertMount } from './mounts.ts';
import { imageLabel, isPredefined, scopedName, stackLabels } from './namespace.ts';
import { defaultNetwork } from './networks.ts';
import { convertResources } from './resources.ts';
import { convertRestart } from './restart.ts';

const emptyMapping: Mapping = new Map();

export interface FileReferences {
  readonly secrets: readonly SecretReference[];
  readonly configs: readonly ConfigReference[];
}

/**
 * @param key the service's name in the compose file
 * @param references its secrets and configs, already resolved by the engine
 * @throws CommandFailure for errors that the schema does not catch
 */
export function convertService(
  stack: string,
  key: string,
  config: Config,
  references: FileReferences,
): ServiceSpec {
  const service = config.services.get(key) ?? emptyMapping;
  const deploy = mappingAt(service, 'deploy') ?? emptyMapping;
  const placement = mappingAt(deploy, 'placement') ?? emptyMapping;
  // This order determines which error is reported first, as in docker.
  const mode = convertMode(stringAt(deploy, 'mode'), integerAt(deploy, 'replicas'));
  const mounts = mappingsAt(service, 'volumes').map((mount) => convertMount(stack, mount, config.volumes));
  const resources = convertResources(mappingAt(deploy, 'resources') ?? emptyMapping);
  const restart = convertRestart(stringAt(service, 'restart'), mappingAt(deploy, 'restart_policy'));
  const health = convertHealthcheck(mappingAt(service, 'healthcheck'));
  const networks = convertAttachments(stack, key, service, config);
  const credentials = convertCredentials(
    stack,
    mappingAt(service, 'credential_spec') ?? emptyMapping,
    references,
  );
  const capabilities = newCapabilities(stringsAt(service, 'cap_add'), stringsAt(service, 'cap_drop'));
  const logging = mappingAt(service, 'logging');
  const image = stringAt(service, 'image');
  return normalizeSpec({
    Name: scopedName(stack, key),
    Labels: sortedMap([
      ...Object.entries(stackLabels(stack, pairsAt(deploy, 'labels'))),
      [imageLabel, image],
    ]),
    TaskTemplate: {
      ContainerSpec: {
        Image: image,
        Labels: stackLabels(stack, pairsAt(service, 'labels')),
        Command: stringsAt(service, 'entrypoint'),
        Args: stringsAt(service, 'command'),
        Hostname: stringAt(service, 'hostname'),
        Env: environmentOf(service),
        Dir: stringAt(service, 'working_dir'),
        User: stringAt(service, 'user'),
        Privileges: { CredentialSpec: credentials, SELinuxContext: null, NoNewPrivileges: false },
        Init: service.has('init') ? booleanAt(service, 'init') : undefined,
        StopSignal: stringAt(service, 'stop_signal'),
        TTY: booleanAt(service, 'tty'),
        OpenStdin: booleanAt(service, 'stdin_open'),
        ReadOnly: booleanAt(service, 'read_only'),
        Mounts: mounts,
        StopGracePeriod: integerAt(service, 'stop_grace_period'),
        Healthcheck: health,
        Hosts: stringsAt(service, 'extra_hosts').map(hostsLine),
        DNSConfig: dnsOf(service),
        Secrets: references.secrets,
        Configs: references.configs,
        Isolation: stringAt(service, 'isolation'),
        Sysctls: sortedMap(pairsAt(service, 'sysctls')),
        CapabilityAdd: capabilities.add,
        CapabilityDrop: capabilities.drop,
        Ulimits: ulimitsOf(service),
      },
      Resources: resources,
      RestartPolicy: restart,
      Placement: {
        Constraints: stringsAt(placement, 'constraints'),
        Preferences: mappingsAt(placement, 'preferences').map((preference) => ({
          Spread: { SpreadDescriptor: stringAt(preference, 'spread') },
        })),
        MaxReplicas: integerAt(placement, 'max_replicas_per_node'),
      },
      Networks: networks,
      LogDriver:
        logging === undefined
          ? undefined
          : { Name: stringAt(logging, 'driver'), Options: sortedMap(pairsAt(logging, 'options')) },
      ForceUpdate: 0,
    },
    Mode: mode,
    UpdateConfig: convertUpdate(mappingAt(deploy, 'update_config')),
    RollbackConfig: convertUpdate(mappingAt(deploy, 'rollback_config')),
    EndpointSpec: { Mode: stringAt(deploy, 'endpoint_mode'), Ports: portsOf(service) },
  });
}

function convertMode(mode: string, replicas: Integer | undefined): ServiceMode {
  switch (mode) {
    case 'global':
    case 'global-job':
      if (replicas !== undefined) {
        throw new CommandFailure('replicas can only be used with replicated or replicated-job mode');
      }
      return mode === 'global' ? { Global: {} } : { GlobalJob: {} };
    case 'replicated-job':
      return { ReplicatedJob: { MaxConcurrent: replicas, TotalCompletions: replicas } };
    case '':
    case 'replicated':
      return { Replicated: { Replicas: replicas } };
    default:
      throw new CommandFailure(`Unknown mode: ${mode}`);
  }
}

/**
 * The network attachments, sorted by target. On user-defined networks the service's key is added as an alias.
 */
function convertAttachments(
  stack: string,
  key: string,
  service: Mapping,
  config: Config,
): readonly NetworkAttachmentConfig[] {
  const named = mappingAt(service, 'networks') ?? emptyMapping;
  const attachments = named.size > 0 ? named : new Map([[defaultNetwork, null]]);
  return sortedEntries(attachments)
    .map(([name]): NetworkAttachmentConfig => {
      const network = config.networks.get(name);
      if (network === undefined && name !== defaultNetwork) {
        throw new CommandFailure(`undefined network "${name}"`);
      }
      const options = mappingAt(attachments, name) ?? emptyMapping;
      const target = scopedName(stack, name, network);
      const driverOptions = pairsAt(options, 'driver_opts');
      return {
        Target: target,
        Aliases: [...stringsAt(options, 'aliases'), ...(isPredefined(target) ? [] : [key])],
        DriverOpts: driverOptions.length === 0 ? undefined : sortedMap(driverOptions),
      };
    })
    .sort((a, b) => compareText(a.Target ?? '', b.Target ?? ''));
}

/** @throws CommandFailure if more than one source is given, or the config does not exist */
function convertCredentials(
  stack: string,
  source: Mapping,
  { configs }: FileReferences,
): { readonly Config: string; readonly File: string; readonly Registry: string } | null {
  const given = ['Config', 'File', 'Registry'].filter((name) => stringAt(source, name.toLowerCase()) !== '');
  if (given.length === 0) return null;
  if (given.length > 1) {
    const names = given.map((name) => `"${name}"`);
    const first = names.slice(0, -1).join(', ');
    throw new CommandFailure(
      `invalid credential spec: cannot specify both ${first}${names.length > 2 ? ',' : ''} and ${names.at(-1)}`,
    );
  }
  const name = stringAt(source, 'config');
  const found =
    configs.find(({ ConfigName }) => ConfigName === name) ??
    configs.find(({ ConfigName }) => ConfigName === scopedName(stack, name));
  if (name !== '' && found === undefined) {
    throw new CommandFailure(
      `invalid credential spec: spec specifies config ${name}, but no such config can be found`,
    );
  }
  return {
    Config: name === '' ? '' : (found?.ConfigID ?? ''),
    File: stringAt(source, 'file'),
    Registry: stringAt(source, 'registry'),
  };
}

function convertUpdate(update: Mapping | undefined): UpdateConfig | undefined {
  if (update === undefined) return undefined;
  return {
    Parallelism: integerAt(update, 'parallelism') ?? 1,
    Delay: integerAt(update, 'delay'),
    FailureAction: stringAt(update, 'failure_action'),
    Monitor: integerAt(update, 'monitor'),
    MaxFailureRatio: numberAt(update, 'max_failure_ratio') ?? 0,
    Order: stringAt(update, 'order'),
  };
}

/** `NAME=value`, or `NAME` where there is no value. */
function environmentOf(service: Mapping): readonly string[] {
  return [...(mappingAt(service, 'environment') ?? [])]
    .map(([name, value]) => (typeof value === 'string' ? `${name}=${value}` : name))
    .sort(compareText);
}

/** Converts `host:ip` to a hosts-file line. */
function hostsLine(entry: string): string {
  const colon = entry.indexOf(':');
  return `${entry.slice(colon + 1)} ${entry.slice(0, colon)}`;
}

function dnsOf(
  service: Mapping,
): { readonly Nameservers: readonly string[]; readonly Search: readonly string[] } | undefined {
  const dns = { Nameservers: stringsAt(service, 'dns'), Search: stringsAt(service, 'dns_search') };
  return service.has('dns') || service.has('dns_search') ? dns : undefined;
}

function ulimitsOf(service: Mapping): readonly Ulimit[] {
  const ulimits = mappingAt(service, 'ulimits') ?? emptyMapping;
  return sortedEntries(ulimits).map(([name]) => {
    const limit = mappingAt(ulimits, name) ?? emptyMapping;
    const single = integerAt(limit, 'single');
    return {
      Name: name,
      Hard: single ?? integerAt(limit, 'hard') ?? 0,
      Soft: single ?? integerAt(limit, 'soft') ?? 0,
    };
  });
}

function portsOf(service: Mapping): readonly PortConfig[] {
  return mappingsAt(service, 'ports')
    .map((port) => ({
      Protocol: stringAt(port, 'protocol'),
      TargetPort: numberAt(port, 'target'),
      PublishedPort: numberAt(port, 'published'),
      PublishMode: stringAt(port, 'mode'),
    }))
    .sort((a, b) => (a.PublishedPort ?? 0) - (b.PublishedPort ?? 0));
}
