// Decides whether a server opens the data that another version has written. The server's `dataFile` lists the versions
// whose format the data may have, separated by spaces. An empty list stands for an unknown version.

import type { DataVersions } from './known-images.ts';

/** Undefined if the tag does not show it. */
export function dataVersionOf({ pattern, aliases }: DataVersions, tag: string): string | undefined {
  const [version] = pattern.exec(tag) ?? [];
  return version === undefined ? undefined : (aliases?.[version] ?? version);
}

/**
 * The list after a server has opened the data; undefined if it refuses the data.
 * @param own undefined for a server of an unknown version, which may convert the data to any format
 */
export function versionsAfterStart(
  { upgrades = '', staysCompatible }: DataVersions,
  written: string,
  own: string | undefined,
): string | undefined {
  if (written === '' || own === undefined) return '';
  const versions = written.split(' ');
  if (versions.includes(own)) return written;
  const order = upgrades.split(' ');
  if (!versions.some((version) => order[order.indexOf(own) - 1] === version)) return undefined;
  return staysCompatible ? `${written} ${own}` : own;
}
