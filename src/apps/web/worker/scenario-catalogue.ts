// Lists the included scenarios under the headings of their README, and records one as a plan with its narration.

import type { Scenario } from '../../../lab/api/scenario.ts';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import type { Plan } from '../../../lab/session/plan/plan.ts';
import { assert } from '../../../simulation/sim/assert.ts';
import { narratedPlan } from '../../../tools/chapters/narrated-plan.ts';
import { ChapterRecorder, type RecordedChapter } from '../../../tools/chapters/record.ts';
import { scenarioWorkload } from '../../../tools/run/scenario-workload.ts';
import { scriptWorkload } from '../../../tools/run/script-workload.ts';
import { problemLines, scriptOutcome } from '../../../tools/run/session-run.ts';
import { runTestSync } from '../../../tools/run/test.ts';
import type { Workload } from '../../../tools/run/workload.ts';
import type { ListedScenario, ScenarioTopic } from '../scenario-protocol.ts';

/** The text of a script, or the default export of a module. */
type FileContent = string | Scenario | readonly Scenario[];

interface Entry extends Pick<ListedScenario, 'title' | 'zh'> {
  workload(): Workload;
}

interface Recording {
  readonly plan: Plan;
  readonly chapters: readonly RecordedChapter[];
}

/** A table row with a file, its name and its description. Files in subfolders do not match. */
const row = /^\| \[(([\w-]+)\.(?:ts|sh))\]\S+ \| (.*) \|\r?$/gm;

export class ScenarioCatalogue {
  readonly topics: ScenarioTopic[] = [];
  readonly #entries = new Map<string, readonly Entry[]>();

  constructor(readme: string, read: (file: string) => FileContent) {
    for (const section of readme.split(/^## /m)) {
      const scenarios: ListedScenario[] = [];
      for (const [, file = '', name = '', description = ''] of section.matchAll(row)) {
        const entries = entriesOf(file, read(file), description);
        this.#entries.set(name, entries);
        scenarios.push(...entries.map(({ title, zh }, index) => ({ title, zh, name, index })));
      }
      const [topic = ''] = section.split(/\r?\n/, 1);
      if (scenarios.length > 0) this.topics.push({ topic, scenarios });
    }
  }

  /**
   * Runs a scenario with the default seed of `swarmlab run`.
   * @throws ScenarioFailure if the run fails, because the narration would then be untrue
   */
  record({ name, index }: ListedScenario): Recording {
    const entry = this.#entries.get(name)?.[index];
    assert(entry !== undefined, 'the scenario is listed');
    let recorder: ChapterRecorder | undefined;
    const run = runTestSync(
      { workload: entry.workload(), seed: '1' },
      {
        hasStory: false,
        onSession: (session) => {
          recorder = new ChapterRecorder(session);
        },
      },
    );
    const { passed, failure } = scriptOutcome(run);
    if (!passed) throw new ScenarioFailure(problemLines(run)[0] ?? `${run.location}: ${failure}`);
    const chapters = recorder?.chapters([]) ?? [];
    return { plan: narratedPlan(run.plan() ?? run.session.plan, entry, chapters), chapters };
  }
}

/** A script has no title of its own, and takes its description. It gets no files to read. */
function entriesOf(file: string, content: FileContent, description: string): readonly Entry[] {
  if (typeof content === 'string')
    return [
      {
        title: description.replaceAll('`', ''),
        workload: () => scriptWorkload({ file, text: content }, () => {}),
      },
    ];
  return [content].flat().map((scenario) => ({
    title: scenario.title,
    zh: scenario.zh,
    workload: () => scenarioWorkload(scenario, { locate: () => file, folder: '.' }),
  }));
}
