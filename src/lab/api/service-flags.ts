// Converts `ServiceOptions` to flags of `docker service create` and `docker service update`, such as
// `--replicas 4`. One table gives each option's validation and its flag.

import { parsePublish } from '../../simulation/docker/service/publish.ts';
import { parseFileRequest } from '../../simulation/docker/service/references.ts';
import { containerSpec, taskSpec } from '../../simulation/model/defaults.ts';
import { parseBytes } from '../../simulation/model/encoding/size.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { noLabels } from '../../simulation/model/labels.ts';
import type { FileReference, GenericResource, PortConfig, ServiceSpec } from '../../simulation/model/spec.ts';
import { quoted } from '../base/shell-words.ts';
import {
  boolean,
  type Check,
  list,
  mapOf,
  number,
  object,
  oneOf,
  parsable,
  text,
  time,
} from '../base/validate.ts';
import { mountFlag, mountText } from '../observe/mounts.ts';
import type { HealthOptions, RestartOptions, ServiceOptions, UpdateOptions } from './options.ts';

interface Option {
  readonly check: Check;
  /**
   * Returns the command-line arguments for a value of the option.
   * @param value has passed `check`
   * @param before the current spec; undefined for `create`
   */
  readonly words: (value: unknown, before: ServiceSpec | undefined) => readonly string[];
}

type Options<T> = { readonly [K in keyof T]-?: Option };

/** How the values of a list become flags, and how the flags of an update change it. */
interface ListRules {
  readonly check?: Check;
  /** Converts a script's value to the flag's syntax. Default: unchanged. */
  readonly read?: (value: string) => string;
  /** The argument of `--x-rm` for a value. Default: the value. */
  readonly removed?: (value: string) => string;
  /**
   * Adding a value replaces the old value with the same `--x-rm` argument. No `--x-rm` is passed for the old value,
   * because that could delete the new one too.
   */
  readonly replaces?: true;
  /** The order of the values is significant. */
  readonly ordered?: true;
}

/** The rules for lists of `KEY=VALUE`: labels, variables and generic resources. */
const byKey: ListRules = { removed: (pair) => pair.split('=')[0] ?? '', replaces: true };
const byTarget: ListRules = {
  removed: (mount) => mount.replace(/^.*target=([^,]*).*$/, '$1'),
  replaces: true,
};

const restartOptions: Options<RestartOptions> = {
  condition: flag('--restart-condition', oneOf('none', 'on-failure', 'any')),
  delay: flag('--restart-delay', time),
  maxAttempts: flag('--restart-max-attempts', number),
  window: flag('--restart-window', time),
};

const healthOptions: Options<HealthOptions> = {
  interval: flag('--health-interval', time),
  timeout: flag('--health-timeout', time),
  retries: flag('--health-retries', number),
  startPeriod: flag('--health-start-period', time),
};

/** In command-line order. */
const serviceOptions: Options<ServiceOptions> = {
  image: { check: text, words: (image, before) => (before === undefined ? [] : ['--image', String(image)]) },
  command: {
    check: list(text),
    words: (command, before) =>
      before === undefined ? [] : ['--args', textsOf(command).map(quoted).join(' ')],
  },
  mode: flag('--mode', oneOf('replicated', 'global', 'replicated-job', 'global-job')),
  replicas: flag('--replicas', number),
  maxConcurrent: flag('--max-concurrent', number),
  labels: flags('--label', ({ labels }) => labels.map(pair), { ...byKey, check: mapOf(text) }),
  env: flags('--env', ({ task }) => task.container.env, byKey),
  hostname: flag('--hostname', text),
  secrets: flags('--secret', ({ task }) => task.container.secrets.map(fileText), fileRules('secret')),
  configs: flags('--config', ({ task }) => task.container.configs.map(fileText), fileRules('config')),
  mounts: flags('--mount', ({ task }) => task.container.mounts.map(mountText), {
    ...byTarget,
    read: mountFlag,
  }),
  constraints: flags('--constraint', ({ task }) => task.placement.constraints),
  spread: flags('--placement-pref', ({ task }) => task.placement.spread.map(preference), {
    read: preference,
    ordered: true,
  }),
  maxReplicasPerNode: flag('--replicas-max-per-node', number),
  reserveCpus: flag('--reserve-cpu', number),
  reserveMemory: flag('--reserve-memory', parsable(parseBytes)),
  limitCpus: flag('--limit-cpu', number),
  limitMemory: flag('--limit-memory', parsable(parseBytes)),
  genericResources: flags(
    '--generic-resource',
    ({ task }) => task.reservations.generic.map(resourceText),
    byKey,
  ),
  networks: flags('--network', () => []),
  endpointMode: flag('--endpoint-mode', oneOf('vip', 'dnsrr')),
  publish: flags('--publish', ({ endpoint }) => (endpoint?.ports ?? []).map(portText), {
    check: list(parsable((port) => parsePublish(portFlag(port)))),
    read: portFlag,
  }),
  stopGracePeriod: flag('--stop-grace-period', time),
  health: healthCheck(),
  restart: group(restartOptions),
  update: group(updateOptions('update')),
  rollback: group(updateOptions('rollback')),
  withRegistryAuth: { check: boolean, words: (on) => (on === true ? ['--with-registry-auth'] : []) },
  force: { check: boolean, words: (on, before) => (on === true && before !== undefined ? ['--force'] : []) },
};

function updateOptions(prefix: 'update' | 'rollback'): Options<UpdateOptions> {
  return {
    parallelism: flag(`--${prefix}-parallelism`, number),
    delay: flag(`--${prefix}-delay`, time),
    monitor: flag(`--${prefix}-monitor`, time),
    failureAction: flag(`--${prefix}-failure-action`, oneOf('pause', 'continue', 'rollback')),
    maxFailureRatio: flag(`--${prefix}-max-failure-ratio`, number),
    order: flag(`--${prefix}-order`, oneOf('stop-first', 'start-first')),
  };
}

/** Secrets and configs are removed by their names. */
function fileRules(kind: 'secret' | 'config'): ListRules {
  const parse = (request: string) => parseFileRequest(kind, request);
  return { check: list(parsable(parse)), removed: (request) => parse(request).name };
}

const checkOptions = checkOf(serviceOptions);

/**
 * The flags for these options.
 * @param call the method's name in messages, such as `service.create`
 * @param before the current spec; undefined for `create`
 * @throws ScenarioFailure for an unknown option or an invalid value
 */
export function serviceFlags(
  call: string,
  options: ServiceOptions,
  before: ServiceSpec | undefined,
): readonly string[] {
  checkOptions(call, options);
  return flagsOf(serviceOptions, options, before);
}

/** Stands in for the spec of a service that does not exist, so that docker itself reports the error. */
export const emptyServiceSpec: ServiceSpec = {
  name: '',
  labels: noLabels,
  task: taskSpec({ container: containerSpec({ image: '' }) }),
  mode: { kind: 'replicated', replicas: 1 },
};

function checkOf<T>(options: Options<T>): Check {
  return object(new Map(Object.entries<Option>(options).map(([name, { check }]) => [name, check])));
}

function flagsOf<T>(options: Options<T>, given: unknown, before: ServiceSpec | undefined): readonly string[] {
  if (!isRecord(given)) return [];
  return Object.entries<Option>(options).flatMap(([name, { words }]) => {
    const value = given[name];
    return value === undefined ? [] : words(value, before);
  });
}

/** A flag with one value. */
function flag(name: string, check: Check): Option {
  return { check, words: (value) => [name, String(value)] };
}

/** A nested options object. */
function group<T>(options: Options<T>): Option {
  return { check: checkOf(options), words: (value, before) => flagsOf(options, value, before) };
}

/** The `health` option. A service keeps the command of its health check, or gets a placeholder if it has none. */
function healthCheck(): Option {
  const { check, words } = group(healthOptions);
  return {
    check,
    words: (value, before) => {
      const current = before?.task.container.healthCheck;
      const hasCheck = current !== undefined && current.test[0] !== 'NONE';
      return [...(hasCheck ? [] : ['--health-cmd', 'check']), ...words(value, before)];
    },
  };
}

/**
 * A repeated flag: `--constraint` for `create`, `--constraint-add` and `--constraint-rm` for `update`.
 * @param valuesOf a service's current values, in the flag's syntax
 */
function flags(
  name: string,
  valuesOf: (spec: ServiceSpec) => readonly string[],
  rules: ListRules = {},
): Option {
  const { check = list(text), read = (value: string) => value } = rules;
  return {
    check,
    words: (value, before) => {
      const values = textsOf(value).map(read);
      return before === undefined
        ? values.flatMap((each) => [name, each])
        : updateFlags(name, valuesOf(before), values, rules);
    },
  };
}

function updateFlags(
  name: string,
  before: readonly string[],
  after: readonly string[],
  { removed = (value) => value, replaces, ordered }: ListRules,
): readonly string[] {
  const firstOther = ordered === true ? after.findIndex((value, index) => value !== before[index]) : -1;
  const kept = (firstOther < 0 ? after : after.slice(0, firstOther)).filter((value) =>
    before.includes(value),
  );
  const added = after.filter((value) => !kept.includes(value));
  const placed = replaces === true ? added.map(removed) : [];
  return [
    ...before
      .filter((value) => !kept.includes(value) && !placed.includes(removed(value)))
      .flatMap((value) => [`${name}-rm`, removed(value)]),
    ...added.flatMap((value) => [`${name}-add`, value]),
  ];
}

/** The strings of an array, or the `key=value` pairs of an object. */
function textsOf(value: unknown): readonly string[] {
  if (Array.isArray(value)) return value.map(String);
  return isRecord(value) ? Object.entries(value).map(pair) : [];
}

function pair([key, value]: readonly [key: string, value: unknown]): string {
  return `${key}=${String(value)}`;
}

function preference(descriptor: string): string {
  return `spread=${descriptor}`;
}

function resourceText(resource: GenericResource): string {
  return `${resource.kind}=${'named' in resource ? resource.named : resource.value}`;
}

function fileText({ name, target }: FileReference): string {
  return target === name ? name : `source=${name},target=${target}`;
}

function portText({ publishedPort, targetPort, protocol, publishMode }: PortConfig): string {
  return portFlag(`${publishedPort}:${targetPort}/${protocol}/${publishMode}`);
}

/** Converts a port to docker's syntax: `8080:80`, `53:53/udp`, or the long form for `8080:80/tcp/host`. */
function portFlag(given: string): string {
  const [, published, target, protocol = 'tcp', mode] =
    /^(\d+):(\d+)(?:\/(tcp|udp|sctp))?(?:\/(host|ingress))?$/.exec(given) ?? [];
  if (published === undefined) return given;
  if (mode === 'host') return `published=${published},target=${target},protocol=${protocol},mode=host`;
  return `${published}:${target}${protocol === 'tcp' ? '' : `/${protocol}`}`;
}
