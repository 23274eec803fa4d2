// Expands the placeholders of usage lines for completion: `SERVICE` becomes the names of existing services.

import { stackOf } from '../explain/network/service-names.ts';
import { nodeStates, updateStates } from '../observe/views.ts';
import { SavedWorlds } from '../operations/worlds.ts';
import type { Session } from '../session/session.ts';

/** Lists the completions of a path. Folders end with a slash. */
export type Files = (path: string) => readonly string[];

/**
 * @param usageWord a word of a usage line, such as `NODE`, `[SERVICE...]`, `SERVICE|TASK` or
 * `(worker|manager)`
 * @param word what the user has typed so far
 */
export function namesFor(usageWord: string, session: Session, files: Files, word: string): readonly string[] {
  if (usageWord === 'node STATE') return nodeStates;
  if (usageWord === 'update STATE') return [...updateStates, 'ended'];
  // In a list such as `worker1,worker2`, complete the part after the last comma.
  if (usageWord.includes('[,')) {
    const others = word.slice(0, word.lastIndexOf(',') + 1);
    return namesFor('NODE', session, files, '').map((name) => `${others}${name}`);
  }
  const bare = usageWord.replace(/[[\]()]|\.\.\./g, '');
  const [, name = '', separator] = /^([A-Z]+)([=:])/.exec(bare) ?? [];
  if (separator !== undefined) return namesFor(name, session, files, word).map((each) => each + separator);
  return bare.split('|').flatMap((each) => {
    if (each === 'file' || each === 'FILE') return files(word);
    return /^[a-z]/.test(each) ? [each] : objectNames(each, session);
  });
}

function objectNames(placeholder: string, session: Session): readonly string[] {
  const { swarm, inspector, docker } = session;
  const state = swarm.state();
  const machines = swarm.machines.map(({ name }) => name);
  const specs = (kind: 'service' | 'network' | 'config' | 'secret' | 'volume'): readonly string[] =>
    (state?.list(kind) ?? []).map(({ spec }) => spec.name);
  const tasks = () => specs('service').flatMap((service) => inspector.tasks(service));
  const taskNames = (): readonly string[] => tasks().map(({ name }) => name);
  switch (placeholder) {
    case 'NODE':
    case 'SERVER':
      return machines;
    case 'MANAGER':
      return machines.filter((name) => swarm.managerOf(name) !== undefined);
    case 'SERVICE':
      return specs('service');
    case 'NETWORK':
      return specs('network');
    case 'CONFIG':
      return specs('config');
    case 'SECRET':
      return specs('secret');
    case 'VOLUME':
      return specs('volume');
    case 'STACK':
      return (state?.list('service') ?? []).flatMap((service) => stackOf(service) ?? []);
    case 'TASK':
      return taskNames();
    case 'CONTAINER':
      return tasks().map(({ name, id }) => `${name}.${id}`);
    case 'CONTEXT':
      return ['default', ...docker.contexts.keys()];
    case 'SUBJECT':
      return [...taskNames(), ...specs('service'), ...machines, 'leader', 'election', 'last'];
    case 'IMAGE':
      return tasks().map(({ image }) => image);
    case 'NAME':
      return [...session.feature(SavedWorlds).byName.keys()];
    default:
      return [];
  }
}
