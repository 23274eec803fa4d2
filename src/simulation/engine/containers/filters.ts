// The filters of `docker ps`.

import { findImage } from '../../agent/local-images.ts';
import { quote } from '../../model/encoding/quote.ts';
import { attempt, ParseFailure } from '../../model/failure.ts';
import type * as api from '../api.ts';
import {
  booleanFilter,
  checkFilterKeys,
  type Filters,
  hasLabels,
  matchesAny,
  matchesExactly,
  matchesPattern,
  valuesFor,
} from '../encoding/filters.ts';
import { invalid, RequestFailure } from '../failure.ts';
import { type Engine, volatileStateOf } from '../node.ts';
import { healthStatusOf } from './health.ts';
import { isRunning, type LocalContainer } from './local-containers.ts';

/** A container with its list entry. */
export interface ListedContainer extends LocalContainer {
  readonly summary: api.ContainerSummary;
}

const accepted = [
  ...['ancestor', 'before', 'exited', 'expose', 'health', 'id', 'is-task', 'isolation', 'label', 'name'],
  ...['network', 'publish', 'since', 'status', 'volume'],
];
const states = ['created', 'running', 'paused', 'restarting', 'removing', 'exited', 'dead'];
const healths = ['none', 'starting', 'healthy', 'unhealthy'];

/**
 * The containers that match the filters, in their original order.
 * @param containers newest first
 * @param all include containers that are not running; implied by a `status` filter or a limit
 * @param limit maximum number of results; 0 for no limit
 * @throws RequestFailure for an unknown filter or an invalid value
 */
export function filterContainers(
  engine: Engine,
  containers: readonly ListedContainer[],
  filters: Filters,
  all: boolean,
  limit: number,
): readonly ListedContainer[] {
  checkFilterKeys(filters, accepted);
  const codes = valuesFor(filters, 'exited').map(readCode);
  checkValues(filters, 'status', 'state', states);
  const isTask = booleanFilter(filters, 'is-task', true);
  checkValues(filters, 'health', 'health', healths);
  const before = indexOfNamed(containers, filters, 'before') ?? -1;
  const since = indexOfNamed(containers, filters, 'since');
  const { images } = volatileStateOf(engine);
  const ancestors = valuesFor(filters, 'ancestor').flatMap(
    (image) => attempt(ParseFailure, () => findImage(images, image)) ?? [],
  );
  const published = portsOf(filters, 'publish');
  const exposed = portsOf(filters, 'expose');
  const anyState = all || limit > 0 || valuesFor(filters, 'status').length > 0;

  const matches = ({ container, task, summary }: ListedContainer): boolean => {
    const [name = ''] = summary.Names;
    const ended = container.phase === 'exited' && container.startedAt > 0;
    const ports = summary.Ports.some(
      ({ PublicPort, PrivatePort, Type }) =>
        published.has(`${PublicPort}/${Type}`) || exposed.has(`${PrivatePort}/${Type}`),
    );
    return (
      (anyState || isRunning(container)) &&
      matchesPattern(filters, 'name', name, name.slice(1)) &&
      hasId(containers, container.id, filters) &&
      (!filters.has('is-task') || isTask === (task !== undefined)) &&
      hasLabels(filters, 'label', summary.Labels) &&
      (codes.length === 0 || (ended && codes.includes(container.exitCode))) &&
      matchesPattern(filters, 'status', summary.State) &&
      matchesExactly(filters, 'health', healthStatusOf(container)) &&
      matchesExactly(filters, 'volume', ...summary.Mounts.flatMap(volumeKeysOf)) &&
      (!filters.has('ancestor') || ancestors.includes(container.imageId)) &&
      isOnNetwork(summary, filters) &&
      (published.size + exposed.size === 0 || ports)
    );
  };
  const found = containers.slice(before + 1, since).filter(matches);
  return limit > 0 ? found.slice(0, limit) : found;
}

function readCode(text: string): number {
  if (/^[+-]?[0-9]+$/.test(text)) return Number(text);
  const reason = `strconv.Atoi: parsing ${quote(text)}: invalid syntax`;
  throw invalid(`invalid filter 'exited=${text}': ${reason}`);
}

function checkValues(filters: Filters, key: string, what: string, allowed: readonly string[]): void {
  const unknown = valuesFor(filters, key).find((value) => !allowed.includes(value));
  if (unknown === undefined) return;
  const reason = `invalid value for ${what} (${unknown}): must be one of ${allowed.join(', ')}`;
  throw invalid(`invalid filter '${key}=${unknown}': ${reason}`);
}

/**
 * The index of the container that a filter names by full ID or name.
 * @throws RequestFailure 404
 */
function indexOfNamed(
  containers: readonly ListedContainer[],
  filters: Filters,
  key: string,
): number | undefined {
  const name = valuesFor(filters, key).at(-1);
  if (name === undefined) return undefined;
  const index = containers.findIndex(
    ({ summary }) => summary.Id === name || summary.Names.includes(`/${name.replace(/^\//, '')}`),
  );
  if (index < 0) throw new RequestFailure(404, `No such container: ${name}`);
  return index;
}

/** An ID prefix matches only if it is unambiguous. */
function hasId(containers: readonly ListedContainer[], id: string, filters: Filters): boolean {
  const isUnambiguous = (prefix: string): boolean =>
    containers.filter(({ container }) => container.id.startsWith(prefix)).length === 1;
  return matchesAny(filters, 'id', (prefix) => id.startsWith(prefix) && isUnambiguous(prefix));
}

/** The values that the `volume` filter matches: the name (or host path) and the path in the container. */
function volumeKeysOf({ Name, Source, Destination }: api.ContainerMount): readonly string[] {
  return [Name || Source, Destination];
}

function isOnNetwork({ NetworkSettings }: api.ContainerSummary, filters: Filters): boolean {
  const networks = Object.entries(NetworkSettings.Networks);
  return matchesAny(filters, 'network', (value) =>
    networks.some(([name, { NetworkID }]) => name === value || NetworkID.startsWith(value)),
  );
}

/**
 * Expands `80`, `53/udp` and `8000-8010` to single ports such as `80/tcp`.
 * @throws RequestFailure 500
 */
function portsOf(filters: Filters, key: string): ReadonlySet<string> {
  const ports = new Set<string>();
  for (const value of valuesFor(filters, key)) {
    if (value.includes(':')) {
      throw new RequestFailure(500, `filter for '${key}' should not contain ':': ${value}`);
    }
    const [range = '', protocol = ''] = value.split('/');
    const [first, last] = readRange(range, `error while looking up for ${key} ${value}`);
    for (let port = first; port <= last; port++) ports.add(`${port}/${protocol || 'tcp'}`);
  }
  return ports;
}

function readRange(text: string, errorPrefix: string): readonly [first: number, last: number] {
  if (text === '') throw new RequestFailure(500, `${errorPrefix}: empty string specified for ports`);
  const [first = 0, last = first] = text.split('-').map((port) => {
    if (/^[0-9]+$/.test(port) && Number(port) < 65_536) return Number(port);
    const reason = /^[0-9]+$/.test(port) ? 'value out of range' : 'invalid syntax';
    throw new RequestFailure(500, `${errorPrefix}: strconv.ParseUint: parsing ${quote(port)}: ${reason}`);
  });
  if (last >= first) return [first, last];
  throw new RequestFailure(500, `${errorPrefix}: invalid range specified for port: ${text}`);
}
