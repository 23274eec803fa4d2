// Suggests label changes for a service that has a Traefik rule and still gets no route.

import { lookupLabel } from '../labels.ts';
import type { Labels } from '../spec.ts';
import { hasSection, listIn, type Options, sectionsOf } from './options.ts';
import { rejectsLists } from './traefik.ts';
import { withoutLists } from './traefik-rule.ts';
import type { Correction, ProxySettings } from './types.ts';

const routerPrefix = 'traefik.http.routers.';

/**
 * The labels to add or change. An existing `traefik.enable` or constraint label is left alone, because the service may
 * be meant for another proxy, or for none.
 */
export function traefikCorrections(settings: ProxySettings, labels: Labels): readonly Correction[] {
  const options = new Map(labels.map(([key, value]) => [key.toLowerCase(), value]));
  const routers = [...sectionsOf(options, routerPrefix)].filter(([, own]) => own.has('rule'));
  if (routers.length === 0) return [];
  const keyOf = (router: string, option: string): string =>
    labels.find(([key]) => key.toLowerCase() === `${routerPrefix}${router}.${option}`)?.[0] ?? '';
  const { exposesByDefault, constraint, entryPoints } = settings;
  const corrections: Correction[] = [];
  if (!exposesByDefault && !options.has('traefik.enable'))
    corrections.push({ key: 'traefik.enable', value: 'true', reason: 'not enabled' });
  if (constraint !== undefined && lookupLabel(labels, constraint[0]) === undefined)
    corrections.push({ key: constraint[0], value: constraint[1], reason: 'constraint' });
  const isUnknown = (own: Options): boolean => {
    const named = listIn(own.get('entrypoints')?.toLowerCase());
    return named.length > 0 && !entryPoints.some(({ name }) => named.includes(name));
  };
  const hasNoEntryPoint = routers.every(([, own]) => isUnknown(own));
  for (const [router, own] of routers) {
    const value = hasNoEntryPoint ? likeliestEntryPoint(settings, own) : undefined;
    if (value !== undefined)
      corrections.push({ key: keyOf(router, 'entrypoints'), value, reason: 'entry point' });
    const rule = own.get('rule') ?? '';
    if (rejectsLists(settings, own) && withoutLists(rule) !== rule)
      corrections.push({ key: keyOf(router, 'rule'), value: withoutLists(rule), reason: 'list in a rule' });
  }
  return corrections;
}

function likeliestEntryPoint({ entryPoints }: ProxySettings, router: Options): string | undefined {
  const usable = entryPoints.filter(({ redirectsTo }) => redirectsTo === undefined);
  const wanted = hasSection(router, 'tls') || soundsSecure(router.get('entrypoints') ?? '') ? 443 : 80;
  return (usable.find(({ port }) => port === wanted) ?? usable.find(({ isDefault }) => isDefault))?.name;
}

/** Whether the name of an entry point suggests HTTPS. */
export function soundsSecure(name: string): boolean {
  return /(?<!in|un)secure|https|443|tls|ssl/i.test(name);
}
