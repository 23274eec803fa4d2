// A program that has failed or was killed is run again after the repair.

import { describe, expect, test } from 'vitest';
import { hasDocker, scratch } from './scratch.ts';

const create = (name: string): string => `echo x | docker config create ${name} -`;
const ensure = (name: string): string => `docker config inspect ${name} || ${create(name)}`;
const first = 'request 1 of POST /configs/create';
const sound = `${ensure('a')}; ${ensure('b')}`;

describe.runIf(hasDocker)('a second run', () => {
  test.each([
    [
      `lose response to ${first}`,
      `${create('a')}; ${create('b')}`,
      1,
      'run again after the repair, it exits with 1',
    ],
    [
      `kill program at ${first}`,
      `docker config inspect a && exit; ${create('a')}; ${create('b')}`,
      1,
      'run again after the repair, it reports success, but "docker config inspect a b" fails',
    ],
    [`crash manager1 after ${first} for 5m`, sound, 0, 'it exits with 1, and is run again'],
    [`crash manager1 after ${first}`, sound, 0, 'it exits with 1, and is run again'],
    [
      `kill program at ${first}; lose response to request 2 of POST /configs/create`,
      sound,
      0,
      'Faults injected: 2 ',
    ],
    ['none', 'docker config inspect a', 1, 'without an injected fault: it exits with 1'],
  ])('after "%s"', async (faults, script, code, text) => {
    const result = await scratch().campaign(`set -e; ${script}`, {
      faults,
      rerun: true,
      verify: ['docker config inspect a b'],
    });
    expect(result.out).toContain(text);
    expect(result.code).toBe(code);
  });

  test('shows the search a lock that only a trap removes', async () => {
    const script = `set -e; lock=~/lock-\${DOCKER_HOST##*:}; mkdir $lock; trap 'rmdir $lock' EXIT; docker config ls`;
    const { out } = await scratch().campaign(script, {
      faults: undefined,
      rerun: true,
      faultKinds: ['crash'],
    });
    expect(out).toContain("--rerun --faults 'kill program at request 1 of GET /configs'");
    expect(out).toContain('5 runs: 4 passed, 1 failed');
  });
});
