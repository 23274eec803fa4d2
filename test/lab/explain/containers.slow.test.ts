// Explanations of standalone containers, of requests from containers, and of machines that restart together.

import { expect, test } from 'vitest';
import { RunRecord } from '../../../src/lab/explain/record.ts';
import { explanationText } from '../../../src/lab/explain/text.ts';
import { sessionAfter } from '../shell/run.ts';
import { explainIn } from './harness.ts';
import { styleViolations } from './style-rules.ts';

/** Runs a script, and returns a function that explains a subject. It checks the style and the translation. */
async function after(script: string, workers = 1) {
  const { session, out } = await sessionAfter(`lab cluster --managers 1 --workers ${workers}\n${script}`);
  const record = RunRecord.of(session.swarm.world);
  const explain = (subject: string) => {
    const explanation = explainIn(record, subject);
    // The link for a command's exit ends with that command, and is marked as the image's doing.
    const violations = styleViolations(record, explanation).filter(
      (text) => !text.includes('The command of'),
    );
    expect(violations).toEqual([]);
    return explanationText(explanation);
  };
  return Object.assign(explain, { out });
}

test('a container that exits while its node is cut off is not attached again', async () => {
  const explain = await after(`
    docker network create -d overlay --attachable link
    ssh worker1 "docker run -qd --name poller --network link --restart unless-stopped alpine sh -c 'sleep 10; exit 1'"
    lab isolate worker1; sleep 40; lab heal; sleep 20`);
  expect(explain('poller')).toMatch(
    /^poller does not run: the managers did not attach.*types "docker run.*cuts off worker1.*\[fault\].*attaching to network failed.*a failed start is not repeated.*ssh worker1 docker start poller/s,
  );
});

test('every state of a standalone container has its cause', async () => {
  const explain = await after(
    `
    lab image broken --start-error 'no such file'; lab image hungry --out-of-memory --after 1s
    docker run -qd --name fine nginx; docker create -q --name new nginx
    docker run -qd --name stopped --restart always nginx; docker stop stopped
    docker run -qd --name frozen nginx; docker pause frozen
    docker run -q --name once alpine false; docker run -q --rm --name gone alpine true
    docker run -qd --name broken broken; docker run -qd --name hungry --restart on-failure:1 hungry
    docker run -qd --name loop --restart always alpine false
    ssh worker1 'docker run -qd --name swept nginx; systemctl restart docker'
    ssh worker2 docker run -qd --name lost nginx; sleep 1; lab crash worker2; lab restart worker2
    ssh worker3 'docker run -qd --name off nginx; poweroff'; sleep 20`,
    3,
  );
  for (const [name, pattern] of Object.entries({
    fine: /^fine runs on manager1\.\n.*types "docker run -qd --name fine nginx"/,
    new: /^new was created on manager1, and has not been started/,
    stopped: /^stopped has exited with code 0.*types "docker stop stopped".*suspends the policy/s,
    frozen: /^frozen is paused/,
    gone: /^gone was removed from manager1 when it ended, because of --rm/,
    broken: /^broken could not be started on manager1: "no such file"/,
    hungry: /^hungry has exited with code 137.*runs out of memory.*\[image\].*Next: Nothing changes/s,
    swept: /has exited with code 0.*"systemctl restart docker" on worker1.*Next: Nothing changes/s,
    lost: /^lost has exited with code 255.*worker2 loses power.*\[fault\]/s,
    off: /^off does not run: worker3 is shut down.*"poweroff" on worker3/s,
    once: /^once has exited with code 1.*The command of once exits with code 1: false/s,
    loop: /^loop has exited with code 1, and its restart policy always starts it again/,
  })) {
    expect(explain(name)).toMatch(pattern);
  }
});

const shop = `
  docker network create -d overlay --attachable shop
  docker service create -q --name front --network shop --constraint node.role==manager alpine sleep 1d
  api() { docker service create -q --name api --network shop --constraint node.role==worker "$@"; sleep 2; }
  inside() { docker exec $(docker ps -qf name=front) "$@"; }`;
const closeGossip = 'lab close-port manager1 7946; lab close-port worker1 7946';

test.each([
  ['api nginx; inside wget -qO- api', /^The request to api was answered by api\.1 with status 200/],
  [`${closeGossip}; api nginx; inside wget -qO- api`, /name resolution: 7946 is closed.*types "docker exec/s],
  [
    `${closeGossip}; api nginx; docker run -q --rm --network shop alpine wget api`,
    /7946 is closed.*types "docker run/s,
  ],
  [
    'api nginx; lab close-port worker1 4789; inside nc -z -w 2 api 80',
    /timed out: 4789\/udp is closed on worker1/,
  ],
  [
    'api nginx; lab close-port worker1 4789; timeout 3 docker exec $(docker ps -qf name=front) wget api',
    /has had no response: 4789\/udp/,
  ],
  [
    'api nginx; inside wget -qO- api:8080',
    /api:8080 was refused: nginx:latest listens on port 80, and not on 8080/,
  ],
  ['api example/api; inside wget -qO- api:81', /api:81 was refused: api\.1 does not listen on that port/],
  [
    'lab image api --listens-on 127.0.0.1; api api; inside wget api',
    /refused: api\.1 listens on 127\.0\.0\.1 only.*\[image\]/s,
  ],
  [
    'lab image api --listens-after 10h; api api; lab load --from front.1 --for 1s api:9042',
    /refused: api\.1 was not listening yet/,
  ],
  [
    'api alpine sleep 1d; docker run -q --rm --network shop alpine wget api',
    /api\.1 does not listen on any port/,
  ],
  [
    'api -p 80:80 nginx; lab crash worker1; inside wget -T 2 192.168.99.101',
    /^The request to worker1:80 timed out: worker1 has lost power/,
  ],
  ['api nginx; inside wget apj', /no service or container has that name/],
  ['api nginx; docker run -q --rm alpine wget api', /the two share no user-defined network/],
  [
    'docker run -qd --name db --network shop nginx; docker stop db; inside wget db',
    /db does not run.*docker stop db/s,
  ],
  [
    'api --health-cmd "wget -q nowhere || true" --health-interval 1s nginx; inside wget apj; sleep 5',
    /^The request to apj/,
  ],
])('a request from a container: %s', async (script, pattern) => {
  expect((await after(`${shop}\n${script}`))('request')).toMatch(pattern);
});

test.each([
  ['lab crash manager1 worker1 worker2; sleep 5; lab restart manager1 worker1 worker2', 'HOST loses power'],
  ['for m in worker2 worker1 manager1; do ssh $m reboot & done; wait', 'HOST shuts down'],
  ['for m in worker2 worker1 manager1; do ssh $m pkill -9 dockerd; done', 'daemon of HOST was killed'],
])('after %s, each task has ended because of its own machine', async (script, cause) => {
  const explain = await after(
    `docker service create -q --name web --mode global nginx >/dev/null
    docker service ps web --format '{{.ID}} {{.Node}}'; ${script}; sleep 60`,
    2,
  );
  const tasks = explain.out.trim().split('\n');
  expect(tasks).toHaveLength(3);
  for (const [id = '', host = ''] of tasks.map((line) => line.split(' '))) {
    const marked = explain(id)
      .split('\n')
      .filter((line) => /\[(fault|command)\]$/.test(line));
    expect(marked.at(-1)).toContain(cause.replace('HOST', host));
    expect(marked.filter((line) => !line.includes(host))).toEqual([]);
  }
});

test('the old container on a machine that is cut off counts', async () => {
  const explain = await after(
    `docker service create -q --name db --constraint node.role==worker nginx
    lab isolate $(docker service ps db --format '{{.Node}}'); lab wait 'db.running = 2'`,
    2,
  );
  expect(explain('db')).toMatch(
    /^db runs 2 of 1 tasks: the old db\.1 still runs on worker\d, which is cut off\./,
  );
});

test.each([
  [
    'ssh worker1 pkill -9 dockerd; sleep 1',
    /^worker1 has had no engine for 1\.0 s.*pkill -9 dockerd.*In [2-4]\.\d s, the engine of worker1 starts/s,
  ],
  ['ssh worker1 poweroff; sleep 1', /^worker1 shut down 1\.0 s ago.*the dispatcher marks worker1 down/s],
  [
    'lab clock --offset -3h worker1; ssh worker1 systemctl restart docker',
    /not valid yet.*clock of worker1 jumps/s,
  ],
])('a node after %s', async (script, pattern) => {
  expect((await after(script))('worker1')).toMatch(pattern);
});

test('the route of a request from a container', async () => {
  const explain = await after(`${shop}\napi nginx; inside wget -qO- api`);
  expect(explain('request route')).toMatch(/manager1 forwards it to api\.1 on worker1/);
});

test('a request without an answer does not get the route of an earlier one', async () => {
  const explain = await after(`
    docker service create -q --name web -p 80:80 --constraint node.role==manager nginx
    curl -s worker1:80
    lab crash worker1
    curl -s -m 3 worker1:80`);
  expect(explain('request route')).toMatch(/^.*timed out/);
});

test('a container that its daemon has stopped returns with the daemon', async () => {
  const explain = await after(`
    docker run -qd --name keeper --restart always nginx; docker run -qd alpine sleep 1d
    systemctl restart --no-block docker; sleep 3`);
  expect(explain('keeper')).toMatch(
    /^keeper has exited.*engine of manager1 starts.*keeper runs on manager1/s,
  );
  expect(explain('keeper').match(/docker run/g)).toHaveLength(1);
});
