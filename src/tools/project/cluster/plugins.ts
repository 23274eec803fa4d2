// Finds the volume, network and log plugins that a stack file needs and that are not built in.

import type { Config } from '../../../simulation/docker/compose/config.ts';
import { mappingAt, stringAt } from '../../../simulation/docker/compose/read.ts';

const builtIn: ReadonlySet<string> = new Set(
  'local overlay bridge host none null ipvlan macvlan awslogs fluentd gcplogs gelf journald json-file splunk syslog'.split(
    ' ',
  ),
);

/** Such as `Volume/rexray` and `Log/loki`. */
export function pluginsFor({ services, volumes, networks }: Config): readonly string[] {
  const drivers = [
    ...[...volumes.values()].map((volume) => ['Volume', stringAt(volume, 'driver')] as const),
    ...[...networks.values()].map((network) => ['Network', stringAt(network, 'driver')] as const),
    ...[...services.values()].map(
      (service) => ['Log', stringAt(mappingAt(service, 'logging') ?? new Map(), 'driver')] as const,
    ),
  ];
  const own = drivers.filter(([, driver]) => driver !== '' && !builtIn.has(driver));
  return [...new Set(own.map(([type, driver]) => `${type}/${driver}`))];
}
