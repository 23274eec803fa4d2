// Health check commands. A test that cannot run kills every container, so there is one only for images whose
// programs are known. Most tests open a TCP connection, which is right for any protocol and any URL layout.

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

/** Stands for a command that the user has to choose. */
export const unknownTest = 'CHECK';

/** Undefined if the image is known to have no program for a test. Nothing shows which programs any other image has. */
export function proposedTest(image: string, port: number): string | undefined {
  return healthTestOfImage(image, port) ?? (hasKnownPrograms(image) ? undefined : unknownTest);
}
