// The check of a stack with mends: each that is proposed has been tried.

import { isExternal } from '../docker/compose/convert/namespace.ts';
import { mappingAt, mappingsAt, numberAt, stringAt, stringsAt } from '../docker/compose/read.ts';
import { type ClusterRequest, namesOf } from '../lab/cluster.ts';
import { type CheckSettings, checkStack, checkSwarm } from './check.ts';
import { changed } from './edit-file.ts';
import { withMends } from './find-fixes.ts';
import type { Accepted, MendedResult } from './fixed-result.ts';
import { type Mend, mendsFor, moreManagers, type Weak } from './fixes.ts';
import { Natures } from './images.ts';
import type { StackResult, Weakness } from './result.ts';
import { takeSwarm } from './running-services.ts';
import type { Member } from './services.ts';
import type { Acceptance } from './settings.ts';
import { type OpenStack, openStack, type StackFile } from './stack-file.ts';
import { updateLine } from './update-line.ts';

export async function checkAndMend(file: StackFile, settings: CheckSettings): Promise<MendedResult> {
  const { accept = [] } = settings;
  const stack = openStack(file);
  const result = await checkStack(file, settings);
  const machines = settings.cluster ?? result;
  const textWith = (mends: readonly Mend[]): string =>
    changed(
      file.text,
      mends.flatMap(({ changes }) => changes),
    );
  const weaknesses = await withMends(
    result,
    unaccepted(result, accept),
    (weakness) =>
      weakness.name === 'no-majority'
        ? promotions(machines)
        : mendsFor(weakness, weakIn(stack, weakness, settings)),
    (mends) => {
      const cluster = promoted(machines, mends);
      const { managers, workers = 0 } = cluster;
      const size =
        settings.cluster !== undefined ? { cluster } : cluster === machines ? {} : { managers, workers };
      return checkStack({ ...file, text: textWith(mends) }, { ...settings, ...size });
    },
  );
  const mended = textWith(weaknesses.flatMap(({ mend }) => mend ?? []));
  return { ...result, weaknesses, accepted: acceptedOf(result, accept), mended };
}

/** Of what runs in a swarm already: its mends are commands. */
export async function checkAndMendSwarm(
  cluster: ClusterRequest,
  settings: CheckSettings,
): Promise<MendedResult> {
  const { accept = [] } = settings;
  const result = await checkSwarm(cluster, settings);
  const { members } = await takeSwarm(cluster, '1', new Natures(settings.images ?? new Map()).of, []);
  /** Where the data is here: its operator has to look where it really is. */
  const places = new Map<Mend, string>();
  const proposed = (weakness: Weakness): readonly Mend[] => {
    if (weakness.name === 'no-majority') return promotions(cluster);
    const member = members.find(({ name }) => name === weakness.service);
    if (member === undefined) return [];
    const weak = weakMember(member);
    const mends = mendsFor(weakness, weak).flatMap((mend) => typedMend(mend, weak));
    for (const mend of mends) places.set(mend, member.places[0] ?? '');
    return mends;
  };
  const weaknesses = await withMends(result, unaccepted(result, accept), proposed, (mends) => {
    const lines = mends.flatMap((mend) =>
      mend.commands.map((line) => line.replace(/ NODE$/, ` ${places.get(mend) ?? ''}`)),
    );
    return checkSwarm(promoted(cluster, mends), settings, lines);
  });
  return { ...result, weaknesses, accepted: acceptedOf(result, accept), mended: '' };
}

function promotions(cluster: ClusterRequest): readonly Mend[] {
  const workers = namesOf(cluster).filter(
    ({ name, role }) => role === 'worker' && cluster.nodes?.[name]?.off !== true,
  );
  return moreManagers(
    cluster.managers,
    workers.map(({ name }) => name),
  );
}

/** The same machines, once the mends have made some of them managers. */
function promoted(cluster: ClusterRequest, mends: readonly Mend[]): ClusterRequest {
  const chosen = mends.flatMap(({ promotes = [] }) => promotes);
  if (chosen.length === 0) return cluster;
  const names = namesOf(cluster).map(({ name }) => name);
  const managers = [...names.slice(0, cluster.managers), ...chosen];
  const workers = names.filter((name) => !managers.includes(name));
  return { ...cluster, managers: managers.length, workers: workers.length, names: { managers, workers } };
}

/** None where docker has no flag for it. */
function typedMend({ changes, commands, ...mend }: Mend, weak: Weak): readonly Mend[] {
  const line = updateLine(changes, weak);
  return line === undefined ? [] : [{ ...mend, changes: [], commands: [...commands, line] }];
}

function weakMember({ fullName, spec, nature, port }: Member): Weak {
  const { healthCheck, mounts } = spec.task.container;
  return {
    fullName,
    isChecked: healthCheck !== undefined,
    constraints: spec.task.placement.constraints,
    mounts: new Map(
      mounts.map(({ type, source, target }) => [target, type === 'volume' ? source : undefined]),
    ),
    networks: [],
    reservations: spec.task.reservations,
    nature,
    port: port?.targetPort,
  };
}

/** The weaknesses that a report numbers. */
export function unaccepted({ weaknesses }: StackResult, accept: readonly Acceptance[]): readonly Weakness[] {
  return weaknesses.filter((weakness) => reasonFor(weakness, accept) === undefined);
}

function acceptedOf({ weaknesses }: StackResult, accept: readonly Acceptance[]): readonly Accepted[] {
  return weaknesses.flatMap((weakness) => {
    const reason = reasonFor(weakness, accept);
    return reason === undefined ? [] : [{ weakness, reason }];
  });
}

function reasonFor({ name, service }: Weakness, accept: readonly Acceptance[]): string | undefined {
  return accept.find((each) => each.weakness === name && (each.service ?? service) === service)?.reason;
}

function weakIn({ stack, config }: OpenStack, { service: name }: Weakness, { images }: CheckSettings): Weak {
  const service = config.services.get(name) ?? new Map();
  const placement = mappingAt(mappingAt(service, 'deploy') ?? new Map(), 'placement') ?? new Map();
  const reserved = ['deploy', 'resources', 'reservations'].reduce(
    (part, key) => mappingAt(part, key) ?? new Map(),
    service,
  );
  const joined = [...(mappingAt(service, 'networks')?.keys() ?? [])];
  const isOwn = (network: string): boolean => !isExternal(config.networks.get(network) ?? new Map());
  const image = stringAt(service, 'image');
  const [port] = mappingsAt(service, 'ports');
  const mounts = mappingsAt(service, 'volumes').map((mount): [string, string | undefined] => [
    stringAt(mount, 'target'),
    stringAt(mount, 'type') === 'volume' ? stringAt(mount, 'source') || undefined : undefined,
  ]);
  return {
    fullName: `${stack}_${name}`,
    isChecked: mappingAt(service, 'healthcheck') !== undefined,
    constraints: stringsAt(placement, 'constraints'),
    mounts: new Map(mounts),
    networks: joined.length === 0 ? ['default'] : joined.filter(isOwn),
    reservations: {
      nanoCpus: Number(stringAt(reserved, 'cpus')) * 1e9,
      memoryBytes: numberAt(reserved, 'memory') ?? 0,
    },
    nature: new Natures(images ?? new Map()).of(image),
    port: port && numberAt(port, 'target'),
  };
}
