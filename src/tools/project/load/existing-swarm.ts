// Prepares the check of a stack file on an existing swarm: the file replaces the deployed services of its
// stack.

import type { ApiObject, ClusterRequest } from '../../../lab/setup/cluster.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { openStack, type StackFile } from './stack-file.ts';

const stackLabel = 'com.docker.stack.namespace';

export function inSwarm(
  file: StackFile,
  cluster: ClusterRequest,
): { readonly file: StackFile; readonly cluster: ClusterRequest } {
  const { content } = cluster;
  const services = content?.services ?? [];
  const keys = [...openStack(file).config.services.keys()];
  const stacks = [...new Set(services.map(stackOf))].filter((stack) => stack !== undefined);
  const isIts = (stack: string): boolean =>
    keys.some((key) => services.some(({ Name }) => Name === `${stack}_${key}`));
  // The stack may be deployed under a name other than that of its file.
  const stack =
    !file.isNameGuessed || stacks.includes(file.stack) ? file.stack : (stacks.find(isIts) ?? file.stack);
  const others = services.filter((service) => stackOf(service) !== stack);
  const { isNameGuessed, ...named } = file;
  return {
    file: { ...(stacks.includes(stack) ? named : file), stack },
    cluster: { ...cluster, content: { ...content, services: others } },
  };
}

function stackOf({ Labels }: ApiObject): string | undefined {
  const stack = isRecord(Labels) ? Labels[stackLabel] : undefined;
  return typeof stack === 'string' ? stack : undefined;
}
