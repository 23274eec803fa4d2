// Turns the options `setup`, `scenario`, `file` and `project` of `plans` into what a plan runs before its faults.
//
// `file` can be three things: a folder or `swarmlab.yml` (a whole project), one stack file, or a workload such
// as a script.

import type { Lab } from '../../lab/api/lab.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { disk, isProject, isWholeProject, type StackOptions } from '../../tools/project/load/files.ts';
import { requireProjectFor, stackOptionsIn } from '../../tools/project/system.ts';
import { requireScriptFor } from './open-system.ts';
import type { PlanOptions, TestPlan } from './plan-options.ts';

/** What a plan runs before its first fault. */
export interface Setup
  extends StackOptions,
    Pick<TestPlan, 'file' | 'scenario' | 'deploysProject' | 'set' | 'args'> {
  readonly lines: readonly string[];
}

/** The option `setup`: command lines, or a function that gets the lab object. */
type Steps = NonNullable<PlanOptions['setup']>;

/** @throws ScenarioFailure if two options exclude each other */
export function setupOf(given: PlanOptions): Setup {
  const { set, args } = given;
  const setup = {
    ...stackOptionsIn(given),
    ...workloadOf(given),
    ...(set && { set }),
    ...(args && { args }),
  };
  requireScriptFor(args, setup.file);
  requireProjectFor('plans', setup);
  return setup;
}

function workloadOf(given: PlanOptions): Setup {
  const { file, ...otherOptions } = given;
  if (file !== undefined && given.project === undefined && isWholeProject(file))
    return { ...workloadOf(otherOptions), project: file };

  const written = given.setup ?? [];
  const steps = typeof written === 'function' ? written : written.map(withDocker);
  if (given.scenario !== undefined) {
    if (!isEmpty(steps) || file !== undefined)
      throw new ScenarioFailure(
        'plans: `scenario` takes the place of `setup` and `file`: move those into its script',
      );
    return { lines: [], scenario: given.scenario };
  }
  if (file === undefined) return setupOfSteps(steps);
  if (isProject(file)) return setupOfStackFile(file, steps, given);
  if (!isEmpty(steps))
    throw new ScenarioFailure(`plans: ${file} takes the place of \`setup\`: move those lines into it`);
  return { lines: [], file };
}

const dockerCommand =
  /^\s*(?:service|stack|node|network|volume|config|secret|swarm)\s+(?:create|deploy|update|scale|rollback|rm|remove|promote|demote|ls|ps|logs|inspect)(?:\s|$)/;

/** Completes a line that lacks the word `docker`, as `lab.docker` takes it. `service docker restart` is left to Linux. */
export function withDocker(line: string): string {
  return dockerCommand.test(line) ? `docker ${line.trimStart()}` : line;
}

function isEmpty(steps: Steps): boolean {
  return typeof steps !== 'function' && steps.length === 0;
}

function setupOfSteps(steps: Steps): Setup {
  if (typeof steps === 'function') return { lines: [], scenario: { title: 'setup', script: steps } };
  return { lines: steps };
}

function setupOfStackFile(file: string, steps: Steps, given: PlanOptions): Setup {
  // If there is a project already, deploying the file is only one more step.
  if (given.project !== undefined) return setupOfSteps(withDeployment(steps, file, stackNameOfFile(file)));
  const name = given.name ?? stackNameOfFile(file);
  if (isEmpty(steps)) return { lines: [], project: file, name };

  // The steps may create what the stack needs, so the stack is deployed after them.
  if ((given.envFile ?? given.swarm) !== undefined)
    throw new ScenarioFailure(
      `plans: with \`setup\` and \`envFile\` or \`swarm\`, give ${file} as \`project\``,
    );
  const setup = setupOfSteps(withDeployment(steps, file, name));
  // A file that the steps have yet to write cannot be read as a project.
  if (disk.stat(file) === undefined) return setup;
  return { ...setup, project: file, name, deploysProject: true };
}

/** The steps, followed by a deployment of the stack and a wait until it has converged. */
function withDeployment(steps: Steps, file: string, name: string): Steps {
  if (typeof steps !== 'function' && steps.length > 0) return [...steps, ...deployLines(file, name)];
  // A function needs no lines, and can deploy a file from any folder.
  return (lab: Lab): unknown => {
    const result = typeof steps === 'function' ? steps(lab) : undefined;
    lab.stack.deploy(name, file);
    lab.untilConverged();
    // If the user's function is async, the runner must see its promise, to refuse it.
    return result;
  };
}

/** A path that is absolute, on Windows too, or starts with `..`. */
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

/** `stacks/my.shop.yml` gives `my-shop`. */
function stackNameOfFile(file: string): string {
  return file
    .replace(/^.*[/\\]/, '')
    .replace(/\.ya?ml$/i, '')
    .replace(/[^\w-]+/g, '-');
}
