// Adds an "if …" clause (a condition) to each cell of the report's address table that depends on a guess. A
// guess is a fact that the user's files leave open, such as whether api uses db. The cell shows the worse
// case together with the guess: `down with the db=true machine (db), if api uses db`. The trials have usually
// simulated that worse case. `untestedRisk` covers the guesses for which they simulate the better one.
// `faults` is the result for a lost machine: `up`, `down` (no recovery), `broken` (fails without a fault),
// `unknown` or `not tested`. A hop is the service at which requests fail.

import { isOneMachine, smallestSwarm } from '../../project/cluster/size.ts';
import { dataStops, indispensable } from '../../project/routes/addresses.ts';
import type { AddressAnswer, Availability, Breakage, CellCondition } from '../../project/routes/answers.ts';
import type { StackService } from '../../project/services/services.ts';
import { ownServices } from '../../project/services/services.ts';
import { inEnglish, type Message, msg } from '../catalogue/message.ts';
import type { Finding, Guess } from '../finding.ts';
import type { TrialGroup } from '../result.ts';
import { guessedLabels, isOnManagers, isOnWorkers, labelsOf } from './guesses.ts';
import type { Evaluation } from './judge.ts';
import type { Surroundings } from './violation.ts';

export function withConditions(
  measured: AddressAnswer,
  services: readonly StackService[],
  { findings, cells }: Evaluation,
  swarm: Surroundings,
): AddressAnswer<Message> {
  const risk = measured.faults.state === 'up' ? untestedRisk(measured, services, swarm) : undefined;
  const answer: AddressAnswer = risk ? { ...measured, faults: { state: 'down', at: [risk.at] } } : measured;
  const { faults, deploy, dataLost = [], route, unreadFolder } = answer;
  /** A condition for each failing service. Empty if any fails for certain: the cell is then certain too. */
  const conditionsFor = (
    names: readonly string[],
    explains: (finding: Finding) => boolean,
  ): readonly Message[] => {
    const messages = names.map((name) => {
      const causes = findings.filter((finding) => finding.service === name && explains(finding));
      // A finding is certain if it has no guess, or blames a constraint, which the stack file states.
      const isCertain = causes.some(
        ({ guesses, cause }) => guesses.length === 0 || cause.includes('constraints'),
      );
      return (!isCertain && causes[0]?.guesses[0] && conditionOf(causes[0].guesses[0])) || guessedNeed(name);
    });
    return messages.includes(undefined) ? [] : messages.flatMap((message) => message ?? []);
  };
  /** A condition such as "api uses db", if every need for this database or queue is only a guess. */
  const guessedNeed = (store: string): Message | undefined => {
    const users = route.filter(({ needs }) => needs.some((need) => need.services.includes(store)));
    const isGuessed = users.every(({ needs }) =>
      needs.some((need) => need.isGuess && need.services.includes(store)),
    );
    return isGuessed && users[0] ? msg('uses', users[0].name, store) : undefined;
  };
  const isOutageIn =
    (group: TrialGroup) =>
    ({ service, name, concern }: Finding) =>
      concern !== 'data' &&
      cells.some((cell) => cell.service === service && cell.group === group && cell.findings.includes(name));
  const isUpByAssumption = faults.state === 'up' && unreadFolder !== undefined;
  const byColumn: readonly (readonly [CellCondition['column'], readonly Message[]])[] = [
    [
      'faults',
      risk
        ? [risk.message]
        : conditionsFor(hopsOf(faults), isOutageIn(faults.state === 'broken' ? 'deploy' : 'machine lost')),
    ],
    ['faults', isUpByAssumption ? [msg('noMainFileIn', unreadFolder)] : []],
    ['faults', faults.state === 'up' ? sizeCondition(answer, services, swarm) : []],
    [
      'deploy',
      conditionsFor(
        deploy?.state === 'up' && deploy.failsFor > 0 ? [answer.service] : [],
        (finding) => finding.concern === 'change' && isOutageIn('new image')(finding),
      ),
    ],
    ['data', conditionsFor(dataLost, ({ concern }) => concern === 'data')],
  ];
  const conditions = byColumn.flatMap(([column, [message]]) =>
    message ? { column, message, text: inEnglish(message) } : [],
  );
  const { otherwise, ...rest } = answer;
  const described = (own: Availability) =>
    swarm.isReal ? own : withMachinesDescribed({ ...answer, faults: own }, services);
  const isGuessed = conditions.some(({ column }) => column === 'faults');
  return {
    ...rest,
    faults: described(faults),
    ...(otherwise && isGuessed && { otherwise: { ...otherwise, faults: described(otherwise.faults) } }),
    conditions,
  };
}

/** Without a second manager, a task on the lost one is not replaced. Without a second machine, nothing is left. */
function sizeCondition(
  address: AddressAnswer,
  all: readonly StackService[],
  { isReal, managers, settings }: Surroundings,
): readonly Message[] {
  const smallest = smallestSwarm(all, settings);
  if (isReal || smallest.managers > 1) return [];
  const needsManagers = ownServices(all).some(
    (each) =>
      indispensable(address).includes(each.name) &&
      !isOnWorkers(each) &&
      (each.replicas === 1 || isOnManagers(each)),
  );
  if (needsManagers && managers > 1) return [msg('severalManagers')];
  return isOneMachine(smallest) ? [msg('severalMachines')] : [];
}

/** Path components that name a file system which keeps its files on several machines. */
const replicatedPath = /[/_.-](?:gluster|gfs|ceph|efs|moosefs|seaweed|juicefs)(?:fs)?\d*(?:$|[/_.-])/i;

/**
 * The trials assume that several machines have each label, and that a path which looks shared survives the
 * loss of any machine. No trial shows the opposite case, so this returns the first service at which the
 * address would fail if one of these guesses is wrong.
 */
function untestedRisk(
  address: AddressAnswer,
  all: readonly StackService[],
  swarm: Surroundings,
): { readonly at: Breakage; readonly message: Message } | undefined {
  const needed = all.filter(({ name }) => indispensable(address).includes(name));
  const riskAt = (hop: string, label: string, message: Message) => ({
    at: { hop, with: [], machine: { label } },
    message,
  });
  const [first] = needed.flatMap((service) => {
    const { sharedPaths = [] } = dataStops(address).find(({ name }) => name === service.name) ?? {};
    const paths = service.storage.filter(
      ({ name, isScopeGuessed }) =>
        isScopeGuessed && sharedPaths.includes(name) && !replicatedPath.test(name),
    );
    return [
      ...guessedLabels({ service, all, swarm }).map((label) =>
        riskAt(service.name, label, msg('oneLabelled', label)),
      ),
      ...(service.hasLocalImage ? [riskAt(service.name, '', msg('onlyBuiltThere', service.image))] : []),
      ...paths.map(({ name }) => riskAt(service.name, name, msg('servedByOne', name))),
    ];
  });
  return first;
}

/** The guess as a condition. A guess about storage is reworded, as its text may name a simulated machine. */
function conditionOf({ message, correction: { at, value } }: Guess): Message {
  return at[0] === 'storage' ? msg('onSharedStorage', at[1] ?? '', value !== 'shared') : message;
}

function hopsOf(answer: Availability): readonly string[] {
  return answer.state === 'down' || answer.state === 'broken' ? answer.at.map(({ hop }) => hop) : [];
}

/** Marks the machine names that swarmlab has invented, so that the cell shows a label or role instead. */
function withMachinesDescribed(
  { faults, route }: AddressAnswer,
  services: readonly StackService[],
): Availability {
  if (faults.state !== 'down') return faults;
  const namesInFiles = [
    ...services.flatMap(({ spec }) =>
      spec.task.placement.constraints.flatMap((each) => each.split(/[\s=]+/)),
    ),
    ...route.flatMap(({ fileServers = [] }) => fileServers),
  ];
  const at = faults.at.map((breakage) => {
    const isInvented = breakage.with.every(
      (name) => /^(?:manager|worker)\d+$/.test(name) && !namesInFiles.includes(name),
    );
    const hop = services.find(({ name }) => name === breakage.hop);
    const label = hop && (labelsOf(hop)[0] ?? (isOnManagers(hop) && 'manager'));
    return isInvented && breakage.with.length > 0
      ? { ...breakage, machine: { ...(label && { label }) } }
      : breakage;
  });
  return { ...faults, at };
}
