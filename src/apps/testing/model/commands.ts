// `swarmCommands`: generates the built-in commands of model-based tests (steps.ts), for `fc.commands`.

import type { Arbitrary } from 'fast-check';
import * as fc from 'fast-check';
import { ScenarioFailure } from '../../../lab/base/failure.ts';
import { checkedLater, mapOf, oneOf, options, text } from '../../../lab/base/validate.ts';
import type { ClusterRequest } from '../../../lab/setup/cluster.ts';
import { clusterShape } from '../../../lab/setup/cluster.ts';
import { choices, wholeNumber } from '../../../tools/search/fault-options.ts';
import * as steps from './steps.ts';

const serviceKinds = ['scale', 'update', 'rollback'] as const;

const otherKinds = [
  ...['drain', 'activate', 'label', 'promote', 'demote'],
  ...['crash', 'pause', 'isolate', 'reboot', 'daemon-restart', 'repair', 'wait'],
] as const;

export type CommandKind = (typeof serviceKinds | typeof otherKinds)[number];

export interface CommandOptions {
  /** The cluster of the scenario. */
  readonly cluster: ClusterRequest;
  /** The services to scale, update and roll back. Default: none. */
  readonly services?: readonly string[];
  /** Default: all. */
  readonly kinds?: readonly CommandKind[];
  /** The counts that `scale` picks from. Default: 1 to 6. */
  readonly replicas?: readonly number[];
  /** The images that `update` picks from. Default: it replaces the tasks with the same image. */
  readonly images?: readonly string[];
  /** The node labels that `label` sets and removes, each with its values. Default: `{ tag: ['a', 'b'] }`. */
  readonly labels?: Readonly<Record<string, readonly string[]>>;
}

const checkOptions = options<CommandOptions>({
  cluster: checkedLater,
  services: choices(text),
  kinds: choices(oneOf(...serviceKinds, ...otherKinds)),
  replicas: choices(wholeNumber(0)),
  images: choices(text),
  labels: mapOf(choices(text)),
});

/** One generator for each kind of command. Pass them to `fc.commands`, together with your own. */
export function swarmCommands(given: CommandOptions): Arbitrary<steps.SwarmCommand>[] {
  checkOptions('swarmCommands', given);
  const { cluster, services, replicas = [1, 2, 3, 4, 5, 6], images, labels = { tag: ['a', 'b'] } } = given;
  const { kinds = services === undefined ? otherKinds : [...serviceKinds, ...otherKinds] } = given;
  const machine = fc.constantFrom(...clusterShape(cluster).machines.map(({ name }) => name));
  const service = () => pick('services', services ?? []);
  const settings = Object.entries(labels).flatMap(([key, values]) =>
    [...values, undefined].map((value) => ({ key, value })),
  );
  return kinds.map((kind): Arbitrary<steps.SwarmCommand> => {
    switch (kind) {
      case 'scale':
        return fc.tuple(service(), pick('replicas', replicas)).map((args) => steps.scale(...args));
      case 'update':
        return fc
          .tuple(service(), pick('images', images ?? [undefined]))
          .map((args) => steps.update(...args));
      case 'rollback':
        return service().map(steps.rollback);
      case 'drain':
      case 'activate':
        return machine.map((name) => steps.setAvailability(name, kind === 'drain' ? kind : 'active'));
      case 'label':
        return fc
          .tuple(machine, pick('labels', settings))
          .map(([name, { key, value }]) => steps.label(name, key, value));
      case 'promote':
      case 'demote':
        return machine.map((name) => steps.changeRole(name, kind));
      case 'repair':
        return fc.constant(steps.repair());
      case 'wait':
        return fc.integer({ min: 1, max: 120 }).map(steps.wait);
      default:
        return machine.map((name) => steps.fault(name, kind === 'daemon-restart' ? 'daemonRestart' : kind));
    }
  });
}

function pick<T>(option: string, values: readonly T[]): Arbitrary<T> {
  if (values.length > 0) return fc.constantFrom(...values);
  throw new ScenarioFailure(
    `swarmCommands needs \`${option}\` for these kinds of command: list at least one`,
  );
}
