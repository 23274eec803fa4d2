// The workload that the options of `plans` describe.

import type { Lab } from '../../lab/api/lab.ts';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { optionOrAlias } from '../../lab/base/option-alias.ts';
import { quoted } from '../../lab/base/shell-words.ts';
import { isWholeProject } from '../../tools/project/load/files.ts';
import { checkProgram } from '../client/options.ts';
import type { PlanOptions, TestPlan } from './plan-options.ts';

const stackFile = /\.ya?ml$/i;

type Setup = Pick<TestPlan, 'file' | 'scenario' | 'project'> & { readonly lines: readonly string[] };

/** What a plan runs before its first fault. */
export function setupOf(given: PlanOptions): Setup {
  const { file, ...withoutFile } = given;
  const isWhole = given.project === undefined && file !== undefined && isWholeProject(file);
  const project = isWhole ? file : given.project;
  if (project === undefined) return ownSetupOf(given);
  if ((given.managers ?? given.workers ?? given.nodes ?? given.cluster) !== undefined)
    throw new ScenarioFailure(
      'plans: a project has its own swarm: set managers, workers and labels in its swarmlab.yml',
    );
  return { ...ownSetupOf(isWhole ? withoutFile : given), project };
}

function ownSetupOf(given: PlanOptions): Setup {
  const { file, scenario } = given;
  const setup = optionOrAlias('plans', given, 'setup', 'begin') ?? [];
  const hasSetup = typeof setup === 'function' || setup.length > 0;
  if (scenario !== undefined) {
    if (!hasSetup && file === undefined) return { lines: [], scenario };
    throw new ScenarioFailure(
      'plans: `scenario` takes the place of `setup` and `file`: move those into its script',
    );
  }
  if (file !== undefined && !stackFile.test(file)) {
    if (!hasSetup) return { lines: [], file };
    throw new ScenarioFailure(`plans: ${file} takes the place of \`setup\`: move those lines into it`);
  }
  if (typeof setup !== 'function' && (file === undefined || hasSetup || !outsideFolder.test(file)))
    return { lines: [...setup, ...(file === undefined ? [] : deployLines(file))] };
  const script = (lab: Lab): unknown => {
    const result = typeof setup === 'function' ? setup(lab) : undefined;
    if (file !== undefined) {
      lab.stack.deploy(stackNameOfFile(file), file);
      lab.untilConverged();
    }
    // The runner refuses a promise.
    return result;
  };
  return { lines: [], scenario: { title: 'setup', script } };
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

function deployLines(file: string): readonly string[] {
  if (outsideFolder.test(file))
    throw new ScenarioFailure(
      `plans.file: lines read only the current folder, and ${file} may lie outside it: write \`setup\` as a function`,
    );
  return [
    `docker stack deploy -c ${quoted(file.replaceAll('\\', '/'))} ${quoted(stackNameOfFile(file))}`,
    'lab wait converged',
  ];
}

function stackNameOfFile(file: string): string {
  return file
    .replace(/^.*[/\\]/, '')
    .replace(stackFile, '')
    .replace(/[^\w-]+/g, '-');
}
