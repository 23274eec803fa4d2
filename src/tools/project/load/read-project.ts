// Reads a project from the disk, and prints which stacks it has found.

import { relative, resolve, sep } from 'node:path';
import { inFile, ScenarioFailure } from '../../../lab/base/failure.ts';
import { withEngine } from '../../../lab/setup/cluster.ts';
import { inspectedIn } from '../../../lab/setup/real-swarm/cluster.ts';
import { printErrorOnce, warnOfEncoding } from '../../io/output.ts';
import { swarmFromFile } from '../../io/swarm-file.ts';
import { hideValuesOf } from '../hide-values.ts';
import type { Project } from '../project.ts';
import { savedProxyFiles } from '../proxy-files/saved.ts';
import { folderIn } from './file-tree.ts';
import { disk, isProject, type StackOptions } from './files.ts';
import { type LoadOptions, loadProject } from './load-project.ts';

export type ReadOptions = Omit<LoadOptions, 'cluster' | 'onChoice'>;

/** Calls `loadProject` on the disk. From then on, the process masks the project's secret values in all its output. */
export function readProject(paths: readonly string[], given: StackOptions, how: ReadOptions = {}): Project {
  const { swarm, engine } = given;
  const saved = swarm === undefined ? undefined : readSavedSwarm(swarm, engine);
  const project = loadProject(disk, paths, given, {
    ...how,
    ...(saved && { cluster: saved.cluster }),
    onChoice: (lines) => printErrorOnce(lines.join('\n')),
  });
  hideValuesOf(project);
  const [settings, settingsPath] = project.settings;
  warnOfEncoding(settingsPath, settings);
  return saved?.proxyFiles?.length ? { ...project, proxyFiles: saved.proxyFiles } : project;
}

/**
 * Reads the file of `--swarm`. The swarm's configs may hold passwords, so only the proxy routes in them are returned.
 */
export function readSavedSwarm(
  path: string,
  engine: StackOptions['engine'],
): Required<Pick<Project, 'cluster' | 'proxyFiles'>> {
  const { cluster, text } = swarmFromFile(path, '--swarm');
  const inspected = inspectedIn(text);
  return { cluster: withEngine(cluster, engine), proxyFiles: inspected && savedProxyFiles(inspected) };
}

/** Reads the project that is deployed before the user's script, scenario or shell starts. */
export function readStart(
  path: string,
  options: StackOptions,
  how: Pick<ReadOptions, 'root' | 'ignoresCommands'> = {},
): Project {
  try {
    if (!isProject(path))
      throw new ScenarioFailure('it is no project: name a stack file, a folder or its swarmlab.yml');
    return readProject([path], options, { ...how, isRedeployed: true });
  } catch (error) {
    throw inFile(path, error);
  }
}

/** The nearest folder that contains a script and its project, and the path of the script in it. */
export function commonFolder(
  script: string,
  project: string,
): { readonly root: string; readonly path: string } {
  const steps = relative(folderIn(disk, project), script).split(sep);
  return {
    root: resolve(folderIn(disk, project), ...steps.filter((step) => step === '..')),
    path: steps.filter((step) => step !== '..').join('/'),
  };
}
