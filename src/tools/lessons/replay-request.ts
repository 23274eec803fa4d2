// Reads the command line and the file of `swarmlab run` in the playground's shell.

import { ScenarioFailure } from '../../lab/base/failure.ts';
import { isScenarioName } from '../../lab/base/scenario-name.ts';
import { stackName } from '../../lab/base/stack-name.ts';
import type { Call } from '../../lab/bash/shell.ts';
import { checkProperty } from '../../lab/properties/conditions/parse.ts';
import { embeddedPlan } from '../../lab/session/export/embedded.ts';
import { isPlan, readPlan } from '../../lab/session/plan/read.ts';
import { planWorkload } from '../run/plan-workload.ts';
import { scriptWorkload } from '../run/script-workload.ts';
import type { Test } from '../run/test.ts';
import { WorkloadFiles } from '../run/workload-files.ts';
import type { ReplayTexts } from './catalogue/en/replay.ts';

const flagsWithValue = ['--seed', '--property', '--faults', '--play'];
const switches = ['--keep-going', '--no-repair', '--invariants', '--strict'];

export const runUsage = "swarmlab run FILE [--seed SEED] [--property 'PROPERTY']... [--faults 'SCHEDULE']";

export interface ReplayRequest {
  readonly file: string;
  readonly text: string;
  /** Those beside it. */
  readonly files: WorkloadFiles;
  /** The values of each flag. */
  readonly flags: ReadonlyMap<string, readonly string[]>;
}

/** @throws ScenarioFailure for a flag or a file that the page cannot use */
export function readRequest(args: readonly string[], { shell }: Call, t: ReplayTexts): ReplayRequest {
  const [words, names]: [string[], string[]] = [[...args], []];
  const flags = new Map<string, readonly string[]>();
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    if (flagsWithValue.includes(word)) flags.set(word, [...(flags.get(word) ?? []), words.shift() ?? '']);
    else if (switches.includes(word)) flags.set(word, []);
    else if (word.startsWith('-')) throw new ScenarioFailure(t.noFlag(word));
    else names.push(word);
  }
  const [file] = names;
  if (file === undefined || names.length > 1 || [...flags.values()].flat().includes(''))
    throw new ScenarioFailure(t.usage(runUsage));
  for (const property of flags.get('--property') ?? []) checkProperty('--property', property);
  if (isScenarioName(file)) throw new ScenarioFailure(t.noScenario(file));
  const path = shell.path(file);
  const folder = shell.files.find(path.slice(0, path.lastIndexOf('/')) || '/');
  if (shell.files.find(path)?.kind !== 'file' || folder?.kind !== 'folder')
    throw new ScenarioFailure(t.noFile(file));
  return { file, text: shell.files.read(path), files: new WorkloadFiles(folder), flags };
}

/** For a script or a plan. */
export function testOf({ file, text, files, flags }: ReplayRequest): Test {
  const properties = flags.get('--property') ?? [];
  const json = isPlan(text) ? text : embeddedPlan(text);
  if (json === undefined)
    return { workload: scriptWorkload({ file, text }, files.fill), properties, seed: '1' };
  const plan = readPlan(json);
  return { workload: planWorkload(plan, files.fill), properties, seed: plan.seed };
}

export function stackOf(path: string, text: string) {
  return { stack: stackName(path.slice(path.lastIndexOf('/') + 1)), path, text };
}
