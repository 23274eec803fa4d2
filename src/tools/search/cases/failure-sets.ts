// Lists the machines or zones that a search can make fail, and chooses which manager leads when they do.

import { compareNames } from '../../../lab/base/name-order.ts';
import { groupsBy, type Machine } from '../../../lab/setup/layout.ts';

/**
 * The units that can fail, by name, each with its machines.
 * @param by a label: all machines with one of its values fail together. Default: single machines
 */
export function candidatesAmong(
  machines: readonly Machine[],
  by?: string,
): ReadonlyMap<string, readonly string[]> {
  const groups =
    by === undefined ? machines.map((each) => [each.name, [each]] as const) : [...groupsBy(machines, by)];
  return new Map(
    groups
      .sort(([one], [other]) => compareNames(one, other))
      .map(([name, members]) => [name, members.map((each) => each.name)]),
  );
}

/**
 * The leaders under which to try the failure of some machines: one manager that fails, and one that survives.
 * If the surviving managers are no majority, nobody leads afterwards, and one leader is enough.
 * @param managers the present leader first
 * @param turn chooses among equivalent managers, so that every manager leads in some runs
 */
export function leadersFor(
  failing: readonly string[],
  managers: readonly string[],
  turn = 0,
): readonly string[] {
  const hit = managers.filter((name) => failing.includes(name));
  const others = managers.filter((name) => !failing.includes(name));
  const choices = others.length > hit.length ? [hit, others] : [managers];
  return choices
    .flatMap((names) => names[turn % names.length] ?? [])
    .sort((one, other) => managers.indexOf(one) - managers.indexOf(other));
}
