// Requests and output of the prune commands. `docker system prune` combines them.

import type {
  BuildCachePruneReport,
  ContainersPruneReport,
  ImagesPruneReport,
  NetworksPruneReport,
  VolumesPruneReport,
} from '../engine/api.ts';
import type { Fiber } from '../engine/fiber.ts';
import { type ApiClient, postJson } from './client.ts';
import { type Command, type Invocation, noArguments } from './command-line/command.ts';
import { addFilter, encodeFilters, type Filters, readFilters } from './command-line/filters.ts';
import { bool, type Flag, filter } from './command-line/flag.ts';
import { confirm } from './confirm.ts';
import { preciseSize } from './output/format.ts';

/** @param example a filter, for help */
export function pruneFlags(example: string, version = '1.25'): readonly Flag[] {
  return [
    { name: 'filter', kind: filter, usage: `Provide filter values (e.g. "${example}")`, version },
    { name: 'force', shorthand: 'f', kind: bool, usage: 'Do not prompt for confirmation', version: '1.25' },
  ];
}

export interface PruneResult {
  /** The report of removed objects; empty if there were none. */
  readonly text: string;
  /** Bytes. */
  readonly reclaimed: number;
}

export function* pruneContainers(client: ApiClient, filters: Filters): Fiber<PruneResult> {
  const { ContainersDeleted, SpaceReclaimed } = yield* post<ContainersPruneReport>(
    client,
    'containers',
    filters,
  );
  return { text: deletedText('Deleted Containers', ContainersDeleted), reclaimed: SpaceReclaimed };
}

export function* pruneNetworks(client: ApiClient, filters: Filters): Fiber<PruneResult> {
  const { NetworksDeleted } = yield* post<NetworksPruneReport>(client, 'networks', filters);
  return { text: deletedText('Deleted Networks', NetworksDeleted), reclaimed: 0 };
}

export function* pruneVolumes(client: ApiClient, filters: Filters): Fiber<PruneResult> {
  const { VolumesDeleted, SpaceReclaimed } = yield* post<VolumesPruneReport>(client, 'volumes', filters);
  return { text: deletedText('Deleted Volumes', VolumesDeleted), reclaimed: SpaceReclaimed };
}

export function* pruneImages(client: ApiClient, filters: Filters, all: boolean): Fiber<PruneResult> {
  const imageFilters = new Map([...filters].map(([key, values]) => [key, new Set(values)] as const));
  addFilter(imageFilters, 'dangling', String(!all));
  const { ImagesDeleted, SpaceReclaimed } = yield* post<ImagesPruneReport>(client, 'images', imageFilters);
  const lines = (ImagesDeleted ?? []).map(({ Untagged, Deleted }) =>
    Untagged ? `untagged: ${Untagged}` : `deleted: ${Deleted}`,
  );
  return { text: deletedText('Deleted Images', lines), reclaimed: SpaceReclaimed };
}

export function* pruneBuilds(client: ApiClient, filters: Filters, all: boolean): Fiber<PruneResult> {
  const query = { all: all ? '1' : undefined, filters: encodeFilters(filters) ?? '' };
  const { CachesDeleted, SpaceReclaimed } = yield* postJson<BuildCachePruneReport>(
    client,
    '/build/prune',
    undefined,
    query,
  );
  return { text: deletedText('Deleted build cache objects', CachesDeleted), reclaimed: SpaceReclaimed };
}

function* post<Report>(client: ApiClient, resource: string, filters: Filters): Fiber<Report> {
  return yield* postJson<Report>(client, `/${resource}/prune`, undefined, {
    filters: encodeFilters(filters),
  });
}

/** A heading and the names of the removed objects; empty if there were none. */
function deletedText(title: string, names: readonly string[] | null): string {
  if (names === null || names.length === 0) return '';
  return `${title}:\n${names.map((name) => `${name}\n`).join('')}\n`;
}

export function reclaimedText(bytes: number): string {
  return `Total reclaimed space: ${preciseSize(bytes)}\n`;
}

/**
 * Builds a prune command that asks for confirmation, prunes and prints the reclaimed space.
 * @param warning returns the prompt; throws for conflicting flags
 */
export function pruneCommand(
  command: Pick<Command, 'short' | 'flags'>,
  warning: (invocation: Invocation) => string,
  prune: (invocation: Invocation, filters: Filters) => Fiber<PruneResult>,
): Command {
  return {
    name: 'prune',
    usage: '[OPTIONS]',
    arity: noArguments,
    version: '1.25',
    ...command,
    *run(invocation) {
      const { flags, host } = invocation;
      const question = warning(invocation);
      if (!flags.on('force') && !(yield* confirm(question, host))) return 0;
      const { text, reclaimed } = yield* prune(invocation, readFilters(flags.list('filter')));
      host.out(text + reclaimedText(reclaimed));
      return 0;
    },
  };
}
