// `swarmlab check` for a stack file in the page's editor. It is loaded on demand and runs in its own worker.

import { ScenarioFailure } from '../../base/failure.ts';
import { unpainted } from '../../base/screen.ts';
import { checkAndMend } from '../../stack-check/check-with-fixes.ts';
import { reportText } from '../../stack-check/report-text.ts';
import type { CheckProgress, CheckRequest } from '../protocol.ts';

export async function check(
  { name, text, stack }: CheckRequest,
  post: (progress: CheckProgress) => void,
): Promise<void> {
  try {
    const result = await checkAndMend(
      { stack, text, env: new Map() },
      { told: (trial) => post({ kind: 'trial', trial }) },
    );
    post({ kind: 'report', report: reportText(result, name, unpainted), fixed: result.mended });
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    post({ kind: 'failed', reason: error.message });
  }
}
