// `swarmlab check` for the files of the page. It is loaded on demand and runs in its own worker.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { withoutRejected } from '../../../tools/project/deploy/deploy.ts';
import { loadProject } from '../../../tools/project/load/load-project.ts';
import { memoryTree } from '../../../tools/project/load/memory-tree.ts';
import { readSettings } from '../../../tools/project/load/settings.ts';
import { stackFilesOf } from '../../../tools/project/project.ts';
import { checkStack } from '../../../tools/stack-check/check.ts';
import { fixStack } from '../../../tools/stack-check/fixes/check-with-fixes.ts';
import { GridBuilder } from '../../../tools/stack-check/grid/grid.ts';
import { localizeResult } from '../../../tools/stack-check/localize.ts';
import type { CheckOrder, CheckProgress } from '../check-protocol.ts';
import { reportOf, reportWithFixes } from './check-report.ts';
import { catalogueOf } from './run.ts';

export async function check(
  { folder, files, path, language }: CheckOrder,
  post: (progress: CheckProgress) => void,
): Promise<void> {
  const catalogue = await catalogueOf(language);
  try {
    const tree = memoryTree(new Map(files.map(({ name, text }) => [name, text])), folder);
    const project = await withoutRejected(
      loadProject(tree, [path], {}, { onChoice: (lines) => post({ kind: 'choice', lines }) }),
    );
    const stacks = stackFilesOf(project);
    const settings = { ...readSettings(...project.settings), skipped: project.skipped };
    const builder = new GridBuilder(catalogue);
    const result = await checkStack(stacks, {
      ...settings,
      onResult: (trial, setting) => {
        builder.add(trial, setting);
        post({ kind: 'trials', grid: builder.grid(), part: builder.progress });
      },
    });
    const shown = localizeResult(result, catalogue);
    post({ kind: 'findings', grid: builder.grid(shown), report: reportOf(shown, builder, catalogue) });
    const fixed = localizeResult(await fixStack(stacks, result, settings), catalogue);
    post({ kind: 'done', report: reportWithFixes(fixed, builder, project, catalogue) });
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    post({ kind: 'failed', reason: error.message });
  }
}
