// Reads a user's file as a workload. In between, the workload is plain data, which a job can carry.

import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { dirname, relative, resolve, sep } from 'node:path';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { fileText } from '../../lab/base/file-text.ts';
import { embeddedPlan } from '../../lab/session/export/embedded.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { isPlan, readPlan } from '../../lab/session/plan/read.ts';
import { openSession } from '../../lab/session/saved-session.ts';
import { fileKindOf } from '../io/file-kind.ts';
import { readFolder } from '../io/folder.ts';
import { warnOfEncoding } from '../io/output.ts';
import { isFile, modulesOf, warnOfModuleEncodings } from '../io/scenario-modules.ts';
import { messageOf, readSessionFile } from '../io/session-file.ts';
import { planWorkload, sessionWorkload } from './plan-workload.ts';
import { scenariosIn } from './scenario-file.ts';
import { placeBelow } from './script-place.ts';
import { type Script, scriptWorkload } from './script-workload.ts';
import type { Workload } from './workload.ts';
import { WorkloadFiles } from './workload-files.ts';

/** `file` is the path as the user gave it. A scenario is named by its hash: its code is never copied. */
export type WorkloadSpec = { readonly file: string } & (
  | ({ readonly kind: 'script' } & Script)
  | { readonly kind: 'plan'; readonly plan: Plan }
  | { readonly kind: 'session'; readonly text: string }
  | { readonly kind: 'scenario'; readonly hash: string }
);

/**
 * Reads a script, plan, saved session or scenario.
 * @throws ScenarioFailure with the name of the file
 */
export function readWorkload(file: string, kind = fileKindOf(file)): WorkloadSpec {
  try {
    if (!isFile(file)) throw new ScenarioFailure('there is no such file');
    if (kind === 'scenario') {
      warnOfModuleEncodings(file);
      return { file, kind, hash: scenarioHash(file) };
    }
    const text = kind === 'script' ? fileText(readFileSync(file)) : readSessionFile(file);
    warnOfEncoding(relative('.', file), text);
    const plan = kind === 'script' ? embeddedPlan(text) : isPlan(text) ? text : undefined;
    if (plan !== undefined) return { file, kind: 'plan', plan: readPlan(plan) };
    if (kind === 'script') return { file, kind, text };
    if (text.trim() === '') throw new ScenarioFailure('the file is empty: name a plan or a saved session');
    openSession(text);
    return { file, kind: 'session', text };
  } catch (error) {
    throw new ScenarioFailure(`${file}: ${messageOf(error)}`);
  }
}

/** A workload that is started from the current folder, with the files that it sees. */
export function withFiles(spec: WorkloadSpec): {
  readonly workload: WorkloadSpec;
  readonly files: WorkloadFiles;
} {
  if (spec.kind === 'script') {
    const start = readFolder(resolve('.'));
    const place = placeBelow(start, relative('.', spec.file).split(sep), spec.text);
    if (place !== undefined) return { workload: { ...spec, place }, files: new WorkloadFiles(start) };
  }
  return { workload: spec, files: filesBeside(spec.file) };
}

/** The files beside a workload's file. */
export function filesBeside(file: string): WorkloadFiles {
  return new WorkloadFiles(readFolder(dirname(resolve(file))));
}

/**
 * @param watchdog ends the process if a scenario computes without end
 * @throws ScenarioFailure if a scenario cannot be loaded
 */
export function workloadOf(spec: WorkloadSpec, { fill }: WorkloadFiles, watchdog = false): Workload {
  switch (spec.kind) {
    case 'script':
      return scriptWorkload(spec, fill);
    case 'plan':
      // Only a recording has an end time.
      return {
        ...planWorkload(spec.plan, fill),
        ...(spec.plan.until !== undefined && { seed: spec.plan.seed, isRecording: true }),
      };
    case 'session':
      return { ...sessionWorkload(spec.text, fill), isRecording: true };
    case 'scenario':
      return loadScenario(spec.file, watchdog);
  }
}

function loadScenario(file: string, watchdog: boolean): Workload {
  const [scenario, ...others] = scenariosIn(file, watchdog);
  if (scenario !== undefined && others.length === 0) return scenario.workload();
  throw new ScenarioFailure(
    `${file}: it has ${others.length + 1} scenarios: use a file that exports only one`,
  );
}

/** A hash of a module and of those that it imports by relative paths. Line endings do not count. */
export function scenarioHash(file: string): string {
  const hash = createHash('sha256');
  for (const path of modulesOf(file)) {
    const text = readFileSync(path, 'latin1').replaceAll('\r\n', '\n');
    hash.update(`${text.length}:${text}`);
  }
  return hash.digest('hex');
}
