// Lines of a hosts file, `ip name alias...`, as `--host-add` and `--host-rm` change them.

/**
 * Removes names from their lines, or only from the lines of one address for `name:ip`. Lines left without
 * names are dropped. New lines are appended, and duplicate lines are removed.
 */
export function updateHosts(
  current: readonly string[],
  added: readonly string[],
  removed: readonly string[],
): readonly string[] {
  const kept = current.flatMap((line) => {
    const [ip = '', ...names] = line.split(/\s+/).filter((word) => word !== '');
    const left = names.filter((name) => !removed.some((entry) => matchesEntry(entry, name, ip)));
    return left.length === 0 ? [] : [[ip, ...left].join(' ')];
  });
  return [...new Set([...kept, ...added])];
}

function matchesEntry(entry: string, name: string, ip: string): boolean {
  const at = entry.indexOf(':');
  const host = at < 0 ? entry : entry.slice(0, at);
  const address = at < 0 ? '' : entry.slice(at + 1);
  return host === name && (address === '' || address === ip);
}
