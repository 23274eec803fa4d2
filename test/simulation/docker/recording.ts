// Types and loader for the recordings of docker 28.2.2.

import { readFileSync } from 'node:fs';
import { engineAddress } from './process.ts';

export interface Recording {
  readonly args: readonly string[];
  /** Start from the client configuration that the previous command line left. */
  readonly continues?: true;
  /** Variables in addition to HOME. Default: only the engine's address. */
  readonly env: Readonly<Record<string, string>>;
  readonly stdin?: string;
  /** The name of an engine variant. Default: the default engine. */
  readonly engine?: string;
  /** When it was run, in microseconds since 1970. Recorded if ages are printed or timestamps are sent. */
  readonly now?: number;
  readonly stdout?: string;
  readonly stderr?: string;
  readonly exitCode?: number;
  readonly requests?: readonly string[];
}

export const home = '/home/ada';

/** The files in the working directory. */
export const files = {
  'f.txt': 'hello\n',
  'vars.env': '# comment\nA=file\nHOME_NOT_SET\nC=3\n',
  'empty.txt': '',
  'ca.pem': '-----BEGIN CERTIFICATE-----\nMIIB\n-----END CERTIFICATE-----\n',
};

/**
 * Each recording file, its description and its minimum number of command lines, so that an emptied file
 * cannot pass.
 */
export const parts = [
  ['help', 'the help of every command, on old engines too', 118],
  ['flags', 'valid and invalid flag syntax; unreachable engines', 75],
  ['templates', 'formats', 533],
  ['swarm', 'swarm', 77],
  ['node', 'node, and malformed responses', 42],
  ['config', 'config, secret', 54],
  ['network', 'network, volume', 92],
  ['engine', 'info, version, events, ps, images, pull, login, inspect', 95],
  ['run', 'run, create, start, pause, exec', 112],
  ['engines', 'other API versions and swarm states', 186],
  ['mixed', 'commands with random flags and arguments', 600],
  ['global', 'global flags, and arguments in any order', 263],
  ['context', 'a sequence of context commands', 79],
] as const;

export function readRecordings(part: string): readonly Recording[] {
  const text = readFileSync(new URL(`recordings/${part}.jsonl`, import.meta.url), 'utf8');
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line): Recording => ({ env: { DOCKER_HOST: engineAddress }, ...JSON.parse(line) }));
}
