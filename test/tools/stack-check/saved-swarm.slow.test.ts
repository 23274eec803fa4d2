// A swarm that was saved with the documented command gives the answer of the files that it was deployed from.

import { readFileSync } from 'node:fs';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ContainerTracker } from '../../../src/lab/observe/running.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { readRealSwarm } from '../../../src/lab/setup/real-swarm/cluster.ts';
import { Terminals } from '../../../src/lab/shell/terminals.ts';
import { deploy, describeServices } from '../../../src/tools/project/deploy/deploy.ts';
import { inSwarm } from '../../../src/tools/project/load/existing-swarm.ts';
import { noSettings } from '../../../src/tools/project/load/settings.ts';
import { openProject } from '../../../src/tools/project/project.ts';
import { checkStack } from '../../../src/tools/stack-check/check.ts';
import { occurrences } from '../../../src/tools/stack-check/finding.ts';
import type { StackResult } from '../../../src/tools/stack-check/result.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { load, onManagers, socket } from '../project/sites.ts';

const [, exportLine = ''] =
  /```sh test=\S+\n(.*)\n```/.exec(readFileSync('docs/guides/projects.md', 'utf8')) ?? [];
const size = { managers: 3, workers: 1 };
const groups = new Set(['machine lost', 'new image'] as const);

async function exported(stacks: ReturnType<typeof load>) {
  const project = openProject(stacks, { ...noSettings, ...size });
  const { session } = deploy(project, describeServices(project), { seed: '1' });
  let text = '';
  const print = (_machine: string, more: string, isTyped: boolean) => {
    if (!isTyped) text += more;
  };
  const terminals = new Terminals({ session, print });
  terminals.type('manager1', `${exportLine}; cat swarm.json`);
  await terminals.advance(session.swarm.world.now + 60e6, () => terminals.isBusy);
  return { session, cluster: readRealSwarm(text).cluster };
}

const projects = fc
  .record({
    hasProxy: fc.boolean(),
    replicas: fc.constantFrom(1, 2),
    need: fc.constantFrom(
      {},
      { environment: { DATABASE_URL: 'postgres://shop:hunter2@db:5432/shop' } },
      { environment: { DB_HOST: 'db', PASSWORD: 'hunter2' } },
      { secrets: ['url'] },
    ),
    mount: fc.constantFrom({}, { volumes: ['/srv/uploads:/data'] }, { configs: ['motd'] }),
    pin: fc.constantFrom([], ['node.hostname == worker1']),
  })
  .map(({ hasProxy, replicas, need, mount, pin }) => {
    const labels = ['routers.w.rule=Host(`a.test`)', 'services.w.loadbalancer.server.port=80'].map(
      (each) => `traefik.http.${each}`,
    );
    const edge = {
      image: 'traefik:v3.7',
      command: ['--providers.swarm'],
      ports: ['80:80'],
      volumes: [socket],
      deploy: onManagers,
    };
    const services = {
      ...(hasProxy && { edge }),
      web: {
        image: 'app:1',
        ...need,
        ...mount,
        ...(!hasProxy && { ports: ['80:80'] }),
        deploy: { replicas, labels },
      },
      db: {
        image: 'postgres:17',
        environment: { POSTGRES_PASSWORD: 'hunter2' },
        volumes: ['rows:/var/lib/postgresql/data'],
        deploy: { placement: { constraints: pin } },
      },
    };
    const objects = {
      volumes: { rows: {} },
      secrets: { url: { file: './url' } },
      configs: { motd: { file: './motd' } },
    };
    return JSON.stringify({ services, ...objects });
  });

const stacksOf = (text: string) => load({}, { 'shop.yml': text, url: 'x', motd: 'hello' });

function answerOf({ addresses, findings }: StackResult) {
  const short = (name: string) => name.replace('shop_', '');
  return {
    addresses: addresses.map(({ address, route, faults, deploy }) => ({
      address: short(address),
      route: route.map(({ key }) => key),
      faults:
        faults.state === 'down'
          ? faults.at.map(({ hop, with: machines }) => `${short(hop)} ${machines}`)
          : faults.state,
      hasOutage: deploy?.state === 'up' && deploy.failsFor > 0,
    })),
    findings: occurrences(findings)
      .map(({ name, service }) => `${name} ${short(service)}`)
      .sort(),
  };
}

test('the addresses, single points of failure and findings are those of the files', inBothTiers, async () => {
  const property = fc.asyncProperty(projects, async (text) => {
    const { cluster } = await exported(stacksOf(text));
    expect(JSON.stringify(cluster)).not.toContain('hunter2');
    expect(answerOf(await checkStack([], { cluster, groups }))).toEqual(
      answerOf(await checkStack(stacksOf(text), { ...size, groups })),
    );
  });
  await fc.assert(property, { numRuns: caseCount(1, 12), endOnFailure: true });
});

const site = JSON.stringify({
  services: { web: { image: 'app:1', configs: ['motd'], volumes: ['/srv/a:/a'], deploy: { replicas: 3 } } },
  configs: { motd: { file: './motd' } },
});

test('tasks are imported where they run, with the sources of their mounts', async () => {
  const { cluster } = await exported(stacksOf(site));
  const placement = { shop_web: ['manager2', 'worker1', 'worker1'] };
  const { swarm } = new Session({
    seed: '1',
    fresh: false,
    cluster: { ...cluster, content: { ...cluster.content, placement } },
  });
  expect(cluster.content?.placement?.shop_web).toHaveLength(3);
  expect(
    ContainerTracker.of(swarm)
      .list('shop_web')
      .map(({ machine }) => machine)
      .sort(),
  ).toEqual(placement.shop_web);
});

test('a stack with an unchanged config is accepted on its own saved swarm', async () => {
  const [stack = expect.unreachable()] = stacksOf(site);
  const { file, cluster } = inSwarm(stack, (await exported([stack])).cluster);
  const { services } = await checkStack(file, { cluster, groups: new Set() });
  expect(services.map(({ name }) => name)).toEqual(['web']);
});
