// The guesses that the answer of a run, a campaign or a search about a project rests on.

import { type Assumption, assumptionsOf } from './assumptions.ts';
import { inEnglish, list, type Message, msg, type Text } from './catalogue/message.ts';
import type { OpenProject } from './project.ts';
import { isLongRunning, localData, type StackService } from './services/services.ts';

export function guessesOf(
  project: OpenProject,
  services: readonly StackService[],
): readonly Assumption<Message>[] {
  const {
    isReal,
    settings,
    setup: { cluster },
  } = project;
  const guess = (
    id: string,
    about: Assumption['about'],
    sentence: 'swarmSize' | 'startupTakes' | 'stopsWithZero' | 'filesAreData' | 'localVolumes' | 'standIns',
    items: readonly Text[],
  ): readonly Assumption<Message>[] =>
    items.length === 0 ? [] : [{ id, about, text: msg(sentence, list(items)), isCondition: false }];
  const size = [
    settings.managers === undefined ? msg('nodes', cluster.managers, 'manager') : [],
    settings.workers === undefined ? msg('nodes', cluster.workers ?? 0, 'worker') : [],
  ].flat();
  const running = services.filter(isLongRunning);
  const times = running
    .filter(({ profile }) => profile.stated.respondsAfter === undefined)
    .map(({ image, profile }) => msg('timeFor', profile.respondsAfter, image));
  const kept = running
    .filter(({ profile }) => profile.data === undefined && !profile.isDatabase)
    .flatMap(({ name, storage }) =>
      storage
        .filter(({ holdsData, scope }) => holdsData && scope === 'local')
        .map(({ target }) => msg('pathOf', target, name)),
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
    ...guess('swarm-size', 'swarm', 'swarmSize', isReal ? [] : size),
    ...guess('startup-time', 'program', 'startupTakes', [
      ...new Map(times.map((time) => [inEnglish(time), time])).values(),
    ]),
    ...guess('exit-code-on-stop', 'program', 'stopsWithZero', final),
    ...guess('files-are-data', 'volume', 'filesAreData', kept),
    ...guess('local-external-volume', 'volume', 'localVolumes', [...new Set(external)]),
    ...guess('unset-variables', 'variable', 'standIns', [...new Set(unset)]),
    // Only the stack check sends requests in the place of a proxy.
    ...assumptionsOf(project, services).filter(
      ({ about, isCondition }) => isCondition || (about !== 'proxy' && about !== 'variable'),
    ),
  ];
}
