// A project as it may leave the process: without the hidden values of its variables.

import type { Mask } from '../io/masks.ts';
import { ShownValues } from './load/shown-values.ts';
import { openStack } from './load/stack-file.ts';
import { type Project, stackFilesOf } from './project.ts';

export function withShownValues(project: Project): Project {
  const shown = shownValuesOf(project);
  const stacks = project.stacks.map((stack) => {
    const given = new Map(stack.env);
    return { ...stack, env: [...shown.of(stack.stack)].filter(([name]) => given.has(name)) };
  });
  return { ...project, stacks };
}

/** A text that reports show for another reason, as part of a path or a machine's name, is not masked. */
export function masksOf(project: Project): readonly Mask[] {
  if (project.stacks.every(({ env }) => env.length === 0)) return [];
  const { stacks, ...rest } = withShownValues(project);
  const shownAnyway = JSON.stringify([rest, stacks.map(({ realFiles, ...stack }) => stack)]).toLowerCase();
  return shownValuesOf(project).masks.filter(({ text }) => !shownAnyway.includes(text.toLowerCase()));
}

function shownValuesOf(project: Project): ShownValues {
  return new ShownValues(stackFilesOf(project).map(openStack));
}
