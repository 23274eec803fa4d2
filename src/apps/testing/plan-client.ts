// The Docker client that the options of `plans` describe: a function (`client`), or a process (`program`).

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { checkProgram } from '../client/options.ts';
import type { PlanOptions, TestPlan } from './plan-options.ts';

/**
 * The members of a plan that describe its client; undefined if it has none.
 * @throws ScenarioFailure if there are two clients, or settings without a client
 */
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
