// What the course tells a student on the page after particular slips, and that ordinary commands then finish the step.

import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { findInCourse } from '../../../src/apps/cli/learn/lesson-files.ts';
import { plainText } from '../../../src/tools/lessons/lesson.ts';
import { feedbackText } from '../../../src/tools/lessons/unmet-text.ts';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { openPageDesk } from './page-desk.ts';

/** Presses the button that waits for the goal. */
const wait = '';
const update = 'docker service update -d';
const deploy = 'docker stack deploy -d -c shop.yml';
const availability = (value: string, node: string) => `docker node update --availability ${value} ${node}`;

/**
 * @param place a lesson, its step from 1, and perhaps a seed, such as `e2.1.2`. The suffix
 * `without mistakes` removes the lesson's `sh mistake` blocks, which would hide the general reason
 */
async function play(place: string, commands: readonly string[]) {
  const [id = '', step, seed = '1'] = place.replace(/ .*/, '').split('.');
  const file = readFileSync(`${findInCourse(id)?.folder}/en.md`, 'utf8');
  const text = place.endsWith('without mistakes') ? file.replace(/```sh mistake\n.*?```\n/gs, '') : file;
  const told: string[] = [];
  const desk = await openPageDesk(text, Number(step) - 1, seed, (feedback, falseClaims) => {
    const { found, reason = [], deadEnd } = feedbackText(feedback, true, 'en');
    expect(falseClaims).toEqual([]);
    told.push(`${found.text} | ${plainText(reason)}${deadEnd ? ' | restart' : ''}`);
  });
  desk.player.answer('skipped');
  for (const command of commands) await (command === wait ? desk.wait() : desk.enter(command));
  return { told, phase: desk.player.state.phase };
}

test.each(
  tierItems<readonly [string, readonly string[], RegExp]>(
    [
      ['6.6', ['lab heal'], /^The managers count 0 running tasks on worker1\. \| worker1 is back/],
      [
        '5.4 without mistakes',
        ['docker service create -d --name cache --replicas 5 --reserve-memory 5G redis'],
        /5 running tasks\. \| You ran docker service create without --constraint node.role==worker\.$/,
      ],
      ['7.5', ['docker service scale web=0'], /^That has been false during this step.* \| restart$/],
      ['6.1', ['lab crsh worker1', 'lab pause worker1', wait], /^(?!.*crsh).*lab pause worker1/],
      ['7.6', [availability('drain', 'worker1')], /\| web has an outage.* \| restart$/],
      [
        '8.1 without mistakes',
        [`${update} --publish-add 80:8080 web`],
        /no service publishes 8080\/tcp, and web only 80\/tcp/,
      ],
      [
        '8.2 without mistakes',
        ['lab balancer lb manager1:80 worker1:80 worker2:80'],
        /status 503.*with manager1:80 .*instead of manager1:8080/,
      ],
      ['9.6', ['docker service create -d --name stock --network shop alpine'], /\| stock has another image/],
      [
        '12.3 without mistakes',
        [`${update} --image registry.example.com/app:lastest app`],
        /No such image: \S+app:lastest/,
      ],
      [
        '12.3 without mistakes',
        [`${update} --force app`],
        /\| You ran docker service update with --force instead of --image/,
      ],
      [
        '10.4',
        [
          'lab restart worker1',
          `${update} --constraint-add node.hostname==manager1 db`,
          'lab wait 30s',
          'docker service rollback -d db',
          'lab wait 1m',
        ],
        /^db has not converged\. \| (?!.*no suitable node)./,
      ],
      [
        '16.5',
        ['echo theme=dark > site.conf', `${deploy} shop`],
        /^That is not true yet\. \| shop.yml does not name site_v2/,
      ],
      [
        '19.2',
        ['docker service create -d --name api nginx', 'lab crash manager2', 'lab crash manager3', wait],
        /^(?!.*lab crash).*node.role==worker/,
      ],
      [
        '19.4',
        [
          'systemctl stop docker',
          'rm -rf /var/lib/docker/swarm',
          'tar xzf swarm.tgz',
          'systemctl start docker',
          'docker swarm init --force-new-cluster',
        ],
        /^(?!There is no leader).*\| The backup is not restored/,
      ],
      ['e2.1.2', ['docker swarm init --force-new-cluster'], /\| manager1 has dropped out/],
      [
        'e5.1',
        [`${update} --constraint-add node.hostname==worker1 --constraint-add node.hostname==worker2 db`],
        /\| db.*allows no machine/,
      ],
      [
        'e10.1.3',
        [
          `${update} --mount-rm /spool mailer`,
          wait,
          `${update} --mount-add source=spool,target=/spool mailer`,
        ],
        /\/srv\/spool\/mail: No such file/,
      ],
    ],
    { inGate: (_, i) => i < 3 },
  ),
)('%s gives the reason after %j', inBothTiers, async (place, commands, reason) => {
  expect((await play(place, commands)).told.at(-1)).toMatch(reason);
});

test.each(
  tierItems<readonly [string, readonly string[]]>(
    [
      ['15.1', ['docker service inspect app --pretty']],
      ['21.2', ['lab crash manager1', 'lab timeout manager2', 'lab timeout manager3']],
      ['7.5', ['docker service scale web=2', availability('drain', 'worker2')]],
      [
        '7.5',
        [
          availability('drain', 'worker1'),
          availability('active', 'worker1'),
          availability('drain', 'worker2'),
          'docker service scale -d web=2',
        ],
      ],
      [
        '7.4',
        [
          availability('pause', 'worker1'),
          'docker service scale -d web=4',
          availability('active', 'worker1'),
          availability('pause', 'worker2'),
          'docker service scale -d web=2',
          'docker service scale -d web=4',
        ],
      ],
      [
        '15.6',
        [
          `${update} --image app:4 app`,
          wait,
          wait,
          `${update} --update-monitor 60s --image app:4 app`,
          `${update} --image app:1 app`,
          `${update} --update-monitor 60s --image app:4 app`,
        ],
      ],
      ['16.1', [`${deploy} store`, `${deploy} shop`, 'docker stack rm store']],
      [
        '16.7',
        [
          "sed -i 's/replicas: 2/replicas:3/' shop.yml",
          `${deploy} shop`,
          "sed -i 's/replicas:3/replicas: 3/' shop.yml",
          `${deploy} shop`,
        ],
      ],
      [
        '19.2',
        [
          'docker service create -d --name api nginx',
          'lab crash manager2 manager3',
          wait,
          'lab restart manager2 manager3',
          'lab wait 1m',
          `${update} --constraint-add node.role==worker api`,
          'lab crash manager2 manager3',
        ],
      ],
      [
        '19.5',
        [
          'docker node rm --force manager2 manager3',
          'lab node add manager4',
          'lab node add manager5 --role manager',
          'docker node promote manager4',
        ],
      ],
      [
        'e2.1.2',
        [
          'docker swarm init --force-new-cluster',
          'systemctl restart docker',
          'for m in manager1 manager2 manager3; do ssh $m docker swarm unlock < /root/swarm-key.txt & done; lab wait 2m',
          'docker service scale -d web=4',
        ],
      ],
    ],
    { inGate: (_, i) => i < 3 },
  ),
)('%s ends without a restart after %j', inBothTiers, async (place, commands) => {
  const { told, phase } = await play(place, commands);
  expect([phase, told.filter((text) => /\| restart$|\btak\w+ (?:\S+ )?back/.test(text))]).toEqual([
    'done',
    [],
  ]);
});

test('an exercise gives no reason for the fault that the student has to find', async () => {
  expect((await play('e1.1', ['touch notes'])).told).toEqual([expect.stringMatching(/\| $/)]);
});
