// docker node ps

import type { Node, Task } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { fetchJson, fetchList } from '../client.ts';
import type { Command, Invocation } from '../command-line/command.ts';
import { filterFlag } from '../command-line/common-flags.ts';
import { addFilter, encodeFilters, readFilters } from '../command-line/filters.ts';
import { collectFailures, throwIfFailed } from '../for-each.ts';
import { objectPath } from '../object-path.ts';
import { printTasks, taskFlags, taskFormatFlag } from '../output/tasks.ts';
import { nodeReference } from '../swarm/nodes.ts';

export const nodePs: Command = {
  name: 'ps',
  usage: '[OPTIONS] [NODE...]',
  short: 'List tasks running on one or more nodes, defaults to current node',
  flags: [filterFlag, taskFormatFlag, ...taskFlags],
  run,
};

function* run(invocation: Invocation): Fiber<number> {
  const { args, flags, client } = invocation;
  const tasks: Task[] = [];
  // The filter accumulates: each request names all nodes so far, so their tasks are listed again (D-E9).
  const filters = readFilters(flags.list('filter'));
  const failures = yield* collectFailures(args.length === 0 ? ['self'] : args, function* (reference) {
    const path = objectPath('node', yield* nodeReference(client, reference));
    addFilter(filters, 'node', (yield* fetchJson<Node>(client, path)).ID);
    const found = yield* fetchList<Task>(client, '/tasks', { filters: encodeFilters(filters) });
    for (const task of found) tasks.push(task);
  });
  if (failures.length === 0 || tasks.length > 0) yield* printTasks(tasks, invocation);
  return throwIfFailed(failures);
}
