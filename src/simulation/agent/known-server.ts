// The start of a well-known server: it checks its settings, and creates its data. It says in its log why it exits, or why
// it refuses a connection.

import { parseImage } from '../model/images/image.ts';
import { imageDigest, imageName } from '../model/images/image-behaviour.ts';
import { serverOf } from '../model/images/image-config.ts';
import { dataDirectories, isIn, optionValue, rowOfImage } from '../model/images/known-images.ts';
import { refusalTexts } from '../model/images/refusal-text.ts';
import { type ClosedPort, refusalsOf, type StartRefusal, startsServer } from '../model/images/refusals.ts';
import type { LogLine } from '../model/messages.ts';
import type { Mount } from '../model/spec.ts';
import { cleanPath } from '../model/volume-options.ts';
import { mayConfigurePorts } from './commands/listening.ts';
import type { Container } from './container.ts';
import type { AgentContext } from './context.ts';
import { imageIdOf } from './local-images.ts';
import { folderMark, isSimulatedPath, mountFiles } from './mounts.ts';

/** A mount that outlives the container, with the path of the data directory in it: empty, or ending in a slash. */
interface DataMount {
  readonly mount: Mount;
  readonly prefix: string;
}

/** Whether a container runs the server of a well-known image, and no other command. */
export function runsKnownServer({ isOriginal, image, config }: Container): boolean {
  const build = isOriginal && config.entrypoint.length === 0 ? serverOf(image) : undefined;
  return build !== undefined && startsServer(build, config.cmd);
}

/**
 * Runs the entrypoint of a well-known server, which initialises an empty data directory.
 * @returns why it exits instead
 */
export function startKnownServer(context: AgentContext, container: Container): StartRefusal | undefined {
  const { image, imageId, config, env, mounts, files } = container;
  const { server } = image;
  const build = runsKnownServer(container) ? serverOf(image) : undefined;
  if (server === undefined || build === undefined || (build.requires ?? build.refuses) === undefined)
    return undefined;
  // The digest of a tag names today's version. Any other digest may be of an older one.
  const reference =
    imageId === imageIdOf(imageDigest(server)) ? server : `${server.split('@')[0]}@${imageId}`;
  const targets = [...mounts.map(({ target }) => target), ...files.map(({ path }) => path)];
  const data = dataMounts(container, server, targets);
  const refusal = refusalsOf(reference, { argv: config.cmd, env, mounts: targets }).find(
    ({ isOnlyWithoutData, refuses }) =>
      !isOnlyWithoutData ||
      !data.some((each) => !refuses.includes(cleanPath(each.mount.target)) && mayHaveData(context, each)),
  );
  const [first] = data;
  if (refusal === undefined && build.dataFile && first && !data.some((each) => mayHaveData(context, each)))
    mountFiles(context, first.mount)?.write(first.prefix + build.dataFile, '');
  return refusal;
}

function dataMounts(
  { config, env, mounts }: Container,
  server: string,
  targets: readonly string[],
): readonly DataMount[] {
  const lasting = config.mounts.filter(
    ({ type, source, readOnly }) => type !== 'tmpfs' && source !== '' && !readOnly,
  );
  if (lasting.length === 0) return [];
  const row = rowOfImage(server);
  const { path, tag = '' } = parseImage(server);
  const moved = row.dataOptions && optionValue([...config.cmd, ...env].join(' '), row.dataOptions);
  const directories = moved ? [cleanPath(moved)] : (dataDirectories(row, path, tag) ?? []);
  const found = directories.flatMap((directory) => {
    const [inner] = mounts
      .filter(({ target }) => isIn(directory, target))
      .sort((a, b) => b.target.length - a.target.length);
    return lasting.flatMap((mount) => {
      if (isIn(mount.target, directory)) return { mount, prefix: '' };
      const prefix = `${directory.slice(cleanPath(mount.target).length + 1)}/`;
      return mount.target === inner?.target ? { mount, prefix } : [];
    });
  });
  // A settings file may have moved the data to any volume.
  const { settingsDirectory } = row;
  const mayBeMoved = settingsDirectory && targets.some((target) => isIn(target, settingsDirectory));
  if (found.length > 0 || !mayBeMoved) return found;
  return lasting.flatMap((mount) => (mount.type === 'volume' ? { mount, prefix: '' } : []));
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
  const { image, config, env, mounts, files } = container;
  if (image.server === undefined || !container.isOriginal || config.cmd.length > 0) return false;
  const { dataOptions, statelessWith, data = [] } = rowOfImage(image.server);
  const options = env.join(' ');
  if (statelessWith?.test(options) || (dataOptions && optionValue(options, dataOptions))) return false;
  if (mayConfigurePorts([...mounts.map(({ target }) => target), ...files.map(({ path }) => path)], []))
    return false;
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
