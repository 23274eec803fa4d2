// Decides which of the stacks that were found belong on one swarm, and in which order.

import {
  booleanAt,
  mappingAt,
  mappingsAt,
  numberAt,
  pairsAt,
  stringAt,
  stringsAt,
} from '../../../simulation/docker/compose/read.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import { list, msg } from '../catalogue/message.ts';
import { neededFrom } from '../cluster/externals.ts';
import type { Opened, Rejected } from './open-stacks.ts';
import type { SkippedStack } from './skipped.ts';
import type { OpenStack } from './stack-file.ts';

type Stack = Opened | Rejected;

/** Puts each stack after the stacks that create its external networks, secrets and configs, if that is possible. */
export function inDeploymentOrder(stacks: readonly Stack[]): readonly Stack[] {
  const [ordered, seen] = [new Set<Stack>(), new Set<Stack>()];
  const add = (stack: Stack): void => {
    if (seen.has(stack)) return;
    seen.add(stack);
    for (const other of stacks) if (!seen.has(other) && needs(stack, other)) add(other);
    ordered.add(stack);
  };
  for (const stack of stacks) add(stack);
  return [...ordered];
}

function needs(user: Stack, creator: Stack): boolean {
  return 'open' in user && 'open' in creator && neededFrom(user.open, creator.open) !== undefined;
}

/**
 * Returns the stacks to leave out. If scripts deploy most files, they show what the swarm has, and any other stack is
 * kept only if it creates their network, or publishes a web port while they publish none. Otherwise only the files that
 * are just for Compose, and the variants of deployed files, are left out.
 */
export function undeployedStacks(stacks: readonly Stack[]): readonly Stack[] {
  const others = stacks.filter(
    ({ candidate }) => candidate.doubt === 'undeployed' || candidate.isOnlyForCompose,
  );
  const deployed = stacks.filter((stack) => !others.includes(stack));
  const filesOf = (some: readonly Stack[]): number => some.flatMap(({ candidate }) => candidate.paths).length;
  const areMostDeployed =
    filesOf(deployed) > filesOf(others.filter(({ candidate }) => !candidate.isOnlyForCompose));
  const isEntrance = (stack: Stack): boolean =>
    'open' in stack && portsOf(stack.open).some(({ port }) => webPorts.includes(port));
  const isWanted = (stack: Stack): boolean =>
    deployed.some((user) => needs(user, stack)) ||
    (!stack.candidate.isOnlyForCompose && isEntrance(stack) && !deployed.some(isEntrance));
  const claimed = new Set(deployed.flatMap(claimsOf));
  const isRuledOut = (stack: Stack): boolean =>
    areMostDeployed || stack.candidate.isOnlyForCompose || claimsOf(stack).some((each) => claimed.has(each));
  return others.filter((stack) => isRuledOut(stack) && !isWanted(stack));
}

/** What only a variant of a stack would share with it: its Traefik routers, and each service's writable host paths. */
function claimsOf(stack: Stack): readonly string[] {
  if (!('open' in stack)) return [];
  return [...stack.open.config.services].flatMap(([key, service]) => [
    ...pairsAt(mappingAt(service, 'deploy') ?? new Map(), 'labels').flatMap(([label, rule]) =>
      /^traefik\.http\.routers\..*\.rule$/.test(label) ? [label, rule] : [],
    ),
    ...mappingsAt(service, 'volumes')
      .filter((mount) => stringAt(mount, 'type') === 'bind' && !booleanAt(mount, 'read_only'))
      .map((mount) => `${key} ${untagged(stringAt(service, 'image'))} ${stringAt(mount, 'source')}`),
  ]);
}

const webPorts = ['80/tcp', '443/tcp'];

interface Port {
  readonly port: string;
  readonly isOnHost: boolean;
  /** The key and the constraints of the service that publishes the port. */
  readonly publisher: string;
}

interface StackPorts {
  readonly stack: Opened;
  readonly ports: readonly Port[];
}

/** The published ports of a stack, without those from stand-ins, which change once the stacks have their order. */
function portsOf({ config, unset }: OpenStack): readonly Port[] {
  const standIns = unset.map(({ standIn }) => Number(standIn));
  return [...config.services].flatMap(([key, service]) => {
    const placement = mappingAt(mappingAt(service, 'deploy') ?? new Map(), 'placement') ?? new Map();
    return mappingsAt(service, 'ports')
      .filter((port) => ![0, ...standIns].includes(numberAt(port, 'published') ?? 0))
      .map((port) => ({
        port: `${numberAt(port, 'published')}/${stringAt(port, 'protocol') || 'tcp'}`,
        isOnHost: stringAt(port, 'mode') === 'host',
        publisher: [key, ...stringsAt(placement, 'constraints')].join(' '),
      }));
  });
}

/**
 * Returns the stacks to skip because they publish the same port as another, unless one script deploys both. The stack
 * that a command deploys is kept, or else the stack that more of the other files mention.
 * @param unfit the paths of the proxies that cannot read the labels of the other files
 */
export function alternatives(stacks: readonly Opened[], unfit: readonly string[]): readonly SkippedStack[] {
  const withPorts = stacks.map((stack) => ({ stack, ports: portsOf(stack.open) }));
  const contested = withPorts
    .filter((one) => withPorts.some((other) => other !== one && commonPort(one, other)))
    .map((each) => ({ ...each, rank: rankOf(each.stack, stacks, unfit) }))
    .sort((a, b) => b.rank - a.rank);
  const taken: typeof contested = [];
  const skipped: SkippedStack[] = [];
  for (const each of contested) {
    const { name, paths, rivals } = each.stack.candidate;
    const rival = taken.find(
      (other) => commonPort(each, other) && !areDeployedTogether(each.stack, other.stack),
    );
    if (rival === undefined) taken.push(each);
    else {
      const reason = msg('samePort', list(paths), rival.stack.file.stack, commonPort(each, rival) ?? '');
      const variants = [paths, ...rivals].map((files) => ({
        name,
        paths: files,
        replaces: rival.stack.file.stack,
      }));
      skipped.push({ stack: name, kind: 'unused', place: {}, reason, alternatives: variants });
    }
  }
  return skipped;
}

function isScripted({ candidate: { run } }: Opened): boolean {
  return run !== undefined && run.kind !== 'example' && !run.isGeneric;
}

function areDeployedTogether(one: Opened, other: Opened): boolean {
  return isScripted(one) && one.candidate.run === other.candidate.run;
}

/** Ranks a stack by its users: the stacks that need its network, or have labels that start with its image's name. */
function rankOf(stack: Opened, all: readonly Opened[], unfit: readonly string[]): number {
  const products = [...stack.open.config.services.values()].flatMap(
    (service) => /([a-z]+)[^/]*$/.exec(stringAt(service, 'image'))?.[1] ?? [],
  );
  const label = new RegExp(`^\\s*(?:- )?["']?(?:${products.join('|')})\\.`, 'm');
  const users = all.filter((other) => needs(other, stack) || label.test(other.open.text));
  const isUnfit = stack.candidate.paths.some((path) => unfit.includes(path));
  return (isUnfit ? -1 : users.length) + (isScripted(stack) ? all.length : 0);
}

/**
 * A port that makes two stacks alternatives. Two stacks can publish one host port on different machines, so such a port
 * counts only if it is a web port, which means a second proxy, if commands name only one of the stacks, or if they name
 * neither and the same service publishes it.
 */
function commonPort(one: StackPorts, other: StackPorts): string | undefined {
  const named = [one, other]
    .map(({ stack }) => stack.candidate.run)
    .filter((run) => run && !run.isGeneric).length;
  const canCoexist = (ours: Port, theirs: Port): boolean =>
    ours.isOnHost &&
    theirs.isOnHost &&
    !webPorts.includes(ours.port) &&
    (named === 2 || (named === 0 && ours.publisher !== theirs.publisher));
  return one.ports.find((ours) =>
    other.ports.some((each) => each.port === ours.port && !canCoexist(ours, each)),
  )?.port;
}
