// Finds the descriptions of images that came too late. A container keeps the behaviour that it was created with.

import type { Container } from '../../simulation/agent/container.ts';
import { type ImageBehaviour, imageName } from '../../simulation/model/images/image-behaviour.ts';
import type { Session } from '../session/session.ts';

/** Call it when an image is described. A description of only its pull or its one-off commands is never late. */
export function noteDescription(session: Session, image: string, behaviour: ImageBehaviour): void {
  const { swarm } = session;
  if (Object.keys(behaviour).every((key) => key === 'pull' || key === 'oneOffExit')) return;
  const hasContainer = swarm.machines.some(({ name }) =>
    [...(swarm.memoryOf(name)?.daemon.containers.values() ?? [])].some((each) => imageOf(each) === image),
  );
  if (hasContainer) addLateImage(session, image, swarm.world.now);
}

/** The image counts as late until a container of it starts that was created after this virtual time. */
export function addLateImage({ swarm, lateImages }: Session, image: string, describedAt: number): void {
  lateImages.set(image, describedAt);
  swarm.watch({
    handled: ({ to, body }) => {
      if (body.kind !== 'agent.container' || lateImages.get(image) !== describedAt) return;
      const container = swarm.memoryOf(to)?.daemon.containers.get(body.taskId);
      if (container && container.createdAt >= describedAt && imageOf(container) === image)
        lateImages.delete(image);
    },
  });
}

function imageOf({ config }: Container): string {
  return imageName(config.image);
}
