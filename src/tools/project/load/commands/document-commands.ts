// Picks the commands out of a README or of comments, as a script.

import { quoted } from '../../../../lab/base/shell-words.ts';

/** Tells a command that may matter for a deployment from prose. A sentence that starts like one only fails. */
const commandStart =
  /^(?:(?:export|source|\.|cd|set|sudo|env|envsubst|cat|cp|docker|docker-compose|make|bash|sh) |\.\/|\w+=)/;

export function scriptOfDocument(text: string): string {
  const commands = linesOf(text)
    .map((line) => withoutPlaceholders(withoutPrompt(inlineDeployCommand(line) ?? line)))
    .filter((line) => commandStart.test(line))
    .map(withFallbackFolder);
  return ['_start=$PWD', ...commands.map(evaluated)].join('\n');
}

/** Runs a command apart from the others, so that a syntax error in one does not end the script. */
export function evaluated(command: string): string {
  return `eval ${quoted(command)}`;
}

/** Joins a line that ends in a backslash with the next. */
function linesOf(text: string): readonly string[] {
  return text
    .replaceAll('\u00a0', ' ')
    .replace(/\\[ \t]*\n/g, ' ')
    .split('\n');
}

/** The command in a sentence such as "Then run `docker stack deploy -c app.yml app`." */
function inlineDeployCommand(line: string): string | undefined {
  return /`([^`]*\bstack (?:deploy|up) [^`]*)`/.exec(line)?.[1];
}

/** Removes a prompt such as `$ ` or `node1> `, or a label such as `Deploy: `. */
function withoutPrompt(line: string): string {
  return line.replace(/^\s*(?:\S*[$>] |[\p{L} ]+: +)?/u, '');
}

/** `<stack name>` would be a redirection, so it becomes an empty argument. */
function withoutPlaceholders(line: string): string {
  return line.replace(/<\w[\w -]*>/g, "''");
}

/** A document rarely says how to leave a folder before it enters the next. So a `cd` is also tried from the start. */
function withFallbackFolder(line: string): string {
  return line.replace(/^cd +\w[^\s;&|]*/, (cd) => `${cd} || { cd "$_start"; ${cd}; }`);
}
