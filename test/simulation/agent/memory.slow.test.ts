// Stated memory against limits and machines, in scripts and in projects.

import { expect, test } from 'vitest';
import { initialHeap } from '../../../src/simulation/model/images/heap.ts';
import { readSettings } from '../../../src/tools/project/load/settings.ts';
import { runWith } from '../../lab/shell/run.ts';
import { tolerance } from '../../support/brief-library.ts';
import { inFullRun } from '../../support/tiers.ts';
import { folderWith } from '../../tools/project/folders.ts';
import { check, graded } from '../../tools/stack-check/checks.ts';

const setup = `set -e; lab cluster --managers 1 --workers 0 --memory manager1=4g
for size in 1 2 3 5; do lab image uses:$size --memory $size"g"; done
start() { docker run -d --name "$@" >/dev/null; sleep 1; }`;

test.each([
  ['start one -m 1g uses:1; start two uses:3; start three -m 6m nginx', ''],
  ['start one -m 1023m uses:1', 'one'],
  ['start one uses:5', 'one'],
  ['start one uses:3; start two uses:2', 'one'],
  ['start one uses:1; start two uses:2; start three uses:3', 'two'],
  ['start one uses:1; start two uses:5', 'two'],
  ['start one uses:3; start two -m 512m uses:2', 'two'],
  ['start one --oom-score-adj -1000 uses:3; start two uses:2', 'two'],
  ['start one --oom-score-adj 600 uses:1; start two uses:2; start three uses:2', 'one'],
  ['start one uses:3; docker stop one; start two uses:3', ''],
  ['start one uses:3; docker pause one; start two uses:3', 'one'],
  ['start one -m 2g uses:1; docker update -m 512m one; sleep 1', 'one'],
])('%s: the kernel kills "%s"', async (lines, victim) => {
  const format = '{{if .State.OOMKilled}}{{.Name}} {{.State.ExitCode}}{{end}}';
  const { out, exitCode } = await runWith(
    `${setup}\n{ ${lines}; } >/dev/null; docker inspect -f '${format}' $(docker ps -aq)`,
  );
  expect([exitCode, out.trim()]).toEqual([0, victim && `/${victim} 137`]);
});

test('a task fails with 137, and the explanation names the limit', async () => {
  const script = `${setup}
    docker service create -d --name big --limit-memory 128m --restart-condition none uses:1; sleep 10
    docker service ps --no-trunc big; lab explain big.1`;
  const { out } = await runWith(script, {}, { invariants: true });
  expect(out).toContain('task: non-zero exit (137)');
  expect(out).toMatch(/big\.1\s+exceeds\s+its\s+memory\s+limit/);
});

test.each([
  [['ES_JAVA_OPTS=-Xms2g -Xmx4g'], [], 2048],
  [['JAVA_TOOL_OPTIONS="-Xms1G"'], ['sh', '-c', 'java -XX:InitialHeapSize=64m -jar a.jar'], 64],
  [['JAVA_OPTS=-Xmx4g', 'CLI_JAVA_OPTS=-Xms4m', 'NOTE=-Xms1g', 'JVM_ARGS=-Xms$HEAP'], [], undefined],
])('the initial heap of %j %j', (env, argv, mebibytes) => {
  expect(initialHeap(env, argv)).toBe(mebibytes && mebibytes * 2 ** 20);
});

test.each([
  ['-Xms2g -XX:+AlwaysPreTouch', '1g', '', ['error out-of-memory app']],
  ['-Xms2g', '1g', '', ['warning out-of-memory app']],
  ['-Xms2g', '1g', 'images: { shop/app: { memory: 500m } }', []],
  ['-Xms20g', '24g', '', []],
  ['-Xms20g', '24g', 'memory: 16g', ['warning out-of-memory app']],
])('the stack check of %s under a limit of %s, with "%s"', async (options, limit, settings, findings) => {
  const text = `services: { app: { image: shop/app, environment: [JAVA_OPTS=${options}], deploy: { resources: { limits: { memory: ${limit} } } } } }`;
  expect(graded(await check(text, [], readSettings(settings, 'swarmlab.yml')))).toEqual(findings);
});

test('a search and the stack check find the cascade, and reservations cure it', inFullRun, async () => {
  const settings =
    'managers: 1\nworkers: 2\nmemory: 4g\nimages: { shop/app: { memory: 3g, responds_after: 20s } }';
  const stack = (resources: string) =>
    `services: { app: { image: shop/app, deploy: { replicas: 2, placement: { constraints: [node.role==worker] }, resources: ${resources} } } }`;
  const search = async (text: string) =>
    JSON.stringify(
      await tolerance(folderWith({ 'stack.yml': text, 'swarmlab.yml': settings }), {
        upTo: 1,
        seeds: [1],
        spare: ['managers'],
      }),
    );
  expect(await search(stack('{}'))).toContain('ran out of memory');
  expect(await search(stack('{ reservations: { memory: 3g } }'))).not.toContain('violated');
  expect(graded(await check(stack('{}'), ['machine lost'], readSettings(settings, 'swarmlab.yml')))).toEqual([
    'error out-of-memory app',
  ]);
});

test.each(['memory: 4', 'memory: 0g', 'images: { app: { memory: lots } }'])('%s is refused', (text) => {
  expect(() => readSettings(text, 'swarmlab.yml')).toThrow('a size with its unit');
});
