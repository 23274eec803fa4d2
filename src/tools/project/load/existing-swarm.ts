// Prepares the check of a stack file on a copy of the user's existing swarm. The file replaces the deployed
// version of its stack, so that version is removed from the description of the swarm.

import type { ApiObject, ClusterRequest, SwarmContent } from '../../../lab/setup/cluster.ts';
import { namespaceLabel } from '../../../simulation/docker/compose/convert/namespace.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { objectsOf } from '../cluster/externals.ts';
import { openStack, type StackFile } from './stack-file.ts';

/** Returns the file under the name of its deployed stack, and the swarm without that stack's services. */
export function inSwarm(
  file: StackFile,
  cluster: ClusterRequest,
): { readonly file: StackFile; readonly cluster: ClusterRequest } {
  const { content } = cluster;
  const services = content?.services ?? [];
  const keys = [...openStack(file).config.services.keys()];
  const stacks = [...new Set(services.map(stackOf))].filter((stack) => stack !== undefined);
  const hasFileService = (stack: string): boolean =>
    keys.some((key) => services.some(({ Name }) => Name === `${stack}_${key}`));
  // If no deployed stack has the guessed name, use a stack that has one of the file's services.
  const stack =
    !file.isNameGuessed || stacks.includes(file.stack)
      ? file.stack
      : (stacks.find(hasFileService) ?? file.stack);
  const otherServices = services.filter((service) => stackOf(service) !== stack);
  const createdByStack = new Set(objectsOf(openStack({ ...file, stack })).own.map(({ name }) => name));
  const { isNameGuessed, ...fileWithKnownName } = file;
  return {
    file: { ...(stacks.includes(stack) ? fileWithKnownName : file), stack },
    cluster: {
      ...cluster,
      content: {
        ...content,
        ...remainingPlacement(otherServices, content),
        ...remainingSecretsAndConfigs(otherServices, createdByStack, content),
        services: otherServices,
      },
    },
  };
}

function remainingPlacement(services: readonly ApiObject[], { placement }: SwarmContent = {}): SwarmContent {
  const kept = Object.entries(placement ?? {}).filter(([name]) => services.some(({ Name }) => Name === name));
  return placement ? { placement: Object.fromEntries(kept) } : {};
}

/**
 * The secrets and configs that stay in the swarm. Drops the ones that the stack file creates, because Docker
 * would refuse to change their content, unless one of the remaining `services` uses them.
 */
function remainingSecretsAndConfigs(
  services: readonly ApiObject[],
  createdByStack: ReadonlySet<string>,
  { secrets = [], configs = [] }: SwarmContent = {},
): SwarmContent {
  const containers = services
    .map(({ TaskTemplate }) => isRecord(TaskTemplate) && TaskTemplate.ContainerSpec)
    .filter(isRecord);
  const used = containers
    .flatMap(({ Secrets, Configs }) => [Secrets, Configs].flat())
    .flatMap((each) => (isRecord(each) ? [each.SecretName, each.ConfigName] : []));
  return {
    secrets: secrets.filter((name) => used.includes(name) || !createdByStack.has(name)),
    configs: configs.filter((name) => used.includes(name) || !createdByStack.has(name)),
  };
}

function stackOf({ Labels }: ApiObject): string | undefined {
  const stack = isRecord(Labels) ? Labels[namespaceLabel] : undefined;
  return typeof stack === 'string' ? stack : undefined;
}
