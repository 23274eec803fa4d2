// Tracks the images that `lab image` has described, and the descriptions that came too late to take effect, because a
// container keeps the behaviour that it was created with.

import type { Container } from '../../simulation/agent/container.ts';
import { type ImageBehaviour, imageName } from '../../simulation/model/images/image-behaviour.ts';
import type { Feature } from '../session/features.ts';
import type { Session } from '../session/session.ts';

export class DescribedImages implements Feature {
  /** The images that were described since the world was created or loaded. */
  readonly names = new Set<string>();
  /** By image, the virtual time of a late description: the image had containers, and no new one has started since. */
  readonly late = new Map<string, number>();
  readonly #session: Session;

  constructor(session: Session) {
    this.#session = session;
  }

  onWorldReplaced(): void {
    this.names.clear();
    this.late.clear();
  }

  /** Records a description. It is never late if it covers only the pull or the one-off commands of the image. */
  add(image: string, behaviour: ImageBehaviour): void {
    const { swarm } = this.#session;
    this.names.add(image);
    if (Object.keys(behaviour).every((key) => key === 'pull' || key === 'oneOffExit')) return;
    const hasContainer = swarm.machines.some(({ name }) =>
      [...(swarm.memoryOf(name)?.daemon.containers.values() ?? [])].some((each) => imageOf(each) === image),
    );
    if (hasContainer) this.#addLate(image, swarm.world.now);
  }

  continueFrom(original: DescribedImages): void {
    for (const image of original.names) this.names.add(image);
    for (const [image, describedAt] of original.late) this.#addLate(image, describedAt);
  }

  /** The image counts as late until a container of it starts that was created after its description. */
  #addLate(image: string, describedAt: number): void {
    const { swarm } = this.#session;
    this.late.set(image, describedAt);
    swarm.watch({
      handled: ({ to, body }) => {
        if (body.kind !== 'agent.container' || this.late.get(image) !== describedAt) return;
        const container = swarm.memoryOf(to)?.daemon.containers.get(body.taskId);
        if (container && container.createdAt >= describedAt && imageOf(container) === image)
          this.late.delete(image);
      },
    });
  }
}

function imageOf({ config }: Container): string {
  return imageName(config.image);
}
