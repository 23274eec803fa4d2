// Lists what is assumed about a project because its files do not say it.

import { quoted } from '../../lab/base/shell-words.ts';
import { configuredScope } from '../../lab/observe/data/storage.ts';
import { pathOnEachMachine } from '../../lab/observe/simplifications/containers.ts';
import type { ClusterRequest } from '../../lab/setup/cluster.ts';
import { usableConstraints } from '../../simulation/model/constraint.ts';
import { untagged } from '../../simulation/model/images/image.ts';
import { rowOf } from '../../simulation/model/images/image-profile.ts';
import { jobTime } from '../../simulation/model/images/jobs.ts';
import { inEnglish, list, type Message, msg } from './catalogue/message.ts';
import type { MachineSize } from './cluster/resources.ts';
import type { Settings } from './load/settings.ts';
import type { StackFile } from './load/stack-file.ts';
import type { UnsetVariable } from './load/variables.ts';
import type { OpenProject } from './project.ts';
import { routingAssumptions } from './routes/routes.ts';
import { ends } from './services/behaviour.ts';
import { memoryOf } from './services/memory.ts';
import { definesHealthCheck, localData, type StackService } from './services/services.ts';

/** Something that the stack file does not say. */
export interface Assumption<Text = string> {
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
  readonly text: Text;
  /** Whether a service that passes would fail if the assumption were false. */
  readonly isCondition: boolean;
  /**
   * The likeliest settings that would replace the assumption. Only a guess that the user can be asked about has them.
   * @internal
   */
  readonly answer?: readonly {
    readonly at: readonly string[];
    readonly value: string | number | readonly string[];
  }[];
}

/** @internal */
export function assumptionInEnglish({ answer: _, ...assumption }: Assumption<Message>): Assumption {
  return { ...assumption, text: inEnglish(assumption.text) };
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

/**
 * Lists a project's assumptions, except for the startup times, which `imageAssumptions` lists.
 * @internal
 */
export function assumptionsOf(
  { stacks, settings, setup, isReal }: OpenProject,
  services: readonly StackService[],
): readonly Assumption<Message>[] {
  const unset = new Map(
    stacks.flatMap((stack) => stack.unset.map((each) => [`${each.name}=${each.standIn}`, each])),
  );
  return [
    ...(isReal ? [] : labelAssumptions(services, setup.cluster, settings)),
    ...sizeAssumptions(setup.machineSize, settings),
    ...routingAssumptions(services),
    ...serviceAssumptions(services, settings),
    ...programAssumptions(services),
    ...memoryAssumptions(services, isReal || settings.memory !== undefined),
    ...variableAssumptions([...unset.values()]),
    ...folderAssumptions(stacks),
  ];
}

function namesOf(services: readonly StackService[]): Message {
  return list(services.map(({ name }) => name));
}

function sizeAssumptions(size: MachineSize | undefined, settings: Settings): readonly Assumption<Message>[] {
  const guessed = size?.scarce.filter((what) => settings[what] === undefined) ?? [];
  if (size === undefined || guessed.length === 0) return [];
  const values = { cpus: size.cpus, memory: `${size.memory}g` };
  return [
    {
      id: 'machine-size',
      about: 'swarm',
      text: msg('reservationsFit', size.cpus, size.memory, list(guessed.map((what) => `${what}:`))),
      isCondition: true,
      answer: guessed.map((what) => ({ at: [what], value: values[what] })),
    },
  ];
}

function memoryAssumptions(
  services: readonly StackService[],
  isSizeKnown: boolean,
): readonly Assumption<Message>[] {
  const counted = services.filter((service) => memoryOf(service) !== undefined);
  const guessed = counted.filter((service) => memoryOf(service)?.isGuessed);
  const assumptions: Assumption<Message>[] = [];
  if (guessed.length > 0)
    assumptions.push({
      id: 'heap-in-use',
      about: 'program',
      text: msg('heapInUse', namesOf(guessed)),
      isCondition: false,
    });
  if (counted.length > 0 && !isSizeKnown)
    assumptions.push({
      id: 'enough-memory',
      about: 'swarm',
      text: msg('enoughMemory', namesOf(counted)),
      isCondition: true,
    });
  return assumptions;
}

function programAssumptions(services: readonly StackService[]): readonly Assumption<Message>[] {
  const about = (id: string, some: readonly StackService[], text: Message): readonly Assumption<Message>[] =>
    some.length === 0 ? [] : [{ id, about: 'program', text, isCondition: false }];
  const [checked, jobs] = [services.filter(definesHealthCheck), services.filter(ends)];
  return [
    ...about('health-check-passes', checked, msg('checkPasses', namesOf(checked))),
    ...about('job-succeeds', jobs, msg('jobSucceeds', jobTime, namesOf(jobs))),
  ];
}

/** For a generated swarm: which machines got the labels that the constraints require. */
function labelAssumptions(
  services: readonly StackService[],
  { nodes = {} }: ClusterRequest,
  settings: Settings,
): readonly Assumption<Message>[] {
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
    const have = msg('labelled', machines.length, label);
    const text = pinned.length === 0 ? have : msg('exactlyLabelled', have, list(pinned, 4));
    const answer = [{ at: ['labels', label], value: Math.max(1, machines.length) }];
    return { id: 'node-label', subject: label, about: 'label', text, isCondition: pinned.length > 0, answer };
  });
}

function variableAssumptions(unset: readonly UnsetVariable[]): readonly Assumption<Message>[] {
  const forContainers = unset.filter(({ standIn }) => standIn === undefined).map(({ name }) => name);
  const about = { id: 'unset-variables', about: 'variable', isCondition: false } as const;
  return [
    ...unset.flatMap(({ name, standIn, isMountOption = false }) =>
      standIn === undefined
        ? []
        : { ...about, text: msg('standIn', name, standIn), isCondition: isMountOption },
    ),
    ...(forContainers.length === 0
      ? []
      : [{ ...about, text: msg('onlyForContainers', forContainers.join(', ')) }]),
  ];
}

function serviceAssumptions(
  services: readonly StackService[],
  settings: Settings,
): readonly Assumption<Message>[] {
  const mounts = services.flatMap((service) =>
    service.storage
      .filter(({ name, source }) =>
        [name, source].every((path) => configuredScope(path, settings.storage) === undefined),
      )
      .flatMap(({ type, name, scope, target, holdsData, readOnly }): readonly Assumption<Message>[] => {
        const { driver = '' } =
          service.spec.task.container.mounts.find((each) => each.target === target) ?? {};
        if (scope === 'shared' && driver !== '' && driver !== 'local')
          return [
            {
              id: 'shared-volume-driver',
              subject: driver,
              about: 'volume',
              text: msg('sharedDriver', driver),
              isCondition: true,
            },
          ];
        if (type === 'bind' && scope === 'shared')
          return [
            {
              id: 'shared-path',
              subject: name,
              about: 'path',
              text: msg('sharedPath', name),
              isCondition: true,
              answer: [{ at: ['storage', name], value: 'shared' }],
            },
          ];
        if (type === 'bind' && scope === 'local' && new Set(service.hosts).size > 1)
          return [
            {
              id: pathOnEachMachine.id,
              subject: name,
              about: 'path',
              text: msg('ownPath', service.name, name),
              isCondition: true,
            },
          ];
        if (type === 'bind' && scope === 'local')
          return [
            {
              id: 'path-on-first-machines',
              subject: name,
              about: 'path',
              text: msg('pathOnFirstMachines', name),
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
                text: msg('disposableFiles', service.name, target),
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
  const all: readonly Assumption<Message>[] = [
    ...mounts,
    ...services.filter(forgetsData).map(
      ({ name }): Assumption<Message> => ({
        id: 'starts-empty',
        subject: name,
        about: 'volume',
        text: msg('mayStartEmpty', name),
        isCondition: true,
      }),
    ),
    ...services
      .filter(({ isAssumed }) => isAssumed)
      .map(
        ({ name, image, networks }): Assumption<Message> => ({
          id: 'proxy-stand-in',
          subject: name,
          about: 'proxy',
          text: msg('assumedProxy', image, list(networks, 2)),
          isCondition: false,
        }),
      ),
    ...services.flatMap(startConditions),
    ...withCheck.map(
      ({ image }): Assumption<Message> => ({
        id: 'image-health-check',
        subject: image,
        about: 'health check',
        text: msg('ownCheck', image),
        isCondition: true,
      }),
    ),
    ...(proxied.length === 0
      ? []
      : [
          {
            id: 'proxy-stand-in',
            about: 'proxy',
            text: msg('proxyStandIn', list(proxied)),
            isCondition: false,
          } as const,
        ]),
  ];
  return [...new Map(all.map((assumption) => [inEnglish(assumption.text), assumption])).values()];
}

function startConditions({ name, image, profile, refusal }: StackService): readonly Assumption<Message>[] {
  const { respondsWithin } = profile.stated;
  const conditions: Assumption<Message>[] = [];
  if (refusal?.unlessDataIn !== undefined)
    conditions.push({
      id: 'existing-data',
      subject: name,
      about: 'variable',
      text: msg(
        'existingData',
        refusal.unlessDataIn,
        name,
        refusal.refuses[0] ?? '',
        refusal.requires[0] ?? '',
        image,
      ),
      isCondition: true,
    });
  const usual = rowOf(profile).respondsAfter;
  if (respondsWithin !== undefined)
    conditions.push({
      id: 'responds-before-health-check',
      subject: name,
      about: 'health check',
      text: msg('respondsWithin', image, respondsWithin, usual ?? ''),
      isCondition: true,
    });
  return conditions;
}

/** Whether a cache, or a server whose data is elsewhere, has no volume. Any other such server gets a finding. */
function forgetsData({ profile, storage, role }: StackService): boolean {
  const isServer = role === 'single writer' || role === 'quorum member';
  return isServer && !profile.needsVolume && !storage.some(({ holdsData }) => holdsData);
}

/** One service for each image whose startup time the user has not set. */
export function withAssumedStartup(services: readonly StackService[]): readonly StackService[] {
  const byImage = new Map(services.map((service) => [service.image, service]));
  return [...byImage.values()].filter(({ profile }) => profile.stated.respondsAfter === undefined);
}

export function imageAssumptions(services: readonly StackService[]): readonly ImageAssumption[] {
  return withAssumedStartup(services).map(({ image, profile }) => ({
    image,
    services: services.filter((service) => service.image === image).map(({ name }) => name),
    what: `responds after ${profile.respondsAfter}`,
    entry: `${untagged(image)}: { responds_after: ${profile.respondsAfter} }`,
    setting: `lab image ${quoted(image)} --listens-after ${profile.respondsAfter} --stop ${profile.stopsIn}`,
  }));
}

/** What is assumed where the loader has read a file that the user has not named. */
function folderAssumptions(stacks: readonly StackFile[]): readonly Assumption<Message>[] {
  const envFiles = [...new Set(stacks.flatMap((stack) => stack.envFiles ?? []))];
  const mounts = stacks.flatMap(({ proxyFiles = [] }) => proxyFiles.flatMap(([, { copies = [] }]) => copies));
  const assumptions = mounts.map(
    ([source, path]): Assumption<Message> => ({
      id: 'mounted-copy',
      about: 'path',
      text: msg('mountedFrom', source, path),
      isCondition: false,
    }),
  );
  if (envFiles.length > 0)
    assumptions.push({
      id: 'env-file',
      about: 'variable',
      text: msg('variablesFrom', list(envFiles)),
      isCondition: false,
    });
  return assumptions;
}
