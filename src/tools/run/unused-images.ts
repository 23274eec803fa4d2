// Finds a description of an image (`lab image`) that had no effect, because the workload spells the name differently.

import { editDistance } from '../../lab/base/validate.ts';
import { DescribedImages } from '../../lab/operations/described-images.ts';
import type { Session } from '../../lab/session/session.ts';
import type { SwarmTypes } from '../../simulation/cluster/types.ts';
import { attempt, ParseFailure } from '../../simulation/model/failure.ts';
import { imageName } from '../../simulation/model/images/image-behaviour.ts';
import type { NotSimulatedEntry } from '../../simulation/model/not-simulated.ts';

const maxEdits = 2;

/** @param isMeant whether a description may be meant for an image that was used */
export function unusedImages(
  session: Session,
  isMeant = isSimilar,
): readonly (NotSimulatedEntry & { readonly subject: string; readonly remedy: string })[] {
  const describedImages = session.feature(DescribedImages).names;
  if (describedImages.size === 0) return [];
  const used = new Set(
    session.swarm.world.journal
      .flatMap(({ input }) => (input.kind === 'command' ? (imageOf(input.body) ?? []) : []))
      .flatMap((image) => attempt(ParseFailure, () => imageName(image)) ?? []),
  );
  const undescribed = [...used].filter((name) => !describedImages.has(name));
  return [...describedImages].flatMap((described) => {
    const [similar] = undescribed
      .filter((name) => !used.has(described) && isMeant(described, name))
      .sort((a, b) => editDistance(described, a) - editDistance(described, b));
    if (similar === undefined) return [];
    return {
      kind: 'simplification',
      id: 'unused-image',
      isIncidental: true,
      subject: described,
      what: `the image ${described} was described and never used, but ${similar} was used`,
      remedy: 'correct the name, or remove the description',
    };
  });
}

function imageOf(command: SwarmTypes['body']): string | undefined {
  if (command.kind === 'node.pull') return command.image;
  if (command.kind === 'node.create-container') return command.config.image;
  if (command.kind !== 'node.call') return undefined;
  const { call } = command;
  return call.method === 'service.create' || call.method === 'service.update'
    ? call.spec.task.container.image
    : undefined;
}

/** Whether two names differ by a typo, or in that one lacks the other's tag or registry. */
function isSimilar(one: string, other: string): boolean {
  return editDistance(one, other) <= maxEdits || lacksPart(one, other) || lacksPart(other, one);
}

export function lacksPart(short: string, long: string): boolean {
  return long.endsWith(`/${short}`) || long.replace(/:[^:/]*$/, ':latest') === short;
}
