// Notes on deliberate choices, such as a single replica, and what they cost. They are not findings.

import { canRunOutOfAttempts } from '../../../lab/properties/obligation-table.ts';
import type { OpenStack } from '../../project/load/stack-file.ts';
import { decidesResult, usesIn } from '../../project/load/variable-uses.ts';
import { serviceNamesIn } from '../../project/services/names.ts';
import {
  canOverlap,
  hasHealthCheck,
  isLongRunning,
  type StackService,
} from '../../project/services/services.ts';
import { inEnglish, list, type Message, msg } from '../catalogue/message.ts';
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
    ({ group, verdict, requests, downtime = 0 }) =>
      (group === 'rebooted' || group === 'machine lost') &&
      verdict === 'held' &&
      requests !== undefined &&
      downtime > noticeableSilence,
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
  const awaitsSilentManager = ({ name }: StackService): boolean =>
    results.some(({ observed }) => observed.services.get(name)?.awaitsSilentManager);
  return [
    ...singleReplica(single, cells, down),
    ...pinned(services.filter(({ name }) => waiting.has(name))),
    ...note('waits-for-room', namesOf(passing.filter(isShort)), msg('waitsForRoom')),
    ...note('restart-attempts', namesOf(services.filter(hasLimitedAttempts)), msg('limitedAttempts')),
    ...note('silent-manager', namesOf(services.filter(awaitsSilentManager)), msg('runsOnManagers')),
    ...note(
      'one-machine',
      namesOf(
        services.filter(({ name, replicas }) => replicas > 1 && together.has(name) && !waiting.has(name)),
      ),
      msg('togetherOnOne'),
    ),
    ...note(
      'bad-release',
      namesOf(services.filter((service) => down.has(service.name) && !single.includes(service))),
      msg('badRelease'),
    ),
  ];
}

function hasLimitedAttempts(service: StackService): boolean {
  return isLongRunning(service) && canRunOutOfAttempts(service.spec);
}

function namesOf(services: readonly StackService[]): readonly string[] {
  return services.map(({ name }) => name);
}

function fact(name: Fact['name'], services: readonly string[], message: Message): Fact {
  return { name, services, text: inEnglish(message), message };
}

/** A note about these services, or none if the list is empty. */
export function note(name: Fact['name'], services: readonly string[], text: Message): readonly Fact[] {
  return services.length === 0 ? [] : [fact(name, services, msg('about', list(services, 6), text))];
}

/** @param down the services that stay down after a bad image */
function singleReplica(
  services: readonly StackService[],
  cells: readonly Cell[],
  down: ReadonlySet<string>,
): readonly Fact[] {
  const outage = (group: TrialGroup): Message | false => {
    const times = cells
      .filter(
        (cell) =>
          cell.group === group && !cell.waitsForMachine && services.some(({ name }) => name === cell.service),
      )
      .flatMap(({ requests, downtime }) => requests?.silence ?? downtime ?? []);
    return (
      times.length > 0 && Math.max(...times) > 0 && msg('outageIn', Math.max(...times), group === 'new image')
    );
  };
  const outages = [outage('new image'), outage('machine lost')].filter((text) => text !== false);
  if (outages.length === 0) return [];
  const overlapping = services.filter(canOverlap).map(({ name }) => name);
  const whose = overlapping.length === services.length ? '' : list(overlapping, 6);
  const needsCheck = !services.filter(canOverlap).every(hasHealthCheck);
  const sentences = [
    msg('oneReplica', outages),
    services.some(({ name }) => down.has(name)) && msg('downAfterBadImage'),
    overlapping.length === 0 ? msg('cannotOverlap') : msg('startFirstHelps', whose, needsCheck),
    msg('askForFindings'),
  ].filter((text) => text !== false);
  return note('one-copy', namesOf(services), msg('fullStopSeparated', sentences));
}

/** Notes on the risks of a swarm with only one manager or one machine. */
export function sizeFacts({ managers, workers, isReal }: Surroundings): readonly Fact[] {
  if (managers > 1) return [];
  if (workers === 0) return [fact('one-machine-swarm', [], msg('oneMachineSwarm'))];
  return isReal ? [] : [fact('one-manager', [], msg('oneManager'))];
}

function pinned(services: readonly StackService[]): readonly Fact[] {
  return [...new Set(services.map(({ hosts }) => hosts[0]))].flatMap((machine) =>
    note(
      'pinned',
      namesOf(services.filter(({ hosts }) => hosts[0] === machine)),
      msg('pinned', machine ?? ''),
    ),
  );
}

/** Names the unset variables whose placeholders decide the results. Replicas and ports come first. */
export function placeholderNote(stacks: readonly OpenStack[]): readonly Fact[] {
  const services = serviceNamesIn(stacks);
  const deciding = stacks.flatMap((stack) => {
    const { uses } = usesIn(stack.contents);
    return stack.unset.flatMap(({ name }) =>
      (uses.get(name) ?? []).filter(decidesResult).map(({ path }) => ({
        name,
        service: services.find(
          (each) => each.stack === stack && path[0] === 'services' && each.key === path[1],
        )?.name,
        rank: path.includes('replicas') || path.includes('ports') ? 0 : 1,
      })),
    );
  });
  if (deciding.length === 0) return [];
  const names = new Set(deciding.toSorted((a, b) => a.rank - b.rank).map(({ name }) => name));
  const affected = new Set(deciding.flatMap(({ service }) => service ?? []));
  return [fact('unset-variables', [...affected], msg('inventedValues', list([...names], 6)))];
}
