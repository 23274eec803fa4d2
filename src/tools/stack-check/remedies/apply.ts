// Chooses the remedies for a finding (a problem that the stack check reports), and applies them. The
// check runs on a swarm generated for the stack files, or on a simulated copy of the user's real swarm.

import type { Change } from '../../../lab/fixes/change.ts';
import { applyChanges } from '../../../lab/fixes/edit-file.ts';
import { updateLine } from '../../../lab/fixes/forms.ts';
import { moreManagers } from '../../../lab/fixes/machine-remedies.ts';
import { type ClusterRequest, namesOf } from '../../../lab/setup/cluster.ts';
import type { Size } from '../../project/cluster/machines.ts';
import { locator } from '../../project/load/locate.ts';
import { type OpenStack, type StackFile, sourcesOf, withTexts } from '../../project/load/stack-file.ts';
import { serviceCalled, serviceNamesIn } from '../../project/services/names.ts';
import { msg } from '../catalogue/message.ts';
import type { CheckSettings } from '../check.ts';
import type { Finding } from '../finding.ts';
import type { StackResult } from '../result.ts';
import { fileRemedy, type StackRemedy } from './fixed-result.ts';
import { fixesFor } from './remedies.ts';

type Deployed = Pick<StackResult, 'services'>;

/**
 * The remedies for a finding. Each change is assigned to the file that has its key, or the nearest
 * parent of that key. Without stack files, only the fixes that docker commands can make are returned.
 */
export function remediesOfFinding(
  finding: Finding,
  current: Deployed,
  machines: ClusterRequest,
  stacks: readonly OpenStack[],
): readonly StackRemedy[] {
  const { stack } = serviceCalled(finding.service, serviceNamesIn(stacks)) ?? {};
  const locate = stack && stacks.flatMap(sourcesOf).length > 1 ? locator(sourcesOf(stack)) : undefined;
  const inItsFile = (change: Change): Change => {
    const path = locate?.([...change.at, ...(change.removes ? [String(change.value)] : [])])?.place.file;
    return path ? { ...change, file: path } : change;
  };
  return candidates(finding, current, machines, stack)
    .filter(({ changes }) => stacks.length > 0 || updateLine(changes, finding.service) !== undefined)
    .map((fix) => ({ ...fix, changes: fix.changes.map(inItsFile) }));
}

/**
 * The files with these fixes, and the settings that change with them. A generated swarm gets the labels that
 * the files need, and keeps its size.
 */
export function withFixesApplied(
  files: readonly StackFile[],
  { cluster: realSwarm, lines = [] }: Pick<CheckSettings, 'cluster' | 'lines'>,
  machines: ClusterRequest,
  fixes: readonly StackRemedy[],
): readonly [readonly StackFile[], { cluster: ClusterRequest; lines: readonly string[] } | Size] {
  const cluster = promoted(machines, fixes);
  const swarm =
    realSwarm === undefined
      ? { managers: cluster.managers, workers: cluster.workers ?? 0 }
      : {
          cluster: labelled(cluster, fixes),
          lines: files.length > 0 ? lines : [...lines, ...fixLines(fixes)],
        };
  return [fixedFiles(files, fixes), swarm];
}

/** @throws ScenarioFailure if a change would also affect the aliases of an anchor */
export function fixedFiles(files: readonly StackFile[], fixes: readonly StackRemedy[]): readonly StackFile[] {
  return files.map((file) => withTexts(file, fixedTexts(file, fixes)));
}

function fixedTexts(file: StackFile, fixes: readonly StackRemedy[]): readonly string[] {
  const sources = sourcesOf(file);
  const changes = fixes.flatMap((fix) => fix.changes);
  return sources.map(({ path, text }) =>
    applyChanges(
      text,
      changes.filter((change) => (change.file ?? sources[0]?.path) === path),
    ),
  );
}

/** The commands that make the fixes in the copy of a real swarm, with a machine in place of `NODE`. */
function fixLines(fixes: readonly StackRemedy[]): readonly string[] {
  return fixes.flatMap((fix) =>
    asCommands(fix).commands.map((line) => line.replace(/ NODE$/, ` ${fix.label?.machine}`)),
  );
}

function candidates(
  finding: Finding,
  { services }: Deployed,
  cluster: ClusterRequest,
  stack: OpenStack | undefined,
): readonly StackRemedy[] {
  if (finding.name === 'no-majority') return promotions(cluster);
  const service = services.find(({ name }) => name === finding.service);
  // Changes must use the service's name in its stack file.
  return service === undefined
    ? []
    : fixesFor(finding, {
        service: { ...service, name: stack ? service.key : service.name },
        all: services,
        stack,
      });
}

/** Promotes workers until there are three managers, which tolerate the loss of one. */
function promotions(cluster: ClusterRequest): readonly StackRemedy[] {
  const workers = namesOf(cluster).filter(
    ({ name, role }) => role === 'worker' && cluster.nodes?.[name]?.off !== true,
  );
  const more = cluster.managers < 3 ? moreManagers(cluster.managers) : undefined;
  if (more === undefined || cluster.managers + workers.length < more.managers) return [];
  const promotes = workers.slice(0, more.managers - cluster.managers).map(({ name }) => name);
  const commands = [`docker node promote ${promotes.join(' ')}`];
  return [{ ...fileRemedy([], msg('moreManagers', more.drawback)), commands, promotes }];
}

/** The same cluster after the fixes have promoted some of its workers. */
export function promoted(cluster: ClusterRequest, fixes: readonly StackRemedy[]): ClusterRequest {
  const chosen = fixes.flatMap(({ promotes = [] }) => promotes);
  if (chosen.length === 0) return cluster;
  const names = namesOf(cluster).map(({ name }) => name);
  const managers = [...names.slice(0, cluster.managers), ...chosen];
  const workers = names.filter((name) => !managers.includes(name));
  return { ...cluster, managers: managers.length, workers: workers.length, names: { managers, workers } };
}

/** The same cluster with the node labels that the fixes add. */
function labelled(cluster: ClusterRequest, fixes: readonly StackRemedy[]): ClusterRequest {
  const nodes = { ...cluster.nodes };
  for (const { key, machine } of fixes.flatMap(({ label }) => label ?? []))
    nodes[machine] = { ...nodes[machine], labels: { ...nodes[machine]?.labels, [key]: 'yes' } };
  return { ...cluster, nodes };
}

/** Replaces the changes of a fix with a `docker service update` command for each service. */
export function asCommands(fix: StackRemedy): StackRemedy {
  const services = new Set(
    fix.changes.flatMap(({ at: [section, name = ''] }) => (section === 'services' ? name : [])),
  );
  const lines = [...services].flatMap(
    (name) =>
      updateLine(
        fix.changes.filter(({ at }) => at[1] === name),
        name,
      ) ?? [],
  );
  return lines.length === 0 ? fix : { ...fix, changes: [], commands: [...fix.commands, ...lines] };
}
