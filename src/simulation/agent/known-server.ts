// Simulates the start of a well-known server, such as PostgreSQL: it checks its settings, and then locks, opens or
// creates its data. If it exits or refuses a connection, it writes the reason to its log.

import { withDataDirectory } from '../model/images/data-directory.ts';
import { dataVersionOf, versionsAfterStart } from '../model/images/data-versions.ts';
import { imageDigest, imageName } from '../model/images/image-behaviour.ts';
import { serverOf } from '../model/images/image-config.ts';
import { profileOf, rowOf } from '../model/images/image-profile.ts';
import { type Build, isIn, isInitialFile, optionValue, rowOfImage } from '../model/images/known-images.ts';
import { mayConfigurePorts } from '../model/images/open-ports.ts';
import { refusalTexts } from '../model/images/refusal-text.ts';
import {
  type ClosedPort,
  hasServerArguments,
  lockedRefusal,
  refusalsOf,
  type StartRefusal,
  versionTag,
} from '../model/images/refusals.ts';
import type { LogLine } from '../model/messages.ts';
import type { Mount } from '../model/spec.ts';
import { cleanPath } from '../model/volume-options.ts';
import type { Container } from './container.ts';
import type { AgentContext } from './context.ts';
import { imageIdOf } from './local-images.ts';
import { folderMark, isSimulatedPath, mountFiles } from './mounts.ts';
import type { AgentState } from './state.ts';

/** A mount that outlives the container. `prefix` is the data directory's path in it: empty, or ending in a slash. */
interface DataMount {
  readonly mount: Mount;
  readonly prefix: string;
  /** Whether the mount has the whole data directory. Otherwise it has only a part of the data, or only may have it. */
  readonly isWhole: boolean;
}

/** Whether a container runs the server of a well-known image, and no other command. */
export function runsKnownServer({ isOriginal, image, config }: Container): boolean {
  const build = isOriginal && config.entrypoint.length === 0 ? serverOf(image) : undefined;
  return build !== undefined && hasServerArguments(build, config.cmd);
}

/**
 * Runs the entrypoint of a well-known server, which initialises an empty data directory.
 * @returns why it exits instead, or waits for a lock
 */
export function startKnownServer(
  context: AgentContext,
  state: AgentState,
  container: Container,
): StartRefusal | undefined {
  const { image, imageId, config, env } = container;
  const { server } = image;
  const build = runsKnownServer(container) ? serverOf(image) : undefined;
  if (server === undefined || build === undefined) return undefined;
  if ((build.requires ?? build.refuses ?? build.dataFile ?? build.lock) === undefined) return undefined;
  // An image with its tag's current digest has that tag's version. Any other digest may be an older version.
  const reference =
    imageId === imageIdOf(imageDigest(server)) ? server : `${server.split('@')[0]}@${imageId}`;
  const data = dataMounts(container);
  const refusal = refusalsOf(reference, { argv: config.cmd, env, mounts: targetsOf(container) }).find(
    ({ isOnlyWithoutData, refuses }) =>
      !isOnlyWithoutData ||
      !data.some((each) => !refuses.includes(cleanPath(each.mount.target)) && mayHaveData(context, each)),
  );
  return (
    refusal ?? lockRefusal(state, container) ?? openData(context, build, versionTag(reference, build), data)
  );
}

function targetsOf({ mounts, files }: Container): readonly string[] {
  return [...mounts.map(({ target }) => target), ...files.map(({ path }) => path)];
}

/** Refuses a start if a container of this machine holds the lock. A file server's locks may not reach others. */
function lockRefusal({ containers }: AgentState, container: Container): StartRefusal | undefined {
  const lock = serverOf(container.image)?.lock;
  const path = lockedPath(container);
  if (lock === undefined || path === undefined) return undefined;
  const holdsLock = (other: Container): boolean =>
    other !== container &&
    other.phase === 'running' &&
    other.refusal === undefined &&
    lockedPath(other) === path;
  return [...containers.values()].some(holdsLock) ? lockedRefusal(lock) : undefined;
}

/** The path on the machine of the file that a container's server locks. Undefined if it locks no shareable file. */
function lockedPath(container: Container): string | undefined {
  const { image, config, env } = container;
  const lock = runsKnownServer(container) ? serverOf(image)?.lock : undefined;
  if (lock === undefined || lock.unless?.test([...config.cmd, ...env].join(' '))) return undefined;
  const { mount, prefix } = dataMounts(container).find(({ isWhole }) => isWhole) ?? {};
  return mount && cleanPath(`${mount.source}/${mount.volume?.subpath ?? ''}/${prefix}${lock.file}`);
}

/** Creates the server's `dataFile` in an empty data directory, or checks the versions that the file lists. */
function openData(
  context: AgentContext,
  { dataFile, dataVersions }: Build,
  tag: string,
  data: readonly DataMount[],
): StartRefusal | undefined {
  const home = data.find(({ isWhole }) => isWhole) ?? data[0];
  if (dataFile === undefined || home === undefined) return undefined;
  const [files, key] = [mountFiles(context, home.mount), home.prefix + dataFile];
  const serverVersion = dataVersions && home.isWhole ? dataVersionOf(dataVersions, tag) : undefined;
  if (!data.some((each) => mayHaveData(context, each))) files?.write(key, serverVersion ?? '');
  const written = files?.read(key)?.trim();
  if (dataVersions === undefined || written === undefined || !isInitialFile(key, written)) return undefined;
  const versions = versionsAfterStart(dataVersions, written, serverVersion);
  if (versions === undefined) {
    const refuses = written.split(' ').slice(-1);
    return {
      reason: 'other version',
      refuses,
      requires: [],
      isOnlyWithoutData: false,
      exitCode: dataVersions.exitCode,
    };
  }
  if (versions !== written) files?.write(key, versions);
  return undefined;
}

function dataMounts(container: Container): readonly DataMount[] {
  const { image, config, env, mounts } = container;
  const lasting = config.mounts.filter(
    ({ type, source, readOnly }) => type !== 'tmpfs' && source !== '' && !readOnly,
  );
  if (lasting.length === 0 || image.server === undefined) return [];
  const profile = withDataDirectory(
    profileOf(image.server),
    { command: [], args: config.cmd, env, mounts },
    false,
  );
  const found = (profile.data ?? []).map(cleanPath).flatMap((directory) => {
    const [inner] = mounts
      .filter(({ target }) => isIn(directory, target))
      .sort((a, b) => b.target.length - a.target.length);
    return lasting.flatMap((mount) => {
      const rest = directory.slice(cleanPath(mount.target).length + 1);
      if (mount.target === inner?.target) return { mount, prefix: rest && `${rest}/`, isWhole: true };
      return isIn(mount.target, directory) ? { mount, prefix: '', isWhole: false } : [];
    });
  });
  // A settings file may have moved the data to any volume.
  const { settingsDirectory } = rowOf(profile);
  const mayBeMoved =
    settingsDirectory && targetsOf(container).some((target) => isIn(target, settingsDirectory));
  if (found.length > 0 || !mayBeMoved) return found;
  return lasting.flatMap((mount) => (mount.type === 'volume' ? { mount, prefix: '', isWhole: false } : []));
}

/** Any file in the data directory counts as data of the server. */
function mayHaveData(context: AgentContext, { mount, prefix }: DataMount): boolean {
  const keys = hasKnownFiles(context, mount) ? mountFiles(context, mount)?.list() : undefined;
  return keys?.some((key) => key.startsWith(prefix) && !key.endsWith(folderMark)) ?? true;
}

/** The files of a volume plugin or of a system directory are not simulated. */
function hasKnownFiles(context: AgentContext, { type, source }: Mount): boolean {
  if (type === 'bind') return isSimulatedPath(source);
  return type !== 'cluster' && (context.findVolume(source)?.driver ?? 'local') === 'local';
}

/** Whether a well-known server keeps its data at the usual path, in files that are simulated. */
export function hasKnownStorage(context: AgentContext, container: Container): boolean {
  const { image, config, env, mounts } = container;
  if (image.server === undefined || !container.isOriginal || config.cmd.length > 0) return false;
  const { dataOptions, statelessWith, data = [] } = rowOfImage(image.server);
  const options = env.join(' ');
  if (statelessWith?.test(options) || (dataOptions && optionValue(options, dataOptions))) return false;
  if (mayConfigurePorts(targetsOf(container), [])) return false;
  return mounts.every(
    (mount) => hasKnownFiles(context, mount) || !data.some((directory) => isIn(directory, mount.target)),
  );
}

type Lines = readonly Omit<LogLine, 'at'>[];

export function refusalLines(container: Container, refusal: StartRefusal): Lines {
  const image = imageName(container.config.image);
  return explanation(image, refusalTexts.whyImageExits(image, refusal), refusalTexts.howImageStarts(refusal));
}

/** The log lines that explain a closed port. Empty if the container's log has them already. */
export function closedPortLines(container: Container, closed: ClosedPort): Lines {
  const image = imageName(container.config.image);
  const why = refusalTexts.whyPortIsClosed(image, closed);
  if (container.lines.some(({ text }) => text.endsWith(`${why}.`))) return [];
  return explanation(image, why, refusalTexts.howPortOpens(closed));
}

function explanation(image: string, why: string, remedy: string): Lines {
  return [`${why}.`, refusalTexts.remedySentence(remedy), refusalTexts.orStandIn(image)].map((text) => ({
    stream: 'stderr',
    text: `swarmlab: ${text}`,
  }));
}
