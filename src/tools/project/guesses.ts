// The guesses that the answer of a run, a campaign or a search about a project rests on.

import { count, listOf } from '../../lab/base/wording.ts';
import { type Assumption, assumptionsOf } from './assumptions.ts';
import type { OpenProject } from './project.ts';
import { isLongRunning, localData, type StackService } from './services/services.ts';

export function guessesOf(project: OpenProject, services: readonly StackService[]): readonly Assumption[] {
  const {
    isReal,
    settings,
    setup: { cluster },
  } = project;
  const guess = (
    id: string,
    about: Assumption['about'],
    text: string,
    items: readonly string[],
  ): readonly Assumption[] =>
    items.length === 0 ? [] : [{ id, about, text: `${text} ${listOf(items, 6)}`, isCondition: false }];
  const size = [
    settings.managers === undefined ? count(cluster.managers, 'manager') : [],
    settings.workers === undefined ? count(cluster.workers ?? 0, 'worker') : [],
  ].flat();
  const running = services.filter(isLongRunning);
  const times = running
    .filter(({ profile }) => profile.stated.respondsAfter === undefined)
    .map(({ image, profile }) => `${profile.respondsAfter} for ${image}`);
  const kept = running
    .filter(({ profile }) => profile.data === undefined && !profile.isDatabase)
    .flatMap(({ name, storage }) =>
      storage
        .filter(({ holdsData, scope }) => holdsData && scope === 'local')
        .map(({ target }) => `${target} of ${name}`),
    );
  const external = running
    .flatMap(localData)
    .filter(({ isScopeGuessed }) => isScopeGuessed)
    .map(({ name }) => name);
  const unset = project.stacks.flatMap((stack) => stack.unset.map(({ name }) => name));
  const final = running
    .filter(({ spec }) => spec.task.restart?.condition === 'on-failure')
    .filter(({ profile }) => profile.stated.stopCode === undefined && profile.stopsIn !== 'ignores')
    .map(({ name }) => name);
  return [
    ...guess('swarm-size', 'swarm', 'the swarm has', isReal ? [] : size),
    ...guess('startup-time', 'program', 'the startup takes', [...new Set(times)]),
    ...guess('exit-code-on-stop', 'program', 'the stop signal leads to exit code 0 in', final),
    ...guess('files-are-data', 'volume', 'the files must be kept in', kept),
    ...guess('local-external-volume', 'volume', 'each machine has its own', [...new Set(external)]),
    ...guess('unset-variables', 'variable', 'stand-ins replace the unset variables', [...new Set(unset)]),
    // Only the stack check sends requests in the place of a proxy.
    ...assumptionsOf(project, services).filter(
      ({ about, isCondition }) => isCondition || (about !== 'proxy' && about !== 'variable'),
    ),
  ];
}
