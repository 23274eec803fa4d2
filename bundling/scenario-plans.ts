// Records the included scenarios as plans, which the page downloads on demand. Their README gives the topics.

import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Plugin } from 'vite';
import { programsIn } from '../src/apps/cli/run/programs.ts';
import { type RecordedRun, recordRun } from '../src/apps/cli/run/record-file.ts';
import { type ScenarioTopic, scenarioListPath } from '../src/apps/web/scenario-list.ts';
import { groupsOf } from '../src/lab/base/groups.ts';

const folder = fileURLToPath(new URL('../sim-scenarios/', import.meta.url));

interface ListedFile {
  readonly topic: string;
  readonly name: string;
  readonly file: string;
  /** It serves as the title of a script. */
  readonly description: string;
}

export function listedFiles(): readonly ListedFile[] {
  return readFileSync(`${folder}README.md`, 'utf8')
    .split(/^## /m)
    .flatMap((section) =>
      Array.from(
        section.matchAll(/^\| \[(([\w-]+)\.(?:ts|sh))\]\S+ \| (.*) \|\r?$/gm),
        ([, file, name = '', description = '']) => ({
          topic: section.split(/\r?\n/, 1).join(),
          name,
          file: folder + file,
          description: description.replaceAll('`', ''),
        }),
      ),
    );
}

/** One run for each scenario of the file. */
export async function recordListed({ file, description }: ListedFile): Promise<readonly RecordedRun[]> {
  const runs: RecordedRun[] = [];
  for (const program of await programsIn(file, {}))
    runs.push(await recordRun(file, { title: description, ...program }, { quiet: true }));
  return runs;
}

export function scenarioPlans(): Plugin {
  return {
    name: 'scenario-plans',
    async generateBundle(_options, _bundle, isWrite) {
      if (!isWrite) return;
      const emit = (fileName: string, data: unknown): string =>
        this.emitFile({ type: 'asset', fileName, source: JSON.stringify(data) });
      const topics: ScenarioTopic[] = [];
      for (const files of groupsOf(listedFiles(), ({ topic }) => topic)) {
        const scenarios: ScenarioTopic['scenarios'][number][] = [];
        for (const listed of files)
          for (const [i, { plan }] of (await recordListed(listed)).entries()) {
            const path = `assets/scenario-${listed.name}-${i + 1}.json`;
            emit(path, plan);
            scenarios.push({ title: plan.narration?.title ?? listed.description, name: listed.name, path });
          }
        topics.push({ topic: files[0].topic, scenarios });
      }
      emit(scenarioListPath, topics);
    },
  };
}
