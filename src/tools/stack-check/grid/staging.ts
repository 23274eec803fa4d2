// Chooses the properties for replaying a result of `swarmlab check`. The check runs trials (one simulated failure or
// operation each), which measure the services without stating properties. To show a finding, its replay states a
// property that the problem violates, such as `shop_db keeps its data`. Services are named as STACK_SERVICE.

import { shareNetwork } from '../../../lab/observe/addresses.ts';
import { serviceOf } from '../../../lab/properties/conditions/condition.ts';
import { isWebAddress } from '../../../simulation/model/networking/web-address.ts';
import type { SettledSwarm } from '../../project/deploy/settle.ts';
import { hasSymptom } from '../../project/load/finding-records.ts';
import { fullText, quorumProperty, runningProperty, userProperties } from '../../project/properties.ts';
import { ifRouted, type ProjectAddress } from '../../project/routes/addresses.ts';
import type { StackService } from '../../project/services/services.ts';
import { replacementTime } from '../judge/outage.ts';
import { closedTarget } from '../judge/ports.ts';
import type { Violation } from '../judge/violation.ts';
import type { Cell } from '../result.ts';
import { minRunning } from '../trials/service-observer.ts';
import type { TrialResult } from '../trials/strategy.ts';
import type { Trial } from '../trials/trials.ts';
import { isLasting } from './grid-cell.ts';
import { noStaging, type Staging } from './replay.ts';

/** Longer than any outage from which a service recovers by itself. */
const recoveryLimit = '2m';

/** @param name the name of the finding's service. Empty for the swarm itself */
export function findingStaging(
  violation: Violation,
  name: string,
  result: TrialResult,
  settled: SettledSwarm,
): Staging {
  const { trial, observed } = result;
  const service = settled.services.find((each) => each.name === name);
  if (service === undefined) return swarmStaging(violation.property, trial, settled.services);
  const { properties, involved = [] } = proofOf(violation, service, result, settled);
  const losesRequests = hasSymptom([violation.name], 'lost requests');
  return {
    service: service.fullName,
    route: involved.flatMap(({ fullName }) => (fullName === service.fullName ? [] : fullName)),
    about: properties.includes(keepsData(service)) ? 'data' : aboutOf(trial),
    properties,
    omitted: [
      ...(losesRequests ? otherUpdates(trial, service.fullName) : []),
      ...(observed.services.get(name)?.shortfall ? reactivation(trial) : []),
    ],
  };
}

/** Stages a cell (one service under one kind of failure) without a finding. Only lasting harm violates a property. */
export function cellStaging({ harm, data }: Cell, service: StackService, trial: Trial): Staging {
  return {
    ...noStaging,
    service: service.fullName,
    about: harm === 'data is lost' ? 'data' : aboutOf(trial),
    properties: [
      ...(harm === 'data is lost' ? [] : [comesBack(service)]),
      ...(harm === 'data is lost' || data === 'kept' ? [keepsData(service)] : []),
    ],
    omitted: isLasting(harm) ? reactivation(trial) : [],
  };
}

/** @param property a property that the user has stated. Default: the managers have a quorum */
export function swarmStaging(
  property: string | undefined,
  trial: Trial,
  all: readonly StackService[],
): Staging {
  const [own] = property === undefined ? [] : userProperties([property], all);
  if (own === undefined) return { ...noStaging, properties: [quorumProperty()] };
  const service = serviceOf(own.condition) ?? '';
  return { ...noStaging, service, about: aboutOf(trial), properties: [fullText(own)] };
}

export function aboutOf({ steps }: Trial): Staging['about'] {
  return steps.flat().some(({ updates }) => updates !== undefined) ? 'update' : 'tasks';
}

/**
 * Returns the commands that update other services, which the replay omits. A trial updates all services at once, but
 * counts only the requests that each service loses by itself. A property would also count the requests that fail while
 * a database or the client is updated.
 */
export function otherUpdates({ steps }: Trial, service: string): readonly string[] {
  return steps
    .flat()
    .flatMap((each) => ('type' in each && (each.updates ?? service) !== service ? each.type : []));
}

/** The commands that reactivate a drained machine. The replay omits them, as they would end the outage too early. */
function reactivation({ group, steps }: Trial): readonly string[] {
  const last = group === 'machine drained' ? (steps.at(-1) ?? []) : [];
  return last.flatMap((each) => ('type' in each ? each.type : []));
}

interface Proof {
  /** Empty if the trial does not show the failure. */
  readonly properties: readonly string[];
  /** Further services to show beside the finding's own service. */
  readonly involved?: readonly Pick<StackService, 'fullName'>[];
}

function proofOf(
  { name, cause, measured }: Violation,
  service: StackService,
  { trial, observed }: TrialResult,
  { services: all, session }: SettledSwarm,
): Proof {
  const { fullName, dependencies, routing } = service;
  const seen = observed.services.get(service.name);
  const only = (property: string | false): Proof => ({ properties: property ? [property] : [] });
  const recovers = isLasting(seen?.harm)
    ? comesBack(service)
    : `converged ${fullName} within ${recoveryLimit}`;
  const alone = `never ${fullName}.running >= 2`;
  const failing = observed.addresses.filter((each) => each.service === service.name && each.failsFor > 0);
  const addressesRespond: Proof = {
    properties: failing.map((address) => addressProperty(address, !address.staysDown)),
    involved: [...new Map(failing.flatMap(({ route }) => route).map((hop) => [hop.name, hop])).values()],
  };
  switch (name) {
    case 'data-not-in-volume':
    case 'data-left-behind':
    case 'data-swapped':
      return only(seen?.harm === 'data is lost' && keepsData(service));
    case 'replicas-diverge':
      return only(alone);
    case 'two-writers':
      return only(seen?.overlap !== undefined && alone);
    case 'never-comes-up':
    case 'network-full':
    case 'never-back':
    case 'no-room':
    case 'update-stuck':
      return only(recovers);
    case 'out-of-memory':
      return { properties: [`never failed ${fullName}`, recovers] };
    case 'machine-tied':
      if (cause[0] !== 'volumes') return only(recovers);
      // A machine without the host path rejects the task. A later attempt may find the right machine, so the rejection
      // itself has to count. In the deployment, every machine that runs a replica has got the path.
      return only(trial.group !== 'deploy' && `never failed ${fullName}`);
    case 'update-loses':
      return only(measured ? losesNoRequest(service, all) : `${fullName}.running >= ${minRunning(service)}`);
    case 'bad-image-spreads':
      return only(isLasting(seen?.harm) || !measured ? comesBack(service) : losesNoRequest(service, all));
    case 'loss-silences':
      return only(
        (seen?.downtime ?? 0) > replacementTime ? comesBack(service) : losesNoRequest(service, all),
      );
    case 'needs-manager': {
      // If the finding blames no key of the service, the task on a worker belongs to its Docker socket proxy.
      const runner =
        (cause.length === 0 && all.find((each) => each.name === routing?.socketProxy)) || service;
      const worker = session.swarm.machines.find(
        (each) => each.role !== 'manager' && runner.hosts.includes(each.name),
      )?.name;
      // `tasks` takes only an exact count, as in `tasks web 2 worker1`.
      const count = runner.hosts.filter((host) => host === worker).length;
      return {
        ...only(worker !== undefined && `never tasks ${runner.fullName} ${count} ${worker}`),
        involved: [runner],
      };
    }
    case 'no-shared-network': {
      const involved = all.filter((other) =>
        dependencies.some((each) => each.service === other.name && !each.sharesNetwork),
      );
      return { properties: involved.map((other) => `${other.fullName} responds from ${fullName}`), involved };
    }
    case 'address-fails':
      return closedTarget(service) ? only(`${fullName} responds`) : addressesRespond;
    case 'proxy-ignores-labels':
    case 'proxy-cannot-reach':
    case 'proxy-wrong-network':
    case 'stale-addresses':
      return addressesRespond;
    // No property can express the first four findings, and the other findings are not about a running service.
    case 'container-name':
    case 'ambiguous-name':
    case 'volume-split':
    case 'members-apart':
    case 'invalid-file':
    case 'no-majority':
    case 'promise-broken':
      return only(false);
  }
}

function keepsData({ fullName }: StackService): string {
  return `${fullName} keeps its data`;
}

function comesBack(service: StackService): string {
  return runningProperty(service.fullName, minRunning(service));
}

/** The property that no request to a service fails. The requests take the same path as those of the stack check. */
function losesNoRequest(service: StackService, all: readonly StackService[]): string {
  const { fullName, probe, spec } = service;
  if (probe?.kind === 'published port') return `${fullName}.success = 100%`;
  const isClient = (other: StackService): boolean =>
    other !== service && other.hosts.length > 0 && !other.usesHostNetwork && shareNetwork(spec, other.spec);
  const port = probe?.port === undefined ? '' : `:${probe.port}`;
  // If no other service can reach it, its own replicas send the requests.
  const client = all.find(isClient) ?? service;
  return `${fullName}${port}.success = 100% from ${client.fullName}`;
}

/** @param mustNeverFail true if even a short outage is a finding. Otherwise only a lasting outage is a violation */
export function addressProperty(address: ProjectAddress, mustNeverFail: boolean): string {
  const { port, route } = address;
  const isPort = !isWebAddress(address.address);
  const name = isPort ? `${route[0]?.fullName}:${port}` : address.address;
  return mustNeverFail
    ? `${name}.success = 100%${ifRouted(address)}`
    : `${name} responds${ifRouted(address)} within ${recoveryLimit}`;
}
