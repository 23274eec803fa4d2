// Reads the file that each run of a campaign begins with, and checks that it passes without faults.

import { ScenarioFailure } from '../base/failure.ts';
import { listOf } from '../explain/explanation.ts';
import { fileKindOf } from '../io/file-kind.ts';
import { recordFile } from '../run/record-file.ts';
import { generatePlan } from '../self-test/generate.ts';
import { generateSelfTest, selfTestProperty } from '../self-test/self-test.ts';
import { checkProperty } from '../session/conditions/parse.ts';
import type { Plan } from '../session/plan/plan.ts';
import { isPlan, readPlan } from '../session/plan/read.ts';
import { statesProperty, withProperties } from '../session/properties/lines.ts';
import { Session } from '../session/session.ts';
import { failedCommandText, firstUnexplained, runBaseline } from './failed-commands.ts';
import { runAndCheck } from './run-plan.ts';
import { withFaults } from './seed-plan.ts';

/**
 * @param file if absent, whole swarms are generated
 * @param onWarning called if a command of a saved session fails
 * @returns a function that gives the plan of each seed
 * @throws ScenarioFailure for a file or a property that cannot be read
 */
export async function plansOf(
  file: string | undefined,
  properties: readonly string[],
  onWarning: (text: string) => void,
): Promise<(seed: string) => Plan> {
  for (const line of properties) checkProperty('--property', line);
  if (file === undefined) {
    // A user's property refers to the services and machines of the ordinary generated plans.
    const generate = properties.length > 0 ? generatePlan : generateSelfTest;
    return (seed) => withProperties(generate(seed), [...properties, selfTestProperty]);
  }
  const setup = await planOf(file, onWarning);
  const hasProperty = properties.length > 0 || setup.lines.some(({ type }) => statesProperty(type));
  return (seed) => withProperties(withFaults(setup, seed), hasProperty ? properties : ['all converged']);
}

async function planOf(file: string, onWarning: (text: string) => void): Promise<Plan> {
  // With another seed a service may take longer to start, and the faults must not come early.
  const { text, hasFailed } = await recordFile(file);
  const { plan, saved } = planIn(file, text);
  // A property that is violated even without faults is a finding. Any other failure is an error in the file.
  if (hasFailed && (await runAndCheck(plan)).broken?.verdict !== 'violated')
    throw new ScenarioFailure(`${file} fails even without faults, for the reason above: fix that first`);
  // A scenario throws when a command fails, unless it expects that.
  if (fileKindOf(file) === 'scenario') return plan;
  const { failed, session } = await runBaseline(plan);
  const untyped = servicesIn(saved).filter((name) => !servicesIn(session).includes(name));
  if (untyped.length > 0) {
    throw new ScenarioFailure(
      `${file}: the session has no commands that create ${listOf(untyped)} (another docker client may have): start from a script that creates them`,
    );
  }
  const malformed = failed.find(({ words }) => statesProperty(words.join(' ')));
  if (malformed !== undefined) throw new ScenarioFailure(`${file}: ${malformed.message}`);
  const failure = await firstUnexplained(plan, failed);
  if (failure !== undefined) {
    // A plan or script can be edited. A saved session is a record, typing errors included.
    if (saved === undefined) throw new ScenarioFailure(`${file}: ${failedCommandText(failure)}`);
    onWarning(`${file}: ${JSON.stringify(failure.line)} fails even without faults: ${failure.message}`);
  }
  return inLastWorld(file, plan, session);
}

const newWorld = /\blab\s+(?:cluster\b|seed\s+[^\s;&|)])/;
const leadingNewWorld = /^\s*lab\s+(?:cluster|seed)\b[^;&|\n]*(?:;|&&|\n|$)\s*/;

/**
 * `lab cluster` or `lab seed` among the lines would replace the world of each run: with the same seed every
 * time, without the properties, and with other machines than the faults name. So the plan begins in the world
 * that the last such command creates.
 * @param session has run the plan
 */
function inLastWorld(file: string, plan: Plan, { beginning }: Session): Plan {
  const index = plan.lines.findLastIndex(({ type }) => newWorld.test(type));
  const line = plan.lines[index];
  if (line === undefined) return plan;
  const rest = line.type.replace(leadingNewWorld, '');
  if (newWorld.test(rest)) {
    throw new ScenarioFailure(
      `${file}: ${JSON.stringify(line.type)} would replace the swarm and the seed of each run: give \`lab cluster\` or \`lab seed\` a line of its own`,
    );
  }
  // Properties that are stated right before the command are meant for the new world.
  const before = plan.lines.slice(0, index);
  const properties = before.slice(before.findLastIndex(({ type }) => !statesProperty(type)) + 1);
  const lines = [
    ...properties,
    ...(rest === '' ? [] : [{ ...line, type: rest }]),
    ...plan.lines.slice(index + 1),
  ];
  return { ...plan, cluster: beginning.cluster, fresh: beginning.fresh, lines };
}

function servicesIn(session: Session | undefined): readonly string[] {
  return (
    session?.swarm
      .state()
      ?.list('service')
      .map(({ spec }) => spec.name) ?? []
  );
}

/**
 * @returns the plan, and the session if the file is a saved session
 * @throws ScenarioFailure if the file is neither
 */
function planIn(file: string, text: string): { readonly plan: Plan; readonly saved?: Session } {
  try {
    if (isPlan(text)) return { plan: readPlan(text) };
    const saved = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
    saved.load(text);
    return { plan: saved.plan, saved };
  } catch (error) {
    if (error instanceof ScenarioFailure) throw new ScenarioFailure(`${file}: ${error.message}`);
    throw error;
  }
}
