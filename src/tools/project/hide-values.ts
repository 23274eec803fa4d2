// Hides the values of a project's variables, in copies of the project that leave the process and in all output.

import { addProjectMasks, addRunValue } from '../io/hiding/masks.ts';
import { hideValuesInFile } from '../io/hiding/watch.ts';
import { ShownValues } from './load/shown-values.ts';
import { openStack, sourcesOf } from './load/stack-file.ts';
import { type Project, stackFilesOf } from './project.ts';

export function withShownValues(project: Project): Project {
  const shown = shownValuesOf(project);
  // Leave out `absentFiles`, so that the shards of a project match although their machines have different secret files.
  const stacks = project.stacks.map(({ absentFiles, ...stack }) => {
    const env = new Map(stack.env);
    return { ...stack, env: [...shown.of(stack.stack)].filter(([name]) => env.has(name)) };
  });
  return { ...project, stacks };
}

/** From now on, the process prints and writes none of the project's hidden values. */
export function hideValuesOf(project: Project): void {
  const hasVariables = project.stacks.some(({ env }) => env.length > 0);
  const { stacks, ...rest } = hasVariables ? withShownValues(project) : project;
  const shownText = JSON.stringify([rest, stacks.map(({ realFiles, ...stack }) => stack)]);
  const shown = hasVariables ? shownValuesOf(project) : undefined;
  addProjectMasks(shown?.masks ?? [], shownText);
  for (const text of shown?.ordinaryCredentials ?? []) addRunValue({ kind: 'ordinary', text });
  for (const { text } of stackFilesOf(project).flatMap(sourcesOf)) hideValuesInFile(text);
}

function shownValuesOf(project: Project): ShownValues {
  return new ShownValues(stackFilesOf(project).map(openStack));
}
