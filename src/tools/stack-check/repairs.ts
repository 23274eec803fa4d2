// Keeps one finding of `swarmlab check` from hiding others. For example, a service that never comes up blocks all its
// trials (simulated failures), so they run again on a larger swarm or with a working image. Such a repair only has to
// let the trials run: unlike a fix, it is neither verified nor proposed to the user. A cell is the result of one
// service in one group of trials.

import type { Settings } from '../project/load/settings.ts';
import type { StackService } from '../project/services/services.ts';
import { msg } from './catalogue/message.ts';
import type { Finding } from './finding.ts';
import { cellOf } from './judge/cells.ts';
import { isOnManagers, labelsOf, largeIngress } from './judge/guesses.ts';
import type { Evaluation } from './judge/judge.ts';
import { blocked } from './judge/violation.ts';
import { sameCell } from './remedies/compare.ts';
import type { Cell } from './result.ts';

type SwarmSettings = Required<Pick<Settings, 'managers' | 'workers' | 'labels'>> & Pick<Settings, 'ingress'>;

/** Whether the repair of a finding is a change of the swarm, and not of the stack. */
export function needsLargerSwarm({ cause }: Finding): boolean {
  return cause[0] === 'ports' || cause.includes('placement') || cause.includes('resources');
}

/** A generated swarm with the machines and addresses that the services of these findings lack. */
export function largerSwarm(
  swarm: SwarmSettings,
  findings: readonly Finding[],
  all: readonly StackService[],
): SwarmSettings {
  const unplaced = all.filter(({ name }) =>
    findings.some(({ service, cause }) => service === name && cause[0] !== 'ports'),
  );
  const needed = (services: readonly StackService[]): number =>
    Math.max(0, ...services.map(({ replicas }) => replicas));
  return {
    managers: Math.max(swarm.managers, needed(unplaced.filter(isOnManagers))),
    workers: swarm.workers + needed(unplaced.filter((service) => !isOnManagers(service))),
    labels: new Map([...swarm.labels].filter(([label]) => !unplaced.flatMap(labelsOf).includes(label))),
    ...(findings.some(({ cause }) => cause[0] === 'ports') && { ingress: largeIngress }),
  };
}

/** Returns the image settings, with `alwaysWorks` added for the images of the services that never come up. */
export function workingImages(
  { images }: Settings,
  findings: readonly Finding[],
  all: readonly StackService[],
): Settings['images'] {
  const failing = all.filter((each) =>
    findings.some(({ name, service }) => name === 'never-comes-up' && service === each.name),
  );
  return new Map([
    ...images,
    ...failing.map(({ image, profile }) => [image, { ...profile.stated, alwaysWorks: true }] as const),
  ]);
}

/**
 * Whether two findings are the same. An error that appears once a warning of the same name is repaired has another
 * cause, such as a second network that is full.
 */
function isSame(old: Finding, { name, service, severity }: Finding): boolean {
  return old.name === name && old.service === service && (old.severity === 'error' || severity === 'warning');
}

/** If no service came up, only the deployment has cells. Adds the cells of the other trials, marked as blocked. */
export function withMissingCells(original: readonly Cell[], repaired: readonly Cell[]): readonly Cell[] {
  if (original.some(({ group }) => group !== 'deploy')) return original;
  return repaired.map(
    (cell) => sameCell(cell, original) ?? cellOf(cell.service, cell.group, [blocked(msg('neverUp'))]),
  );
}

function comesUp({ findings }: Evaluation, service: string): boolean {
  return !findings.some((each) => each.name === 'never-comes-up' && each.service === service);
}

/** Fills the cells that were blocked, and adds the findings that their services have once the cause is repaired. */
export function withRepaired(original: Evaluation, repaired: Evaluation): Evaluation {
  // A repair can itself stop a service, as when it promotes the only worker. Ignore the new results of that service.
  const isStopped = (service: string): boolean => comesUp(original, service) && !comesUp(repaired, service);
  const waiting = new Set(
    original.cells.flatMap(({ service, isBlocked }) => (isBlocked && !isStopped(service) ? service : [])),
  );
  const revealed = repaired.findings.filter(
    (finding) => waiting.has(finding.service) && !original.findings.some((old) => isSame(old, finding)),
  );
  const merged = (cell: Cell): Cell => {
    const other = sameCell(cell, repaired.cells);
    if (other === undefined || isStopped(cell.service)) return cell;
    if (cell.isBlocked) return other;
    const added = other.findings.filter((name) =>
      revealed.some((each) => each.name === name && each.service === cell.service),
    );
    return added.length === 0 ? cell : { ...other, findings: [...cell.findings, ...added] };
  };
  const cells = original.cells.map(merged);
  const isShown = ({ name, service }: Finding): boolean =>
    cells.some((cell) => cell.service === service && cell.findings.includes(name));
  return { cells, findings: [...original.findings, ...revealed.filter(isShown)] };
}
