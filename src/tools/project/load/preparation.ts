// Collects what a project's scripts do besides deploying stacks: they label nodes, choose subnets, and build images.

import { formatSubnet, parseSubnet, type Subnet } from '../../../simulation/model/networking/ip.ts';
import { overlap } from '../../../simulation/model/networking/subnets.ts';
import type { Run } from './commands/read-commands.ts';
import { type NodeLabel, type StackFile, scriptHost } from './stack-file.ts';

/** If several runs set the same label, or the subnet of the same network, the first run wins. */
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

/** Matches a placeholder for a node in a document, such as `NODE_ID` or `node-name`. */
const placeholderNode = /^[^a-z\d]|^$|^node$|(?:name|\bid|_id)$/;

/**
 * The node labels that a run sets. A label on an unknown node is dropped, because it does not show how many nodes have
 * the label. It is kept if a script also sets another value of that key, which suggests one node for each value.
 */
function labelsOf({ kind, labels }: Run): readonly NodeLabel[] {
  const keyOf = (label: string): string => label.replace(/=.*/, '');
  const hasOtherValue = (label: string): boolean =>
    labels.some(([, other]) => other !== label && keyOf(other) === keyOf(label));
  if (kind !== 'example') return labels.filter(([node, label]) => node !== '' || hasOtherValue(label));
  return labels
    .filter(([node]) => !placeholderNode.test(node))
    .map(([node, label]) => (node === scriptHost ? [node, label] : [node, label, 'example']));
}

/** The subnet of the ingress network in a new swarm. */
const defaultIngress = '10.0.0.0/24';

/**
 * Normalizes the subnets, and drops those that are invalid, overlap another, or have an extreme size. Only their size
 * matters here, so they must not keep a network from being created. They may still work on the user's swarm: old
 * engines accepted host bits, and its address pool may differ.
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
