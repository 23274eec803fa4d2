// docker stack rm

import type { Config, Network, Secret, Service, Task } from '../../engine/api.ts';
import type { Fiber } from '../../engine/fiber.ts';
import { millisecond } from '../../model/duration.ts';
import { isOlder } from '../../model/engine-versions.ts';
import { isTerminal, TaskState, taskStateName } from '../../model/state.ts';
import { type ApiClient, fetchDaemonFeatures, fetchJson, send } from '../client.ts';
import { atLeast, type Command, type Invocation } from '../command-line/command.ts';
import { encodeFilters } from '../command-line/filters.ts';
import { bool } from '../command-line/flag.ts';
import { stackFilters } from '../compose/convert/namespace.ts';
import { checkStackName, orchestratorFlag } from '../compose/stack.ts';
import { failureText } from '../failure.ts';
import { throwIfFailed } from '../for-each.ts';
import { compareText } from '../output/format.ts';
import { sleepUntilChange } from '../polling.ts';
import type { DockerHost } from '../process.ts';

export const stackRm: Command = {
  name: 'rm',
  aliases: ['remove', 'down'],
  usage: '[OPTIONS] STACK [STACK...]',
  short: 'Remove one or more stacks',
  aliasesHelp: 'docker stack rm, docker stack remove, docker stack down',
  arity: atLeast(1),
  flags: [
    orchestratorFlag,
    {
      name: 'detach',
      shorthand: 'd',
      kind: bool,
      usage: 'Do not wait for stack removal',
      defaultValue: 'true',
    },
  ],
  run,
};

/** The first API version that has configs. */
export const firstWithConfigs = '1.30';

function* run({ args, flags, client, host }: Invocation): Fiber<number> {
  for (const name of args) checkStackName(name);
  const hasConfigs = !isOlder((yield* fetchDaemonFeatures(client)).version, firstWithConfigs);
  const failures: string[] = [];
  for (const name of args) {
    const filters = encodeFilters(stackFilters(name));
    const services = yield* fetchJson<readonly Service[]>(client, '/services', { filters });
    const networks = yield* fetchJson<readonly Network[]>(client, '/networks', { filters });
    const secrets = yield* fetchJson<readonly Secret[]>(client, '/secrets', { filters });
    const configs = hasConfigs ? yield* fetchJson<readonly Config[]>(client, '/configs', { filters }) : [];
    if (services.length + networks.length + secrets.length + configs.length === 0) {
      host.err(`Nothing found in stack: ${name}\n`);
      continue;
    }
    const removed = [
      yield* removeAll('service', sortByName(services.map(toNamedObject)), client, host),
      yield* removeAll('secret', secrets.map(toNamedObject), client, host),
      yield* removeAll('config', configs.map(toNamedObject), client, host),
      yield* removeAll(
        'network',
        networks.map(({ Id, Name }) => ({ id: Id, name: Name })),
        client,
        host,
      ),
    ];
    if (removed.includes(false)) failures.push(`failed to remove some resources from stack: ${name}`);
    else if (!flags.on('detach')) failures.push(...(yield* waitForTasks(name, client, host)));
    if (host.interrupted()) return interruptedCode;
  }
  return throwIfFailed(failures);
}

export interface NamedObject {
  readonly id: string;
  readonly name: string;
}

export function toNamedObject({ ID, Spec }: Service | Secret | Config): NamedObject {
  return { id: ID, name: Spec.Name ?? '' };
}

function sortByName(objects: readonly NamedObject[]): readonly NamedObject[] {
  return [...objects].sort((a, b) => compareText(a.name, b.name));
}

/**
 * Removes the objects, continuing after failures.
 * @returns whether all were removed
 */
export function* removeAll(
  kind: 'service' | 'secret' | 'config' | 'network',
  objects: readonly NamedObject[],
  client: ApiClient,
  host: DockerHost,
): Fiber<boolean> {
  let succeeded = true;
  for (const { id, name } of objects) {
    host.out(`Removing ${kind} ${name}\n`);
    try {
      yield* send(client, { method: 'DELETE', path: `/${kind}s/${id}` });
    } catch (error) {
      succeeded = false;
      host.err(`Failed to remove ${kind} ${id}: ${failureText(error)}`);
    }
  }
  return succeeded;
}

const terminalStates: ReadonlySet<string> = new Set(
  Object.values(TaskState).filter(isTerminal).map(taskStateName),
);

/** The exit code after Ctrl-C: 128 + SIGINT. */
const interruptedCode = 130;
/** Docker polls without a delay, so its interval is about one round trip. */
const pollInterval = millisecond;

/**
 * Polls until all tasks are terminal or deleted. This deliberately differs from docker 28.2.2, which counts
 * responses that contain a terminal task until the count equals the number of tasks: it returns too early if
 * some still run, and never if tasks are deleted one by one.
 * @returns the failure messages
 */
function* waitForTasks(name: string, client: ApiClient, host: DockerHost): Fiber<readonly string[]> {
  const filters = encodeFilters(stackFilters(name));
  try {
    for (;;) {
      const tasks = yield* fetchJson<readonly Task[]>(client, '/tasks', { filters });
      if (tasks.every(({ Status }) => terminalStates.has(Status.State ?? ''))) return [];
      yield* sleepUntilChange(host, pollInterval);
      if (host.interrupted()) return [];
    }
  } catch (error) {
    return [`failed to wait on tasks of stack: ${name}: failed to get tasks: ${failureText(error)}`];
  }
}
