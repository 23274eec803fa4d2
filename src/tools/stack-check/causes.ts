// Groups the findings (reported problems) of `swarmlab check` that have one cause: a volume, a host path, a network, or
// a value that several services share through a YAML anchor.

import { findingRecords } from '../project/load/finding-records.ts';
import type { KeyPath, Location } from '../project/load/locate.ts';
import type { StackService } from '../project/services/services.ts';
import type { Finding } from './finding.ts';
import { isAboutSize } from './judge/guesses.ts';

/** Finds the file and line of a path of keys in a service's definition. */
export type Locate = (service: string, keys: KeyPath) => Location | undefined;

/** The source of the mount that causes a finding, if one does. */
export function mountOf(
  { service, cause: [key, target] }: Finding,
  services: readonly StackService[],
): string | undefined {
  const { storage = [] } = services.find(({ name }) => name === service) ?? {};
  return key === 'volumes' ? storage.find((mount) => mount.target === target)?.source : undefined;
}

/**
 * @param findings worst first
 * @returns one finding for each cause, with the others in its `sameCause`. Errors come first, and findings that depend
 * on the number of machines come last
 */
export function byCause(
  findings: readonly Finding[],
  services: readonly StackService[],
  locate: Locate,
): readonly Finding[] {
  const originOf = ({ service }: Finding, keys: KeyPath) => locate(service, keys);
  const keysOf = (finding: Finding): readonly Cause[] => {
    const { name, service, concern, cause, why } = finding;
    const mount = mountOf(finding, services);
    const record = findingRecords[name];
    if (mount !== undefined && record.cause === 'local files') return [{ key: `files ${mount}` }];
    if (record.cause === 'shared' || (name === 'never-back' && cause.includes('condition')))
      return [{ key: why }];
    // If the key is missing from the file, group by the reason too: services that share an anchor may lack different
    // things, such as volumes for two different data directories.
    const reason = concern === 'change' ? '' : why.split(' ').filter((word) => word !== service);
    const shared = [cause, ...(concern === 'change' ? [['deploy', 'update_config']] : [])].flatMap((keys) => {
      const found = originOf(finding, keys);
      return found
        ? [
            {
              key: `${name} ${cause} ${found.origin.id} ${found.isExact ? '' : reason}`,
              anchor: found.origin.place,
            },
          ]
        : [];
    });
    return [
      ...(mount !== undefined && name === 'two-writers' ? [{ key: `writers ${mount}` }] : []),
      ...shared,
    ];
  };
  const sorted = findings.toSorted(
    (a, b) =>
      Number(a.severity === 'warning') - Number(b.severity === 'warning') ||
      Number(a.guesses.some(isAboutSize)) - Number(b.guesses.some(isAboutSize)),
  );
  const groups: { finding: Finding; readonly causes: readonly Cause[] }[] = [];
  for (const finding of sorted) {
    const causes = keysOf(finding);
    const inCommon = (others: readonly Cause[]) =>
      causes.find(({ key }) => others.some((other) => other.key === key));
    const group = groups.find((each) => inCommon(each.causes) !== undefined);
    if (group === undefined) groups.push({ finding, causes });
    else
      group.finding = {
        ...group.finding,
        ...inCommon(group.causes)?.anchor,
        sameCause: [...group.finding.sameCause, finding],
      };
  }
  return groups.map(({ finding }) => finding);
}

interface Cause {
  /** Equal for findings with one cause. */
  readonly key: string;
  /** Where the value that they share is defined. */
  readonly anchor?: Location['place'];
}
