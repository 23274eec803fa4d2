// Formats a fix for a report: its changes, their drawbacks, and how far it was tested.

import { count, listOf } from '../../lab/base/wording.ts';
import { type TestDefinition, workloadSucceeds } from '../run/check-test.ts';
import type { PassedAttempt } from './attempts.ts';
import type { RemedyPart } from './remedy-part.ts';
import type { UserTest } from './user-test.ts';

export function fixText(
  changes: readonly RemedyPart[],
  remedy: PassedAttempt,
  test: UserTest,
  { workload }: TestDefinition,
): string {
  // Print a change as a `--set` option only if the test accepts that option and the workload does not override it.
  const printed = changes.map((each) =>
    test.takesSet && !workload.isRecording && !remedy.overridden.has(each) ? each.settings : undefined,
  );
  const sentence = sentenceOf(
    changes,
    changes.map(({ text }, i) => printed[i]?.text ?? text),
    remedy,
  );
  if (!workload.hasGeneratedSwarm || changes.every(({ labels }, i) => labels === undefined || printed[i]))
    return `${sentence} ${evidenceOf(remedy, test)}`;
  const evidence = evidenceOf(remedy, { ...test, isPart: true });
  return `${sentence} ${evidence} swarmlab.yml only counts labels: to label one machine, describe your machines with --swarm.`;
}

function sentenceOf(
  changes: readonly RemedyPart[],
  texts: readonly string[],
  { overridden }: PassedAttempt,
): string {
  const text = changes
    .map((each, i) =>
      [
        `${texts[i]}${each.observed?.() ?? ''}`,
        ...(overridden.has(each) ? [`also in the update of ${each.service?.name}`] : []),
        ...(each.drawback === undefined || changes[i + 1]?.drawback === each.drawback
          ? []
          : [`which ${each.drawback}`]),
      ].join(', '),
    )
    .join(', and ');
  return `${text.charAt(0).toUpperCase()}${text.slice(1)}.`;
}

/** Says "Tested" only if the user's whole test has passed. */
function evidenceOf(
  { test: result, runs, remaining, races }: PassedAttempt,
  { name, isPart }: UserTest,
): string {
  if (result === 'passed') return `${isPart ? 'Tried' : 'Tested'} in ${name}.`;
  const others = remaining.map((each) => (each === workloadSucceeds ? 'the workload' : JSON.stringify(each)));
  const still =
    others.length > 0
      ? `where ${listOf(others, 2)} still ${others.length > 1 ? 'fail' : 'fails'}`
      : races.length > 0 && `where only runs with the race ${listOf(races)} still fail`;
  if (result === 'failed')
    return `Tried in ${name}, ${still || 'which then has no violation but does not pass'}.`;
  const part = runs === 0 ? 'the failing run' : `${count(runs, 'run')} of ${name}`;
  return `Tried only in ${part}${still ? `, ${still}` : ''}: make the change, and run the test again.`;
}
