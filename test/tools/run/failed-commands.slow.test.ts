// A command that a fault made fail is part of the test. One that fails by itself makes the test "not tested".

import { expect, test } from 'vitest';
import { plans } from '../../../src/testing.ts';
import { holds } from '../../support/brief-library.ts';
import { temporaryFolder } from '../tolerance/files.ts';

const { write } = temporaryFolder();

function errorOf(faults: string, ...lines: string[]) {
  const file = write(
    'release.sh',
    'lab cluster --managers 3 --workers 2',
    'docker service create -q --name web --replicas 3 web:1',
    'lab faults begin',
    ...lines,
  );
  return holds('web.running >= 1 within 2m')
    .assert(plans({ file, replay: { seed: '1', managers: 3, workers: 2, faults } }), { numRuns: 1 })
    .then(
      () => 'passed',
      (error) => error.cause?.message ?? error.message,
    );
}

const update = 'docker service update -d --image web:2 web';

test.each([
  ['daemon-restart manager1 at 0s', update],
  ['reboot manager1 at 0s', update],
  ['crash worker1 at 0s for 1m', 'sleep 1; lab pause worker1; sleep 1'],
  ['none', 'ssh manager2 systemctl restart docker & sleep 0.2; ssh manager2 docker node ls; wait'],
])('under "%s", the script is not blamed for: %s', async (faults, line) => {
  expect(await errorOf(faults, line)).not.toContain('not because of a fault');
});

test('a wrong command is still blamed during a fault, and has a replay', async () => {
  const error = await errorOf('daemon-restart manager1 at 0s', 'docker service update --imgae web:2 web');
  expect(error).toMatch(
    /not because of a fault: unknown flag: --imgae.*replay: \{ seed: '1'.*faults: 'none'/s,
  );
});
