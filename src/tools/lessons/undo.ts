// Classifies a learner's commands: whether they change anything, and which command undoes each.

import { compareStrings } from '../../lab/base/wording.ts';

/** Commands that only look or wait. */
const harmless =
  /^(?:docker (?:\S+ )?(?:ls|ps|inspect|logs|info)|lab (?:wait|expect|explain|why-not|status|story|log|messages)|cat|ls|help|clear|curl|sleep)\b(?!.*\| *(?:xargs|tee|docker|bash|sh)\b)[^;&>\n]*$|^[\w -]+ --help$/;

/** The first pattern that matches a command gives its opposite. */
const opposites: readonly (readonly [command: RegExp, opposite: string])[] = [
  [/^docker service create .*--name[ =](\S+).*/, 'docker service rm $1'],
  [/^docker service update .* ([\w-]+)$/, 'docker service rollback -d $1'],
  [/^docker service scale (?:-d )?([\w-]+)=\d+$/, 'docker service rollback -d $1'],
  [/^docker network create .*?([\w-]+)$/, 'docker network rm $1'],
  [/^docker (config|secret) create ([\w-]+) .*/, 'docker $1 rm $2'],
  [/^(docker node update --availability)[ =](?:drain|pause) /, '$1 active '],
  [/^docker node update --label-add[ =]([^= ]+)\S* /, 'docker node update --label-rm $1 '],
  [/^docker node promote /, 'docker node demote '],
  [/^docker node demote /, 'docker node promote '],
  [/^lab crash /, 'lab restart '],
  [/^lab (?:isolate|partition) .*/, 'lab heal'],
  [/^lab close-port /, 'lab open-port '],
  [/^systemctl stop /, 'systemctl start '],
];

export function isHarmless(command: string): boolean {
  return harmless.test(command.trim());
}

/** Whether a line waits for a time or a condition. Unlike `docker events` or `watch`, such a command ends by itself. */
export function isWait(command: string): boolean {
  return /(?:^|[;&]) *(?:lab wait|sleep) /.test(command);
}

/** A command on one line, with single spaces. */
export function squeezed(command: string): string {
  return command.replaceAll('\\\n', ' ').trim().replace(/\s+/g, ' ');
}

/** Compares two commands. The words of a read-only command may come in any order, as in `inspect app --pretty`. */
export function isSameCommand(typed: string, suggested: string): boolean {
  const sorted = (command: string): string => squeezed(command).split(' ').sort(compareStrings).join(' ');
  const normalized = isHarmless(suggested) ? sorted : squeezed;
  return normalized(typed) === normalized(suggested);
}

/** The command that undoes a command. Undefined for a list or a pipeline, and if no such command is known. */
export function undoOf(command: string): string | undefined {
  const line = squeezed(command);
  if (/[;&|]/.test(line.replace(/'[^']*'|"[^"]*"/g, ''))) return undefined;
  const found = opposites.find(([pattern]) => pattern.test(line));
  return found && line.replace(...found);
}

/** Removes each pair of a command and a later command that takes it back. */
export function uncorrected(commands: readonly string[]): readonly string[] {
  const open: { readonly command: string; readonly undo: string | undefined }[] = [];
  for (const command of commands) {
    const line = squeezed(command);
    const undone = open.findLastIndex(({ undo }) => undo === line);
    if (undone < 0) open.push({ command, undo: undoOf(command) });
    else open.splice(undone, 1);
  }
  return open.map(({ command }) => command);
}
