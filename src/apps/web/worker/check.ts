// `swarmlab check` for a stack file in the page's editor. It is loaded on demand and runs in its own worker.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { noColour } from '../../../lab/base/screen.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { checkAndFix } from '../../../tools/stack-check/fixes/check-with-fixes.ts';
import { reportText } from '../../../tools/stack-check/report/text.ts';
import type { CheckProgress, CheckRequest } from '../protocol.ts';

export async function check(
  { name, text, stack }: CheckRequest,
  post: (progress: CheckProgress) => void,
): Promise<void> {
  try {
    const result = await checkAndFix(
      { stack, path: name, text, env: new Map() },
      { onTrial: (trial) => post({ kind: 'trial', trial }) },
    );
    post({
      kind: 'report',
      report: reportText(result, { file: name, args: quoted(name), paint: noColour, isVerbose: true }),
      fixed: result.mended,
    });
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    post({ kind: 'failed', reason: error.message });
  }
}
