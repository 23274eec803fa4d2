// The `platform` parameter of the routes for images and containers. A machine has each image for its own platform only.

import { goArchitecture } from '../model/images/platforms.ts';
import { NotSimulatedRequest } from './failure.ts';
import { configOf, type Engine } from './node.ts';

/**
 * @param text `linux/arm64/v8`, one of its first two parts, or an OCI platform as JSON; empty for any
 * @throws RequestFailure 501 unless it names the machine's platform
 */
export function checkPlatform(engine: Engine, text: string | undefined = ''): void {
  const { os, architecture } = configOf(engine).description.platform;
  const own = [os, goArchitecture(architecture)];
  const parts = text.startsWith('{')
    ? ['os', 'architecture'].flatMap((key) => new RegExp(`"${key}"\\s*:\\s*"([^"]+)"`).exec(text)?.[1] ?? [])
    : text.split('/').slice(0, 2);
  if (text === '' || parts.every((part) => own.includes(goArchitecture(part.toLowerCase())))) return;
  throw new NotSimulatedRequest(
    `images for ${parts.join('/')} on a ${own.join('/')} machine are not simulated`,
    'leave the platform out',
  );
}
