// If a project's files do not show how many machines it has, `swarmlab check` tests it twice: on several machines, and
// on one. This file merges the two results. A problem that occurs in only one of the two swarms usually becomes a
// warning, because it depends on a guess about the size of the swarm.

import type { Settings } from '../project/load/settings.ts';
import type { AddressAnswer, Availability } from '../project/routes/answers.ts';
import { inEnglish, msg } from './catalogue/message.ts';
import { gradeOf, isAboutSize, oneMachineGuess, secondMachineGuesses } from './judge/guesses.ts';
import { isSame, sameCell } from './remedies/compare.ts';
import type { Cell } from './result.ts';
import type { Trials } from './trials/run-trials.ts';

/** Whether some service comes up on several machines but not on one. The user's swarm must then have several. */
export function needsSeveralMachines(several: Trials, single: Trials): boolean {
  return single.findings.some(
    (own) => own.name === 'never-comes-up' && !several.findings.some((other) => isSame(own, other)),
  );
}

export function withOneMachine(several: Trials, single: Trials, settings: Settings): Trials {
  const graded = several.findings.map((finding) => {
    const twin = single.findings.find((other) => isSame(finding, other));
    if (finding.guesses.some(isAboutSize)) return twin ?? finding;
    const losesDataAnyway =
      finding.concern === 'data' &&
      single.findings.some(
        ({ service, concern, severity }) =>
          service === finding.service && concern === 'data' && severity === 'error',
      );
    // The user's own properties are checked only on several machines.
    if (finding.service === '' || twin?.severity === 'error' || losesDataAnyway) return finding;
    if (twin !== undefined) return finding.severity === 'error' ? twin : finding;
    return {
      ...finding,
      ...gradeOf([...finding.guesses, ...secondMachineGuesses(several.services, settings)]),
    };
  });
  const added = single.findings
    .filter((finding) => !several.findings.some((other) => isSame(finding, other)))
    .map((finding) => ({ ...finding, ...gradeOf([...oneMachineGuess(settings), ...finding.guesses]) }));
  const merged = (cell: Cell): Cell => {
    const other = sameCell(cell, single.cells);
    const names = other?.findings.filter((name) =>
      added.some((each) => each.name === name && each.service === cell.service),
    );
    return other && names?.length ? { ...other, findings: [...cell.findings, ...names] } : cell;
  };
  return {
    ...several,
    alsoOnOneMachine: true,
    findings: [...graded, ...added],
    cells: several.cells.map(merged),
    addresses: several.addresses.map((answer) =>
      withWorseDeploy(
        answer,
        single.addresses.find(({ address }) => address === answer.address),
      ),
    ),
  };
}

function withWorseDeploy(
  answer: Trials['addresses'][number],
  single?: AddressAnswer,
): Trials['addresses'][number] {
  const { deploy } = single ?? {};
  if (deploy === undefined || deploy.state === 'broken') return answer;
  if (answer.otherwise) return { ...answer, otherwise: { ...answer.otherwise, deploy } };
  if (answer.deploy?.state !== 'up' || harmOf(deploy) <= harmOf(answer.deploy)) return answer;
  const message = msg('oneMachine');
  const others = answer.conditions?.filter(({ column }) => column !== 'deploy') ?? [];
  return {
    ...answer,
    deploy,
    conditions: [...others, { column: 'deploy', message, text: inEnglish(message) }],
  };
}

/** Ranks the result of a deploy, higher for worse. Outages that differ only in their length have the same rank. */
function harmOf(deploy: Availability): number {
  if (deploy.state !== 'up') return deploy.state === 'down' ? 3 : 0;
  return deploy.neverEnds ? 2 : Math.sign(deploy.failsFor);
}
