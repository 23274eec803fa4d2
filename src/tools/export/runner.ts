// Loads the runner: the part that all exported scripts share. It is written in bash, and the build copies its files. It
// uses no Linux namespaces, so that it needs only bash, docker and GNU coreutils.

import { readFileSync } from 'node:fs';

/** The runner's files, relative to this module. The bundle has them at the same relative paths. */
export const runnerFiles = [
  'state',
  'checks',
  'probes',
  'reports',
  'properties',
  'faults',
  'updates',
  'workload',
  'scratch',
  'stand-ins',
  'main',
].map((name) => `runner/${name}.sh`);

export function runnerText(): string {
  return runnerFiles
    .map((file) => readFileSync(new URL(file, import.meta.url), 'utf8').replaceAll('\r\n', '\n'))
    .join('\n');
}
