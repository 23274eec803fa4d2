// The sessions of each format that are kept, and how they were made. Run as a program, it writes those of the format of now:
// `npx tsx test/stored/sessions.ts`. Those of earlier formats are as their release wrote them, and never change.

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gunzipSync, gzipSync } from 'node:zlib';
import { emptyPlan } from '../../src/apps/web/first-plan.ts';
import { formatVersion } from '../../src/lab/session/saved-session.ts';
import { Session } from '../../src/lab/session/session.ts';
import { millisecond } from '../../src/simulation/model/duration.ts';
import { Visit } from '../apps/web/worker/visit.ts';
import { type } from '../support/typist.ts';

const folder = new URL('sessions/', import.meta.url);

export function releasedSession(format: number, name: string): string {
  return gunzipSync(readFileSync(new URL(`${format}/${name}.json.gz`, folder))).toString();
}

/** A shop: web with its config and network, a cache where zone is a, an agent everywhere. */
function shop(): Session {
  const session = new Session({ seed: '1', cluster: { managers: 3, workers: 3 }, fresh: false });
  type(session, 'docker node update --label-add zone=a worker1');
  type(session, 'docker config create motd -', 'Good day\n');
  type(session, 'docker network create --driver overlay shop');
  type(
    session,
    'docker service create -d --name web --replicas 4 -p 8080:80 --network shop --config motd --update-delay 5s --update-monitor 10s nginx:1.27',
  );
  type(
    session,
    'docker service create -d --name cache --replicas 2 --constraint node.labels.zone==a --reserve-memory 512m redis:7',
  );
  type(session, 'docker service create -d --name agent --mode global monitor:3');
  type(session, 'lab wait converged');
  return session;
}

const makers: Readonly<Record<string, () => Session>> = {
  quiet: shop,

  'mid-update': () => {
    const session = shop();
    type(session, 'docker service update -d --image nginx:1.28 web');
    type(session, 'lab wait 3s');
    return session;
  },

  'no-leader': () => {
    const session = makers['mid-update']?.() ?? shop();
    type(session, 'lab crash manager1');
    type(session, 'lab wait 1s');
    return session;
  },

  cut: () => {
    const session = makers['no-leader']?.() ?? shop();
    type(session, 'lab wait leader');
    type(session, 'lab partition worker1,worker2 manager1,manager2,manager3');
    type(session, 'lab wait 1s');
    return session;
  },

  /** Everything that a user can have beside that. */
  workshop: () => {
    const session = new Session({ seed: '1', cluster: { managers: 3, workers: 3 }, fresh: false });
    type(session, 'lab image postgres:16 --log ready --healthy-after 2s');
    type(session, 'docker secret create password -', 'swordfish');
    type(
      session,
      'docker service create -d --name db --secret password --mount type=volume,source=data,target=/data --health-cmd pg_isready --health-interval 5s --constraint node.hostname==worker1 postgres:16',
    );
    type(session, 'lab wait converged');
    type(session, 'lab volume worker1 data table rows');
    type(session, 'docker swarm update --autolock=true');
    type(session, 'lab close-port worker3 4789/udp');
    type(session, 'lab link manager1 worker2 --latency 50ms');
    type(session, 'lab clock worker3 --percent 110');
    session.swarm.fault({ kind: 'slow-disk', host: 'manager2', syncLatency: 20 * millisecond });
    type(session, 'lab pause worker2');
    type(session, 'lab wait 3s');
    return session;
  },
};

/** The playground's session, paused, with a stack file, a script in a folder, and a login. */
async function playgroundSession(): Promise<string> {
  const visit = await Visit.of({ kind: 'plan', plan: emptyPlan });
  await visit.type(
    "printf 'services:\\n  web: { image: nginx }\\n' > shop.yml; docker stack deploy -d -c shop.yml shop",
  );
  await visit.type("mkdir bin; echo 'echo hello' > bin/greet; chmod +x bin/greet");
  await visit.type('docker login -u ann -p made-up registry.example.com');
  await visit.wait(1);
  return await visit.save('session');
}

if (process.argv[1] === fileURLToPath(import.meta.url)) {
  const target = new URL(`${formatVersion}/`, folder);
  mkdirSync(target, { recursive: true });
  for (const [name, make] of Object.entries(makers)) {
    writeFileSync(new URL(`${name}.json.gz`, target), gzipSync(make().save(), { level: 9 }));
  }
  writeFileSync(new URL('playground.json.gz', target), gzipSync(await playgroundSession(), { level: 9 }));
}
