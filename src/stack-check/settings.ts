// Reads `swarmlab.yml`, the user's settings next to the stack file.

import { parseDocument } from 'yaml';
import { ScenarioFailure } from '../base/failure.ts';
import { boolean, type Check, list, mapOf, number, oneOf, options, text, time } from '../base/validate.ts';
import { optionOrAlias } from '../campaign/option-alias.ts';
import { checkProperty } from '../properties/conditions/parse.ts';
import { type FindingName, findingNames } from './finding.ts';
import type { ImageSettings } from './images.ts';
import { type Role, roles } from './roles.ts';
import type { PathScope, StorageSettings } from './storage.ts';

export interface Settings {
  readonly managers?: number;
  readonly workers?: number;
  /** The subnet of the ingress network, such as `10.11.0.0/16`. Default: docker's, a /24. */
  readonly ingress?: string;
  /** By image name without tag, as the stack file has it. */
  readonly images: ReadonlyMap<string, ImageSettings>;
  /** By service name. */
  readonly roles: ReadonlyMap<string, Role>;
  readonly storage: StorageSettings;
  /** The number of machines that have a label, by `KEY=VALUE`. */
  readonly labels: ReadonlyMap<string, number>;
  readonly properties: readonly string[];
  readonly accept: readonly Acceptance[];
  readonly survive: readonly string[];
}

export interface Acceptance {
  /** `not-tested` accepts the cells that could not be tested. `one-machine` was a finding, and is now a note. */
  readonly finding: FindingName | 'one-machine' | 'not-tested';
  /** Absent: every service. */
  readonly service?: string;
  readonly reason: string;
}

interface ImageYaml {
  readonly responds_after?: string;
  /** The released name of `responds_after`. */
  readonly answers_after?: string;
  readonly stops_in?: string;
  readonly data?: readonly string[];
  readonly writer?: 'single' | 'own' | 'any';
  readonly healthcheck?: boolean;
  readonly releases_work?: boolean;
  readonly retries_connections?: boolean;
}

interface AcceptanceYaml extends Partial<Acceptance> {
  /** The released name of `finding`. */
  readonly weakness?: Acceptance['finding'];
}

interface SettingsYaml {
  readonly managers?: number;
  readonly workers?: number;
  readonly ingress?: string;
  readonly images?: Readonly<Record<string, ImageYaml>>;
  readonly roles?: Readonly<Record<string, Role>>;
  readonly storage?: Readonly<Record<string, PathScope>>;
  readonly labels?: Readonly<Record<string, number>>;
  readonly properties?: readonly string[];
  /** The released name of `properties`. */
  readonly promises?: readonly string[];
  readonly accept?: readonly AcceptanceYaml[];
  readonly survive?: readonly string[];
}

const stops: Check = (what, value) => (value === 'ignores' ? undefined : time(what, value));

const machineCount: Check = (place, value) => {
  if (!Number.isInteger(value) || Number(value) < 1)
    throw new ScenarioFailure(`${place} must be the number of machines with this label, from 1`);
};

const subnet: Check = (place, value) => {
  const [, address, length] = /^((?:\d{1,3}\.){3}\d{1,3})\/(\d+)$/.exec(String(value)) ?? [];
  const isAddress = address?.split('.').every((octet) => Number(octet) < 256) === true;
  if (!isAddress || Number(length) < 8 || Number(length) > 28)
    throw new ScenarioFailure(`${place} must be an IPv4 subnet from /8 to /28, such as 10.11.0.0/16`);
};

const findingName = oneOf(...findingNames, 'one-machine', 'not-tested');

const property: Check = (place, value) => {
  text(place, value);
  checkProperty(place, String(value));
};

const check = options<SettingsYaml>({
  managers: number,
  workers: number,
  ingress: subnet,
  images: mapOf(
    options<ImageYaml>({
      responds_after: time,
      answers_after: time,
      stops_in: stops,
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
  promises: list(property),
  accept: list(
    options<AcceptanceYaml>({ finding: findingName, weakness: findingName, service: text, reason: text }),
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
  survive: [],
};

/**
 * @param file the file name, for error messages
 * @throws ScenarioFailure with the place of the first invalid setting
 */
export function readSettings(content: string, file: string): Settings {
  const document = parseDocument(content);
  const [error] = document.errors;
  if (error !== undefined) throw new ScenarioFailure(`${file}: ${error.message.split(/:?\n/)[0]}`);
  const written: SettingsYaml = document.toJS() ?? {};
  // A key with nothing below it, such as an `accept:` whose last entry was removed.
  const yaml: SettingsYaml =
    document.get('accept') === undefined && document.has('accept') ? { ...written, accept: [] } : written;
  check(file, yaml);
  const { images = {}, properties = [], promises = [], accept = [], survive = [], ...rest } = yaml;
  const { roles: roleByService = {}, storage = {}, labels = {}, ...size } = rest;
  return {
    ...size,
    roles: new Map(Object.entries(roleByService)),
    storage: new Map(Object.entries(storage)),
    labels: new Map(Object.entries(labels).map(([label, n]) => [label.replace(/\s*==?\s*/, '='), n])),
    images: new Map(
      Object.entries(images).map(([name, image]) => [name, imageSettingsOf(`${file}.images.${name}`, image)]),
    ),
    properties: [...properties, ...promises],
    accept: accept.map((entry, i) => acceptanceOf(`${file}.accept[${i}]`, entry)),
    survive,
  };
}

function acceptanceOf(place: string, entry: AcceptanceYaml): Acceptance {
  const finding = optionOrAlias(place, entry, 'finding', 'weakness');
  const { service, reason } = entry;
  if (finding === undefined)
    throw new ScenarioFailure(`${place} needs a finding: the name in parentheses in the report`);
  if (reason === undefined)
    throw new ScenarioFailure(`${place} needs a reason: say why the finding is acceptable`);
  return { finding, ...(service !== undefined && { service }), reason };
}

function imageSettingsOf(place: string, image: ImageYaml): ImageSettings {
  const respondsAfter = optionOrAlias(place, image, 'responds_after', 'answers_after');
  const { stops_in, data, writer, healthcheck, releases_work, retries_connections } = image;
  return {
    ...(respondsAfter !== undefined && { respondsAfter }),
    ...(stops_in !== undefined && { stopsIn: stops_in }),
    ...(data !== undefined && { data }),
    ...(writer !== undefined && { writer }),
    ...(healthcheck !== undefined && { hasHealthCheck: healthcheck }),
    ...(releases_work !== undefined && { releasesWork: releases_work }),
    ...(retries_connections !== undefined && { retriesConnections: retries_connections }),
  };
}
