// docker service ps

import type { Service, Task } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { filterFlag } from '../command-line/common-flags.ts';
import { encodeFilters, type Filters, readFilters } from '../command-line/filters.ts';
import { CommandFailure } from '../failure.ts';
import { printTasks, taskFlags, taskFormatFlag } from '../output/tasks.ts';
import { nodeReference } from '../swarm/nodes.ts';

export const servicePs: Command = {
  name: 'ps',
  usage: '[OPTIONS] SERVICE [SERVICE...]',
  short: 'List the tasks of one or more services',
  arity: atLeast(1),
  flags: [filterFlag, taskFormatFlag, ...taskFlags],
  run,
};

function* run(invocation: Invocation): Fiber<number> {
  const { args, flags, client } = invocation;
  const { tasks, missing } = yield* tasksOf(client, args, readFilters(flags.list('filter')));
  // Unlike in other lists, `--quiet` prints full IDs (D-E6).
  yield* printTasks(tasks, invocation, flags.on('no-trunc') || flags.on('quiet'));
  if (missing.length > 0) throw new CommandFailure(missing.join('\n'));
  return 0;
}

/**
 * The tasks of the services, including history, and an error message for each missing service.
 * @throws CommandFailure if no service is found
 */
export function* tasksOf(
  client: ApiClient,
  services: readonly string[],
  extraFilters: Filters = new Map(),
): Fiber<{ readonly tasks: readonly Task[]; readonly missing: readonly string[] }> {
  const { ids, missing } = yield* findServices(client, services);
  const given = yield* withNodeReferences(client, extraFilters);
  const filters = encodeFilters(
    new Map([...given, ['service', new Set([...(given.get('service') ?? []), ...ids])]]),
  );
  return { tasks: yield* fetchJson<readonly Task[]>(client, '/tasks', { filters }), missing };
}

/**
 * Finds services by full ID, full name or ID prefix.
 * @returns the IDs found, and an error message for each missing service
 * @throws CommandFailure if no service is found or a prefix is ambiguous
 */
function* findServices(
  client: ApiClient,
  refs: readonly string[],
): Fiber<{ readonly ids: readonly string[]; readonly missing: readonly string[] }> {
  const uniqueRefs = new Set(refs);
  const find = (key: string): Fiber<readonly Service[]> =>
    fetchJson(client, '/services', { filters: encodeFilters(new Map([[key, uniqueRefs]])) });
  const byId = yield* find('id');
  const byName = yield* find('name');
  const ids: string[] = [];
  const missing: string[] = [];
  for (const ref of refs) {
    const exact = byId.find(({ ID }) => ID === ref) ?? byName.find(({ Spec }) => Spec.Name === ref);
    const matches = exact === undefined ? byId.filter(({ ID }) => ID.startsWith(ref)) : [exact];
    if (matches.length > 1) {
      throw new CommandFailure(`multiple services found with provided prefix: ${ref}`);
    }
    if (matches.length === 0) missing.push(`no such service: ${ref}`);
    ids.push(...matches.map(({ ID }) => ID));
  }
  if (ids.length === 0) throw new CommandFailure(missing.join('\n'));
  return { ids, missing };
}

/** Resolves `node=self` to the node ID of the connected engine. */
function* withNodeReferences(client: ApiClient, filters: Filters): Fiber<Filters> {
  const nodes = filters.get('node');
  if (nodes === undefined) return filters;
  const references = new Set<string>();
  for (const node of nodes) references.add(yield* nodeReference(client, node));
  return new Map([...filters, ['node', references]]);
}
