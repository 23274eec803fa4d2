// The report of two database servers on one data directory.

import { expect, test } from 'vitest';
import { inProcessWith } from '../../apps/cli/in-process.ts';
import { folderWith } from '../project/folders.ts';

async function reportOf(flags: string) {
  const script = `lab cluster --managers 1 --workers 0
    docker service create -q --name db ${flags} -e POSTGRES_PASSWORD=x --mount src=pg,dst=/var/lib/postgresql/data postgres:16
    lab property 'db keeps its data'
    docker service update -q --force db`;
  const { out, err } = await inProcessWith('fix')(['run', 'a.sh'], folderWith({ 'a.sh': script }));
  return (out + err).replace(/\s+/g, ' ');
}

test('a start-first update gets a tested fix', async () => {
  expect(await reportOf('--update-order start-first')).toMatch(/ fix .*stop-first.*Tested/);
});

test('replicas that shared the directory before the property was stated are the cause', async () => {
  expect(await reportOf('--replicas 2')).toContain('Its replicas mount the same files.');
});
