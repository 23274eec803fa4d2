// `swarmlab check` for the files of the page. It is loaded on demand and runs in its own worker.

import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { withoutRejected } from '../../../tools/project/deploy/deploy.ts';
import { mayBeRead } from '../../../tools/project/load/file-names.ts';
import type { FileTree } from '../../../tools/project/load/file-tree.ts';
import { loadProject } from '../../../tools/project/load/load-project.ts';
import { placeText } from '../../../tools/project/load/locate.ts';
import { memoryTree } from '../../../tools/project/load/memory-tree.ts';
import { StackRejection } from '../../../tools/project/load/rejection.ts';
import { readSettings } from '../../../tools/project/load/settings.ts';
import { isWholeProjectIn, settingsIn } from '../../../tools/project/load/settings-file.ts';
import { stackFilesOf } from '../../../tools/project/project.ts';
import { withEntries } from '../../../tools/stack-check/acceptance.ts';
import { checkStack } from '../../../tools/stack-check/check.ts';
import { GridBuilder } from '../../../tools/stack-check/grid/grid.ts';
import { localizeResult } from '../../../tools/stack-check/localize.ts';
import { fixStack } from '../../../tools/stack-check/remedies/check-with-fixes.ts';
import type { CheckOrder, CheckProgress, CheckRequest } from '../check-protocol.ts';
import { reportOf, reportWithFixes } from './check-report.ts';
import { catalogueOf } from './run.ts';

type Post = (progress: CheckProgress) => void;

export async function check(order: CheckOrder, post: Post): Promise<void> {
  try {
    await checkFiles(withAnswers(order, post), post);
  } catch (error) {
    if (!(error instanceof ScenarioFailure)) throw error;
    post(failureOf(error));
  }
}

function treeOf({ folder, files, variables = {} }: CheckRequest): FileTree {
  const tree = memoryTree(new Map(files.map(({ name, text }) => [name, text])), folder);
  return { ...tree, variables: () => new Map(Object.entries(variables)) };
}

function withAnswers(order: CheckOrder, post: Post): CheckOrder {
  const { answers = [], files, path } = order;
  if (answers.length === 0) return order;
  const [text, name] = settingsIn(treeOf(order), path);
  const file = { name, text: withEntries(text, answers) };
  post({ kind: 'settings', file });
  return { ...order, files: [...files.filter((each) => each.name !== name), file] };
}

async function checkFiles(order: CheckOrder, post: Post): Promise<void> {
  const { path, name, language, labels = [] } = order;
  const t = await catalogueOf(language);
  const tree = treeOf(order);
  const onChoice = (lines: readonly string[]): void => post({ kind: 'choice', lines });
  const isOneFile = !isWholeProjectIn(tree, path);
  // Says which files the page would have if they existed: none beside a single stack file, and only some of a folder.
  const wouldHave = (file: string): boolean => !isOneFile && mayBeRead(file);
  const project = await withoutRejected(loadProject(tree, [path], { name }, { onChoice, wouldHave }));
  const stacks = stackFilesOf(project).map((stack) => ({
    ...stack,
    nodeLabels: [...(stack.nodeLabels ?? []), ...labels],
  }));
  const settings = { ...readSettings(...project.settings), skipped: project.skipped };
  const builder = new GridBuilder(t);
  const context = { project, isOneFile, t };
  const result = await checkStack(stacks, {
    ...settings,
    onResult: (trial, setting) => {
      builder.add(trial, setting);
      post({ kind: 'trials', grid: builder.grid(), part: builder.progress });
    },
  });
  const shown = localizeResult(result, t);
  post({ kind: 'findings', grid: builder.grid(shown), report: reportOf(shown, context) });
  const fixed = localizeResult(await fixStack(stacks, result, settings), t);
  post({ kind: 'done', report: reportWithFixes(fixed, context) });
}

/** Converts an error to a message for the page. Unset variables become fields there, in place of the CLI's advice. */
function failureOf(failure: ScenarioFailure): CheckProgress {
  if (!(failure instanceof StackRejection)) return { kind: 'failed', reason: failure.message };
  const { place, error, unset } = failure;
  const reason = [placeText(place), error].filter((part) => part !== '').join(': ');
  return { kind: 'failed', reason, unset: unset.map((name) => ({ name })) };
}
