// Notes on deliberate choices, such as a single replica, and what they cost. They are not findings.

import { listOf } from '../../base/wording.ts';
import { seconds } from '../report/format.ts';
import type { Cell, Fact, TrialGroup } from '../result.ts';
import type { TrialResult } from '../run-trial.ts';
import type { StackService } from '../services.ts';

/** A service with a replica on another machine is never silent for this many seconds. */
const noticeableSilence = 10;

export function factsOf(
  services: readonly StackService[],
  cells: readonly Cell[],
  results: readonly TrialResult[],
): readonly Fact[] {
  const where = (test: (cell: Cell) => boolean) => new Set(cells.filter(test).map(({ service }) => service));
  const violated = where(({ verdict }) => verdict === 'violated');
  const waiting = where(({ waitsForMachine, verdict }) => waitsForMachine === true && verdict === 'held');
  const together = where(
    ({ group, verdict, requests }) =>
      (group === 'rebooted' || group === 'machine lost') &&
      verdict === 'held' &&
      (requests?.silence ?? 0) > noticeableSilence,
  );
  const down = where(
    ({ group, verdict, staysSilent }) => group === 'bad image' && verdict === 'held' && staysSilent === true,
  );
  const passing = services.filter(({ name }) => !violated.has(name) && !waiting.has(name));
  const isShort = ({ name }: StackService): boolean =>
    results.some(
      ({ trial, observed }) =>
        trial.group === 'machine lost' && (observed.services.get(name)?.shortfall?.pending ?? 0) > 0,
    );
  return [
    ...singleReplica(
      passing.filter(({ replicas }) => replicas === 1),
      cells,
    ),
    ...pinned(services.filter(({ name }) => waiting.has(name))),
    ...note(
      'waits-for-room',
      passing.filter(isShort),
      'fewer replicas while a machine is down, because the others have no room',
    ),
    ...note(
      'one-machine',
      services.filter(({ name, replicas }) => replicas > 1 && together.has(name) && !waiting.has(name)),
      'all replicas can end up on one machine, because swarm does not rebalance tasks, and are then lost together (max_replicas_per_node: 1 prevents that)',
    ),
    ...note(
      'bad-release',
      services.filter(({ name }) => down.has(name)),
      'down after a bad image until you roll back. For a well-known image or an agent, that is a finding only with releases_work: false in swarmlab.yml',
    ),
  ];
}

function note(name: Fact['name'], subjects: readonly StackService[], text: string): readonly Fact[] {
  const services = subjects.map((service) => service.name);
  return services.length === 0 ? [] : [{ name, services, text: `${listOf(services, 6)}: ${text}` }];
}

function singleReplica(services: readonly StackService[], cells: readonly Cell[]): readonly Fact[] {
  const longest = (group: TrialGroup): string => {
    const own = cells.filter(
      (cell) => cell.group === group && services.some(({ name }) => name === cell.service),
    );
    return seconds(Math.max(0, ...own.map(({ requests, downtime = 0 }) => requests?.silence ?? downtime)));
  };
  const text = `one replica, so it is down for up to ${longest('new image')} during an update, and ${longest('machine lost')} when its machine is lost`;
  return note('one-copy', services, text);
}

function pinned(services: readonly StackService[]): readonly Fact[] {
  return [...new Set(services.map(({ hosts }) => hosts[0]))].flatMap((machine) =>
    note(
      'pinned',
      services.filter(({ hosts }) => hosts[0] === machine),
      `pinned to ${machine}, and down while that machine is down`,
    ),
  );
}
