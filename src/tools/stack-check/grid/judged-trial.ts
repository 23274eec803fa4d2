// Turns the result of one trial (a simulated failure or update) into cells of the grid, with the checks in ../judge/.

import { hasSymptom } from '../../project/load/finding-records.ts';
import { isPlainPort } from '../../project/routes/addresses.ts';
import type { AddressAnswer } from '../../project/routes/answers.ts';
import { withAcceptances } from '../acceptance.ts';
import type { Catalogue } from '../catalogue/english.ts';
import { addressAnswers } from '../judge/addresses.ts';
import { evaluate } from '../judge/judge.ts';
import { localizeCell } from '../localize.ts';
import type { Cell } from '../result.ts';
import type { TrialSetting } from '../trials/run-trials.ts';
import type { TrialResult } from '../trials/strategy.ts';
import type { Trial } from '../trials/trials.ts';
import { startOf } from '../trials/workload.ts';
import { findingsOfCell } from './cell-finding.ts';
import { type GridCell, gridCellOf, isLasting } from './grid-cell.ts';
import { findingReplay, isPlayable, type Replay, type Staging } from './replay.ts';
import { aboutOf, addressProperty, cellStaging, otherUpdates, swarmStaging } from './staging.ts';

export interface JudgedTrial {
  readonly trial: Trial;
  /** By name, which is empty for the swarm itself. */
  readonly services: ReadonlyMap<string, GridCell>;
  /** Only the addresses that the trial has tested. For the deployment, the addresses that fail without a fault. */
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
  const evaluation = evaluate(settled, [result], swarm);
  const { cells, findings: open } = withAcceptances(evaluation, all, swarm.settings.accept);
  const replayOf = (staging: Staging): Replay => ({
    ...staging,
    plan: observed.plan,
    from: startOf(observed),
  });
  const serviceReplay = (cell: Cell, shown: GridCell): Replay | undefined => {
    const service = all.find(({ name }) => name === cell.service);
    if (cell.findings.length === 0)
      return replayOf(service ? cellStaging(cell, service, trial) : swarmStaging(undefined, trial, all));
    const [{ finding } = {}] = findingsOfCell(shown, cell.accepted ? evaluation.findings : open);
    if (finding === undefined || !isPlayable(finding)) return undefined;
    if (finding.name !== 'machine-tied') return findingReplay(finding);
    return { ...findingReplay(finding), plan: without(finding.plan) };
  };
  const services = new Map(
    (trial.arrangement ? [] : cells).map((cell) => {
      const shown = gridCellOf(localizeCell(cell, catalogue));
      return [cell.service, withReplay(shown, serviceReplay(cell, shown))];
    }),
  );
  const addressReplay = (answer: AddressAnswer, cell: GridCell): Replay | undefined => {
    const { state, severity } = cell;
    const own = services.get(cell.service)?.replay;
    // The address responds in these states, so only the replay of its service shows the finding.
    if (state === 'data is lost' || state === 'violated') return own;
    const service = all.find(({ name }) => name === cell.service)?.fullName ?? '';
    const staging = {
      service,
      route: answer.route.flatMap(({ fullName }) => (fullName === service ? [] : fullName)),
      about: aboutOf(trial),
      properties: [addressProperty(answer, state === 'down for a time' && severity !== undefined)],
      // The time of a plain port is that of its own service.
      omitted: isPlainPort(answer) && !isLasting(state) ? otherUpdates(trial, service) : [],
    };
    return { ...replayOf(staging), plan: own?.plan ?? observed.plan };
  };
  const addresses = addressAnswers(all, [deployment, result], cells, swarm).flatMap((answer) => {
    const cell = addressCell(answer, trial, services);
    if (cell === undefined) return [];
    const timed: GridCell = isPlainPort(answer) ? cell : { ...cell, isSpan: true };
    return [[answer.address, withReplay(timed, addressReplay(answer, cell))] as const];
  });
  return { trial, services, addresses: new Map(addresses) };
}

function withReplay(cell: GridCell, replay: Replay | undefined): GridCell {
  return replay === undefined ? cell : { ...cell, replay };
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
