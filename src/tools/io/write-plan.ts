// Writes the file of `--plan`.

import { textFor } from '../../lab/session/export/plan-file.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';
import { OutputFile } from './output-file.ts';
import { outputKinds } from './output-kinds.ts';

/** @throws ScenarioFailure if the file cannot be written */
export function writePlan(file: string, plan: Plan): void {
  new OutputFile('--plan', file, outputKinds.plan).write(textFor(file, plan));
}
