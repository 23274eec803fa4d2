// Specs that only the raw API can send. The expectations are from SwarmKit's `IsTaskDirty` and `checkSecretExistence`.

import { expect, test } from 'vitest';
import { runWith } from '../../lab/shell/run.ts';

const start = (flags = '') => `lab cluster --managers 1 --workers 0 ${flags} > /dev/null
  post() { curl -s -H 'Content-Type: application/json' -d "$2" "http://manager1:2375$1"; }`;

const spec = ({ service = {}, task = {}, container = {} }) =>
  JSON.stringify({
    Name: 'web',
    ...service,
    TaskTemplate: { ...task, ContainerSpec: { Image: 'nginx', ...container } },
  });

const update = (before: object, after: object, flags = '') =>
  runWith(`${start(flags)}
    post /services/create '${spec(before)}' > /dev/null; sleep 10
    post "/services/web/update?version=$(docker service inspect -f '{{.Version.Index}}' web)" '${spec(after)}' > /dev/null
    sleep 30; docker service ps -q web | wc -l`);

test.each([
  [{ service: { EndpointSpec: { Mode: 'vip' } } }, 2],
  [{ task: { Resources: {} } }, 2],
  [{ task: { RestartPolicy: {} } }, 2],
  [{ task: { LogDriver: {} } }, 2],
  [{ container: { DNSConfig: {} } }, 2],
  [{ container: { Privileges: {} } }, 2],
  [{ container: { Healthcheck: {} } }, 2],
  [{ task: { Placement: {} } }, 1],
  [{ service: { UpdateConfig: {} } }, 1],
  [{ container: { Env: [], Mounts: [], Labels: {} } }, 1],
])('R-O18: adding or dropping %j leaves %i tasks', async (block, tasks) => {
  expect(Number((await update({}, block)).out)).toBe(tasks);
  expect(Number((await update(block, {})).out)).toBe(tasks);
});

test('leaving out Placement gets a caveat, unless the engine has the fix or the task changes anyway', async () => {
  const placed = { task: { Placement: { Constraints: ['node.role==manager'] } } };
  const panics = async (after: object, flags = '') =>
    JSON.stringify(await update(placed, after, flags)).includes('placement-panic');
  expect(await panics({})).toBe(true);
  expect(await panics({}, '--engine 29.7.0')).toBe(false);
  expect(await panics({ container: { Env: ['A=1'] } })).toBe(false);
});

test.each(['Secret', 'Config'])('a %s whose name and ID disagree is rejected', async (type) => {
  const kind = type.toLowerCase();
  const File = { Name: 'key', UID: '0', GID: '0', Mode: 292 };
  const container = { [`${type}s`]: [{ [`${type}ID`]: "'$old'", [`${type}Name`]: 'key2', File }] };
  const { out } = await runWith(`${start()}
    old=$(echo one | docker ${kind} create key1 -); echo two | docker ${kind} create key2 -
    post /services/create '${spec({ container })}'`);
  expect(out).toContain(`${kind} not found: key2`);
});
