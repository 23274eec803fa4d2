// Proposes health check commands. A test that cannot run kills every container, so a command is proposed only for
// images whose programs are known. Most tests open a TCP connection, which works for any protocol and URL layout.

import { attempt, ParseFailure } from '../../simulation/model/failure.ts';
import { tagOf } from '../../simulation/model/images/image.ts';
import { type Build, buildOf } from '../../simulation/model/images/known-images.ts';

const netcat = (port: number): string => `nc -z 127.0.0.1 ${port}`;
const bash = (port: number): string => `bash -c ': </dev/tcp/127.0.0.1/${port}'`;

const tests: Readonly<Record<NonNullable<Build['healthTool']>, (port: number) => string>> = {
  bash,
  nc: netcat,
  'bash or nc': (port) => `${bash(port)} || ${netcat(port)}`,
};

/** Whether the table of well-known images says which programs the image has. */
function hasKnownPrograms(image: string): boolean {
  return isWindows(image) || attempt(ParseFailure, () => buildOf(image)) !== undefined;
}

function isWindows(image: string): boolean {
  return /windows|nanoserver/.test(tagOf(image));
}

/** A shell command that succeeds once a port of the container accepts connections; undefined if none is known. */
export function healthTestOfImage(image: string, number: number): string | undefined {
  if (isWindows(image)) return undefined;
  const { healthTool: tool, healthCommand } = attempt(ParseFailure, () => buildOf(image)) ?? {};
  if (healthCommand !== undefined) return healthCommand.replace('{port}', String(number));
  if (tagOf(image).includes('alpine') && (tool === undefined || tool === 'bash or nc')) return netcat(number);
  return tool && tests[tool](number);
}

/** The placeholder for a command that the user has to choose. */
export const unknownTest = 'CHECK';

/** The test to propose: the placeholder for an unknown image, or undefined if a known image has no suitable program. */
export function proposedTest(image: string, port: number): string | undefined {
  return healthTestOfImage(image, port) ?? (hasKnownPrograms(image) ? undefined : unknownTest);
}
