// Reads the routes of the proxies in a saved swarm, from the configs that they mount.

import { hostNamesOf } from '../../../lab/setup/real-swarm/content.ts';
import type { InspectOutput } from '../../../lab/setup/real-swarm/read.ts';
import { profileOf } from '../../../simulation/model/images/image-profile.ts';
import { optionsIn } from '../../../simulation/model/proxy/traefik.ts';
import { formatOf, mayHaveRoutes } from './formats.ts';
import { officialImage, readSettingsFiles } from './read.ts';
import type { ProxyFiles } from './types.ts';

/** Returns an entry for each proxy with a saved config, under the name of its service. */
export function savedProxyFiles({
  services,
  configs,
}: InspectOutput): readonly (readonly [string, ProxyFiles])[] {
  const names = services.flatMap(({ Spec }) => hostNamesOf(Spec));
  return services.flatMap(({ Spec: { Name = '', TaskTemplate } }) => {
    const { Image = '', Configs, Secrets, Mounts, Env, Command, Args } = TaskTemplate.ContainerSpec ?? {};
    const format = formatOf(Image, profileOf(Image));
    if (format === undefined) return [];
    const below = (base: string, path = ''): string => (path.startsWith('/') ? path : `${base}/${path}`);
    const mounted = [
      ...(Configs ?? []).map(
        ({ File, ConfigName }) => [below('', File?.Name), configs.get(ConfigName)] as const,
      ),
      ...(Secrets ?? []).map(({ File }) => [below('/run/secrets', File?.Name), undefined] as const),
      ...(Mounts ?? []).map(({ Target = '' }) => [Target, undefined] as const),
    ];
    const texts = new Map(mounted.filter(([target]) => mayHaveRoutes(format, target)));
    if ([...texts.values()].every((text) => text === undefined)) return [];
    const input = {
      texts,
      env: optionsIn(Env ?? []),
      argv: [...(Command ?? []), ...(Args ?? [])],
      isOfficial: officialImage.test(Image),
    };
    const { mistake: _, ...files } = readSettingsFiles(
      format,
      input,
      mounted.map(([target]) => target),
      names,
    );
    return [[Name, files] as const];
  });
}
