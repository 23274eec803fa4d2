// Realistic stack files are deployed, redeployed and removed. The real CLI (docker 28.2.2) was recorded doing
// this against the same fake engine; the simulated CLI must send the same requests and print the same output.
// The real CLI processes objects in unspecified order, so requests and lines are compared as sets. The last
// test checks the simulated CLI's fixed order.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runDocker } from '../compose/process.ts';
import { type Contents, FakeEngine } from '../fake-engine.ts';

interface Recording {
  readonly env: Readonly<Record<string, string>>;
  /** The engine's objects before the first step. */
  readonly paper: Contents;
  readonly steps: readonly Step[];
}

interface Step {
  readonly args: readonly string[];
  readonly code: number;
  readonly err: string;
  /** Sorted lines; for `stack config`, the whole text. */
  readonly out: readonly string[] | string;
  readonly requests: readonly string[];
}

const recordings = readdirSync(new URL('recordings/', import.meta.url)).sort();

describe('a realistic stack file', () => {
  test.each(recordings)('%s: the simulated CLI matches docker', (name) => {
    const recording = readRecording(name);
    const endpoint = new FakeEngine({ contents: recording.paper });
    expect(recording.steps.length).toBeGreaterThan(0);
    for (const step of recording.steps) {
      const before = endpoint.calls.length;
      const { out, err, code } = runDocker(step.args, { files, env: recording.env, endpoint });
      const requests = endpoint.calls.slice(before).sort();
      const printed = typeof step.out === 'string' ? out : out.split('\n').filter(Boolean).sort();
      expect({
        args: step.args,
        code,
        err: err.replace(/time="[^"]*"/g, 'time="T"'),
        out: printed,
        requests,
      }).toEqual(step);
    }
  });

  test('D-E51: objects are deployed by name, in the order networks, secrets, configs, services', () => {
    const endpoint = new FakeEngine({ contents: {} });
    const { out } = runDocker(['stack', 'deploy', '-c', 'voting-app.yml', 'lab'], { files, endpoint });
    expect(out.split('\n')).toEqual([
      'Creating network lab_backend',
      'Creating network lab_frontend',
      'Creating service lab_db',
      'Creating service lab_redis',
      'Creating service lab_result',
      'Creating service lab_vote',
      'Creating service lab_worker',
      '',
    ]);
  });
});

/** The files that the stack files refer to are in the same directory. */
const files = Object.fromEntries(
  readdirSync(new URL('files/', import.meta.url), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).replaceAll('\\', '/'))
    .map((path) => [
      path.slice(path.indexOf('/stacks/files/') + '/stacks/files/'.length),
      readFileSync(path, 'utf8'),
    ]),
);

function readRecording(name: string): Recording {
  return JSON.parse(readFileSync(new URL(`recordings/${name}`, import.meta.url), 'utf8'));
}
