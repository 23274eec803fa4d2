// One trial as a column of cells. The judges of the report decide each of them.

import { parseDuration, second } from '../../../simulation/model/duration.ts';
import { hasSymptom } from '../../project/load/finding-records.ts';
import { isPlainPort } from '../../project/routes/addresses.ts';
import type { AddressAnswer } from '../../project/routes/answers.ts';
import { withAcceptances } from '../acceptance.ts';
import type { Catalogue } from '../catalogue/english.ts';
import { addressAnswers } from '../judge/addresses.ts';
import { evaluate } from '../judge/judge.ts';
import { localizeCell } from '../localize.ts';
import type { TrialGroup } from '../result.ts';
import type { TrialSetting } from '../trials/run-trials.ts';
import type { TrialResult } from '../trials/strategy.ts';
import type { Trial } from '../trials/trials.ts';
import { type GridCell, gridCellOf, isLasting } from './grid-cell.ts';
import { addressProperty, serviceProperties, swarmProperties } from './properties.ts';
import type { Replay } from './replay.ts';

export interface JudgedTrial {
  readonly trial: Trial;
  /** By name, which is empty for the swarm itself. */
  readonly services: ReadonlyMap<string, GridCell>;
  /** Only those that the trial says something about. In the deployment, those that fail without a fault. */
  readonly addresses: ReadonlyMap<string, GridCell>;
}

/** @param deployment the result of the trial without a fault */
export function judgeTrial(
  result: TrialResult,
  deployment: TrialResult,
  { settled, swarm, without }: TrialSetting,
  catalogue: Catalogue,
): JudgedTrial {
  const { trial, observed } = result;
  const all = settled.services;
  const { cells } = withAcceptances(evaluate(settled, [result], swarm), all, swarm.settings.accept);
  const from = parseDuration(observed.plan.until ?? '0s') - Math.round(observed.took * second);
  const tiedPlan = without(observed.plan);
  const workers = settled.session.swarm.machines.flatMap(({ name, role }) =>
    role === 'manager' ? [] : name,
  );
  const withReplay = (
    cell: GridCell,
    properties: readonly string[],
    stops: readonly string[] = [],
  ): GridCell => {
    if (properties.length === 0) return cell;
    const { findings, state } = cell;
    const service = all.find(({ name }) => name === cell.service)?.fullName ?? '';
    const plan = findings.includes('machine-tied') ? tiedPlan : observed.plan;
    // The last line makes the machine active again, which would end the outage before a property's limit.
    const staysDrained = trial.group === 'machine drained' && isLasting(state);
    const lines = staysDrained ? plan.lines.slice(0, -1) : plan.lines;
    const route = all
      .filter(({ name }) => stops.includes(name) && name !== cell.service)
      .map(({ fullName }) => fullName);
    return {
      ...cell,
      replay: { plan: { ...plan, lines }, from, properties, service, route, about: aboutOf(cell, trial) },
    };
  };
  const services = new Map(
    (trial.arrangement ? [] : cells).map((cell) => {
      const service = all.find(({ name }) => name === cell.service);
      const properties = service
        ? serviceProperties(cell, service, { all, workers, observed })
        : swarmProperties(result, all);
      return [cell.service, withReplay(gridCellOf(localizeCell(cell, catalogue)), properties)];
    }),
  );
  const addresses = addressAnswers(all, [deployment, result], cells, swarm).flatMap((answer) => {
    const cell = addressCell(answer, trial, services);
    if (cell === undefined) return [];
    // The address responds in these states, so only the properties of its service show the finding.
    const isFindingOfService = cell.state === 'data is lost' || cell.state === 'violated';
    const properties = isFindingOfService
      ? (services.get(cell.service)?.replay?.properties ?? [])
      : [addressProperty(answer, cell.state === 'down for a time' && cell.severity !== undefined)];
    const timed: GridCell = isPlainPort(answer) ? cell : { ...cell, isSpan: true };
    return [
      [
        answer.address,
        withReplay(
          timed,
          properties,
          answer.route.map(({ name }) => name),
        ),
      ] as const,
    ];
  });
  return { trial, services, addresses: new Map(addresses) };
}

const updates: readonly TrialGroup[] = ['new image', 'bad image', 'leader lost during an update'];

function aboutOf({ state }: GridCell, { group }: Trial): Replay['about'] {
  if (state === 'data is lost') return 'data';
  return updates.includes(group) ? 'update' : 'tasks';
}

function addressCell(
  { service, faults, deploy, dataLost: [loser] = [] }: AddressAnswer,
  { group }: Trial,
  services: JudgedTrial['services'],
): GridCell | undefined {
  const availability = group === 'new image' ? deploy : faults;
  if (availability === undefined || availability.state === 'not tested') return undefined;
  const blamed = (name: string): Pick<GridCell, 'service' | 'findings' | 'severity'> => {
    const { findings = [], severity } = services.get(name) ?? {};
    return { service: name, findings, ...(severity && { severity }) };
  };
  if (availability.state === 'up' || availability.state === 'unknown') {
    const seconds = availability.failsFor;
    if (loser !== undefined) return { ...blamed(loser), state: 'data is lost', seconds };
    const own = blamed(service);
    const isFinding = seconds > 0 && hasSymptom(own.findings, 'lost requests');
    if (availability.state === 'unknown' && !isFinding)
      return { state: 'unknown', seconds, service: availability.behind, findings: [] };
    if (availability.state === 'up' && availability.neverEnds) return { ...own, state: 'violated', seconds };
    return {
      ...(isFinding ? own : { service, findings: [] }),
      state: seconds > 0 ? 'down for a time' : 'up',
      seconds,
    };
  }
  const hop = availability.at[0]?.hop ?? service;
  if (availability.state === 'broken')
    return group === 'deploy' ? { ...blamed(hop), state: 'stays down', seconds: 0 } : undefined;
  if (loser !== undefined) return { ...blamed(loser), state: 'data is lost', seconds: 0 };
  const waits = services.get(hop)?.state === 'waits for its machine';
  return { ...blamed(hop), state: waits ? 'waits for its machine' : 'stays down', seconds: 0 };
}
