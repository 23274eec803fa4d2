// Lists what swarmlab has to guess about a project because its files do not say it, such as the size of the swarm and
// the startup time of each image. Reports print these guesses, because their results depend on them.

import { type Assumption, assumptionsOf } from './assumptions.ts';
import { inEnglish, list, type Message, msg, type Text } from './catalogue/message.ts';
import { isOneMachine, smallestSwarm } from './cluster/size.ts';
import type { OpenProject } from './project.ts';
import { isLongRunning, localData, type StackService } from './services/services.ts';

export function guessesOf(
  project: OpenProject,
  services: readonly StackService[],
): readonly Assumption<Message>[] {
  const guess = (
    id: string,
    about: Assumption['about'],
    sentence: 'startupTakes' | 'stopsWithZero' | 'filesAreData' | 'localVolumes' | 'standIns',
    items: readonly Text[],
  ): readonly Assumption<Message>[] =>
    items.length === 0 ? [] : [{ id, about, text: msg(sentence, list(items)), isCondition: false }];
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
    ...sizeGuess(project, services),
    ...guess('startup-time', 'program', 'startupTakes', [
      ...new Map(times.map((time) => [inEnglish(time), time])).values(),
    ]),
    ...guess('exit-code-on-stop', 'program', 'stopsWithZero', final),
    ...guess('files-are-data', 'volume', 'filesAreData', kept),
    ...guess('local-external-volume', 'volume', 'localVolumes', [...new Set(external)]),
    ...guess('unset-variables', 'variable', 'standIns', [...new Set(unset)]),
    // Omit guesses about proxies and variables, unless a pass depends on them. Variables are listed above, and only
    // `swarmlab check` sends requests in the place of a proxy.
    ...assumptionsOf(project, services).filter(
      ({ about, isCondition }) => isCondition || (about !== 'proxy' && about !== 'variable'),
    ),
  ];
}

function sizeGuess(
  { isReal, settings, setup }: OpenProject,
  services: readonly StackService[],
): readonly Assumption<Message>[] {
  const guessed = (['managers', 'workers'] as const).filter((key) => settings[key] === undefined);
  if (isReal || guessed.length === 0) return [];
  const size = { managers: setup.cluster.managers, workers: setup.cluster.workers ?? 0 };
  const nodes = guessed.map((key) => msg('nodes', size[key], key === 'managers' ? 'manager' : 'worker'));
  const smallest = smallestSwarm(services, settings);
  const isCondition = isOneMachine(size);
  return [
    {
      id: 'swarm-size',
      about: 'swarm',
      text: isCondition ? msg('onlyOneMachine') : msg('swarmSize', list(nodes)),
      isCondition,
      answer: guessed.map((key) => ({ at: [key], value: smallest[key] })),
    },
  ];
}
