// Adds what the user's repository says about its images and its swarm to the settings, so that the check need
// not guess it.

import { groupsOf } from '../../../lab/base/groups.ts';
import {
  booleanAt,
  mappingAt,
  numberAt,
  stringAt,
  stringsAt,
} from '../../../simulation/docker/compose/read.ts';
import type { Mapping } from '../../../simulation/docker/compose/value.ts';
import { formatDuration, parseDuration } from '../../../simulation/model/duration.ts';
import {
  type ImageProfile,
  type ImageSettings,
  profileOf,
} from '../../../simulation/model/images/image-profile.ts';
import { settingsOfImage } from '../services/images.ts';
import { imageVariableOf } from '../services/names.ts';
import { healthTimeout } from '../services/timing.ts';
import type { Settings } from './settings.ts';
import type { OpenStack } from './stack-file.ts';

/** `swarmlab.yml` overrides a Dockerfile, and both override what the stack file implies. */
export function withRepository<S extends Settings>(settings: S, stacks: readonly OpenStack[]): S {
  const services = stacks.flatMap(({ config }) => [...config.services.values()]);
  const built = new Map(stacks.flatMap(({ builds = [] }) => builds));
  const images = new Set(services.map((service) => stringAt(service, 'image')));
  const settingsOf = (image: string): ImageSettings => {
    const explicit = {
      ...built.get(image),
      ...settings.images.get(imageVariableOf(image, stacks) ?? ''),
      ...settingsOfImage(image, settings.images),
    };
    const checks = services
      .filter((service) => stringAt(service, 'image') === image)
      .map((service) => mappingAt(service, 'healthcheck'));
    const stated = { ...explicit, ...impliedStartup(profileOf(image, explicit), checks) };
    if (checks.every((check) => check && isDisabled(check))) return { ...stated, hasHealthCheck: false };
    // A health check with times but no test implies that the image has a `HEALTHCHECK`.
    const isImplied = checks.some(
      (check) => check && check.size > 0 && !isDisabled(check) && stringsAt(check, 'test').length === 0,
    );
    return isImplied && profileOf(image, stated).hasHealthCheck === undefined
      ? { ...stated, hasHealthCheck: true, isHealthCheckImplied: true }
      : stated;
  };
  return {
    ...withCommands(settings, stacks[0] ?? {}),
    images: new Map([...images].map((image) => [image, settingsOf(image)])),
  };
}

/** Adds the labels and the ingress subnet from the project's commands. `swarmlab.yml` overrides them too. */
function withCommands<S extends Settings>(
  settings: S,
  { nodeLabels = [], subnets }: Pick<OpenStack, 'nodeLabels' | 'subnets'>,
): S {
  const certain = nodeLabels.filter(([, , source]) => source !== 'example');
  const counts = groupsOf(certain, ([, label]) => label).map((uses) => {
    const nodes = uses.map(([node], i) => node || i);
    return [uses[0][1], new Set(nodes).size] as const;
  });
  const ingress = new Map(subnets).get('ingress');
  return {
    ...(ingress !== undefined && { ingress }),
    ...settings,
    labels: new Map([...counts, ...settings.labels]),
  };
}

/** Limits an assumed startup time to what the stack file's health check allows, because the author knows the image. */
function impliedStartup(
  { stated, respondsAfter, hasHealthCheck }: ImageProfile,
  checks: readonly (Mapping | undefined)[],
): ImageSettings {
  const timeouts = checks.flatMap((check) => {
    if (check === undefined || isDisabled(check)) return [];
    if (hasHealthCheck === false && stringsAt(check, 'test').length === 0) return [];
    const microseconds = (key: string): number => Math.round((numberAt(check, key) ?? 0) / 1000);
    return healthTimeout({
      startPeriod: microseconds('start_period'),
      interval: microseconds('interval'),
      retries: numberAt(check, 'retries') ?? 0,
    });
  });
  const shortest = Math.min(...timeouts);
  return stated.respondsAfter === undefined && shortest <= parseDuration(respondsAfter)
    ? { respondsWithin: formatDuration(shortest) }
    : {};
}

function isDisabled(check: Mapping): boolean {
  return booleanAt(check, 'disable') || stringsAt(check, 'test')[0] === 'NONE';
}
