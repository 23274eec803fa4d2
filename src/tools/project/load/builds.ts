// Finds the `build:` of each image of a stack. `docker stack deploy` ignores that key, so it is often only in a
// compose file beside the stack file.

import { parseDocument } from 'yaml';
import { mappingAt, stringAt } from '../../../simulation/docker/compose/read.ts';
import { untagged } from '../../../simulation/model/images/image.ts';
import { isRecord } from '../../../simulation/model/is-record.ts';
import { expanded } from './env-file.ts';
import type { OpenStack } from './stack-file.ts';
import { writtenImage } from './written.ts';

export interface BuildSection {
  /** The image's name as it is deployed. */
  readonly image: string;
  readonly context: string;
  /** Empty for the default Dockerfile. `target` is empty for the last stage. */
  readonly dockerfile: string;
  readonly target: string;
}

export function isComposeFileName(name: string): boolean {
  return /^(?:docker-)?compose(?:[.-][\w.-]+)?\.ya?ml$/.test(name);
}

/** @param composeTexts the compose files beside the stack file. If an image has two builds, the first counts */
export function buildSections(
  { config, contents, env }: OpenStack,
  composeTexts: readonly string[],
): readonly BuildSection[] {
  const others = composeTexts.flatMap((text) => composeBuilds(text, env));
  // Expand the name without the stand-ins for unset variables, because the compose files do not get those.
  const written = (name: string): string => expanded(writtenImage(contents, name), env);
  const images = new Set([...config.services.keys()].map(written));
  return [...config.services].flatMap(([name, service]): readonly BuildSection[] => {
    const image = stringAt(service, 'image');
    const section = mappingAt(service, 'build');
    if (section !== undefined)
      return [
        {
          image,
          context: stringAt(section, 'context'),
          dockerfile: stringAt(section, 'dockerfile'),
          target: stringAt(section, 'target'),
        },
      ];
    // Ignore the tag only if that is unambiguous, because some repositories hold a different program under each tag.
    const isSameRepository = (other: string): boolean => untagged(other) === untagged(written(name));
    const similar = others.filter((other) => isSameRepository(other.image));
    const isUnambiguous =
      new Set(similar.map((other) => other.image)).size === 1 &&
      [...images].filter(isSameRepository).length === 1;
    const build = similar.find((other) => isUnambiguous || other.image === written(name));
    return build === undefined || written(name) === '' ? [] : [{ ...build, image }];
  });
}

/**
 * Compose allows much that `docker stack deploy` rejects, so the file is not validated. An invalid one has no
 * builds.
 */
function composeBuilds(text: string, env: ReadonlyMap<string, string>): readonly BuildSection[] {
  let content: unknown;
  try {
    content = parseDocument(text, { merge: true, uniqueKeys: false, logLevel: 'silent' }).toJS();
  } catch {
    return [];
  }
  const services = isRecord(content) && isRecord(content.services) ? Object.values(content.services) : [];
  const textOf = (value: unknown): string => (typeof value === 'string' ? expanded(value, env) : '');
  return services.filter(isRecord).flatMap(({ image, build }) => {
    if (typeof image !== 'string' || (typeof build !== 'string' && !isRecord(build))) return [];
    const { context, dockerfile, target }: Readonly<Record<string, unknown>> = isRecord(build)
      ? build
      : { context: build };
    return [
      {
        image: textOf(image),
        context: textOf(context),
        dockerfile: textOf(dockerfile),
        target: textOf(target),
      },
    ];
  });
}
