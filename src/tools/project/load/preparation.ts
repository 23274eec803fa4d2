// What the commands of a project do to its swarm besides deploying stacks: node labels, subnets and local images.

import { formatSubnet, parseSubnet, type Subnet } from '../../../simulation/model/networking/ip.ts';
import { overlap } from '../../../simulation/model/networking/subnets.ts';
import type { Run } from './commands/read-commands.ts';
import { type NodeLabel, type StackFile, scriptHost } from './stack-file.ts';

/** For each label and network, the first run that has it counts. */
export function preparation(runs: readonly Run[]): Pick<StackFile, 'nodeLabels' | 'subnets' | 'localImages'> {
  const all = runs.map(labelsOf);
  const nodeLabels = all.flatMap((own) =>
    own.filter(([, label]) => all.find((labels) => labels.some((each) => each[1] === label)) === own),
  );
  const subnets = usableSubnets(new Map(runs.toReversed().flatMap((run) => [...run.subnets])));
  // An image without a registry or an account in its name cannot be pushed.
  const localImages = runs.some(({ sharesImages }) => sharesImages)
    ? []
    : runs.flatMap(({ built }) => built).filter((image) => !image.includes('/'));
  return {
    ...(localImages.length > 0 && { localImages }),
    ...(nodeLabels.length > 0 && { nodeLabels }),
    ...(subnets.length > 0 && { subnets }),
  };
}

/** Such as `NODE_ID` or `node-name` in a document. */
const placeholderNode = /^[^a-z\d]|^$|^node$|(?:name|\bid|_id)$/;

/** A command for any node does not show how many have the label. One for each value of a label does. */
function labelsOf({ kind, labels }: Run): readonly NodeLabel[] {
  const keyOf = (label: string): string => label.replace(/=.*/, '');
  const hasOtherValue = (label: string): boolean =>
    labels.some(([, other]) => other !== label && keyOf(other) === keyOf(label));
  if (kind !== 'example') return labels.filter(([node, label]) => node !== '' || hasOtherValue(label));
  return labels
    .filter(([node]) => !placeholderNode.test(node))
    .map(([node, label]) => (node === scriptHost ? [node, label] : [node, label, 'example']));
}

/** That of a new swarm. */
const defaultIngress = '10.0.0.0/24';

/**
 * A subnet matters only for its size, so none may keep a network from being created. Old engines accepted host bits,
 * and the user's swarm may have another address pool.
 */
function usableSubnets(wanted: ReadonlyMap<string, string>): NonNullable<StackFile['subnets']> {
  const taken = new Map<string, Subnet>();
  for (const [network, text] of new Map([['ingress', defaultIngress], ...wanted])) {
    const subnet = parseSubnet(text);
    if (subnet === undefined || subnet.prefix < 8 || subnet.prefix > 28) continue;
    if (![...taken.values()].some((other) => overlap(subnet, other))) taken.set(network, subnet);
  }
  return [...taken]
    .filter(([network]) => wanted.has(network))
    .map(([network, subnet]) => [network, formatSubnet(subnet)]);
}
