// What is assumed where the loader has read a file that nobody has named.

import type { Assumption } from '../assumptions.ts';
import { list, type Message, msg } from '../catalogue/message.ts';
import type { StackFile } from './stack-file.ts';

export function folderAssumptions(stacks: readonly StackFile[]): readonly Assumption<Message>[] {
  const envFiles = [...new Set(stacks.flatMap((stack) => stack.envFiles ?? []))];
  const mounts = stacks.flatMap(({ proxyFiles = [] }) => proxyFiles.flatMap(([, { copies = [] }]) => copies));
  const assumptions = mounts.map(
    ([source, path]): Assumption<Message> => ({
      id: 'mounted-copy',
      about: 'path',
      text: msg('mountedFrom', source, path),
      isCondition: false,
    }),
  );
  if (envFiles.length > 0)
    assumptions.push({
      id: 'env-file',
      about: 'variable',
      text: msg('variablesFrom', list(envFiles)),
      isCondition: false,
    });
  return assumptions;
}
