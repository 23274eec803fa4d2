// The workload that the options of `plans` describe.

import type { Lab } from '../../lab/api/lab.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { optionOrAlias } from '../../lab/base/option-alias.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { disk, isProject, isWholeProject, type StackOptions } from '../../tools/project/load/files.ts';
import { requireProjectFor, stackOptionsIn } from '../../tools/project/system.ts';
import { checkProgram } from '../client/options.ts';
import type { PlanOptions, TestPlan } from './plan-options.ts';

/** What a plan runs before its first fault. */
export interface Setup extends StackOptions, Pick<TestPlan, 'file' | 'scenario' | 'deploysProject'> {
  readonly lines: readonly string[];
}

/** The option `setup`. */
type Steps = NonNullable<PlanOptions['setup']>;

/** @throws ScenarioFailure if two options exclude each other */
export function setupOf(given: PlanOptions): Setup {
  const setup = { ...stackOptionsIn(given), ...workloadOf(given) };
  requireProjectFor('plans', setup);
  return setup;
}

function workloadOf(given: PlanOptions): Setup {
  const { file, ...withoutFile } = given;
  const { project, scenario } = given;
  if (project === undefined && file !== undefined && isWholeProject(file))
    return { ...workloadOf(withoutFile), project: file };

  const steps = optionOrAlias('plans', given, 'setup', 'begin') ?? [];
  if (scenario !== undefined) {
    if (isEmpty(steps) && file === undefined) return { lines: [], scenario };
    throw new ScenarioFailure(
      'plans: `scenario` takes the place of `setup` and `file`: move those into its script',
    );
  }
  if (file === undefined) return setupOfSteps(steps);
  if (isProject(file)) return setupOfStack(file, steps, given);
  if (isEmpty(steps)) return { lines: [], file };
  throw new ScenarioFailure(`plans: ${file} takes the place of \`setup\`: move those lines into it`);
}

function isEmpty(steps: Steps): boolean {
  return typeof steps !== 'function' && steps.length === 0;
}

function setupOfSteps(steps: Steps): Setup {
  if (typeof steps === 'function') return { lines: [], scenario: { title: 'setup', script: steps } };
  return { lines: steps };
}

function setupOfStack(file: string, steps: Steps, given: PlanOptions): Setup {
  // Beside a project, the file is one more step.
  if (given.project !== undefined) return setupOfSteps(thenDeploy(steps, file, stackNameOfFile(file)));
  const { name = stackNameOfFile(file) } = given;
  if (isEmpty(steps)) return { lines: [], project: file, name };

  // The steps may create what the stack needs, so they come first. They may even write the file.
  if ((given.envFile ?? given.swarm) !== undefined)
    throw new ScenarioFailure(
      `plans: with \`setup\` and \`envFile\` or \`swarm\`, give ${file} as \`project\``,
    );
  const setup = setupOfSteps(thenDeploy(steps, file, name));
  if (disk.stat(file) === undefined) return setup;
  return { ...setup, project: file, name, deploysProject: true };
}

function thenDeploy(steps: Steps, file: string, name: string): Steps {
  if (typeof steps !== 'function' && steps.length > 0) return [...steps, ...deployLines(file, name)];
  return (lab: Lab): unknown => {
    const result = typeof steps === 'function' ? steps(lab) : undefined;
    lab.stack.deploy(name, file);
    lab.untilConverged();
    // The runner refuses a promise.
    return result;
  };
}

/** The members of a plan that are about its client or program; undefined if it has neither. */
export function clientOf(given: PlanOptions): Partial<TestPlan> | undefined {
  const { client, program, speed, timeout, backToBack } = given;
  const settings = {
    ...(speed !== undefined && { speed }),
    ...(timeout !== undefined && { timeout }),
    ...(backToBack !== undefined && { backToBack }),
  };
  if (client !== undefined && program !== undefined)
    throw new ScenarioFailure('plans: `program` takes the place of `client`: remove one of them');
  if (client !== undefined) return { client, ...settings };
  if (program !== undefined) {
    checkProgram(program, settings, (key) => `\`${key}\``);
    return { program, ...settings };
  }
  const [unused] = Object.keys(settings);
  if (unused === undefined) return undefined;
  throw new ScenarioFailure(`plans.${unused} needs \`client\` or \`program\`: add one, or remove it`);
}

const outsideFolder = /^(?:[/\\]|\w:|\.\.[/\\])/;

function deployLines(file: string, name: string): readonly string[] {
  if (outsideFolder.test(file))
    throw new ScenarioFailure(
      `plans.file: lines read only the current folder, and ${file} may lie outside it: write \`setup\` as a function`,
    );
  return [
    `docker stack deploy -c ${quoted(file.replaceAll('\\', '/'))} ${quoted(name)}`,
    'lab wait converged',
  ];
}

function stackNameOfFile(file: string): string {
  return file
    .replace(/^.*[/\\]/, '')
    .replace(/\.ya?ml$/i, '')
    .replace(/[^\w-]+/g, '-');
}
