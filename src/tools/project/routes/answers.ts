// The result of a check for each address (availability and data loss), and the table that reports print.
// An address is a URL or a published port. Its route lists the services that a request needs, and a hop is
// one of those services.

import { groupsOf } from '../../../lab/base/groups.ts';
import { type Catalogue, english } from '../catalogue/english.ts';
import { serviceCalled } from '../services/names.ts';
import { fileServersOn, type ProjectAddress } from './addresses.ts';

/** What happened to one address in one run. */
export interface Episode {
  /** It did not come back, or not in time. */
  readonly isDown: boolean;
  /** For how long requests failed. */
  readonly seconds: number;
  /** The service at which the requests failed. */
  readonly hop?: string | undefined;
  /** What failed, such as a machine. */
  readonly machine?: string | undefined;
  /** Requests failed although no fault was injected. */
  readonly isFaultless?: boolean;
  /** The update of its service has not ended. */
  readonly isStuck?: boolean;
}

/** The worst outcome of several runs. Part of the JSON of the stack check. */
export type Availability =
  | { readonly state: 'not tested' }
  /** The route is known only up to the service `behind`. That part recovers, after `failsFor` seconds. */
  | { readonly state: 'unknown'; readonly behind: string; readonly failsFor: number }
  /** `sentNoRequests`: `failsFor` is the time without a running task. `neverEnds`: the deploy is stuck. */
  | {
      readonly state: 'up';
      readonly failsFor: number;
      readonly sentNoRequests?: true;
      readonly neverEnds?: true;
    }
  /** `down`: the address does not recover from a fault. `broken`: it fails even without a fault. */
  | {
      readonly state: 'down' | 'broken';
      readonly at: readonly Breakage[];
    };

/** Where the requests to an address fail, and after which faults. */
export interface Breakage {
  readonly hop: string;
  /** The machines, or whatever else failed, whose loss took the hop down. */
  readonly with: readonly string[];
  /**
   * Set if swarmlab invented the machine names in `with`. `label`: the label or role that the hop requires.
   */
  readonly machine?: { readonly label?: string };
}

/** An assumption behind a table cell. If it is wrong, the cell's result is better or different. */
export interface CellCondition<Message = unknown> {
  readonly column: 'faults' | 'deploy' | 'data';
  /** The assumption as a clause, such as `api uses db`. */
  readonly text: string;
  /** The translatable form of `text`. It is not in the JSON. */
  readonly message: Message;
}

/** One row of the table. */
export interface AddressAnswer<Message = unknown> extends ProjectAddress {
  /** The availability under the injected faults, such as the loss of one machine. */
  readonly faults: Availability;
  /** The availability while its service gets a new image. Only the stack check tries that. */
  readonly deploy?: Availability;
  /** For an address that fails without a fault only by a guess: its answers if the guess is wrong. */
  readonly otherwise?: { readonly faults: Availability; readonly deploy: Availability } | undefined;
  /** The services on the route that lose data. Absent if no data was watched, or data is only at risk. */
  readonly dataLost?: readonly string[];
  readonly conditions?: readonly CellCondition<Message>[];
}

export function availabilityOf(
  { route, entry, unknown }: ProjectAddress,
  episodes: readonly Episode[],
): Availability {
  if (episodes.length === 0) return { state: 'not tested' };
  const down = episodes.filter(({ isDown }) => isDown);
  if (down.length === 0) {
    const failsFor = Math.ceil(Math.max(...episodes.map(({ seconds }) => seconds)));
    if (unknown !== undefined) return { state: 'unknown', behind: unknown.behind, failsFor };
    return { state: 'up', failsFor, ...(episodes.some(({ isStuck }) => isStuck) && { neverEnds: true }) };
  }
  // A request without a hop has not got beyond the published port.
  const hopOf = ({ hop = entry }: Episode): string => serviceCalled(hop, route)?.name ?? hop;
  return {
    state: down.some(({ isFaultless }) => isFaultless) ? 'broken' : 'down',
    at: groupsOf(down, hopOf).map((alike) => ({
      hop: hopOf(alike[0]),
      with: [...new Set(alike.flatMap(({ machine }) => machine ?? []))],
    })),
  };
}

export const oneMachineLost: string = english.oneMachineLost();

/**
 * The headings, and a row for each address.
 * @param faults the heading of that column
 * @internal
 */
export function addressRows(
  answers: readonly AddressAnswer[],
  faults: string,
  catalogue: Catalogue = english,
): readonly (readonly string[])[] {
  const hasDeploy = answers.some(({ deploy }) => deploy !== undefined);
  return [
    [
      catalogue.addressColumn('address'),
      faults,
      ...(hasDeploy ? [catalogue.addressColumn('deploy')] : []),
      catalogue.addressColumn('data'),
    ],
    ...answers.map((answer) => addressRow(answer, catalogue)),
  ];
}

function addressRow(answer: AddressAnswer, catalogue: Catalogue): readonly string[] {
  const { address, otherwise, conditions = [] } = answer;
  const { deploy } = otherwise ?? answer;
  const cell = (column: CellCondition['column'], text: string): string => {
    const texts = conditions.filter((each) => each.column === column).map((each) => each.text);
    return texts.length === 0 ? text : catalogue.onCondition(text, catalogue.list(texts, 3));
  };
  const deployText =
    deploy && (deploy.state === 'broken' ? '-' : availabilityText(answer, deploy, true, catalogue));
  const faults = cell('faults', faultsText(answer, catalogue));
  return [
    address,
    otherwise ? catalogue.otherwise(faults, faultsText({ ...answer, ...otherwise }, catalogue)) : faults,
    ...(deployText === undefined ? [] : [cell('deploy', deployText)]),
    cell('data', dataText(answer, catalogue)),
  ];
}

function dataText({ dataLost, unknown }: AddressAnswer, catalogue: Catalogue): string {
  if (dataLost?.length) return catalogue.dataLost(catalogue.list(dataLost, 4));
  if (unknown !== undefined) return catalogue.dataUnknown();
  return dataLost === undefined ? '-' : catalogue.dataKept();
}

/** Adds "on other machines" for a host-mode port, because clients of the lost machine get no answer. */
function faultsText(answer: AddressAnswer, catalogue: Catalogue): string {
  const { faults, isHostMode, entry, service } = answer;
  const text = availabilityText(answer, faults, false, catalogue);
  if (!isHostMode || faults.state !== 'up' || faults.sentNoRequests) return text;
  // Behind a proxy, an outage is the time that the backend takes to move, so it needs no such remark.
  return entry === service || faults.failsFor === 0 ? catalogue.onOtherMachines(text) : text;
}

/**
 * The notes below the table: file servers, shared paths, and a warning that a service with dependencies may
 * take longer to recover than the table says.
 * @internal
 */
export function tableNotes(
  answers: readonly AddressAnswer[],
  catalogue: Catalogue = english,
): readonly string[] {
  const hasCaller = answers.some(
    ({ faults, route }) =>
      faults.state === 'up' && faults.failsFor > 0 && route.some(({ needs }) => needs.length > 0),
  );
  const mounts = answers.flatMap(fileServersOn);
  const servers = groupsOf(mounts, ({ server }) => server).map((alike) =>
    catalogue.fileServer(alike[0].server, catalogue.list([...new Set(alike.map(({ hop }) => hop))], 3)),
  );
  const paths = new Set(answers.flatMap(({ route }) => route.flatMap(({ sharedPaths = [] }) => sharedPaths)));
  const notes = [...servers];
  if (paths.size > 0) notes.push(catalogue.sharedPaths(catalogue.list([...paths], 3)));
  if (hasCaller) notes.push(catalogue.swarmTimes());
  return notes;
}

function availabilityText(
  { hasEstimatedTimes }: ProjectAddress,
  availability: Availability,
  isDeploy: boolean,
  catalogue: Catalogue,
): string {
  switch (availability.state) {
    case 'not tested':
      return catalogue.notTested();
    case 'unknown':
      return isDeploy && availability.failsFor > 0
        ? catalogue.failsAtLeast(availability.failsFor)
        : catalogue.unknownBehind(availability.behind);
    case 'up':
      if (availability.neverEnds) return catalogue.deployStuck(availability.failsFor);
      if (availability.sentNoRequests) return catalogue.taskOutage(availability.failsFor);
      return hasEstimatedTimes && availability.failsFor > 0
        ? catalogue.estimatedOutage(availability.failsFor, isDeploy)
        : catalogue.outage(availability.failsFor, isDeploy);
    case 'broken':
      return catalogue.brokenAt(
        catalogue.list(
          availability.at.map(({ hop }) => hop),
          4,
        ),
      );
    case 'down': {
      const parts = availability.at.map(({ hop, with: all, machine }) =>
        machine
          ? catalogue.downWithMachineOf(hop, machine.label ?? '')
          : catalogue.downWith(`${all.slice(0, 3).join(', ')}${all.length > 3 ? ', ...' : ''}`, hop),
      );
      return catalogue.downAt(parts);
    }
  }
}
