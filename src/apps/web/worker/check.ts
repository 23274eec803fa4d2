// `swarmlab check` for the files of the page. It is loaded on demand and runs in its own worker.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { loadProject } from '../../../tools/project/load/load-project.ts';
import { memoryTree } from '../../../tools/project/load/memory-tree.ts';
import { readSettings } from '../../../tools/project/load/settings.ts';
import { stackFilesOf } from '../../../tools/project/project.ts';
import { checkStack } from '../../../tools/stack-check/check.ts';
import { fixStack } from '../../../tools/stack-check/fixes/check-with-fixes.ts';
import { GridBuilder } from '../../../tools/stack-check/grid/grid.ts';
import type { CheckProgress, CheckRequest } from '../check-protocol.ts';
import { reportOf, reportWithFixes } from './check-report.ts';

export async function check(
  { folder, files, path }: CheckRequest,
  post: (progress: CheckProgress) => void,
): Promise<void> {
  try {
    const tree = memoryTree(new Map(files.map(({ name, text }) => [name, text])), folder);
    const project = loadProject(tree, [path], {}, { onChoice: (lines) => post({ kind: 'choice', lines }) });
    const [stacks, settings] = [stackFilesOf(project), readSettings(...project.settings)];
    const builder = new GridBuilder();
    const result = await checkStack(stacks, {
      ...settings,
      onResult: (trial, setting) => {
        builder.add(trial, setting);
        post({ kind: 'trials', grid: builder.grid(), part: builder.progress });
      },
    });
    post({ kind: 'findings', grid: builder.grid(result), report: reportOf(result, builder) });
    post({
      kind: 'done',
      report: reportWithFixes(await fixStack(stacks, result, settings), builder, project),
    });
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    post({ kind: 'failed', reason: error.message });
  }
}
