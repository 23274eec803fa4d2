// Infers from a service's command whether it runs its image's server, a client tool, or a program that ends.

import type { ContainerSpec } from '../spec.ts';
import { settingsOf } from './data-directory.ts';
import { columnOf, type ImageProfile, rowOf } from './image-profile.ts';
import { commandsOfLine } from './service-program.ts';

/** The source of a regular expression for the programs of some rows of the table. */
function anyOf(patterns: readonly string[]): string {
  return patterns.join(' ').replaceAll(' ', '|').replaceAll('*', '[\\w.-]*');
}

function commandLine({ command, args }: ContainerSpec): string {
  return [...command, ...args].join(' ');
}

const finiteCommand = new RegExp(
  `^(?:\\S*/)?(?:chown|chmod|chgrp|mkdir|cp|mv|rm|ln|touch|tar|sed|echo|cd|set|exit|true|curl|wget|sleep \\d\\d?|(?:\\w+ )?(?:${anyOf(columnOf('oneOffTools'))}))(?:\\s|$)`,
);

/** Whether the command consists only of programs that do their work and exit. */
export function runsOnce(container: ContainerSpec): boolean {
  const commands = commandsOfLine([...container.command, ...container.args]);
  return commands.length > 0 && commands.every((each) => finiteCommand.test(each));
}

const idleCommand =
  /^(?:(?:do )?(?:sleep|tail|cat|date|echo)(?: |$)|(?:while (?:true|:)|done|(?:\S*\/)?(?:ba)?sh)$)/;

/** Whether the command only keeps its container alive, as `sleep infinity` does. */
function isIdle({ command, args }: ContainerSpec): boolean {
  const commands = commandsOfLine([...command, ...args]);
  return commands.length > 0 && commands.every((each) => idleCommand.test(each) || finiteCommand.test(each));
}

const serverCommand = new RegExp(
  `(?:^|[;&|\\n]|\\bexec|\\s-\\w*c|entrypoint\\.sh|\\bgosu \\S+)\\s*(?:\\S*/)?(?:${anyOf(columnOf('serverPrograms'))}|run\\.sh)(?:\\s|$)`,
);

export function startsServer(container: ContainerSpec): boolean {
  return serverCommand.test(commandLine(container));
}

const tools = anyOf([...columnOf('tools'), ...columnOf('oneOffTools')]);
const clientCommand = new RegExp(
  `(?:^|[\\s;&|(/])(?:${tools}|[\\w-]*(?:backup|dump|restore)[\\w-]*(?:\\.sh)?)(?:\\s|$)`,
);

/** Whether the image of a database or a queue runs one of its tools, or nothing, instead of the server. */
export function runsClientTool(profile: ImageProfile, container: ContainerSpec): boolean {
  const line = commandLine(container);
  const hasOnlyFlags = line.startsWith('-') && container.command.length === 0;
  if (profile.kind === undefined || profile.writer === 'any' || hasOnlyFlags) return false;
  if (isIdle(container)) return true;
  const [options, unless] = rowOf(profile).clientWith ?? [];
  if (options?.test(line)) return !unless?.test(settingsOf(container));
  return clientCommand.test(line) && !startsServer(container) && !/^(?:\S+ )?(?:server|start)\b/.test(line);
}
