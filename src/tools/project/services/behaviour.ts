// Turns what is inferred about a service into the settings of `lab program`, which describe its program to the world.

import type { ProgramScript } from '../../../lab/setup/program.ts';
import { parseDuration, second } from '../../../simulation/model/duration.ts';
import { settingsOf } from '../../../simulation/model/images/data-directory.ts';
import { jobTime } from '../../../simulation/model/images/jobs.ts';
import type { DataLock } from '../../../simulation/model/images/known-images.ts';
import { unkeptPath } from '../../../simulation/model/images/persistence.ts';
import { refusalsOf, startSettings } from '../../../simulation/model/images/refusals.ts';
import { routingScript } from '../routes/routes.ts';
import { memoryOf } from './memory.ts';
import { certainRefusal, hasOldDataMount } from './refusals.ts';
import { clusterOf, isLongRunning, type StackService } from './services.ts';
import { volumeSharers } from './sharing.ts';

export function programOf(service: StackService, all: readonly StackService[]): ProgramScript {
  const { profile, storage, role } = service;
  const refusal = certainRefusal(service);
  // The container of a well-known image checks its settings itself, so state only the other refusals.
  const isStated =
    refusal?.reason === 'settings file' || (refusal !== undefined && standIns(all).has(service.image));
  const { requires = [], refuses = [] } = (isStated && refusal) || {};
  const data = storage.filter(({ holdsData }) => holdsData);
  return {
    listensAfter: profile.respondsAfter,
    startsWhenReady: profile.hasHealthCheck === true && profile.healthCheck === undefined,
    stop: stopTimeOf(service, all),
    stopCode: profile.stated.stopCode ?? 0,
    ...(memoryOf(service) && { memory: profile.stated.memory ?? 'heap' }),
    ...(ends(service) && { endsAfter: jobTime }),
    requires,
    refuses,
    alwaysWorks: profile.stated.alwaysWorks === true,
    ...routingScript(service, all),
    data: dataPaths(service, all),
    sharedData: data.filter(({ scope }) => scope === 'shared').map(({ target }) => target),
    peers: role === 'quorum member' ? clusterOf(service, all).map(({ fullName }) => fullName) : [],
  };
}

/** The images that a project describes with `lab image`. All others are well known, and do what the table says. */
export function standIns(all: readonly StackService[]): ReadonlySet<string> {
  return new Set(all.filter(needsStandIn).map(({ image }) => image));
}

/** The lock with which a service's simulated server keeps a second server off its volume. A stand-in takes no lock. */
export function dataLockOf(service: StackService): DataLock | undefined {
  const { profile, spec, storage } = service;
  const { lock } = profile.build ?? {};
  const isSimulated = !needsStandIn(service) && !profile.stated.alwaysWorks;
  const isTaken =
    storage.some(({ holdsData }) => holdsData) && !lock?.unless?.test(settingsOf(spec.task.container));
  return isSimulated && isTaken ? lock : undefined;
}

/** Whether the real service may have an image, variables or data that its simulated container lacks. */
function needsStandIn(service: StackService): boolean {
  const { image, profile, spec, hasEnvFile, hasLocalImage } = service;
  const { build, stated } = profile;
  if (build === undefined || build.runsCommand || stated.base !== undefined || hasLocalImage || hasEnvFile)
    return true;
  return !certainRefusal(service) && refusalsOf(image, startSettings(spec.task.container)).length > 0;
}

/**
 * The stop time of a service's program. After an engine restart, `on-failure` leaves a program stopped only if all
 * programs on its machine exit within about 0.6 s (R-N24). A guess of 1 s would hide that risk, so it is lowered.
 */
function stopTimeOf({ profile }: StackService, all: readonly StackService[]): string {
  const isGuessed = profile.stated.stopsIn === undefined && profile.stopsIn === '1s';
  return isGuessed && all.some(needsFailureToRestart) ? '500ms' : profile.stopsIn;
}

function needsFailureToRestart(service: StackService): boolean {
  return isLongRunning(service) && service.spec.task.restart?.condition === 'on-failure';
}

/** Whether an engine restart can leave a service stopped. A race and its machine's other programs decide that. */
export function mayStayStopped(service: StackService, all: readonly StackService[]): boolean {
  const stop = stopTimeOf(service, all);
  const isFast = stop !== 'ignores' && parseDuration(stop) < second;
  return needsFailureToRestart(service) && (service.profile.stated.stopCode ?? 0) === 0 && isFast;
}

export function ends({ role, profile }: StackService): boolean {
  return role === 'job' && profile.ends;
}

/** The paths whose files a service needs but does not have on every machine, including paths that it only reads. */
export function dataPaths(service: StackService, all: readonly StackService[]): readonly string[] {
  if (certainRefusal(service) !== undefined && !service.profile.stated.alwaysWorks) return [];
  const unkept = hasOldDataMount(service) ? undefined : unkeptPath(service);
  const local = service.storage.filter(
    (mount) => mount.scope === 'local' && (mount.holdsData || volumeSharers(service, mount, all).length > 0),
  );
  return [unkept ?? [], local.map(({ target }) => target)].flat();
}
