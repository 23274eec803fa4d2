// A one-off container, such as a migration, runs with `docker run --rm IMAGE PROGRAM` while its client waits. If its
// program cannot be simulated, it is assumed to exit with 0, and so is the task of a job. Any other container keeps
// running, because it may be a server.

import { parseDuration } from '../../model/duration.ts';
import { jobSucceeds, jobTime } from '../../model/images/jobs.ts';
import { buildOf } from '../../model/images/known-images.ts';
import { argvOf, type Container, ownerOf } from '../container.ts';
import type { AgentContext } from '../context.ts';

export const oneOffCaveat = 'one-off-command';

/** Whether a container whose program is not simulated should exit by itself. */
export function isOneOff(context: AgentContext, container: Container): boolean {
  const { config, behaviour } = container;
  const isAwaited = config.autoRemove && config.request?.AttachStdout === true;
  if (!isAwaited) return false;
  // The user has declared it a one-off with `lab image --one-off-exit`.
  if (behaviour.oneOffExit !== undefined) return true;
  // The profile of its image already says how long it runs.
  if (behaviour.run !== undefined) return false;
  const mayBeServer = config.ports.length > 0 || argvOf(container).length === 0;
  if (mayBeServer) return false;

  const image = context.findImage(config.image);
  if (image === undefined) return false;
  // The program of a well-known image is often a check, such as `nginx -t`, or a script needs its output. To assume
  // its success could be a false pass, so it is reported as not simulated instead.
  const isWellKnown = image.built === undefined && buildOf(image.name) !== undefined;
  return !isWellKnown;
}

/** Returns the exit code that the user has set, or else 0, with a note that the program's success is assumed. */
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

/**
 * Makes a job exit with 0 after `jobTime`, once its program has turned out not to be simulated.
 * @returns the time until that exit; undefined if the container is no job, or its profile says how it runs
 */
export function assumeJobEnd(context: AgentContext, container: Container): number | undefined {
  const { isJob, behaviour, config, startedAt } = container;
  if (!isJob || behaviour.run !== undefined) return undefined;
  const time = parseDuration(jobTime);
  container.behaviour = {
    ...behaviour,
    run: { kind: 'exit', after: context.now() - startedAt + time, code: 0 },
  };
  context.note({
    kind: 'not-simulated',
    id: 'job-succeeds',
    subject: ownerOf(container),
    what: jobSucceeds(jobTime, ownerOf(container)),
    remedy: `say what it does with \`lab image ${config.image.replace(/@.*/, '')} --exit CODE --after TIME\``,
  });
  return time;
}
