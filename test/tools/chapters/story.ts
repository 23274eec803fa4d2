// Records a script or a scenario as the playground does, and prints its chapters as the terminal does.

import { ScenarioCatalogue } from '../../../src/apps/web/worker/scenario-catalogue.ts';
import type { Scenario } from '../../../src/lab/api/scenario.ts';
import { noColour } from '../../../src/lab/base/screen.ts';
import { chapterTexts } from '../../../src/tools/chapters/catalogue/en/chapters.ts';
import type { RecordedChapter } from '../../../src/tools/chapters/record.ts';
import { terminalChapters } from '../../../src/tools/chapters/text.ts';

export function printed(
  chapters: readonly RecordedChapter[],
  t = chapterTexts,
  columns = 100,
): readonly string[] {
  return terminalChapters(chapters, { columns, paint: noColour, t, listsChecks: true });
}

export function storyOf(content: string | Scenario) {
  const recording = new ScenarioCatalogue('| [story.sh](story.sh) | A story |', () => content).record({
    title: '',
    name: 'story',
    index: 0,
  });
  return { ...recording, last: printed(recording.chapters).at(-1) ?? '' };
}
