// A one-off container, such as a migration: `docker run --rm IMAGE PROGRAM`, whose client waits for its end. Where
// its program is not simulated, it exits. Any other container keeps running, because it may be a server.

import { buildOf } from '../../model/images/known-images.ts';
import { argvOf, type Container } from '../container.ts';
import type { AgentContext } from '../context.ts';

export const oneOffCaveat = 'one-off-command';

export function isOneOff(context: AgentContext, container: Container): boolean {
  const { config, behaviour } = container;
  if (!config.autoRemove || config.request?.AttachStdout !== true) return false;
  if (behaviour.oneOffExit !== undefined) return true;
  if (behaviour.run !== undefined || config.ports.length > 0 || argvOf(container).length === 0) return false;
  // The program of a well-known image is often a check, such as `nginx -t`, or a script needs its output.
  const image = context.findImage(config.image);
  return image !== undefined && (image.built !== undefined || buildOf(image.name) === undefined);
}

/** The exit code that the user has set. Otherwise notes the assumption that the program succeeds. */
export function assumeOneOffExit(context: AgentContext, container: Container): number {
  const { config, behaviour } = container;
  if (behaviour.oneOffExit !== undefined) return behaviour.oneOffExit;
  context.note({
    kind: 'not-simulated',
    id: oneOffCaveat,
    subject: config.image,
    what: `the one-off command of ${config.image} is not simulated, and is assumed to succeed without output`,
    remedy: `make it fail with \`lab image ${config.image} --one-off-exit 1\`, or confirm it with 0`,
  });
  return 0;
}
