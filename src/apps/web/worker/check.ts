// `swarmlab check` for a stack file in the page's editor. It is loaded on demand and runs in its own worker.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import type { Language } from '../../../lab/base/language.ts';
import { noColour } from '../../../lab/base/screen.ts';
import { quoted } from '../../../lab/base/shell-words.ts';
import { render } from '../../../lab/explain/catalogue/message.ts';
import { type Catalogue, english } from '../../../tools/stack-check/catalogue/english.ts';
import { checkAndFix } from '../../../tools/stack-check/fixes/check-with-fixes.ts';
import { reportText } from '../../../tools/stack-check/report/text.ts';
import type { CheckProgress, CheckRequest } from '../protocol.ts';

/** The Chinese one is downloaded on first use. */
async function catalogueOf(language: Language): Promise<Catalogue> {
  return language === 'zh'
    ? (await import('../../../tools/stack-check/catalogue/chinese.ts')).chinese
    : english;
}

export async function check(
  { name, text, stack, language }: CheckRequest,
  post: (progress: CheckProgress) => void,
): Promise<void> {
  const catalogue = await catalogueOf(language);
  try {
    const result = await checkAndFix(
      { stack, path: name, text, env: new Map() },
      {
        onTrial: (_name, _number, _of, message) => post({ kind: 'trial', trial: render(message, catalogue) }),
      },
    );
    post({
      kind: 'report',
      report: reportText(result, {
        file: name,
        args: quoted(name),
        paint: noColour,
        isVerbose: true,
        catalogue,
      }),
      fixed: result.mended,
    });
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    post({ kind: 'failed', reason: error.message });
  }
}
