// Lists what is assumed about a project because its files do not say it.

import { quoted } from '../../lab/base/shell-words.ts';
import { listOf } from '../../lab/base/wording.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import type { Settings } from './load/settings.ts';
import type { UnsetVariable } from './load/variables.ts';
import type { OpenProject } from './project.ts';
import { routingAssumptions } from './routes/routes.ts';
import { ends, jobTime } from './services/behaviour.ts';
import { rowOf, untagged } from './services/images.ts';
import { memoryOf } from './services/memory.ts';
import { definesHealthCheck, localData, type StackService } from './services/services.ts';
import { configuredScope } from './services/storage.ts';

/** Something that the stack file does not say. */
export interface Assumption {
  /** The ID and the subject of its caveat. */
  readonly id: string;
  readonly subject?: string;
  readonly about:
    | 'label'
    | 'path'
    | 'volume'
    | 'variable'
    | 'health check'
    | 'proxy'
    | 'route'
    | 'program'
    | 'swarm';
  readonly text: string;
  /** Whether a service that passes would fail if it were false. */
  readonly isCondition: boolean;
}

/** The assumed startup time of an image that the user has not configured. */
export interface ImageAssumption {
  readonly image: string;
  readonly services: readonly string[];
  /** Such as `responds after 3s`. */
  readonly what: string;
  /** The equivalent entry under `images` in swarmlab.yml. */
  readonly entry: string;
  /** The equivalent `lab image` command. */
  readonly setting: string;
}

/** Without the startup times, which `imageAssumptions` lists. */
export function assumptionsOf(
  { stacks, settings, setup, isReal }: OpenProject,
  services: readonly StackService[],
): readonly Assumption[] {
  const unset = new Map(
    stacks.flatMap((stack) => stack.unset.map((each) => [`${each.name}=${each.standIn}`, each])),
  );
  return [
    ...(isReal ? [] : labelAssumptions(services, setup.cluster, settings)),
    ...routingAssumptions(services),
    ...serviceAssumptions(services, settings),
    ...programAssumptions(services),
    ...memoryAssumptions(services, isReal || settings.memory !== undefined),
    ...variableAssumptions([...unset.values()]),
  ];
}

function memoryAssumptions(services: readonly StackService[], isSizeKnown: boolean): readonly Assumption[] {
  const counted = services.filter((service) => memoryOf(service) !== undefined);
  const guessed = counted.filter((service) => memoryOf(service)?.isGuessed);
  const names = (some: readonly StackService[]): string =>
    listOf(
      some.map(({ name }) => name),
      6,
    );
  const assumptions: Assumption[] = [];
  if (guessed.length > 0)
    assumptions.push({
      id: 'heap-in-use',
      about: 'program',
      text: `the whole initial heap is in use in ${names(guessed)}`,
      isCondition: false,
    });
  if (counted.length > 0 && !isSizeKnown)
    assumptions.push({
      id: 'enough-memory',
      about: 'swarm',
      text: `every machine has enough memory for ${names(counted)} (to test that, set memory: in swarmlab.yml)`,
      isCondition: true,
    });
  return assumptions;
}

function programAssumptions(services: readonly StackService[]): readonly Assumption[] {
  const about = (id: string, some: readonly StackService[], text: string): readonly Assumption[] =>
    some.length === 0
      ? []
      : [
          {
            id,
            about: 'program',
            text: `${text}: ${listOf(
              some.map(({ name }) => name),
              6,
            )}`,
            isCondition: false,
          },
        ];
  return [
    ...about(
      'health-check-passes',
      services.filter(definesHealthCheck),
      'a health check that needs the real image passes once the program responds',
    ),
    ...about(
      'job-succeeds',
      services.filter(ends),
      `a job that needs the real image succeeds after ${jobTime}`,
    ),
  ];
}

/** For a generated swarm: which machines got the labels that the constraints require. */
function labelAssumptions(
  services: readonly StackService[],
  { nodes = {} }: ClusterRequest,
  settings: Settings,
): readonly Assumption[] {
  const labels = new Map<string, { machines: readonly string[]; pinned: string[] }>();
  for (const service of services) {
    for (const { field, label, operator, value } of usableConstraints(
      service.spec.task.placement.constraints,
    )) {
      if (operator !== '==' || label === '' || settings.labels.has(`${label}=${value}`)) continue;
      const machines = Object.entries(nodes)
        .filter(
          ([, node]) =>
            (field === 'node label' ? node.labels : node.engineLabels)?.[label]?.toLowerCase() ===
            value.toLowerCase(),
        )
        .map(([name]) => name);
      const entry = labels.get(`${label}=${value}`) ?? { machines, pinned: [] };
      const hasData =
        localData(service).length > 0 ||
        service.storage.some(({ scope, holdsData }) => scope === 'local' && holdsData);
      if (hasData && service.spec.mode.kind === 'replicated') entry.pinned.push(service.name);
      labels.set(`${label}=${value}`, entry);
    }
  }
  return [...labels].map(([label, { machines, pinned }]) => {
    const have = machines.length === 1 ? 'one machine has' : `${machines.length} machines have`;
    const text =
      pinned.length === 0
        ? `${have} the label ${label}`
        : `exactly ${have} the label ${label}; with more, ${listOf(pinned)} can start without the data`;
    return { id: 'node-label', subject: label, about: 'label', text, isCondition: pinned.length > 0 };
  });
}

function variableAssumptions(unset: readonly UnsetVariable[]): readonly Assumption[] {
  const forContainers = unset.filter(({ standIn }) => standIn === undefined).map(({ name }) => name);
  return [
    ...unset.flatMap(({ name, standIn }) =>
      standIn === undefined
        ? []
        : [`${name} is not set, so ${standIn === '' ? 'an empty string' : standIn} stands in for it`],
    ),
    ...(forContainers.length === 0
      ? []
      : [`not set, and read only by containers: ${forContainers.join(', ')}`]),
  ].map((text) => ({ id: 'unset-variables', about: 'variable', text, isCondition: false }));
}

function serviceAssumptions(services: readonly StackService[], settings: Settings): readonly Assumption[] {
  const mounts = services.flatMap((service) =>
    service.storage
      .filter(
        ({ name, source }) =>
          !settings.storage.has(name) && configuredScope(source, settings.storage) === undefined,
      )
      .flatMap(({ type, name, scope, target, holdsData, readOnly }): readonly Assumption[] => {
        const { driver = '' } =
          service.spec.task.container.mounts.find((each) => each.target === target) ?? {};
        if (scope === 'shared' && driver !== '' && driver !== 'local')
          return [
            {
              id: 'shared-volume-driver',
              subject: driver,
              about: 'volume',
              text: `the volume driver ${driver} gives every machine the same files`,
              isCondition: true,
            },
          ];
        if (type === 'bind' && scope === 'shared')
          return [
            {
              id: 'shared-path',
              subject: name,
              about: 'path',
              text: `every machine mounts the same file system at ${name}`,
              isCondition: true,
            },
          ];
        if (type === 'bind' && scope === 'local' && new Set(service.hosts).size > 1)
          return [
            {
              id: 'path-on-each-machine',
              subject: name,
              about: 'path',
              text: `every machine that runs ${service.name} has its own ${name}`,
              isCondition: true,
            },
          ];
        if (type === 'bind' && scope === 'local')
          return [
            {
              id: 'path-on-first-machines',
              subject: name,
              about: 'path',
              text: `${name} exists only on the machines where it is first mounted`,
              isCondition: false,
            },
          ];
        const isDisposable =
          scope === 'local' && !holdsData && !readOnly && service.spec.mode.kind === 'replicated';
        return isDisposable
          ? [
              {
                id: 'disposable-files',
                subject: `${service.name}:${target}`,
                about: 'volume',
                text: `${service.name} can lose the files in ${target}`,
                isCondition: true,
              },
            ]
          : [];
      }),
  );
  const withCheck = services.filter(
    ({ profile: { hasHealthCheck, stated } }) => hasHealthCheck && stated.isHealthCheckImplied,
  );
  const proxied = services
    .filter(({ probe, routing }) => probe?.kind === 'proxy' && !routing?.link)
    .map(({ name }) => name);
  const all: readonly Assumption[] = [
    ...mounts,
    ...services.filter(forgetsData).map(
      ({ name }): Assumption => ({
        id: 'starts-empty',
        subject: name,
        about: 'volume',
        text: `${name} has no volume for its data, and is allowed to start empty`,
        isCondition: true,
      }),
    ),
    ...services.flatMap(startConditions),
    ...withCheck.map(
      ({ image }): Assumption => ({
        id: 'image-health-check',
        subject: image,
        about: 'health check',
        text: `${image} has a HEALTHCHECK of its own`,
        isCondition: true,
      }),
    ),
    ...(proxied.length === 0
      ? []
      : [
          {
            id: 'proxy-stand-in',
            about: 'proxy',
            text: `the proxy reaches ${listOf(proxied, 6)} by service name, and does not retry`,
            isCondition: false,
          } as const,
        ]),
  ];
  return [...new Map(all.map((assumption) => [assumption.text, assumption])).values()];
}

function startConditions({
  name,
  image,
  profile,
  storage,
  missingVariables: [variable],
}: StackService): readonly Assumption[] {
  const { respondsWithin } = profile.stated;
  const volume = storage.find(({ holdsData }) => holdsData);
  const conditions: Assumption[] = [];
  if (variable !== undefined && volume !== undefined)
    conditions.push({
      id: 'existing-data',
      subject: name,
      about: 'variable',
      text: `${volume.name} already has the data of ${name}: without ${variable}, ${image} exits instead of creating it`,
      isCondition: true,
    });
  const usual = rowOf(profile).respondsAfter;
  if (respondsWithin !== undefined)
    conditions.push({
      id: 'responds-before-health-check',
      subject: name,
      about: 'health check',
      text: `${image} responds within ${respondsWithin}, after which its health check kills it${usual === undefined ? '' : `; it can need ${usual}, so consider a longer start_period`}`,
      isCondition: true,
    });
  return conditions;
}

/** A cache, or a server whose data is elsewhere, without a volume. For any other server, that is a finding. */
function forgetsData({ profile, storage, role }: StackService): boolean {
  const isServer = role === 'single writer' || role === 'quorum member';
  return isServer && !profile.needsVolume && !storage.some(({ holdsData }) => holdsData);
}

/** The images whose startup time the user has not set. */
export function imageAssumptions(services: readonly StackService[]): readonly ImageAssumption[] {
  const profiles = new Map(services.map(({ image, profile }) => [image, profile]));
  return [...profiles]
    .filter(([, { stated }]) => stated.respondsAfter === undefined)
    .map(([image, profile]) => ({
      image,
      services: services.filter((service) => service.image === image).map(({ name }) => name),
      what: `responds after ${profile.respondsAfter}`,
      entry: `${untagged(image)}: { responds_after: ${profile.respondsAfter} }`,
      setting: `lab image ${quoted(image)} --listens-after ${profile.respondsAfter} --stop ${profile.stopsIn}`,
    }));
}
