// Compares the verdict and the final state of a replay with those of the run that its plan records.
// A plan has only commands, so it lacks a user's own checks, and it may lack a file or a setting that a command read.

import { compareStrings } from '../../lab/base/wording.ts';
import { shouldRun } from '../../lab/observe/converged.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { CheckedRun } from './check-test.ts';

/** The run that a plan records. */
export interface Original {
  readonly checked: CheckedRun;
  /** The `swarmlab run` command that repeats it exactly. */
  readonly command: string;
}

/** @returns a clause such as `it passes, but the run failed`; undefined if the replay repeats the run */
export function differenceOf(original: CheckedRun, replayed: CheckedRun): string | undefined {
  return verdictDifference(original, replayed) ?? stateDifference(original, replayed);
}

/** @param recording such as `plan.json` or `the link` */
export function differenceWarning(recording: string, difference: string, command: string): string {
  return `warning: ${recording} does not replay the run: ${difference}. To repeat the run exactly: ${command}`;
}

function verdictDifference(original: CheckedRun, replayed: CheckedRun): string | undefined {
  const [expected, found] = [failureOf(original), failureOf(replayed)];
  if (expected === found) return undefined;
  if (found === undefined) return 'it passes, but the run failed';
  return expected === undefined ? 'it fails, but the run passed' : 'it fails for another reason';
}

/** Identifies a property by its condition, because the plan of a project spells out the names of services. */
function failureOf({ broken, run }: CheckedRun): string | undefined {
  if (broken === undefined) return undefined;
  const property = run.session.properties.results.find(({ text }) => text === broken.property);
  if (property === undefined) return broken.invariant ?? 'the workload';
  return JSON.stringify([property.operator, property.condition, broken.verdict]);
}

export function stateDifference(original: CheckedRun, replayed: CheckedRun): string | undefined {
  const [expected, found] = [stateOf(original.run.session.swarm), stateOf(replayed.run.session.swarm)];
  const subject = [...expected.keys(), ...found.keys()].find((key) => expected.get(key) !== found.get(key));
  return subject && `${subject} ends in another state`;
}

/** The state of each machine and object. It leaves out IDs and times, which the omitted read-only commands shift. */
function stateOf(swarm: Swarm): ReadonlyMap<string, string> {
  const facts = new Map<string, string[]>();
  const add = (subject: string, ...values: readonly unknown[]): void => {
    const known = facts.get(subject) ?? [];
    known.push(JSON.stringify(values));
    facts.set(subject, known);
  };
  const state = swarm.state();
  for (const { name } of swarm.machines) add(name, swarm.world.isUp(name));
  for (const { description, role, status, spec } of state?.list('node') ?? [])
    add(description?.hostname ?? 'a node', role, status.state, spec.availability);
  for (const kind of ['network', 'secret', 'config'] as const)
    for (const { spec } of state?.list(kind) ?? []) add(`the ${kind} ${spec.name}`);
  for (const { spec, updateStatus } of state?.list('service') ?? [])
    add(`the service ${spec.name}`, updateStatus?.state);
  for (const { serviceAnnotations, slot, spec, status, nodeId } of state?.list('task').filter(shouldRun) ??
    []) {
    const host = state?.get('node', nodeId)?.description?.hostname;
    add(
      `the service ${serviceAnnotations.name}`,
      slot,
      spec.container.image.split('@')[0],
      status.state,
      host,
    );
  }
  return new Map(Array.from(facts, ([subject, values]) => [subject, values.sort(compareStrings).join()]));
}
