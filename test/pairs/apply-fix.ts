// Makes the changes of a printed fix in a system's files, from its words alone, as their author would.

import { quoted, splitCommandLine } from '../../src/lab/base/shell-words.ts';
import { withWait } from './edits/check.ts';
import { withFlags, withFlagsInUpdates } from './edits/flags.ts';
import { withOptions, withStackKeys } from './edits/keys.ts';
import { editLines } from './edits/lines.ts';
import { withCommand, withMachines } from './edits/setup.ts';

/** The texts of a system, by their extension. A script may deploy the stack file. `settings` is swarmlab.yml. */
export type Sources = Readonly<Partial<Record<'sh' | 'ts' | 'yml' | 'settings', string>>>;

/** The row `fix` of each cause, on one line. */
export function fixesIn(report: string): readonly string[] {
  return rowsIn(report, 'fix');
}

export function rowsIn(report: string, label: string): readonly string[] {
  const rows = report.matchAll(new RegExp(`^ +${label} +(.*(?:\\n {7,}\\S.*)*)`, 'gm'));
  return Array.from(rows, ([, text = '']) => text.replace(/\s+/g, ' '));
}

export function isCalledTested(fix: string): boolean {
  return /\. Tested in /.test(fix);
}

/** The changes of a fix, each with its price. */
export function partsOf(fix: string): readonly string[] {
  const [sentence = ''] = fix.split(/\. (?:Tested|Tried|Not tried)\b/);
  return sentence.split(', and ');
}

/** @throws Error if the words do not say what to change */
export function withParts(sources: Sources, parts: readonly string[]): Sources {
  return parts.map(asEdit).reduce(withPart, sources);
}

/** The values of the `--set` options in a part of a fix. */
export function settingsIn(part: string): readonly string[] {
  const words = splitCommandLine(setOptions.exec(part)?.[2] ?? '');
  return words.filter((word) => word !== '--set');
}

const setOptions = /( \(|, or )(--set (?:'[^']*'|[^')])*)\)/;

/** A whole fix as `asEdit` words it. */
export function asEdits(fix: string): string {
  return fix.split(', and ').map(asEdit).join(', and ');
}

/** A part of a fix with the edit that its `--set` options stand for, such as the flags of `docker service create`. */
function asEdit(part: string): string {
  const flags = settingsIn(part).flatMap((setting) => {
    const [, name, suffix, value = ''] = /^[^=]*\.([a-z-]+?)(-add|-rm)?=(.*)$/s.exec(setting) ?? [];
    return name === undefined ? [] : { isRemoved: suffix === '-rm', text: `--${name} ${quoted(value)}` };
  });
  const [added, removed] = [false, true].map((isRemoved) =>
    flags.flatMap((each) => (each.isRemoved === isRemoved ? each.text : [])).join(' '),
  );
  const written =
    added && removed ? `${added} instead of ${removed}` : added || (removed && `remove ${removed}`);
  return part.replace(setOptions, (_, start) => (start === ', or ' ? ')' : written ? ` (${written})` : ''));
}

/** Makes a whole fix in a bash script. */
export function withFix(script: string, fix: string): string {
  return withParts({ sh: script }, partsOf(fix)).sh ?? '';
}

function withPart(sources: Sources, part: string): Sources {
  const [, action = part.replace(/, which .*/, ''), written, isInUpdate] =
    /^(.*?) \((.*?)\)(, also in the update of [^\s,]+)?(?:, which .*|: its condition .*)?$/.exec(part) ?? [];
  const change = written && withoutReplicas(written, action);
  const language = sources.ts === undefined ? 'sh' : 'ts';
  const inProgram = (given: Sources, edit: (program: string) => string): Sources => ({
    ...given,
    [language]: edit((given[language] ?? '').replace(/\s*\\\n\s*/g, ' ')),
  });
  const [, awaited] = /^lab(?: wait |\.until\()'(.*)'/.exec(change ?? '') ?? [];
  if (awaited !== undefined && change !== undefined)
    return inProgram(sources, (program) => withWait(program, awaited, change));
  const [, path] = /^copy (\S+) to /i.exec(action) ?? [];
  const words = action.split(/[ ,]+/);
  // A stack file alone has no commands, so its settings say which files every machine has.
  if (path !== undefined && sources[language] === undefined)
    return { ...sources, settings: `storage: { ${path}: shared }\n` };
  if (path !== undefined || change?.startsWith('mkdir ')) {
    const machines = words.filter((word) => /^(manager|worker)\d+$/.test(word));
    const all = machines.join(' ') || "$(docker node ls --format '{{.Hostname}}')";
    const command = `for machine in ${all}; do ssh $machine ${change ?? `mkdir -p "$(dirname ${path})"; scp -r ${path} $machine:${path}`}; done`;
    return inProgram(sources, (program) => withCommand(program, command));
  }
  if (change !== undefined && action.endsWith('after it has rejoined the swarm'))
    return inProgram(sources, (program) =>
      editLines(program, /docker swarm join /, (line) => `${line}\nsleep 5; ${change}`),
    );
  if (change === undefined || /^(use \d|move \w+\d to )/i.test(action))
    return inProgram(sources, (program) => withMachines(program, action));
  if (/^(docker|lab) /.test(change)) return inProgram(sources, (program) => withCommand(program, change));
  if (/^(remove )?--/.test(change)) {
    const created = inProgram(sources, (program) => withFlags(program, words, change));
    return isInUpdate ? inProgram(created, (program) => withFlagsInUpdates(program, words, change)) : created;
  }
  if (sources.yml !== undefined) return { ...sources, yml: withStackKeys(sources.yml, words, change) };
  return inProgram(sources, (program) => withOptions(program, words, change));
}

/** Only the words of a fix say that global mode replaces the number of replicas. */
function withoutReplicas(change: string, action: string): string {
  const [, replicas] = / instead of (\d+) replicas?$/.exec(action) ?? [];
  if (replicas === undefined || change.includes(' instead of ')) return change;
  return `${change} instead of ${change.replace(/mode(:?) '?global'?/, `replicas$1 ${replicas}`)}`;
}
