// Decides whether a server opens the data that another version has written. The server's `dataFile` lists the versions
// whose format the data may have, separated by spaces. An empty list stands for an unknown version.

import type { DataVersions } from './known-images.ts';

/** The data version of a server with this tag. Undefined if the tag does not show it. */
export function dataVersionOf({ pattern, aliases }: DataVersions, tag: string): string | undefined {
  const [version] = pattern.exec(tag) ?? [];
  return version === undefined ? undefined : (aliases?.[version] ?? version);
}

/**
 * Returns the list of versions after a server has opened the data, or undefined if the server refuses the data.
 * @param serverVersion undefined for a server of an unknown version, which may convert the data to any format
 */
export function versionsAfterStart(
  { upgrades = '', staysCompatible }: DataVersions,
  written: string,
  serverVersion: string | undefined,
): string | undefined {
  if (written === '' || serverVersion === undefined) return '';
  const versions = written.split(' ');
  if (versions.includes(serverVersion)) return written;
  const order = upgrades.split(' ');
  if (!versions.some((version) => order[order.indexOf(serverVersion) - 1] === version)) return undefined;
  return staysCompatible ? `${written} ${serverVersion}` : serverVersion;
}
