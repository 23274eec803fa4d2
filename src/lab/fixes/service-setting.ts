// Applies a setting such as `web.replicas=3` to the spec of a service. It runs the code of `docker service update` to
// parse the value and change the spec, so a setting accepts the same values as that command's flag.

import { answerLookUp, isDeclared } from '../../simulation/agent/registry.ts';
import { registryHost } from '../../simulation/cluster/shape.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import { defaultAddress } from '../../simulation/docker/address.ts';
import { createClient } from '../../simulation/docker/client.ts';
import { readFlags } from '../../simulation/docker/command-line/flags.ts';
import { parseCommandLine } from '../../simulation/docker/command-line/parse.ts';
import { serviceUpdate } from '../../simulation/docker/commands/service-update.ts';
import { imageLabel } from '../../simulation/docker/compose/convert/namespace.ts';
import { CommandFailure } from '../../simulation/docker/failure.ts';
import { type DockerHost, emptyConfig } from '../../simulation/docker/process.ts';
import { normalizeSpec } from '../../simulation/docker/service/normalize-spec.ts';
import { updateSpec } from '../../simulation/docker/service/update-spec.ts';
import type * as api from '../../simulation/engine/api.ts';
import { createReadOnlyEngine } from '../../simulation/engine/engine.ts';
import { RequestFailure } from '../../simulation/engine/failure.ts';
import { fromServiceSpec, toServiceSpec, withDefaults } from '../../simulation/engine/wire/service-spec.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { attempt, CallFailure, ParseFailure } from '../../simulation/model/failure.ts';
import { familiarImage, parseImage, withDefaultTag } from '../../simulation/model/images/image.ts';
import { behaviourOf } from '../../simulation/model/images/image-behaviour.ts';
import { goArchitecture } from '../../simulation/model/images/platforms.ts';
import { isRecord } from '../../simulation/model/is-record.ts';
import { lookupLabel } from '../../simulation/model/labels.ts';
import type { ServiceSpec } from '../../simulation/model/spec.ts';
import { validateServiceSpec } from '../../simulation/model/validate.ts';
import { ScenarioFailure } from '../base/failure.ts';
import { scriptFolder } from '../base/script-folder.ts';
import { nearestWord } from '../base/validate.ts';

export interface ServiceSetting {
  /** The service's name, with or without the prefix of its stack. */
  readonly service: string;
  /** A flag of `docker service update`, without its dashes. */
  readonly flag: string;
  readonly value: string;
}

/** Flags that control the update command itself, and are not stored in the service. */
const commandFlags = ['detach', 'quiet', 'force', 'rollback', 'no-resolve-image', 'with-registry-auth'];
const flags = (serviceUpdate.flags ?? []).filter(({ name }) => !commandFlags.includes(name));

/** @throws ScenarioFailure unless a setting can have this flag */
export function checkFlag({ service, flag }: ServiceSetting): void {
  const names = flags.map(({ name }) => name);
  if (names.includes(flag)) return;
  const nearest = names.includes(`${flag}-add`) ? `${flag}-add` : nearestWord(flag, names);
  const meant = commandFlags.includes(flag) ? undefined : nearest;
  throw new ScenarioFailure(
    `the setting ${service}.${flag} is unknown: ${meant ? `did you mean ${service}.${meant}?` : 'name a flag with which `docker service update` changes the definition of a service'}`,
  );
}

/**
 * @param swarm has the networks, secrets, configs and images that a value may name
 * @returns the same object if the service has that value already
 * @throws ScenarioFailure with Docker's message if it rejects the value
 */
export function withSetting(spec: ServiceSpec, { flag, value }: ServiceSetting, swarm: Swarm): ServiceSpec {
  try {
    // An update also sorts lists that it does not change. Comparing it with an empty update leaves those alone.
    const [before, after] = [updated(spec, [], swarm), updated(spec, [`--${flag}=${value}`], swarm)];
    const read = (each: api.ServiceSpec): ServiceSpec => fromServiceSpec(each, spec.name);
    const isAdded = flag.endsWith('-add');
    const [plain, full] = [read(withDefaults(before)), read(withDefaults(after))];
    if (withChanges(plain, plain, full, isAdded) === plain) return spec;
    const merged = withChanges(spec, read(before), read(after), isAdded);
    const changed = flag === 'image' ? withResolvedImage(merged, spec, swarm) : merged;
    // Do not blame the setting if Docker also rejects the service without it.
    if (isValid(spec)) validateServiceSpec(changed);
    return equalData(changed, spec) ? spec : changed;
  } catch (error) {
    const isRejection = [CommandFailure, RequestFailure, CallFailure, ParseFailure].some(
      (type) => error instanceof type,
    );
    throw isRejection && error instanceof Error ? new ScenarioFailure(error.message) : error;
  }
}

/**
 * Whether two definitions of a service differ in the value that a setting replaces. They do if the setting makes one of
 * their differences vanish: with `image=web:0`, definitions with `web:1` and `web:2` no longer differ in their image.
 * @throws ScenarioFailure as `withSetting`
 */
export function differInSetting(
  specs: readonly [ServiceSpec, ServiceSpec],
  setting: ServiceSetting,
  swarm: Swarm,
): boolean {
  // Compare images by this label, which has the name from the stack file. The spec's digest depends on the registry.
  const [image, laterImage] = specs.map(({ labels }) => lookupLabel(labels, imageLabel));
  if (setting.flag === 'image' && image && laterImage) return image !== laterImage;
  const changed = specs.map((spec) => withSetting(spec, setting, swarm));
  const vanishing = (view: (spec: ServiceSpec) => unknown): readonly string[] => {
    const remaining = differences(changed.map(view));
    return [...differences(specs.map(view))].flatMap(([field, path]) => (remaining.has(field) ? [] : path));
  };
  // A definition that adds a section, such as `update_config`, also gets empty or default values for the keys that it
  // omits. So a difference counts only if it vanishes both with and without the defaults.
  const asWritten = vanishing(toServiceSpec);
  return vanishing((spec) => withDefaults(toServiceSpec(spec))).some((path) => asWritten.includes(path));
}

/** The fields that only one of two objects has with that value, each with its path. */
function differences(pair: readonly unknown[]): ReadonlyMap<string, string> {
  const [one, other] = pair.map((data) => new Map(fieldsOf(data, '')));
  return new Map(
    [...(one ?? []), ...(other ?? [])].filter(([field]) => one?.has(field) !== other?.has(field)),
  );
}

/** Flattens data into `path=value` fields. It leaves out empty values and the positions of list items. */
function fieldsOf(data: unknown, path: string): readonly (readonly [field: string, path: string])[] {
  if (Array.isArray(data)) return data.flatMap((item) => fieldsOf(item, path));
  if (isRecord(data))
    return Object.entries(data).flatMap(([key, value]) => fieldsOf(value, `${path}.${key}`));
  return data ? [[`${path}=${data}`, path]] : [];
}

function isValid(spec: ServiceSpec): boolean {
  const validated = (): ServiceSpec => {
    validateServiceSpec(spec);
    return spec;
  };
  return attempt(CallFailure, validated) !== undefined;
}

function updated(spec: ServiceSpec, words: readonly string[], swarm: Swarm): api.ServiceSpec {
  const endpoint = createReadOnlyEngine(swarm, swarm.leader() ?? swarm.machines[0]?.name ?? '');
  const host: DockerHost = {
    endpoint,
    connect: () => undefined,
    now: () => 0,
    *sleep() {},
    stdin: () => '',
    readFile: () => '',
    env: new Map(),
    cwd: scriptFolder,
    out: () => {},
    err: () => {},
    interrupted: () => false,
    config: emptyConfig(),
  };
  const { given, failure } = parseCommandLine(words, flags, true, host);
  if (failure !== undefined) throw new CommandFailure(failure);
  const client = createClient({ address: defaultAddress, endpoint, failure: undefined }, undefined);
  const invocation = { flags: readFlags(serviceUpdate.flags ?? [], given), client, host };
  const { done, value } = updateSpec(invocation, normalizeSpec(toServiceSpec(spec))).next();
  if (done !== true) throw new CommandFailure('no manager answers');
  const StartInterval = invocation.flags.ifGiven('health-start-interval', invocation.flags.nanoseconds);
  if (StartInterval === undefined) return normalizeSpec(value);
  // Docker's update accepts this flag and ignores it, but an author would give it to `docker service create`.
  const { ContainerSpec: container, ...task } = value.TaskTemplate;
  const ContainerSpec = { ...container, Healthcheck: { ...container?.Healthcheck, StartInterval } };
  return normalizeSpec({ ...value, TaskTemplate: { ...task, ContainerSpec } });
}

/**
 * Applies the differences between `before` and `after` to `original`.
 * @param isAdded whether a list that only repeats an item counts as unchanged
 * @returns `original` itself if there are no differences
 */
function withChanges<T>(original: T, before: T, after: T, isAdded: boolean): T {
  if (equalData(before, after)) return original;
  if (isAdded && Array.isArray(before) && Array.isArray(after)) {
    const has = (list: readonly unknown[]) => (item: unknown) => list.some((each) => equalData(each, item));
    if (after.every(has(before))) return original;
  }
  if (!isRecord(original) || !isRecord(before) || !isRecord(after)) return after;
  const result = { ...original };
  const fields: Record<string, unknown> = result;
  for (const key of Object.keys({ ...before, ...after })) {
    fields[key] = withChanges(original[key], before[key], after[key], isAdded);
    if (fields[key] === undefined) delete fields[key];
  }
  return equalData(result, original) ? original : result;
}

/** Looks a new image up in the registry, if the client has done so for the image that it replaces. */
function withResolvedImage(spec: ServiceSpec, replaced: ServiceSpec, { world }: Swarm): ServiceSpec {
  const { container, placement } = spec.task;
  const named = withDefaultTag(parseImage(container.image));
  const registry = world.configOf(registryHost);
  const found =
    registry.role === 'registry' && replaced.task.container.image.includes('@')
      ? answerLookUp(
          {
            behaviour: (host, image) => behaviourOf(registry.images, host, image),
            isDeclared: (image) => isDeclared(registry.state, registry.images, image),
            isMachine: (name) => world.hostNames().includes(name),
          },
          registry.state,
          world.hostNames().find((name) => name !== registryHost) ?? '',
          { kind: 'registry.look-up', id: 0, image: familiarImage(named), auth: container.registryAuth },
        )
      : undefined;
  const image = familiarImage({ ...named, ...(found?.digest && { digest: found.digest }) });
  if (image === replaced.task.container.image) return replaced;
  const platforms = (found?.platforms ?? []).map((each) => ({
    ...each,
    architecture: goArchitecture(each.architecture),
  }));
  return {
    ...spec,
    task: { ...spec.task, container: { ...container, image }, placement: { ...placement, platforms } },
  };
}
