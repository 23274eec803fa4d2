// Suggests what an operator can do to a single machine: label it, activate it, or give it a path.

import { replay } from '../../lab/explain/replay.ts';
import { nodeCommand } from '../../lab/fixes/forms.ts';
import {
  namesHardware,
  nodeArgument,
  pathCopy,
  pathInput,
  requiredLabels,
} from '../../lab/fixes/machine-remedies.ts';
import type { Outage, QuorumCause } from '../../lab/observe/cause/cause.ts';
import { type Commit, watchCommits } from '../../lab/observe/events/change-feed.ts';
import { type ClusterRequest, namesOf, withMachines } from '../../lab/setup/cluster.ts';
import type { Swarm } from '../../simulation/cluster/swarm.ts';
import type { WithoutId } from '../../simulation/cluster/types.ts';
import { type Fiber, sleepUntil } from '../../simulation/engine/fiber.ts';
import { meetsConstraints } from '../../simulation/manager/orchestrator/placement.ts';
import type { ControlCall } from '../../simulation/model/calls.ts';
import { second } from '../../simulation/model/duration.ts';
import { equalData } from '../../simulation/model/equal.ts';
import { lookupLabel, setLabel } from '../../simulation/model/labels.ts';
import type { Node } from '../../simulation/model/objects.ts';
import type { Labels, NodeSpec, ServiceSpec } from '../../simulation/model/spec.ts';
import type { RemedyPart } from './remedy-part.ts';

function nodeOf(swarm: Swarm, machine: string): Node | undefined {
  return swarm
    .state()
    ?.list('node')
    .filter(({ description }) => description?.hostname === machine)
    .sort((a, b) => b.meta.createdAt - a.meta.createdAt)[0];
}

function nodesOf(swarm: Swarm): readonly Node[] {
  return swarm.machines.flatMap(({ name }) => nodeOf(swarm, name) ?? []);
}

/** The labels that a node lacks. Undefined if it has another value for one, which a script could set again. */
function missingLabels({ spec }: Node, wanted: Labels): Labels | undefined {
  const missing = wanted.filter(([key, value]) => lookupLabel(spec.labels, key) !== value);
  return missing.some(([key]) => lookupLabel(spec.labels, key) !== undefined) ? undefined : missing;
}

export function labelsText(labels: Labels): string {
  return labels.map((pair) => pair.join('=')).join(' and ');
}

type IsSpared = (machine: string) => boolean;

/** Gives a further machine the labels that a service asks for. A machine that the test spares comes last. */
export function furtherLabels(spec: ServiceSpec, swarm: Swarm, isSpared: IsSpared): readonly RemedyPart[] {
  const [wanted, nodes] = [requiredLabels(spec), nodesOf(swarm)];
  // Offer nothing if machines have the label, but none has this value: the constraint is probably meant for them.
  const hasValue = nodes.some((node) => meetsConstraints(spec.task.placement.constraints, node));
  if (!hasValue && nodes.some((node) => missingLabels(node, wanted) === undefined)) return [];
  const options = nodes.toReversed().flatMap((node) => {
    const [machine, missing = []] = [node.description?.hostname, missingLabels(node, wanted)];
    const labelled = { ...node, spec: { ...node.spec, labels: [...node.spec.labels, ...missing] } };
    const wouldQualify = missing.length > 0 && meetsConstraints(spec.task.placement.constraints, labelled);
    return machine !== undefined && wouldQualify ? { machine, missing } : [];
  });
  const best = options.sort((a, b) => a.missing.length - b.missing.length);
  return [
    best.find(({ machine }) => !isSpared(machine)) ?? [],
    best.find(({ machine }) => isSpared(machine)) ?? [],
  ]
    .flat()
    .map(({ machine, missing }) => ({
      setting: `labels of ${machine}`,
      text: `give ${machine} the label ${labelsText(missing)}`,
      cluster: (cluster) => withLabels(cluster, machine, missing),
      labels: 'added',
      drawback: namesHardware(missing) ? 'needs that hardware there' : undefined,
    }));
}

/** Labels a machine again that has joined as a new node, and so has lost its labels. */
export function lostLabel(spec: ServiceSpec, swarm: Swarm): RemedyPart | false {
  const wanted = requiredLabels(spec);
  const nodes = nodesOf(swarm).filter((node) => missingLabels(node, wanted)?.length);
  // Only a replay shows the nodes that were removed. Replay only if a machine has left the swarm.
  const hasLeft = swarm.world.journal.some(
    ({ input }) => input.kind === 'command' && input.body.kind === 'node.leave',
  );
  if (nodes.length === 0 || !hasLeft) return false;
  const former = pastNodes(swarm).filter((node) => meetsConstraints(spec.task.placement.constraints, node));
  const node = nodes.find(({ id, description }) =>
    former.some((old) => old.id !== id && old.description?.hostname === description?.hostname),
  );
  const machine = node?.description?.hostname;
  if (node === undefined || machine === undefined) return false;
  const change = (old: NodeSpec): NodeSpec => ({
    ...old,
    labels: wanted.reduce((all, [key, value]) => setLabel(all, key, value), old.labels),
  });
  return nodeChange(swarm, node, 'labels', `label ${machine} again after it has rejoined the swarm`, change);
}

/** Every version of every node during the run, found by a replay. */
function pastNodes({ world }: Swarm): readonly Node[] {
  const nodes: Node[] = [];
  const onCommit = ({ events }: Commit): void => {
    for (const event of events)
      if (event.kind === 'node' && event.action !== 'remove') nodes.push(event.after);
  };
  replay(world, { onStart: (past) => watchCommits(past, onCommit) });
  return nodes;
}

/** Offers to activate each paused or drained machine, except the machines in `lost`. */
export function activations(
  outages: readonly Outage[],
  lost: readonly string[],
  swarm: Swarm,
  isSpared: IsSpared,
): readonly RemedyPart[] {
  const activate = (old: NodeSpec): NodeSpec => ({ ...old, availability: 'active' });
  return outages
    .flatMap(({ state, machines }) => (state === 'paused' || state === 'drained' ? machines : []))
    .sort((a, b) => Number(isSpared(a)) - Number(isSpared(b)))
    .flatMap((machine) => {
      const node = lost.includes(machine) ? undefined : nodeOf(swarm, machine);
      return node ? nodeChange(swarm, node, 'availability', `activate ${machine}`, activate) : [];
    });
}

/** Demotes and removes the entry of each manager that has left by force, and so still counts in Raft. */
export function oldEntries({ absent }: QuorumCause, swarm: Swarm): readonly RemedyPart[] {
  return absent
    .filter(({ why, host, nodeId }) => why === 'left' && nodeOf(swarm, host)?.id !== nodeId)
    .map(({ host, nodeId }) => ({
      setting: `old entry of ${host}`,
      text: `remove the old entry of ${host} after it has rejoined the swarm (docker node demote ${nodeId} && docker node rm ${nodeId})`,
      commands: (each) =>
        keepCalling(each, () => {
          const [state, present] = [each.state(), nodeOf(each, host)];
          const old = state
            ?.list('node')
            .find((node) => node.description?.hostname === host && node !== present);
          if (old?.spec.role === 'manager') return update(old, { ...old.spec, role: 'worker' });
          return old && { method: 'node.remove', nodeId: old.id, force: false };
        }),
    }));
}

type Call = WithoutId<ControlCall>;

function update({ id, meta }: Node, spec: NodeSpec): Call {
  return { method: 'node.update', nodeId: id, version: meta.version, spec };
}

function nodeChange(
  swarm: Swarm,
  node: Node,
  setting: string,
  action: string,
  change: (old: NodeSpec) => NodeSpec,
): RemedyPart {
  const machine = node.description?.hostname ?? '';
  const argument = nodeArgument(node, swarm.state()?.list('node') ?? []);
  return {
    setting: `${setting} of ${machine}`,
    text: `${action} (${nodeCommand(argument, node.spec, change(node.spec))})`,
    commands: (each) =>
      keepCalling(each, () => {
        const now = nodeOf(each, machine);
        return now && !equalData(change(now.spec), now.spec) ? update(now, change(now.spec)) : undefined;
      }),
  };
}

/** Makes a call whenever one is needed, as the next line of a script would. */
function* keepCalling(swarm: Swarm, needed: () => Call | undefined): Fiber<void> {
  for (;;) {
    yield* sleepUntil(Number.POSITIVE_INFINITY, () => needed() !== undefined);
    const [call, leader] = [needed(), swarm.leader()];
    if (call !== undefined && leader !== undefined)
      swarm.discardAnswer(swarm.sendCommand(leader, { kind: 'node.call', call }));
    yield* sleepUntil(swarm.world.now + second, () => needed() === undefined);
  }
}

export function pathCopies(
  spec: ServiceSpec,
  path: string,
  holders: readonly string[],
  swarm: Swarm,
): RemedyPart | false {
  const copy = pathCopy(spec, path, holders, nodesOf(swarm));
  function* commands({ machines, world }: Swarm): Fiber<void> {
    for (const { name } of machines) world.inject(pathInput(name, path));
    yield* sleepUntil(world.now);
  }
  return (
    copy !== undefined && { setting: `path ${path}`, text: copy.text, drawback: copy.drawback, commands }
  );
}

export function withLabels(cluster: ClusterRequest, machine: string, added: Labels): ClusterRequest {
  // A script starts in a default cluster before its `lab cluster`, and that may lack the machine.
  if (!namesOf(cluster).some(({ name }) => name === machine)) return cluster;
  const settings = cluster.nodes?.[machine];
  const labels = { ...settings?.labels, ...Object.fromEntries(added) };
  return withMachines(cluster, { nodes: { [machine]: { ...settings, labels } } });
}
