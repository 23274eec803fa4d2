// Makes the changes of a printed fix in a script, from its words alone, as the script's author would.

/** The row `fix` of each cause, on one line. */
export function fixesIn(report: string): readonly string[] {
  return Array.from(report.matchAll(/^( +fix +)(.*(?:\n {8,}\S.*)*)/gm), ([, , text = '']) =>
    text.replace(/\s+/g, ' '),
  );
}

export function isCalledTested(fix: string): boolean {
  return /\. Tested in /.test(fix);
}

/** @throws Error if the words do not say what to change */
export function withFix(script: string, fix: string): string {
  const [sentence = ''] = fix.split(/\. (?:Tested|Tried) /);
  return sentence.split(', and ').reduce(withChange, script.replace(/\s*\\\n\s*/g, ' '));
}

function withChange(script: string, change: string): string {
  const [, action = '', flags, isInUpdate] =
    /^(.*?) \((.*)\)(, also in the update of [^\s,]+)?(?:, which .*)?$/.exec(change) ?? [];
  if (flags === undefined) return editLine(script, /^lab cluster /, (line) => withMachines(line, change));
  if (flags.startsWith('docker swarm update ')) return withSwarmSetting(script, flags);
  const names = Array.from(script.matchAll(/--name[ =](\S+)/g), ([, name]) => name);
  const service = action.split(/[ ,]+/).find((word) => names.includes(word));
  const [, added = '', removed = ''] = /^(?:remove |(.*) instead of )(.*)$/.exec(flags) ?? [flags, flags];
  const create = new RegExp(`docker service create .*--name[ =]${service} `);
  const created = editLine(script, create, (line) => {
    const unquoted = removed.replaceAll("'", '');
    if (!line.replaceAll("'", '').includes(unquoted)) throw new Error(`the script has no ${removed}`);
    // The last word is the image. Of two values for a flag, the later one counts.
    return line
      .replace(removed, '')
      .replace(unquoted, '')
      .replace(/ (\S+)$/, ` ${added} $1`);
  });
  if (isInUpdate === undefined) return created;
  return editLine(created, /docker service update /, (line) =>
    line.replace(new RegExp(` ${service}(?=$|[; ])`), ` ${added} ${service}`),
  );
}

/** Runs the command right after `lab cluster`, and gives its value to each later use of its flag. */
function withSwarmSetting(script: string, command: string): string {
  const [flag, value] = command.split(' ').slice(-2);
  const changed = script.replace(new RegExp(`${flag}[ =]\\S+`, 'g'), `${flag} ${value}`);
  return editLine(changed, /^lab cluster /, (line) => `${line}\n${command}`);
}

function withMachines(line: string, change: string): string {
  const [, size, role] = /^use (\d+) (manager|worker)/i.exec(change) ?? [];
  const labels = Array.from(
    change.matchAll(/(\w+\d+) (?:in|to|the label) (\S+=[^\s]+)/g),
    ([, machine, given = '']) => given.split(',').map((label) => `${machine}:${label}`),
  ).flat();
  if (size === undefined && labels.length === 0) throw new Error(`cannot follow "${change}"`);
  const resized = role ? line.replace(new RegExp(`--${role}s \\d+`), `--${role}s ${size}`) : line;
  return labels.reduce(
    (all, label) => `${all.replace(new RegExp(` --label ${label.split('=')[0]}=\\S+`), '')} --label ${label}`,
    resized,
  );
}

function editLine(script: string, pattern: RegExp, edit: (line: string) => string): string {
  const lines = script.split('\n');
  if (!lines.some((line) => pattern.test(line))) throw new Error(`the script has no line like ${pattern}`);
  return lines.map((line) => (pattern.test(line) ? edit(line) : line)).join('\n');
}
