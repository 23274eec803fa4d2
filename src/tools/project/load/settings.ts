// Reads `swarmlab.yml`, the user's settings next to the stack file.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import {
  boolean,
  type Check,
  list,
  mapOf,
  number,
  oneOf,
  options,
  text,
  time,
} from '../../../lab/base/validate.ts';
import type { PathScope, StorageSettings } from '../../../lab/observe/data/storage.ts';
import { checkProperty } from '../../../lab/properties/conditions/parse.ts';
import { checkEngine } from '../../../lab/setup/cluster.ts';
import { exitCode } from '../../../lab/setup/program.ts';
import type { ImageSettings } from '../../../simulation/model/images/image-profile.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { sizeLimits } from '../../../simulation/model/limits.ts';
import type { ProxyFiles } from '../proxy-files/types.ts';
import { type Role, roles } from '../services/roles.ts';
import { caveatAcceptanceOf } from './caveat-acceptance.ts';
import { currentSettings } from './current-settings.ts';
import { type FindingName, findingNames, type Severity } from './finding-records.ts';
import { type KeyPath, locator } from './locate.ts';
import { invisibleMistake, StackRejection } from './rejection.ts';
import { checkAddresses, type NeedSetting, readNeed } from './route-settings.ts';

export interface Settings {
  /** The routes in the configs of a saved swarm, by service. This is not a key of `swarmlab.yml`. */
  readonly proxyFiles?: readonly (readonly [service: string, files: ProxyFiles])[] | undefined;
  /** The files of each stack, relative to `swarmlab.yml`, in the order of deployment. */
  readonly stacks?: Readonly<Record<string, string | readonly string[]>>;
  /** What each service needs, in the place of what is inferred. */
  readonly needs?: ReadonlyMap<string, readonly NeedSetting[]>;
  /** The service behind each further address. */
  readonly addresses?: Readonly<Record<string, string>>;
  readonly managers?: number;
  readonly workers?: number;
  /** The version of Docker Engine, such as 29. */
  readonly engine?: string | number;
  /** The number of CPUs of each machine. */
  readonly cpus?: number;
  /** The memory of each machine, such as `4g`. */
  readonly memory?: string;
  /** How long each machine is off in a reboot, such as `2m`. */
  readonly boot?: string;
  /** The subnet of the ingress network, such as `10.11.0.0/16`. Default: docker's, a /24. */
  readonly ingress?: string;
  /** The settings of each image, by its name without the tag, as the stack file has it. */
  readonly images: ReadonlyMap<string, ImageSettings>;
  /** The role of each service, by its name. */
  readonly roles: ReadonlyMap<string, Role>;
  readonly storage: StorageSettings;
  /** The number of machines that have a label, by `KEY=VALUE`. */
  readonly labels: ReadonlyMap<string, number>;
  readonly properties: readonly string[];
  /** The services for which any downtime in an update is a finding, or all. */
  readonly zeroDowntime?: readonly string[] | true;
  readonly accept: readonly Acceptance[];
  readonly acceptedCaveats: readonly CaveatAcceptance[];
  readonly survive: readonly string[];
}

/** An entry under `accept:` for a caveat. */
export interface CaveatAcceptance {
  /** The ID of the caveat. */
  readonly caveat: string;
  /** Default: every subject. */
  readonly subject?: string;
  readonly reason: string;
}

export interface Acceptance {
  /** `not-tested` accepts the cells that could not be tested. `one-machine` was a finding, and is now a note. */
  readonly finding: FindingName | 'one-machine' | 'not-tested';
  /** Default: every service. */
  readonly service?: string;
  /** The highest severity that the entry accepts. Default: `error`. */
  readonly severity?: Severity;
  readonly reason: string;
}

interface ImageYaml {
  readonly responds_after?: string;
  readonly memory?: string;
  readonly stops_in?: string;
  readonly stop_code?: number;
  readonly data?: readonly string[];
  readonly writer?: 'single' | 'own' | 'any';
  readonly healthcheck?: boolean;
  readonly releases_work?: boolean;
  readonly retries_connections?: boolean;
}

type AcceptanceYaml = Partial<Acceptance> & Partial<CaveatAcceptance>;

interface SettingsYaml
  extends Pick<Settings, 'stacks' | 'addresses' | 'engine' | 'cpus' | 'memory' | 'boot'> {
  readonly needs?: Readonly<Record<string, readonly unknown[]>>;
  readonly managers?: number;
  readonly workers?: number;
  readonly ingress?: string;
  readonly images?: Readonly<Record<string, ImageYaml>>;
  readonly roles?: Readonly<Record<string, Role>>;
  readonly storage?: Readonly<Record<string, PathScope>>;
  readonly labels?: Readonly<Record<string, number>>;
  readonly properties?: readonly string[];
  readonly zero_downtime?: readonly string[] | boolean;
  readonly accept?: readonly AcceptanceYaml[];
  readonly survive?: readonly string[];
}

const stops: Check = (what, value) => (value === 'ignores' ? undefined : time(what, value));

const machineCount: Check = (place, value) => {
  if (!Number.isInteger(value) || Number(value) < 1)
    throw new ScenarioFailure(`${place} must be the number of machines with this label, from 1`);
};

const cpuCount: Check = (place, value) => {
  if (!Number.isInteger(value) || Number(value) < 1 || Number(value) > 4096)
    throw new ScenarioFailure(`${place} must be the number of CPUs of each machine, such as 4`);
};

const memorySize: Check = (place, value) => {
  if (
    typeof value !== 'string' ||
    !/^\d{1,6}(?:\.\d+)? ?[mg](?:i?b)?$/i.test(value) ||
    Number.parseFloat(value) === 0
  )
    throw new ScenarioFailure(`${place} must be a size with its unit, such as 900m or 4g`);
};

const subnet: Check = (place, value) => {
  const [, address, length] = /^((?:\d{1,3}\.){3}\d{1,3})\/(\d+)$/.exec(String(value)) ?? [];
  const isAddress = address?.split('.').every((octet) => Number(octet) < 256) === true;
  if (!isAddress || Number(length) < 8 || Number(length) > 28)
    throw new ScenarioFailure(`${place} must be an IPv4 subnet from /8 to /28, such as 10.11.0.0/16`);
};

const serviceChoice: Check = (place, value) => {
  if (Array.isArray(value)) list(text)(place, value);
  else if (typeof value !== 'boolean')
    throw new ScenarioFailure(`${place} must be true or a list of services, such as [web, api]`);
};

const findingName = oneOf(...findingNames, 'one-machine', 'not-tested');

const property: Check = (place, value) => {
  text(place, value);
  checkProperty(place, String(value));
};

const stackFiles: Check = (place, value) => {
  const paths = [value].flat();
  if (paths.length === 0 || paths.some((path) => typeof path !== 'string' || path === ''))
    throw new ScenarioFailure(`${place} must be a stack file, or a list such as [stack.yml, production.yml]`);
};

const stacks: Check = (place, value) => {
  if (!isRecord(value))
    throw new ScenarioFailure(
      `${place} must give each stack a name and a file, such as { shop: shop/stack.yml }`,
    );
  mapOf(stackFiles)(place, value);
};

function countBetween(min: number, max: number): Check {
  return (place, value) => {
    number(place, value);
    if (!Number.isInteger(value) || Number(value) < min || Number(value) > max)
      throw new ScenarioFailure(`${place} must be a whole number from ${min} to ${max}, not ${value}`);
  };
}

const check = options<SettingsYaml>({
  stacks,
  needs: mapOf(list(readNeed)),
  addresses: checkAddresses,
  managers: countBetween(1, sizeLimits.managers),
  workers: countBetween(0, sizeLimits.workers),
  engine: checkEngine,
  cpus: cpuCount,
  memory: memorySize,
  boot: time,
  ingress: subnet,
  images: mapOf(
    options<ImageYaml>({
      responds_after: time,
      stops_in: stops,
      stop_code: exitCode,
      memory: memorySize,
      data: list(text),
      writer: oneOf('single', 'own', 'any'),
      healthcheck: boolean,
      releases_work: boolean,
      retries_connections: boolean,
    }),
  ),
  roles: mapOf(oneOf(...roles)),
  storage: mapOf(oneOf('shared', 'local')),
  labels: mapOf(machineCount),
  properties: list(property),
  zero_downtime: serviceChoice,
  accept: list(
    options<AcceptanceYaml>({
      finding: findingName,
      caveat: text,
      subject: text,
      service: text,
      severity: oneOf('warning', 'error'),
      reason: text,
    }),
  ),
  survive: list(text),
});

export const noSettings: Settings = {
  images: new Map(),
  roles: new Map(),
  storage: new Map(),
  labels: new Map(),
  properties: [],
  accept: [],
  acceptedCaveats: [],
  survive: [],
};

/**
 * @param path the path of the file, for error messages
 * @throws StackRejection with the line of the first invalid setting
 */
export function readSettings(content: string, path: string): Settings {
  const source = { path, text: content };
  const reject = (line: number | undefined, message: string): StackRejection =>
    invisibleMistake([source], message) ?? new StackRejection({ file: path, line: line ?? 1 }, message);
  const document = parseDocument(content);
  const [error] = document.errors;
  if (error !== undefined) throw reject(error.linePos?.[0].line, error.message.split(/:?\n/)[0] ?? '');
  const written: SettingsYaml = document.toJS() ?? {};
  // Treat an `accept:` with nothing below it as an empty list, because its last entry may have been removed.
  const yaml: SettingsYaml =
    document.get('accept') === undefined && document.has('accept') ? { ...written, accept: [] } : written;
  const name = path.replace(/^.*[/\\]/, '');
  const errorIn = (value: unknown) => attemptSettings(currentSettings(value), name);
  const settings = errorIn(yaml);
  if (typeof settings !== 'string') return settings;
  const keys = culprit(yaml, (part) => errorIn(part) === settings);
  throw reject(locator([source])(keys)?.place.line, settings);
}

/** The key path of the entry that makes a value wrong: the first entry whose addition causes the error. */
function culprit(value: unknown, isWrong: (part: unknown) => boolean): KeyPath {
  if (!isRecord(value) && !Array.isArray(value)) return [];
  const entries: readonly (readonly [string | number, unknown])[] = Array.isArray(value)
    ? [...value.entries()]
    : Object.entries(value);
  const upTo = (i: number, last: unknown): unknown => {
    const kept = entries.slice(0, i + 1).map(([key, child], j) => [key, j === i ? last : child] as const);
    return Array.isArray(value) ? kept.map(([, child]) => child) : Object.fromEntries(kept);
  };
  const i = entries.findIndex(([, child], j) => isWrong(upTo(j, child)));
  const [key, child] = entries[i] ?? [];
  // If the entry is wrong even without its value, the key itself is unknown.
  if (key === undefined || isWrong(upTo(i, undefined))) return key === undefined ? [] : [key];
  return [key, ...culprit(child, (part) => isWrong(upTo(i, part)))];
}

/** Returns the settings, or the error message if they are invalid. */
function attemptSettings(yaml: unknown, file: string): Settings | string {
  try {
    assertSettings(yaml, file);
    return settingsFrom(yaml, file);
  } catch (error) {
    if (error instanceof ScenarioFailure) return error.message;
    throw error;
  }
}

function assertSettings(yaml: unknown, file: string): asserts yaml is SettingsYaml {
  check(file, yaml);
}

function settingsFrom(yaml: SettingsYaml, file: string): Settings {
  const { images = {}, properties = [], accept = [], survive = [], needs, ...rest } = yaml;
  const { roles: roleByService = {}, storage = {}, labels = {}, zero_downtime: zeroDowntime, ...size } = rest;
  const entries = accept.map((entry, i) =>
    (entry.caveat === undefined ? acceptanceOf : caveatAcceptanceOf)(`${file}.accept[${i}]`, entry),
  );
  return {
    ...size,
    ...(needs && {
      needs: new Map(
        Object.entries(needs).map(([name, own]) => [name, own.map((need) => readNeed(name, need))]),
      ),
    }),
    ...(zeroDowntime && { zeroDowntime }),
    roles: new Map(Object.entries(roleByService)),
    storage: new Map(Object.entries(storage)),
    labels: new Map(Object.entries(labels).map(([label, n]) => [label.replace(/\s*==?\s*/, '='), n])),
    images: new Map(Object.entries(images).map(([name, image]) => [name, imageSettingsOf(image)])),
    properties,
    accept: entries.filter((entry) => 'finding' in entry),
    acceptedCaveats: entries.filter((entry) => 'caveat' in entry),
    survive,
  };
}

function acceptanceOf(place: string, entry: AcceptanceYaml): Acceptance {
  const { finding, service, severity, reason } = entry;
  if (finding === undefined)
    throw new ScenarioFailure(`${place} needs a finding: the name in parentheses in the report`);
  if (entry.subject !== undefined)
    throw new ScenarioFailure(`${place} accepts a finding, which has no subject: write service`);
  if (reason === undefined)
    throw new ScenarioFailure(`${place} needs a reason: say why the finding is acceptable`);
  return {
    finding,
    ...(service !== undefined && { service }),
    ...(severity !== undefined && { severity }),
    reason,
  };
}

function imageSettingsOf(image: ImageYaml): ImageSettings {
  const { responds_after, stops_in, data, writer, healthcheck, releases_work, retries_connections } = image;
  return {
    ...(responds_after !== undefined && { respondsAfter: responds_after }),
    ...(stops_in !== undefined && { stopsIn: stops_in }),
    ...(image.stop_code !== undefined && { stopCode: image.stop_code }),
    ...(image.memory !== undefined && { memory: image.memory }),
    ...(data !== undefined && { data }),
    ...(writer !== undefined && { writer }),
    ...(healthcheck !== undefined && { hasHealthCheck: healthcheck }),
    ...(releases_work !== undefined && { releasesWork: releases_work }),
    ...(retries_connections !== undefined && { retriesConnections: retries_connections }),
  };
}

/** A property or a failure to survive that does not fit the stack. It may come from `swarmlab.yml` or from a flag. */
export class UnfitSetting extends ScenarioFailure {
  readonly line: string;

  constructor(line: string, message: string) {
    super(message);
    this.line = line;
  }
}

/** @throws UnfitSetting for the first line that `read` rejects */
export function eachSetting<T>(lines: readonly string[], read: (line: string) => readonly T[]): readonly T[] {
  return lines.flatMap((line) => {
    try {
      return read(line);
    } catch (error) {
      throw error instanceof ScenarioFailure ? new UnfitSetting(line, error.message) : error;
    }
  });
}
