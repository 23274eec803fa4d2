// Compares the client with recordings of docker 28.2.2 against canned responses: output, exit code and
// requests. recordings/ holds one command line per line. real-client.slow.test.ts checks them against the real
// client if it is installed.

import { describe, expect, test } from 'vitest';
import { emptyConfig } from '../../../src/simulation/docker/process.ts';
import { engines } from './engines.ts';
import { runDocker } from './process.ts';
import { files, home, parts, type Recording, readRecordings } from './recording.ts';

describe('docker prints what docker 28.2.2 prints for', () => {
  test.each(parts)('%s: %s', (part, _, minCount) => {
    const recordings = readRecordings(part);
    expect(recordings.length).toBeGreaterThanOrEqual(minCount);
    let config = emptyConfig();
    const wrong = recordings.flatMap((recording) => {
      if (recording.continues !== true) config = emptyConfig();
      const { args, env, stdin = '', now = 0, engine = '' } = recording;
      const { stdout, stderr, exitCode, requests } = runDocker(args, {
        env: { HOME: home, ...env },
        stdin,
        now,
        config,
        files,
        engine: engines.get(engine) ?? {},
      });
      const ours = { stdout, stderr, exitCode, requests };
      const docker = expected(recording);
      return JSON.stringify(ours) === JSON.stringify(docker) ? [] : [{ args, ours, docker }];
    });
    expect(wrong).toEqual([]);
  });
});

function expected({ stdout = '', stderr = '', exitCode = 0, requests = [] }: Recording): object {
  return { stdout, stderr, exitCode, requests };
}
