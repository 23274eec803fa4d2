// Converts changes to a stack file into a `docker service update` command, for services without a stack file.

import { quoted } from '../../../lab/base/shell-words.ts';
import type { Change } from './change.ts';

/** The flag for each key of a stack file. */
const flags: ReadonlyMap<string, string> = new Map([
  ['deploy.update_config.order', '--update-order'],
  ['deploy.update_config.failure_action', '--update-failure-action'],
  ['deploy.update_config.monitor', '--update-monitor'],
  ['deploy.update_config.parallelism', '--update-parallelism'],
  ['deploy.update_config.delay', '--update-delay'],
  ['deploy.rollback_config.order', '--rollback-order'],
  ['deploy.restart_policy.max_attempts', '--restart-max-attempts'],
  ['deploy.restart_policy.condition', '--restart-condition'],
  ['deploy.placement.constraints', '--constraint-add'],
  ['deploy.placement.max_replicas_per_node', '--replicas-max-per-node'],
  ['healthcheck.test', '--health-cmd'],
  ['healthcheck.interval', '--health-interval'],
  ['healthcheck.start_period', '--health-start-period'],
  ['deploy.labels', '--label-add'],
  ['networks', '--network-add'],
  ['hostname', '--hostname'],
]);

/** @returns undefined if a change has no flag */
export function updateLine(changes: readonly Change[], service: string): string | undefined {
  // Docker creates a volume when it is first mounted.
  const words = changes.filter(({ at }) => at[0] !== 'volumes').map(flagFor);
  if (words.includes(undefined)) return undefined;
  return `docker service update --detach ${words.join(' ')} ${quoted(service)}`;
}

function flagFor({ at, value, adds }: Change): string | undefined {
  const key = at.slice(2).join('.');
  if (key === 'healthcheck.test' && String(value) === 'NONE') return '--no-healthcheck';
  if (key === 'volumes' && adds) {
    const [source, target] = String(value).split(':');
    return `--mount-add ${quoted(`type=volume,source=${source},target=${target}`)}`;
  }
  const flag = flags.get(key);
  return flag && `${flag} ${quoted(String(value))}`;
}
