// Lists of tasks, as `node ps`, `service ps` and `stack ps` print them.

import type { Node, Service, Task } from '../../engine/api.ts';
import { parseInstant } from '../../engine/encoding/time.ts';
import { attemptFiber, type Fiber } from '../../engine/fiber.ts';
import { humanDuration } from '../../model/duration.ts';
import { familiarImage, tryParseImage } from '../../model/images/image.ts';
import { type ApiClient, fetchJson } from '../client.ts';
import type { Invocation } from '../command-line/command.ts';
import { bool, type Flag, string } from '../command-line/flag.ts';
import { DaemonError } from '../failure.ts';
import { capitalise, compareNatural, compareText, shortId } from './format.ts';
import { type Listing, listFormat, printRows } from './listing.ts';

/** `--format` of `node ps` and `service ps`. */
export const taskFormatFlag: Flag = {
  name: 'format',
  kind: string,
  usage: 'Pretty-print tasks using a Go template',
};

/** Flags shared by the three commands, apart from `--filter` and `--format`. */
export const taskFlags: readonly Flag[] = [
  { name: 'no-resolve', kind: bool, usage: 'Do not map IDs to Names' },
  { name: 'no-trunc', kind: bool, usage: 'Do not truncate output' },
  { name: 'quiet', shorthand: 'q', kind: bool, usage: 'Only display task IDs' },
];

interface Row {
  readonly task: Task;
  readonly name: string;
  readonly node: string;
  /** Show full IDs and errors, and images with their digests. */
  readonly noTrunc: boolean;
  readonly now: number;
}

/** Longer errors are truncated to this many characters. */
const maxErrorLength = 30;

const listing: Listing<Row> = {
  type: '*task.taskContext',
  fields: [
    ['ID', 'ID', ({ task, noTrunc }) => (noTrunc ? task.ID : shortId(task.ID))],
    ['Name', 'NAME', ({ name }) => name],
    ['Image', 'IMAGE', image],
    ['Node', 'NODE', ({ node }) => node],
    ['DesiredState', 'DESIRED STATE', ({ task }) => capitalise(task.DesiredState ?? '')],
    ['CurrentState', 'CURRENT STATE', currentState],
    ['Error', 'ERROR', errorText],
    ['Ports', 'PORTS', ports],
  ],
  table:
    '{{.ID}}\t{{.Name}}\t{{.Image}}\t{{.Node}}\t{{.DesiredState}}\t{{.CurrentState}}\t{{.Error}}\t{{.Ports}}',
  quiet: '{{.ID}}',
  raw: `id: {{.ID}}
name: {{.Name}}
image: {{.Image}}
node: {{.Node}}
desired_state: {{.DesiredState}}
current_state: {{.CurrentState}}
error: {{.Error}}
ports: {{.Ports}}
`,
};

/**
 * Prints tasks grouped by slot, newest first. Tables indent the older tasks of a slot as its history.
 * @param noTrunc do not truncate output
 * @throws CommandFailure
 */
export function* printTasks(
  tasks: readonly Task[],
  { flags, client, host }: Invocation,
  noTrunc = flags.on('no-trunc'),
): Fiber<void> {
  const format = listFormat(flags, host, 'tasksFormat');
  const names = createNameResolver(client, !flags.on('no-resolve'));
  const named: { task: Task; name: string }[] = [];
  for (const task of tasks) {
    const service = yield* names.service(task.ServiceID ?? '');
    named.push({ task, name: `${service}.${task.Slot || (task.NodeID ?? '')}` });
  }
  named.sort((a, b) => compareNatural(a.name, b.name) || compareText(createdKey(b.task), createdKey(a.task)));
  // Keyed by task ID, so a task that is listed twice shows its last name in both rows.
  const shown = new Map<string, string>();
  const mark = format.text.startsWith('table') ? ' \\_ ' : '';
  let previous = '';
  for (const { task, name } of named) {
    shown.set(task.ID, (name === previous ? mark : '') + name);
    previous = name;
  }
  const rows: Omit<Row, 'now'>[] = [];
  for (const { task } of named) {
    const node = yield* names.node(task.NodeID ?? '');
    rows.push({ task, name: shown.get(task.ID) ?? '', node, noTrunc });
  }
  const now = host.now();
  host.out(
    printRows(
      listing,
      format,
      rows.map((row) => ({ ...row, now })),
    ),
  );
}

/** The creation time as a sortable string. */
function createdKey({ CreatedAt: created }: Task): string {
  return String(parseInstant(created) ?? 0).padStart(20, '0');
}

export interface NameResolver {
  /** The name of a service, or its ID if the lookup fails. */
  readonly service: (id: string) => Fiber<string>;
  readonly node: (id: string) => Fiber<string>;
}

/**
 * Creates a caching resolver from IDs to names.
 * @param resolve if false, IDs are returned unchanged
 */
export function createNameResolver(client: ApiClient, resolve: boolean): NameResolver {
  const cache = new Map<string, string>();
  function* lookUp(key: string, id: string, fetchName: () => Fiber<string>): Fiber<string> {
    if (!resolve || id === '') return id;
    const name = cache.get(key) ?? (yield* attemptFiber(DaemonError, fetchName())) ?? id;
    cache.set(key, name);
    return name;
  }
  return {
    service: (id) =>
      lookUp(`service ${id}`, id, function* () {
        const service = yield* fetchJson<Service>(client, `/services/${id}`, { insertDefaults: 'false' });
        return service.Spec.Name ?? '';
      }),
    node: (id) =>
      lookUp(`node ${id}`, id, function* () {
        const node = yield* fetchJson<Node>(client, `/nodes/${id}`);
        return node.Spec.Name || node.Description.Hostname || id;
      }),
  };
}

function image({ task, noTrunc }: Row): string {
  const reference = task.Spec.ContainerSpec?.Image ?? '';
  return noTrunc ? reference : shortImage(reference);
}

/** An image's familiar name without the digest. An image without a tag is returned unchanged. */
export function shortImage(reference: string): string {
  const image = tryParseImage(reference);
  if (image?.tag === undefined) return reference;
  const { domain, path, tag } = image;
  return familiarImage({ domain, path, tag });
}

function currentState({ task: { Status: status }, now }: Row): string {
  const age = humanDuration(now - (parseInstant(status.Timestamp) ?? 0)).toLowerCase();
  return `${capitalise(status.State ?? '')} ${age} ago`;
}

function errorText({ task: { Status: status }, noTrunc }: Row): string {
  const error = status.Err ?? '';
  if (error === '') return '';
  // Wrapped in quotes without escaping the quotes inside.
  return `"${!noTrunc && error.length > maxErrorLength ? `${error.slice(0, maxErrorLength - 1)}…` : error}"`;
}

function ports({ task: { Status: status } }: Row): string {
  return (status.PortStatus.Ports ?? [])
    .map((port) => `*:${port.PublishedPort ?? 0}->${port.TargetPort ?? 0}/${port.Protocol ?? ''}`)
    .join(',');
}
