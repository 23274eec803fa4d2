// What each run of a campaign begins with, from a file. Part of the rim: reads files, and tries what they do.

import { listOf } from '../lab/explain/explanation.ts';
import { ScenarioFailure } from '../lab/failure.ts';
import { readWorld } from '../lab/plan/from-file.ts';
import type { Plan } from '../lab/plan/plan.ts';
import { isPlan, readPlan } from '../lab/plan/read.ts';
import { kindOf } from '../lab/script-file.ts';
import { Session } from '../lab/session.ts';
import { promising, withFaults } from './begun.ts';
import { drawPlan } from './draw.ts';
import { rehearse } from './rehearsal.ts';
import { tryPlan } from './try.ts';

/**
 * @param file without one whole swarms are drawn
 * @param say is told in a sentence of what the file does in vain
 * @returns the plan of each seed
 * @throws ScenarioFailure for a file or a promise that cannot be read
 */
export async function plansOf(
  file: string | undefined,
  promises: readonly string[],
  say: (text: string) => void,
): Promise<(seed: string) => Plan> {
  const { promises: said } = new Session({ seed: '1', cluster: { managers: 1 }, fresh: true });
  for (const line of promises) said.make(line);
  if (file === undefined) return (seed) => promising(drawPlan(seed), [...promises, 'all at rest']);
  const before = await planOf(file, say);
  const isPromising = promises.length > 0 || before.lines.some(({ type }) => isPromise(type));
  return (seed) => promising(withFaults(before, seed), isPromising ? promises : ['in the end all back']);
}

function isPromise(line: string): boolean {
  return /\blab promise\b/.test(line);
}

async function planOf(file: string, say: (text: string) => void): Promise<Plan> {
  const { text, hasFailed } = await readWorld(file);
  const { plan, saved } = planIn(file, text);
  // A promise that is broken without any trouble is what a campaign looks for, and everything else is a mistake.
  if (hasFailed && (await tryPlan(plan)).broken === undefined)
    throw new ScenarioFailure(`${file} fails by itself, for the reason above: mend that first`);
  // Scripts and scenarios have said what fails in them.
  if (kindOf(file) !== 'plan') return plan;
  const { failures, session } = await rehearse(plan);
  const untyped = servicesIn(saved).filter((name) => !servicesIn(session).includes(name));
  if (untyped.length > 0) {
    throw new ScenarioFailure(
      `${file}: nobody has typed in the lab what made ${listOf(untyped)}, as with other docker clients: begin with a script that does`,
    );
  }
  const [first] = failures;
  if (first === undefined) return plan;
  const what = `${file}: ${JSON.stringify(first.line)} fails even without trouble: ${first.said}`;
  // People edit plans. A session is as it was, typing errors and all.
  if (saved === undefined || isPromise(first.line))
    throw new ScenarioFailure(`${what}: mend that line, or take it out`);
  say(what);
  return plan;
}

function servicesIn(session: Session | undefined): readonly string[] {
  return (
    session?.swarm
      .state()
      ?.list('service')
      .map(({ spec }) => spec.name) ?? []
  );
}

/** @returns also the session that the plan was taken out of, if it was @throws ScenarioFailure */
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
