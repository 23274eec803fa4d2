// Waits for a service to converge and prints progress. This is the last step of `docker service create`,
// `update`, `rollback` and `scale`, and of `docker stack deploy --detach=false`.

import type { Service, Task } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { millisecond } from '../../model/duration.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { type ApiClient, fetchDaemonFeatures, listFetcher, type Query } from '../client.ts';
import type { Invocation } from '../command-line/command.ts';
import { encodeFilters } from '../command-line/filters.ts';
import { CommandFailure } from '../failure.ts';
import { ProgressDisplay, type ProgressMessage, plainText } from '../output/progress.ts';
import { cachedPoll, skipUnchangedPolls, watchForChange } from '../polling.ts';
import type { DockerHost } from '../process.ts';
import { pollActiveNodes } from '../swarm/nodes.ts';
import { checkService, checkTasks, initialConvergenceState, type PollResult } from './convergence.ts';
import { findService } from './find.ts';
import type { TaskSnapshot } from './task-progress.ts';

const pollInterval = 200 * millisecond;
/** Older API versions do not report update progress. */
const firstWithProgress = '1.29';

/**
 * Finishes a command that changed a service: prints the engine's warnings and `ref`, then waits unless
 * `--detach` is set.
 * @param ref the service name or ID to print
 */
export function* finishServiceChange(
  { flags, client, host }: Invocation,
  ref: string,
  warnings: readonly string[],
): Fiber<number> {
  for (const warning of warnings) host.err(`${warning}\n`);
  host.out(`${ref}\n`);
  if (!flags.on('detach')) yield* waitOnService(client, ref, flags.on('quiet'), host);
  return 0;
}

/**
 * Polls every 200 ms until the service converges. Ctrl-C stops the wait but not the update.
 * @param ref the service name or ID as the user gave it
 * @param quiet suppress progress output
 * @throws CommandFailure if an update or rollback is paused; DaemonError if the service is gone
 */
export function* waitOnService(
  client: ApiClient,
  ref: string,
  quiet: boolean,
  host: DockerHost,
): Fiber<void> {
  if (isOlder((yield* fetchDaemonFeatures(client)).version, firstWithProgress)) return;
  const { columns } = host;
  const display = columns && new ProgressDisplay(columns);
  const print = (messages: readonly ProgressMessage[]): void => {
    if (!quiet) for (const message of messages) host.out(display?.draw(message) ?? plainText(message));
  };
  const isFinished = ({ messages: output, end }: PollResult): boolean => {
    print(output);
    if (end !== undefined && end !== 'done') throw new CommandFailure(end.failure);
    return end === 'done';
  };
  let watch = initialConvergenceState;
  let last: { readonly service: Service; readonly snapshot: TaskListing } | undefined;
  let id = '';
  const nextService = cachedPoll(host, () => findService(client, ref));
  const nextActiveNodes = pollActiveNodes(client);
  const fetchTasks = listFetcher<Task>(client, '/tasks');
  const nextSnapshot = cachedPoll(host, function* (): Fiber<TaskListing> {
    return { tasks: yield* fetchTasks(upToDateTasksOf(id)), activeNodes: yield* nextActiveNodes() };
  });
  for (;;) {
    const start = host.now();
    const hasChanged = watchForChange(host);
    const service = yield* nextService();
    id = service.ID;
    const first = checkService(watch, service, ref, host.now());
    if (isFinished(first)) return;
    const snapshot = yield* nextSnapshot();
    const second = checkTasks(first.state, service, snapshot, host.now());
    if (isFinished(second)) return;
    watch = second.state;
    host.onWait?.({
      service: service.Spec.Name ?? ref,
      lostNodes: second.lostNodes ?? [],
      isConverged: watch.converged,
      monitor: watch.monitor,
    });
    // Skip polls only after two identical ones, since the first may print more than later ones. Never skip
    // while converged, because the output counts down.
    const isSame = service === last?.service && snapshot === last.snapshot && !watch.converged;
    last = { service, snapshot };
    if (isSame)
      yield* skipUnchangedPolls(host, hasChanged, pollInterval, host.now() - start, () =>
        print(second.messages),
      );
    else yield* host.sleep(pollInterval);
    if (host.interrupted()) {
      if (!watch.converged) {
        print([
          { text: 'Operation continuing in background.' },
          { text: `Use \`docker service ps ${ref}\` to check progress.` },
        ]);
      }
      return;
    }
  }
}

type TaskListing = Omit<TaskSnapshot, 'rollingBack'>;

function upToDateTasksOf(service: string): Query {
  const filters = encodeFilters(
    new Map([
      ['service', new Set([service])],
      ['_up-to-date', new Set(['true'])],
    ]),
  );
  return { filters };
}
