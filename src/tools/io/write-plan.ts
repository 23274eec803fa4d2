// Writes the file of `--plan`.

import { writeFileSync } from 'node:fs';
import { ScenarioFailure } from '../../lab/base/failure.ts';
import { textFor } from '../../lab/session/export/plan-file.ts';
import type { Plan } from '../../lab/session/plan/plan.ts';

/** @throws ScenarioFailure if the file cannot be written */
export function writePlan(file: string, plan: Plan): void {
  try {
    writeFileSync(file, textFor(file, plan));
  } catch (error) {
    throw new ScenarioFailure(`--plan ${file}: ${error instanceof Error ? error.message : String(error)}`);
  }
}
