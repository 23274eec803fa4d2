// Compares `docker stack config` with the output of docker 28.2.2, stored in recordings/, one case per line.
// Files with several errors at the same depth are excluded, because the real CLI picks one at random.

import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { runDocker } from './process.ts';

interface Recording {
  readonly files: Readonly<Record<string, string>>;
  /** Default: only `a.yml`. */
  readonly names?: readonly string[];
  readonly env?: Readonly<Record<string, string>>;
  /** `--skip-interpolation`. */
  readonly literal?: true;
  readonly out?: string;
  readonly err?: string;
  readonly rc: number;
}

/** The topic of each recording file and its minimum number of cases, so that an emptied file cannot pass. */
const parts = [
  ['schema', 'every key of the newest version, with values of every type', 1_500],
  ['versions', 'the keys that appeared from one version to the next', 300],
  ['interpolation', 'variables, environment files', 550],
  ['merge', 'several files', 110],
  ['files', 'short and long forms, numbers, texts that need quotes', 350],
  ['layout', 'YAML in all its forms', 60],
  ['mistakes', 'what is no YAML', 240],
] as const;

describe('docker stack config prints what docker 28.2.2 prints for', () => {
  test.each(parts)('%s: %s', (part, _, least) => {
    const recordings = read(part);
    expect(recordings.length).toBeGreaterThanOrEqual(least);
    const wrong = recordings.flatMap((recording) => {
      const { out, err, code } = configOf(recording);
      const { out: realOut = '', err: realErr = '', rc } = recording;
      const same = out === realOut && err === realErr && code === rc;
      return same
        ? []
        : [{ files: recording.files, ours: { out, err }, docker: { out: realOut, err: realErr } }];
    });
    expect(wrong).toEqual([]);
  });
});

function read(part: string): readonly Recording[] {
  const text = readFileSync(new URL(`recordings/${part}.jsonl`, import.meta.url), 'utf8');
  return text
    .split('\n')
    .filter((line) => line !== '')
    .map((line): Recording => JSON.parse(line));
}

function configOf({ files, names = ['a.yml'], env, literal }: Recording): ReturnType<typeof runDocker> {
  const flags = names.flatMap((name) => ['-c', name]);
  const args = ['stack', 'config', ...flags, ...(literal ? ['--skip-interpolation'] : [])];
  const printed = runDocker(args, { files, env });
  // Warning timestamps vary between runs.
  return { ...printed, err: printed.err.replace(/time="[^"]*"/g, 'time="T"') };
}
