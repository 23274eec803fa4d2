// Test harness that runs a script to its end or to a given time, and returns the world.

import { readdirSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect } from 'vitest';
import type { Lab } from '../../../src/lab/api/lab.ts';
import type { Outcome, Scenario } from '../../../src/lab/api/scenario.ts';
import { english } from '../../../src/lab/explain/catalogue/english.ts';
import { localize } from '../../../src/lab/explain/draft.ts';
import { draftExplanation } from '../../../src/lab/explain/explain.ts';
import type { Explanation, ExplanationLink } from '../../../src/lab/explain/explanation.ts';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import type { ReplayableRun } from '../../../src/lab/explain/replay.ts';
import type { ClusterRequest } from '../../../src/lab/setup/cluster.ts';
import type { SwarmWorld } from '../../../src/simulation/cluster/types.ts';
import type { Reader } from '../../../src/simulation/store/reader.ts';
import { loadScenarios } from '../../../src/tools/io/load-scenario.ts';
import { runScenario } from '../../../src/tools/run/scenario.ts';
import { translationErrors } from './chinese.ts';

/**
 * The world at the end of a script.
 * @throws Error if the script fails
 */
export function play(
  cluster: ClusterRequest,
  script: (lab: Lab) => void,
  seed = '1',
): { readonly world: SwarmWorld } {
  const { outcome, world } = run({ title: 'test', cluster, script }, seed);
  if (!outcome.passed) throw new Error(outcome.failure);
  return { world };
}

/** The world of a scenario at virtual time `time` (microseconds), or at its end if that comes first. */
export function playUntil(scenario: Scenario, seed: string, time: number): { readonly world: SwarmWorld } {
  return run({ ...scenario, limits: { time: `${time}us` } }, seed);
}

export function run(
  scenario: Scenario,
  seed: string,
): { readonly outcome: Outcome; readonly world: SwarmWorld } {
  let ended: SwarmWorld | undefined;
  const outcome = runScenario(scenario, {
    seed,
    onEnd: (world) => {
      ended = world;
    },
  });
  if (ended === undefined) throw new Error(outcome.failure);
  return { outcome, world: ended };
}

/** What the most advanced manager has committed. */
export function reader({ world }: { readonly world: SwarmWorld }): Reader {
  const state = RunRecord.of(world).state();
  if (state === undefined) throw new Error('no manager runs');
  return state;
}

/** Service options that restrict tasks to workers. */
export const onWorkers = { constraints: ['node.role==worker'] };

/** Explains a subject, and checks its Chinese translation. */
export function explainIn(record: RunRecord, subject: string): Explanation {
  const draft = draftExplanation(record, subject);
  expect(translationErrors(record, draft), subject).toEqual([]);
  return localize(draft, english);
}

export function explain(run: ReplayableRun, subject: string): Explanation {
  return explainIn(RunRecord.of(run), subject);
}

/** Runs a script and explains `subject` at its end. */
export function explained(
  cluster: ClusterRequest,
  script: (lab: Lab) => void,
  subject: string,
  seed = '1',
): Explanation {
  return explain(play(cluster, script, seed).world, subject);
}

/** All shipped scenarios. */
export function shippedScenarios(): readonly Scenario[] {
  const folder = new URL('../../../sim-scenarios/', import.meta.url);
  const files = readdirSync(folder).filter((name) => name.endsWith('.ts'));
  return files.sort().flatMap((name) => loadScenarios(fileURLToPath(new URL(name, folder))));
}

/** The sentences of a chain. */
export function sentences({ chain }: Explanation): readonly string[] {
  return chain.map(({ sentence }) => sentence);
}

/** The link whose sentence matches. */
export function linkOf({ chain }: Explanation, pattern: RegExp): ExplanationLink {
  const link = chain.find(({ sentence }) => pattern.test(sentence));
  if (link === undefined) throw new Error(`no link ${pattern} in ${JSON.stringify(chain, undefined, 1)}`);
  return link;
}
