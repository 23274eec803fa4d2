// The server's notice for a bind mount that no simulated machine can satisfy.

import { expect, test } from 'vitest';
import { reportMissingPaths } from '../../../src/apps/serve/missing-paths.ts';
import { runWith } from '../../lab/shell/run.ts';

test('a missing path is reported once, also in a later world', async () => {
  const lines: string[] = [];
  await runWith(
    `lab cluster --managers 1 --workers 1
    docker service create -d --name fine --mount type=bind,src=/tmp,dst=/a nginx
    docker service create -d --name web --mount type=bind,src=/srv/app.conf,dst=/a nginx; sleep 20`,
    {},
    { onSession: (session) => reportMissingPaths(session, (line) => lines.push(line)) },
  );
  expect(lines).toEqual([expect.stringMatching(/^A task of web cannot start: .*app\.conf.*this computer/)]);
});
