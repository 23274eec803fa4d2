// Labels that were written for another version of Traefik. Version 1 and the later ones ignore each other's rules.

import { lookupLabel } from '../labels.ts';
import type { Labels } from '../spec.ts';
import { isTrue } from './options.ts';
import { frontendRules } from './traefik-1.ts';
import { hostsInRule, newerRule, parseRule } from './traefik-rule.ts';
import type { Exposure, ProxySettings } from './types.ts';

/**
 * The routes that such labels ask for. Undefined if there are none, or if the service also has rules for this
 * version.
 */
export function otherVersionExposure(
  major: 1 | 2 | 3,
  { entryPoints }: ProxySettings,
  service: string,
  labels: Labels,
): Exposure | undefined {
  const older = frontendRules(labels).map(([key, rule]) => [key, newerRule(rule)] as const);
  const newer = labels.filter(([key]) => /^traefik\.(?:http|tcp)\.routers\.[^.]+\.rule$/i.test(key));
  const [own, foreign] = major === 1 ? [older, newer] : [newer, older];
  if (own.length > 0 || !isTrue(lookupLabel(labels, 'traefik.enable'), true)) return undefined;
  const routers = foreign
    .map(([label, rule]) => ({
      name: `${service}/${label}`,
      label,
      matches: parseRule(rule) ?? hostsInRule(rule),
      entryPoints,
      priority: 0,
      pool: service,
    }))
    .filter(({ matches }) => matches.length > 0);
  if (routers.length === 0) return undefined;
  const pools = [{ name: service, port: 80 }];
  return { routers, pools, networks: [], usesVirtualIp: false, mistake: 'other version' };
}
