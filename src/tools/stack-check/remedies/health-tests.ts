// Health check commands. A test that cannot run kills every container, so there is one only for images whose
// programs are known. Most tests open a TCP connection, which is right for any protocol and any URL layout.

import { attempt, ParseFailure } from '../../../simulation/model/failure.ts';
import { type Build, buildOf } from '../../../simulation/model/images/known-images.ts';
import { tagOf } from '../../project/services/images.ts';
import type { StackService } from '../../project/services/services.ts';

const netcat = (port: number): string => `nc -z 127.0.0.1 ${port}`;
const bash = (port: number): string => `bash -c ': </dev/tcp/127.0.0.1/${port}'`;

const tests: Readonly<Record<NonNullable<Build['healthTool']>, (port: number) => string>> = {
  bash,
  nc: netcat,
  'bash or nc': (port) => `${bash(port)} || ${netcat(port)}`,
};

/** A shell command that succeeds once the service accepts connections; undefined if none is known. */
export function healthTest({ image, port, probe }: StackService): string | undefined {
  const tag = tagOf(image);
  const routed = probe?.kind === 'proxy' ? probe.port : undefined;
  const number = port?.protocol === 'tcp' ? port.targetPort : routed;
  if (number === undefined || /windows|nanoserver/.test(tag)) return undefined;
  const { healthTool: tool, healthCommand } = attempt(ParseFailure, () => buildOf(image)) ?? {};
  if (healthCommand !== undefined) return healthCommand.replace('{port}', String(number));
  if (tag.includes('alpine') && (tool === undefined || tool === 'bash or nc')) return netcat(number);
  return tool && tests[tool](number);
}
