// Notes on deliberate choices, such as a single replica, and what they cost. They are not findings.

import { listOf } from '../../../lab/base/wording.ts';
import { canOverlap, hasHealthCheck, type StackService } from '../../project/services/services.ts';
import { seconds } from '../report/format.ts';
import type { Cell, Fact, TrialGroup } from '../result.ts';
import type { TrialResult } from '../trials/strategy.ts';
import { asksForContinuity } from './outage.ts';
import type { Surroundings } from './violation.ts';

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
  const single = services.filter((service) => service.replicas === 1 && !asksForContinuity(service));
  const isShort = ({ name }: StackService): boolean =>
    results.some(
      ({ trial, observed }) =>
        trial.group === 'machine lost' && (observed.services.get(name)?.shortfall?.pending ?? 0) > 0,
    );
  return [
    ...singleReplica(single, cells, down),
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
      services.filter((service) => down.has(service.name) && !single.includes(service)),
      'down after a bad image until you roll back. For a well-known image or an agent, that is a finding only with releases_work: false in swarmlab.yml',
    ),
  ];
}

function note(name: Fact['name'], subjects: readonly StackService[], text: string): readonly Fact[] {
  const services = subjects.map((service) => service.name);
  return services.length === 0 ? [] : [{ name, services, text: `${listOf(services, 6)}: ${text}` }];
}

/** @param down the services that stay down after a bad image */
function singleReplica(
  services: readonly StackService[],
  cells: readonly Cell[],
  down: ReadonlySet<string>,
): readonly Fact[] {
  const outage = (group: TrialGroup, when: string): string | false => {
    const times = cells
      .filter(
        (cell) =>
          cell.group === group && !cell.waitsForMachine && services.some(({ name }) => name === cell.service),
      )
      .flatMap(({ requests, downtime }) => requests?.silence ?? downtime ?? []);
    return times.length > 0 && Math.max(...times) > 0 && `${seconds(Math.max(...times))} ${when}`;
  };
  const outages = [
    outage('new image', 'in each update'),
    outage('machine lost', 'when its machine is lost'),
  ].filter((text) => text !== false);
  if (outages.length === 0) return [];
  const able = services.filter(canOverlap).map(({ name }) => name);
  const whose = able.length === services.length ? 'updates' : `the updates of ${listOf(able, 6)}`;
  const check = services.filter(canOverlap).every(hasHealthCheck) ? '' : 'a healthcheck and ';
  const sentences = [
    `one replica, so it is down for up to ${listOf(outages)}`,
    services.some(({ name }) => down.has(name)) && 'After a bad image, it is down until you roll back',
    able.length === 0
      ? 'The order start-first avoids that only where two containers can share their data and ports'
      : `To avoid that in ${whose}, add ${check}update_config: { order: start-first, failure_action: rollback }`,
    'For findings instead, set zero_downtime in swarmlab.yml',
  ];
  return note('one-copy', services, sentences.filter((text) => text !== false).join('. '));
}

/** What the size of the swarm costs. */
export function sizeFacts({ managers, workers, isReal }: Surroundings): readonly Fact[] {
  if (managers > 1) return [];
  if (workers === 0)
    return [
      {
        name: 'one-machine-swarm',
        services: [],
        text: 'everything runs on one machine, and is down while that machine is',
      },
    ];
  const text =
    'while the only manager is down, no task is replaced, so its loss is not judged. Three managers tolerate the loss of one';
  return isReal ? [] : [{ name: 'one-manager', services: [], text }];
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
