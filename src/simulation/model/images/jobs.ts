// Infers from the spec of a service whether it is a job, and whether its program ends.

import { second } from '../duration.ts';
import type { ContainerSpec } from '../spec.ts';
import { runsOnce, startsServer } from './commands.ts';
import { columnOf, type ImageProfile } from './image-profile.ts';
import { hasServerArguments } from './refusals.ts';
import type { ServiceFacts } from './service-profile.ts';

/** How long a job is assumed to run. */
export const jobTime = '5s';

export function jobSucceeds(time: string, names: string): string {
  return `a job that needs the real image succeeds after ${time}: ${names}`;
}

export interface JobProfile {
  /** The evidence that the service is not meant to keep running. Undefined if there is none. */
  readonly jobSign:
    | 'jobMode'
    | 'hasSchedule'
    | 'neverRestarted'
    | 'commandEnds'
    | 'namedLikeJob'
    | 'scheduledByDelay'
    | undefined;
  /** Whether the program, if it is not simulated, exits with 0 after `jobTime`. */
  readonly ends: boolean;
}

/** Service names that say that the work is done once. */
export const oneOffName =
  /(?:^|[-_.])(?:init\w*|setup|seed(?:er)?|migrat\w+|bootstrap|create-?buckets?)$|^(?:init|setup|migrate)[-_.]/i;

/** A restart delay this long is a way to run a command periodically. */
const scheduleDelay = 600 * second;
const jobLabels = columnOf('jobLabel');

/** @param runsTool whether the command or the name shows that the image's server does not run */
export function jobProfile(service: ServiceFacts, profile: ImageProfile, runsTool: boolean): JobProfile {
  const { name, task, hasJobMode } = service;
  const { container } = task;
  const jobSign = jobSignOf(service, profile);
  const hasOwnCommand = profile.kind === undefined && container.command.length + container.args.length > 0;
  // Restarts being off is weak evidence, because people also turn them off to see a server's first failure.
  const isDoubtful = jobSign === 'neverRestarted' && !runsTool && !hasOwnCommand && !oneOffName.test(name);
  const ends =
    jobSign !== undefined && !isDoubtful && mayEnd(hasJobMode, task) && !runsKnownServer(profile, container);
  return { jobSign, ends };
}

/** Whether a job may exit. A job that Swarm would restart forever is left running, so that the swarm settles. */
export function mayEnd(hasJobMode: boolean, { restart }: ServiceFacts['task']): boolean {
  return hasJobMode || (restart?.condition ?? 'any') !== 'any';
}

function jobSignOf(service: ServiceFacts, { writer, isProxy }: ImageProfile): JobProfile['jobSign'] {
  const { name, labels, task, hasJobMode, hasPorts } = service;
  const { condition, delay = 0 } = task.restart ?? {};
  const isServer = writer !== 'any' || isProxy || hasPorts;
  if (hasJobMode) return 'jobMode';
  if (labels.some(([key]) => jobLabels.includes(key))) return 'hasSchedule';
  if (!isServer && condition === 'none') return 'neverRestarted';
  if (condition === 'on-failure' && runsOnce(task.container)) return 'commandEnds';
  if (!isServer && condition === 'on-failure' && oneOffName.test(name)) return 'namedLikeJob';
  return !isServer && delay >= scheduleDelay ? 'scheduledByDelay' : undefined;
}

/** A well-known server does not end on a real machine either, whatever the mode of its service. */
function runsKnownServer(
  { kind, build, isRebuilt, stated }: ImageProfile,
  container: ContainerSpec,
): boolean {
  if (kind === undefined || build?.runsCommand || stated.base !== undefined) return false;
  const { command, args } = container;
  if (startsServer(container)) return true;
  if (command.length > 0) return false;
  return build?.entrypoint || build?.cmd ? hasServerArguments(build, args) : args.length === 0 && !isRebuilt;
}
