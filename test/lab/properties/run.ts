// Runs a plan with properties for the tests of this folder.

import { propertyFailureText } from '../../../src/lab/properties/failure.ts';
import { readPlan } from '../../../src/lab/session/plan/read.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { play } from '../../../src/tools/run/plan.ts';

export type Line = readonly [at: string, type: string];

export interface Setup {
  readonly until?: string;
  readonly managers?: number;
  readonly workers?: number;
  readonly seed?: string;
  readonly onSession?: (session: Session) => void;
}

export async function runLines(lines: readonly Line[], setup: Setup = {}) {
  const { until, managers = 3, workers = 3, seed = '1', onSession } = setup;
  const typed = lines.map(([at, type]) => ({ at, type }));
  const plan = readPlan(JSON.stringify({ swarmlab: 'plan', lines: typed, until }));
  const session = new Session({ seed, cluster: { managers, workers }, fresh: false });
  onSession?.(session);
  await play(plan, session, new Terminals({ session, print: () => {} }));
  return session;
}

/** @returns the failures as a run prints them; `held` if there are none */
export async function verdict(
  properties: string | readonly string[],
  lines: readonly Line[],
  setup: Setup = {},
) {
  const stated = [properties].flat().map((text): Line => ['0s', `lab property '${text}'`]);
  const session = await runLines([...stated, ...lines], setup);
  return session.properties.failures.map(propertyFailureText).join('\n') || 'held';
}
