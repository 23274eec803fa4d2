// Assembles the file system that the commands of a container see.

import { type FileAction, FileSystem, type Mount, type Store } from '../../container/files.ts';
import { absolute } from '../../text/path.ts';
import { type Container, diskKey } from '../container.ts';
import type { AgentContext } from '../context.ts';
import { folderMark, isSimulatedPath, type MountFiles, mountFiles } from '../mounts.ts';
import { networkFile } from '../network-files.ts';
import { commandsOf } from './state.ts';

/**
 * @param isAttended whether a user reads the result. If not, a file that is missing from a volume of an unknown image
 * counts as unknown, because the image's program may have written it
 */
export function fileSystemOf(context: AgentContext, container: Container, isAttended: boolean): FileSystem {
  const { image, config, files, startedAt } = container;
  const mounts = container.mounts.map((mount): Mount => {
    const target = absolute(mount.target, '/');
    const shared = mountFiles(context, mount);
    const isTmpfs = mount.type === 'tmpfs';
    const privateStore = (): Store =>
      isTmpfs ? filesAt(commandsOf(container).tmpfs, target) : layerStore(context, container, target);
    const isSystem = mount.type === 'bind' && !isSimulatedPath(mount.source);
    const onUse = (action: FileAction, path: string): void => {
      const key = absolute(path, `/${mount.volume?.subpath ?? ''}`).slice(1);
      const taskId = isAttended ? '' : container.taskId;
      context.note({ kind: 'container.files', action, source: mount.source, key, taskId });
    };
    return {
      target,
      ...(shared !== undefined && { onUse }),
      store: shared === undefined ? privateStore() : sharedStore(shared),
      readOnly: mount.readOnly,
      isPublic: isTmpfs,
      isComplete: !isSystem && (isAttended || image.commandKnown),
    };
  });
  return new FileSystem({
    image: image.contents === 'unknown' ? undefined : image.contents,
    // An image with a profile stands for a single program, so it is assumed to lack uncommon programs too.
    lacks: !isAttended ? 'nothing' : context.hasProfile(config.image) ? 'programs' : 'paths',
    root: { store: layerStore(context, container, '/'), readOnly: config.readOnly },
    attributes: layerStore(context, container, 'attributes'),
    mounts,
    fixed: files.map(({ path, content, mode = 0o444, uid = 0, gid = 0 }) => ({
      path: absolute(path, '/'),
      content,
      mode,
      uid,
      gid,
    })),
    generated: (path) => networkFile(container, path),
    workingDir: workingDirOf(container),
    startedAt,
  });
}

export function workingDirOf({ config, image }: Container): string {
  return absolute(config.workingDir || image.workingDir, '/');
}

function sharedStore(files: MountFiles): Store {
  const stored = (key: string): string => (key.endsWith('/') ? key + folderMark : key);
  return {
    keys: () =>
      files.list().map((key) => (key.endsWith(`/${folderMark}`) ? key.slice(0, -folderMark.length) : key)),
    get: (key) => files.read(key),
    set: (key, text) => files.write(stored(key), text),
    delete: (key) => files.delete(stored(key)),
  };
}

function filesAt(stores: Map<string, Map<string, string>>, target: string): Map<string, string> {
  const files = stores.get(target) ?? new Map<string, string>();
  stores.set(target, files);
  return files;
}

/** The files of the container's own layer, or of a cluster volume. They are on the disk. */
function layerStore(context: AgentContext, container: Container, target: string): Store {
  const files = (): ReadonlyMap<string, string> => container.layer?.get(target) ?? new Map();
  const change = (edit: (copy: Map<string, string>) => void): void => {
    const copy = new Map(files());
    edit(copy);
    container.layer = new Map([...(container.layer ?? []), [target, copy]]);
    context.save(diskKey(container, 'layer'), { kind: 'layer', layer: container.layer });
  };
  return {
    keys: () => files().keys(),
    get: (key) => files().get(key),
    set: (key, text) => change((copy) => copy.set(key, text)),
    delete: (key) => change((copy) => copy.delete(key)),
  };
}
