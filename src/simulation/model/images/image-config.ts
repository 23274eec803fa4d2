// The configuration of an image: what a container runs unless its service overrides it. It is known for
// well-known base images and for images that were built in the simulation.

import { extended } from '../../sim/extended.ts';
import type { HealthCheck, Labels, Platform } from '../spec.ts';
import { parseImage } from './image.ts';
import { type BaseImage, type Build, buildOf } from './known-images.ts';

/** Plain data. An empty string or list means that the image does not set the value. */
export interface ImageConfig {
  /**
   * The files of the image. `alpine` and `busybox` hold the BusyBox tools and no other programs. `unknown`
   * may hold any program.
   */
  readonly contents: BaseImage | 'unknown';
  /** False if the image may have an entrypoint or a command that is not listed here. */
  readonly commandKnown: boolean;
  /** The well-known server image that this image is or is built on. The server's command is shown, but not run. */
  readonly server?: string;
  readonly entrypoint: readonly string[];
  readonly cmd: readonly string[];
  /** `NAME=value`. */
  readonly env: readonly string[];
  readonly workingDir: string;
  readonly user: string;
  readonly healthCheck?: HealthCheck;
  /** Such as `80/tcp`, sorted. */
  readonly exposedPorts: readonly string[];
  /** Paths in the container, sorted. */
  readonly volumes: readonly string[];
  readonly stopSignal: string;
  readonly labels: Labels;
  /** The shell of the shell form of `CMD` and `ENTRYPOINT`; absent: `/bin/sh -c`. */
  readonly shell?: readonly string[];
  /** The platforms that it was built for; absent: any. */
  readonly platforms?: readonly Platform[];
  /** `author`, `comment` and `files` come from `docker commit`. */
  readonly author?: string;
  readonly comment?: string;
  /** The files that the container had written, as the entries of a `Layer`. */
  readonly files?: ReadonlyArray<readonly [store: string, files: Labels]>;
}

/** An image that was built in the simulation. */
interface BuiltImage {
  readonly config: ImageConfig;
  /** By the clock of the machine that built it, in microseconds. */
  readonly createdAt: number;
}

/** What a digest stands for, under whatever name the image is tagged or pushed. */
export interface ImageOrigin {
  /** The name that the image was first pulled by or built as, which selects its behaviour profile. */
  readonly name: string;
  readonly built?: BuiltImage;
}

export const defaultPath = 'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The configuration of an image of which nothing is known. */
export const unknownConfig: ImageConfig = {
  contents: 'unknown',
  commandKnown: false,
  entrypoint: [],
  cmd: [],
  env: [],
  workingDir: '',
  user: '',
  exposedPorts: [],
  volumes: [],
  stopSignal: '',
  labels: [],
};

/** The configuration of an image; a local image can be passed as its own origin. */
export function imageConfig({ name, built }: ImageOrigin): ImageConfig {
  if (built !== undefined) return built.config;
  const build = buildOf(name);
  if (build === undefined) return unknownConfig;
  const { contents = 'unknown', cmd = [], ports = [], volumes = [], healthCheck } = build;
  const exposedPorts = ports.map((port) => `${port}/tcp`).sort((a, b) => (a < b ? -1 : 1));
  if (!build.runsCommand)
    return extended(unknownConfig, {
      server: name,
      exposedPorts,
      volumes,
      ...(healthCheck && { healthCheck }),
    });
  // A base image of another registry may hold anything.
  if (parseImage(name).domain !== 'docker.io') return unknownConfig;
  return { ...unknownConfig, contents, commandKnown: true, cmd, env: [defaultPath] };
}

/** What is known about the server in an image. */
export function serverOf({ server }: ImageConfig): Build | undefined {
  return server === undefined ? undefined : buildOf(server);
}

/** The configuration as Docker shows it: with the entrypoint and the command of its server. */
export function withServerCommand(image: ImageConfig): ImageConfig {
  if (image.commandKnown) return image;
  const { entrypoint = image.entrypoint, cmd = [] } = serverOf(image) ?? {};
  return { ...image, entrypoint, cmd: image.cmd.length > 0 ? image.cmd : cmd };
}
