// Health check commands. A test that cannot run kills every container, so there is one only for images whose
// programs are known. Most tests open a TCP connection, which is right for any protocol and any URL layout.

import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import { type Build, buildOf } from '../../../simulation/model/images/known-images.ts';
import { tagOf } from './images.ts';
import type { StackService } from './services.ts';

const netcat = (port: number): string => `nc -z 127.0.0.1 ${port}`;
const bash = (port: number): string => `bash -c ': </dev/tcp/127.0.0.1/${port}'`;

const tests: Readonly<Record<NonNullable<Build['healthTool']>, (port: number) => string>> = {
  bash,
  nc: netcat,
  'bash or nc': (port) => `${bash(port)} || ${netcat(port)}`,
};

/** A shell command that succeeds once the service accepts connections; undefined if none is known. */
export function healthTest({ image, port, probe }: StackService): string | undefined {
  const routed = probe?.kind === 'proxy' ? probe.port : undefined;
  const number = port?.protocol === 'tcp' ? port.targetPort : routed;
  return number === undefined ? undefined : healthTestOfImage(image, number);
}

/** Whether the table of well-known images says which programs the image has. */
export function hasKnownPrograms(image: string): boolean {
  return isWindows(image) || attempt(ParseFailure, () => buildOf(image)) !== undefined;
}

function isWindows(image: string): boolean {
  return /windows|nanoserver/.test(tagOf(image));
}

/** As `healthTest`, for a port of the container. */
export function healthTestOfImage(image: string, number: number): string | undefined {
  if (isWindows(image)) return undefined;
  const { healthTool: tool, healthCommand } = attempt(ParseFailure, () => buildOf(image)) ?? {};
  if (healthCommand !== undefined) return healthCommand.replace('{port}', String(number));
  if (tagOf(image).includes('alpine') && (tool === undefined || tool === 'bash or nc')) return netcat(number);
  return tool && tests[tool](number);
}
