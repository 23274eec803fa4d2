// Reads real files for the docker commands of a scenario. Those commands run in the simulated folder `scriptFolder`, so
// that a run does not depend on where the project is. This file maps their paths back to the disk.

import { scriptFolder } from '../../lab/base/script-folder.ts';
import { FileError } from '../../simulation/docker/process.ts';
import { textOfBytes } from '../../simulation/model/encoding/bytes.ts';

/**
 * @param folder the real folder in which a relative path is looked up first, before the current folder
 * @param cwd the path of `folder` on the simulated machines of a project
 * @throws FileError with Go's message
 */
export function readScenarioFile(given: string, folder = '.', cwd?: string): string {
  if (globalThis.process?.getBuiltinModule === undefined)
    throw new FileError(
      `open ${given}: a browser has no files: name the file "-", and pass its text as stdin`,
    );
  // Not imported, so that a scenario without files also runs in a browser.
  const { existsSync, readFileSync, statSync } = process.getBuiltinModule('node:fs');
  const { posix } = process.getBuiltinModule('node:path');
  const inProject = cwd !== undefined && given.startsWith('/') ? posix.relative(cwd, given) : given;
  const path = existsSync(`${folder}/${inProject}`) ? inProject : given;
  const [found, other] =
    [folder, '.'].map((base) => candidates(path, base).filter(existsSync)).find(({ length }) => length > 0) ??
    [];
  if (found === undefined) throw new FileError(`open ${path}: no such file or directory`);
  if (other !== undefined)
    throw new FileError(
      `open ${path}: it may be ${found} or ${other}: give the absolute path of the stack file`,
    );
  if (!statSync(found).isFile()) throw new FileError(`read ${path}: is a directory`);
  try {
    return textOfBytes(readFileSync(found));
  } catch {
    throw new FileError(`open ${path}: permission denied`);
  }
}

function candidates(path: string, base: string): readonly string[] {
  const { dirname, join, resolve } = process.getBuiltinModule('node:path');
  if (!path.startsWith('/')) return [resolve(base, path)];
  if (path.startsWith(`${scriptFolder}/`)) return [resolve(base, path.slice(scriptFolder.length + 1))];
  if (/^\/[a-z]:\//i.test(path)) return [path.slice(1)];
  // The docker command turns `../a`, `../../a` and `/a` all into `/a`, so look in every parent folder.
  const parents = new Set([dirname(resolve(base))]);
  for (const parent of parents) parents.add(dirname(parent));
  return [...parents].map((parent) => join(parent, path));
}
