// Checks a stack with a proxy, whose files exist only in memory.

import { stringify } from 'yaml';
import { loadProject } from '../../../src/tools/project/load/load-project.ts';
import { memoryTree } from '../../../src/tools/project/load/memory-tree.ts';
import { stackFilesOf } from '../../../src/tools/project/project.ts';
import { addressRows } from '../../../src/tools/project/routes/answers.ts';
import { type CheckSettings, checkStack } from '../../../src/tools/stack-check/check.ts';
import type { StackResult, TrialGroup } from '../../../src/tools/stack-check/result.ts';
import type { Files } from './in-memory.ts';

export const socket = '/var/run/docker.sock:/var/run/docker.sock';
export const onManagers = { mode: 'global', placement: { constraints: ['node.role == manager'] } };
export const oneMachine = { managers: 1, workers: 0 };

export function load(services: object, files: Files = {}, volumes: object = {}) {
  const texts = new Map(Object.entries({ 'shop.yml': stringify({ services, volumes }), ...files }));
  return stackFilesOf(
    loadProject(memoryTree(texts, 'shop'), ['shop.yml'], { name: 'shop' }, { onChoice: () => {} }),
  );
}

export const check = (stacks: ReturnType<typeof load>, group: TrialGroup, settings: CheckSettings = {}) =>
  checkStack(stacks, { ...oneMachine, groups: new Set([group]), ...settings });

export const rowOf = ({ addresses }: StackResult) => addressRows(addresses, '')[1]?.join(' | ');
