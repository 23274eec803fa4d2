// Derives what happens to each address (a URL or published port) from the trials of the stack check. An episode is what
// happens to one address in one trial, and a hop is the service on its route at which requests fail.

import { distinctBy } from '../../../lab/base/groups.ts';
import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import { hasSymptom } from '../../project/load/finding-records.ts';
import {
  addressesOf,
  dataStops,
  fileServersOn,
  indispensable,
  isPlainPort,
  type ProjectAddress,
} from '../../project/routes/addresses.ts';
import {
  type AddressAnswer,
  type Availability,
  availabilityOf,
  type Episode,
} from '../../project/routes/answers.ts';
import { serviceCalled } from '../../project/services/names.ts';
import type { StackService } from '../../project/services/services.ts';
import { msg } from '../catalogue/message.ts';
import type { Cell } from '../result.ts';
import type { TrialResult } from '../trials/strategy.ts';
import { withSlowestDetection } from '../trials/time-bounds.ts';
import { acceptedGuess } from './guesses.ts';
import { hasMountSource } from './paths.ts';
import { closedPort, closedTarget } from './ports.ts';
import type { Surroundings, Violation } from './violation.ts';

/** @param criticalManagers the managers whose loss costs the quorum, if chance decides which tasks run on them */
export function addressAnswers(
  services: readonly StackService[],
  results: readonly TrialResult[],
  cells: readonly Cell[],
  swarm: Surroundings,
  criticalManagers: readonly string[] = [],
): readonly AddressAnswer[] {
  const withData = cells.filter(({ data }) => data !== undefined);
  const stuck = cells
    .filter(({ group, findings }) => group === 'new image' && findings.includes('update-stuck'))
    .map(({ service }) => service);
  return addressesOf(services).map((address) => {
    const isEntryAssumed = services.some(({ name, isAssumed }) => isAssumed && name === address.entry);
    const episodes = (group: Cell['group']): readonly Episode[] =>
      results
        .filter(({ trial }) => trial.group === group)
        .flatMap((result) => {
          const measured = episodeOf(address, result, stuck);
          const seen = measured && isEntryAssumed ? withoutEntry(measured, address, result) : measured;
          // Prefer an outage that the trial has shown, because it does not depend on a guess about host paths.
          const episode = seen?.isDown ? seen : (tiedEpisode(address, result, services, swarm) ?? seen);
          return episode === undefined || (episode.isDown && result.trial.arrangement) ? [] : episode;
        });
    const neverUp = address.route.find(({ name }) => !results[0]?.observed.services.has(name));
    const [start = { isDown: true, seconds: 0, hop: neverUp?.name }] = episodes('deploy');
    const failure =
      start.isDown || start.seconds > 0
        ? start
        : (blindEntry(address, services, cells, swarm) ?? portEpisode(address, services));
    const under = (own: readonly Episode[]): Availability =>
      availabilityOf(address, failure ? [{ ...failure, isDown: true, isFaultless: true }] : own);
    const own = withData.filter(({ service }) => dataStops(address).some(({ name }) => name === service));
    // A service that a host path keeps on its machine waits there with the data in its mounts.
    const tied = results
      .filter(({ trial }) => !trial.arrangement)
      .map((result) => tiedEpisode(address, result, services, swarm)?.hop);
    const losses = own.filter(
      ({ service, data, findings }) =>
        data === 'lost' && (!tied.includes(service) || findings.includes('data-not-in-volume')),
    );
    const lost = [...new Set(losses.map(({ service }) => service))];
    const withUntried = (tried: readonly Episode[]): readonly Episode[] => [
      ...tried,
      ...unluckyLosses(address, tried, services, criticalManagers),
      ...lossOfOnlyMachine(results, isEntryAssumed ? address.service : address.entry),
      ...lossOfFileServers(address, results),
    ];
    const byTasks = (group: Cell['group']) => taskEpisodes(address, group, results, cells);
    return {
      ...address,
      ...(failure && {
        otherwise: {
          faults: withoutRequests(availabilityOf(address, withUntried(byTasks('machine lost')))),
          deploy: withoutRequests(availabilityOf(address, byTasks('new image'))),
        },
      }),
      faults: under(withUntried(episodes('machine lost'))),
      deploy: under(episodes('new image')),
      ...((lost.length > 0 || (own.length > 0 && !own.some(endangersData))) && { dataLost: lost }),
    };
  });
}

/** The first service that the address needs, and that a trial has left without a ready task. */
function lostHop(address: ProjectAddress, { observed }: TrialResult): string | undefined {
  return indispensable(address).find((name) => observed.services.get(name)?.readyImages.length === 0);
}

/** A failure at a proxy that is only assumed counts only if a service of the project has failed too. */
function withoutEntry(episode: Episode, address: ProjectAddress, result: TrialResult): Episode {
  if (serviceCalled(episode.hop ?? address.entry, address.route)?.name !== address.entry) return episode;
  const hop = result.trial.group === 'machine lost' ? lostHop(address, result) : address.service;
  return hop === undefined && episode.isDown
    ? { ...episode, isDown: false, seconds: 0 }
    : { ...episode, hop };
}

/** Derives episodes from the tasks on the route, for an address whose requests fail even without a fault. */
function taskEpisodes(
  address: ProjectAddress,
  group: Cell['group'],
  results: readonly TrialResult[],
  cells: readonly Cell[],
): readonly Episode[] {
  const names = group === 'new image' ? [address.service] : indispensable(address);
  const own = cells.filter((cell) => cell.group === group && names.includes(cell.service));
  const seconds = Math.max(0, ...own.map(({ downtime = 0 }) => downtime));
  return results
    .filter(({ trial }) => trial.group === group && !trial.arrangement)
    .flatMap((result) => {
      const hop = lostHop(address, result);
      if (hop === undefined && own.some(({ isBlocked }) => isBlocked)) return [];
      return { machine: result.trial.touched[0], isDown: hop !== undefined, seconds, hop };
    });
}

function withoutRequests(availability: Availability): Availability {
  return availability.state === 'up' ? { ...availability, sentNoRequests: true } : availability;
}

function portEpisode(
  { address, service: hop }: ProjectAddress,
  all: readonly StackService[],
): Episode | undefined {
  const closed = isWebAddress(address) ? closedPort : closedTarget;
  const isClosed = all.some((each) => each.name === hop && closed(each) !== undefined);
  return isClosed ? { isDown: true, seconds: 0, hop } : undefined;
}

/** Whether the service's files are still there, but may be corrupt or incomplete. They then do not count as kept. */
function endangersData({ findings }: Cell): boolean {
  return hasSymptom(findings, 'endangered data');
}

/** An outage for a global proxy that also runs on workers, where it has no routes. One request may miss those tasks. */
function blindEntry(
  { address, entry }: ProjectAddress,
  services: readonly StackService[],
  cells: readonly Cell[],
  { workers }: Surroundings,
): Episode | undefined {
  const isBlind = cells.some((cell) => cell.service === entry && cell.findings.includes('needs-manager'));
  const isOnWorker =
    workers > 0 && services.some(({ name, spec }) => name === entry && spec.mode.kind === 'global');
  return isBlind && isOnWorker && isWebAddress(address)
    ? { isDown: true, seconds: 0, hop: entry }
    : undefined;
}

/**
 * Adds an outage for each critical manager whose loss the address has survived only by luck. Without a quorum no task
 * is replaced, so the address goes down if the only task of a service that it needs runs on that manager.
 */
function unluckyLosses(
  address: ProjectAddress,
  tried: readonly Episode[],
  services: readonly StackService[],
  criticalManagers: readonly string[],
): readonly Episode[] {
  const singles = services.filter(
    ({ name, spec, replicas }) =>
      spec.mode.kind === 'replicated' && replicas === 1 && indispensable(address).includes(name),
  );
  const survived = criticalManagers.filter((manager) => {
    const own = tried.filter(({ machine }) => machine === manager);
    return own.length > 0 && own.every(({ isDown }) => !isDown);
  });
  return survived.flatMap((machine) => {
    const hop = singles.find(({ allowedHosts }) => allowedHosts.includes(machine))?.name;
    return hop === undefined ? [] : { machine, isDown: true, seconds: 0, hop };
  });
}

/** In a swarm of one machine, the power cut is the trial that tests the loss of that machine. */
function lossOfOnlyMachine(results: readonly TrialResult[], hop: string): readonly Episode[] {
  return results.flatMap(({ trial: { group, touched } }) =>
    group === 'power cut' && touched.length === 1
      ? { machine: touched[0], isDown: true, seconds: 0, hop }
      : [],
  );
}

/** Adds an outage for each file server that seems to be a machine of the swarm, because simulated ones never fail. */
function lossOfFileServers(address: ProjectAddress, results: readonly TrialResult[]): readonly Episode[] {
  if (results.every(({ trial }) => trial.group !== 'machine lost')) return [];
  const machines = results.flatMap(({ trial }) => trial.touched);
  return distinctBy(fileServersOn(address), ({ server }) => server)
    .filter(({ server }) => machines.includes(server) || swarmMachineName.test(server))
    .map(({ server, hop }) => ({ machine: server, isDown: true, seconds: 0, hop }));
}

/** Recognises a machine of the swarm by its name, because the generated machines do not have the user's names. */
const swarmMachineName = /^[^.]*(?:manager|master|worker|swarm)/i;

/** @param stuck the services whose update never ends */
function episodeOf(
  address: ProjectAddress,
  { trial, observed }: TrialResult,
  stuck: readonly string[],
): Episode | undefined {
  const [machine] = trial.touched;
  // A release does not update the proxy, so it says nothing about the proxy's own addresses.
  if (trial.isRelease && observed.services.get(address.service)?.update === undefined) return undefined;
  const isStuck = stuck.includes(address.service) && trial.group === 'new image';
  if (!isPlainPort(address)) {
    const seen = observed.addresses.find((each) => each.address === address.address);
    return (
      seen && {
        machine,
        isStuck,
        isDown: seen.staysDown,
        seconds: withSlowestDetection(seen.failsFor, observed.detection),
        hop: seen.hop,
      }
    );
  }
  const seen = observed.services.get(address.service);
  return (
    seen && {
      machine,
      isStuck,
      isDown: seen.readyImages.length === 0,
      seconds: withSlowestDetection(seen.requests?.silence ?? 0, observed.detection),
      hop: address.service,
    }
  );
}

/**
 * An outage for a service that needs a host path which only the lost machine has. The trials cannot show it, because
 * they give every machine every host path.
 */
function tiedEpisode(
  address: ProjectAddress,
  {
    trial: {
      touched: [machine],
    },
    observed,
  }: TrialResult,
  services: readonly StackService[],
  swarm: Surroundings,
): Episode | undefined {
  if (machine === undefined) return undefined;
  const hop = indispensable(address).find((name) => {
    const { storage = [] } = services.find((each) => each.name === name) ?? {};
    const otherMachines = observed.services.get(name)?.machines.filter((each) => each !== machine) ?? [];
    return (
      otherMachines.length > 0 &&
      otherMachines.every((each) => storage.some((mount) => !hasMountSource({ swarm }, mount, each)))
    );
  });
  return hop === undefined ? undefined : { machine, isDown: true, seconds: 0, hop };
}

/**
 * Finds an address that fails without a fault, so that the check cannot pass, whatever the reason.
 * @param explained the services that have another finding in the deployment
 */
export function failingAddress(
  service: StackService,
  { observed }: TrialResult,
  explained: ReadonlySet<string>,
): Violation | undefined {
  const failing = observed.addresses.find(
    (each) =>
      each.service === service.name &&
      each.failsFor > 0 &&
      !each.route.some(({ name }) => explained.has(name)),
  );
  if (failing === undefined) return undefined;
  return {
    name: 'address-fails',
    concern: 'answers',
    breaks: msg('failsWithoutFault', failing.address),
    why:
      failing.lastHop === undefined
        ? msg('silentPort', failing.entry, failing.port)
        : msg('brokenHop', failing.lastHop),
    cause: [],
    guesses: acceptedGuess(service, 'address-fails', msg('wholeRoute'), 'it is routed in another way'),
  };
}
