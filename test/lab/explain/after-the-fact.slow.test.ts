// Questions that are asked when the incident is over, or has left something behind.

import { expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { reader } from '../../../src/simulation/store/store.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';
import { styleViolations } from './style-rules.ts';

/** Runs a script, and returns a function that explains a subject at its end. */
async function after(script: string): Promise<(subject: string) => string> {
  const record = RunRecord.of((await sessionAfter(script)).session.swarm.world);
  return (subject) => {
    const why = explainIn(record, subject);
    expect(styleViolations(record, why)).toEqual([]);
    return explanationText(why);
  };
}

const api = `lab cluster --managers 1 --workers 2
  docker service create -q --name api --replicas 3 -p 80:80 api:1`;

test('a lost request names the freeze that is over, and not a later fault', async () => {
  const why = await after(`${api}
    lab load manager1:80 --for 12s & sleep 2; lab pause worker1; sleep 1; lab clock worker2 --percent 101
    sleep 4; lab repair; wait`);
  const text = why('request');
  expect(text).toMatch(
    /^The request to manager1:80 timed out because of a fault \(worker1 freezes\); it would/,
  );
  expect(text).not.toContain('clock');
});

test('a single request names both faults, if each would have lost it', async () => {
  const why = await after(`${api}
    lab close-port worker1 80/tcp; lab isolate worker1; curl -m 1 worker1:80; lab repair; sleep 5`);
  expect(why('request')).toMatch(/firewall of worker1 closes 80.*cuts off worker1/s);
});

test('a request that fails without the fault too is not blamed on it', async () => {
  const why = await after(`${api}
    lab pause worker2; lab resume worker2; curl -m 1 manager1:81; true`);
  expect(why('request')).not.toContain('freezes');
});

test('a failed lookup is blamed on the gossip port, although the data port is closed too', async () => {
  const why = await after(`lab cluster --managers 1 --workers 1
    for n in manager1 worker1; do ssh $n 'ufw allow 22/tcp; ufw allow 2377/tcp; ufw --force enable'; done
    docker network create -d overlay net
    docker service create -q --name back --network net --constraint node.role==worker back:1
    docker service create -q --name front --network net --constraint node.role==manager front:1
    lab load --from front back:8000 --for 1s`);
  expect(why('request')).toMatch(/^[^\n]*name resolution: 7946 is closed.*R-N1\].*Open 7946.*Open 4789/s);
});

test.each([
  ['', /slow\.\d exits 0\.1 s into its grace period/],
  ['--stop ignores', /slow\.\d is killed after its grace period of 10\.0 s/],
])('a request that an update cuts off names the update and the grace period: %s', async (flags, line) => {
  const why = await after(`lab cluster --managers 1 --workers 0; lab image slow:1 --response-time 15s ${flags}
    docker service create -q --name slow --replicas 2 -p 80:80 slow:1
    lab load manager1:80 --timeout 30s --for 2s & sleep 1; docker service update --force slow; wait`);
  const text = why('request');
  expect(text.split('\n')[0]).toMatch(line);
  expect(text).toContain('docker service update --force slow');
});

test('tasks that paused updates have left in a slot are counted, and the pause is named', async () => {
  const why = await after(`lab cluster --managers 1 --workers 0
    for v in 1 2 3; do lab image app:$v --healthy-after 12s --pull 1s; done
    docker service create -q --name app --update-order start-first app:1
    for v in 2 3; do
      docker service update -d --image app:$v app; sleep 6; docker kill "$(docker ps -q | head -1)"; sleep 60
    done`);
  expect(why('app')).toMatch(
    /^app runs 3 tasks, because app\.1 runs 3 times: an update paused.*docker kill/s,
  );
});

test.each([
  ['docker restart', 'docker restart $id'],
  ['docker start', 'docker stop $id; sleep 10; docker start $id'],
])("a task's container runs outside the swarm's control after %s", async (command, line) => {
  const { session, out } = await sessionAfter(`lab cluster --managers 1 --workers 0 > /dev/null
    docker service create -q --name web nginx > /dev/null
    id=$(docker ps -q); { ${line}; } > /dev/null; sleep 30; printf $id`);
  const record = RunRecord.of(session.swarm.world);
  for (const subject of ['web', out]) {
    const why = explainIn(record, subject);
    expect(styleViolations(record, why)).toEqual([]);
    expect(why.line).toContain("outside the swarm's control");
    expect(explanationText(why)).toContain(`${command} ${out}`);
    expect(why.suggestions).toMatchObject([{ command: `docker stop ${out}` }]);
  }
});

const mounted = '--restart-max-attempts 3 --mount type=bind,src=/srv/d,dst=/d db:1; sleep 30';

test.each([
  [mounted, /create the directory.*docker service update --force db$/s],
  [`${mounted}; mkdir -p /srv/d`, /You can: Force an update\.\n {2}docker service update --force db$/],
  ['--restart-condition none db:1; sleep 9; docker kill $(docker ps -q); sleep 9', /--force db$/],
  ['--restart-max-attempts 1 bad; sleep 30', /Next: Nothing changes in the next 3 minutes\.$/],
])('a slot that is not refilled gets --force, if its task then stays: %s', async (rest, end) => {
  const why = await after(`lab cluster --managers 1 --workers 0; lab image bad --exit 1 --after 2s
    docker service create -d --name db ${rest}`);
  expect(why('db')).toMatch(end);
});

test.each([
  // Both grace periods end while the manager is frozen, so its dispatcher marks both nodes down in one commit.
  [
    'lab crash worker1 worker2; lab pause manager1; sleep 20; lab resume manager1',
    / marks (worker\d) down/g,
    [2],
  ],
  ['for n in 1 2; do docker node update --availability drain worker$n & done; wait', /drain (worker\d)/g, []],
])(
  'of two nodes that are lost together, a slot names the one that it was on: %s',
  async (lines, loss, downPerCommit) => {
    const { session, out } = await sessionAfter(`lab cluster --managers 1 --workers 2 > /dev/null
    docker service create -q --name web --replicas 3 web:1 > /dev/null
    docker service ps web --format '{{.Name}} {{.Node}}' | grep worker
    { ${lines}; sleep 30; } > /dev/null`);
    const down = session.swarm
      .managers()
      .flatMap(([, { store }]) => reader(store).list('node'))
      .filter(({ status }) => status.state === 'down')
      .map(({ meta }) => meta.version);
    expect([...new Set(down)].map((version) => down.filter((each) => each === version).length)).toEqual(
      downPerCommit,
    );
    const record = RunRecord.of(session.swarm.world);
    const named = (out.match(/web\.\d/g) ?? []).flatMap((slot) =>
      [...explanationText(explainIn(record, slot)).matchAll(loss)].map(([, node]) => `${slot} ${node}\n`),
    );
    expect(named).toHaveLength(2);
    expect(named.join('')).toBe(out);
  },
);
