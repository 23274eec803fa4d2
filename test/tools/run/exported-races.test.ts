// Which races the seed of a stored script decides. For this stack and seed 5, the race `deploy-order` puts the database on
// worker1, and its harmless side on worker2.

import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { recordedRaces } from '../../../src/lab/session/export/header.ts';
import { inProcess } from '../../apps/cli/in-process.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-'));

const exported = (lost: string, added = '') => `#!/usr/bin/env bash
# swarmlab run FILE runs this.

# swarmlab: line-by-line
# swarmlab: seed format 2
lab cluster --managers 1 --workers 3 --seed 5
${added}
lab wait to 2.106612s
mkdir -p /lab; cat > /lab/stack.yml <<'END'
services:
  api: { image: "api:1", deploy: { placement: { constraints: [node.role==worker] } } }
  db: { image: "db:1", deploy: { restart_policy: { delay: 60s }, placement: { constraints: [node.role==worker] } } }
  web: { image: "web:1", deploy: { placement: { constraints: [node.role==worker] } } }
END
cd /lab; docker stack deploy -d -c stack.yml s

lab wait to 4.919979s
lab property 's_db.running >= 1 within 40s'
lab crash ${lost}
`;

function run(text: string, ...flags: string[]) {
  writeFileSync(join(folder, 'kept.sh'), text);
  return inProcess(['run', 'kept.sh', '--quiet', ...flags], folder);
}

test('a script without a list of races takes those of 1.3, and `lab race` gives it the run of 1.2', async () => {
  const codeOf = async (text: string) => (await run(text)).code;
  expect([await codeOf(exported('worker1')), await codeOf(exported('worker2'))]).toEqual([1, 0]);
  expect(await codeOf(exported('worker2', 'lab race deploy-order never'))).toBe(1);
});

test('a new export lists its races, and so keeps its pass', async () => {
  const handWritten = exported('worker2').replace('# swarmlab run FILE runs this.', '');
  expect(await run(handWritten, '--plan', 'new.sh')).toMatchObject({ code: 0 });
  const script = readFileSync(join(folder, 'new.sh'), 'utf8');
  expect(await run(script.replaceAll('\n', '\r\n'))).toMatchObject({ code: 0 });
});

test('an export without a seed format takes the harmless side of the races of 1.3, unless its seed is 1', () => {
  const older = exported('worker1').replace('# swarmlab: seed format 2\n', '');
  expect(recordedRaces(older)).toEqual(['extra-slot', 'short-rollback', 'leftover-tasks', 'early-updater']);
  expect(recordedRaces(older.replace('--seed 5', '--seed 1'))).toBeUndefined();
});
