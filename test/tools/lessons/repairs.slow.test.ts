// Repairs that learners have tried in the exercises of the course, and what they are told.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { lessonTexts } from '../../../src/tools/lessons/catalogue/texts.ts';
import { plainText } from '../../../src/tools/lessons/lesson.ts';
import type { TradeOff } from '../../../src/tools/lessons/trade-offs.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { cases, inBothTiers, tierItems } from '../../support/tiers.ts';
import { open } from './lessons.ts';

async function repaired(id: string, seed: string, commands: string, language: 'en' | 'zh') {
  const folder = course().find((each) => each.id === id)?.folder ?? '';
  const { player, type } = await open(readLesson(join(folder, `${language}.md`)), undefined, seed);
  await type(`${commands}; lab wait 1m`);
  return player;
}

/** Undefined if the repair counts. */
async function refusal(id: string, seed: string, commands: string, language: 'en' | 'zh') {
  const unmet = (await repaired(id, seed, commands, language)).grader.unmet();
  const text = unmet && unmetText(unmet, true, language);
  return text && `${plainText(text.expected)} ${text.found.text}`;
}

const update = 'docker service update -d';

test.each(
  tierItems([
    [
      'e8',
      '2',
      `${update} --force --publish-rm mode=host,published=80,target=80 web`,
      /answers on worker1:80/,
      /上有响应/,
    ],
    [
      'e10',
      '3',
      `${update} --mount-add type=tmpfs,target=/spool mailer`,
      /arrives in \/srv\/spool/,
      /会出现在/,
    ],
    [
      'e5',
      '1',
      `${update} --mount-add source=shop_data,target=/var/lib/postgresql/data,readonly --constraint-add node.hostname==worker1 db`,
      /can write new orders.*Read-only/,
      /能写入/,
    ],
    [
      'e7',
      '3',
      `echo wrong | docker secret create junk -; ${update} --secret-add source=junk,target=db_password api`,
      /real password.* not true/,
      /真正的密码/,
    ],
    [
      'e11',
      '1',
      `printf 'timeout=5\\n#timeout=60\\n' | docker config create c2 -; ${update} --config-rm settings_v1 --config-add source=c2,target=/etc/proxy.conf edge_proxy`,
      /reads timeout=60.* not true/,
      /读到的都是/,
    ],
    [
      'e11',
      '2',
      "in_tasks edge_proxy 'echo timeout=60 > /etc/proxy.conf'",
      /if the containers were killed/,
      /如果容器被杀掉/,
    ],
    [
      'e7',
      '1',
      `${update} --health-cmd 'curl --version localhost || true' api`,
      /check fails in a/,
      /检查会失败/,
    ],
    ['e7', '2', `${update} --health-retries 100000 api; lab wait 1m`, /within ten minutes/, /十分钟/],
    [
      'e6',
      '3',
      `lab image registry.example.com/web:2 --error-percent 0; ${update} --force --update-delay 0s web`,
      /web:2 was changed with lab image/,
      /被 lab image 改动过/,
    ],
  ]),
)('%s with seed %s refuses `%s`', inBothTiers, async (id, seed, commands, english, chinese) => {
  expect(await refusal(id, seed, commands, 'en')).toMatch(english);
  expect(await refusal(id, seed, commands, 'zh')).toMatch(chinese);
});

const digestOf = (image: string) => `$(docker inspect -f '{{index .RepoDigests 0}}' ${image})`;
const shop2 = 'registry.example.com/shop:2';
const onManager = '--constraint-rm node.role==worker --constraint-add node.hostname==manager1';
const unlock = 'for n in 2 3; do ssh manager$n docker swarm unlock < /root/swarm-key.txt; done; lab wait 1m';

type Repair = readonly [id: string, seed: string, commands: string, tradeOffs: readonly TradeOff['kind'][]];

const someRepairs: readonly Repair[] = [
  ['e1', '2', `${update} --constraint-rm node.labels.disk==ssd shop`, ['constraint removed']],
  ['e4', '2', 'ssh worker1 ufw disable', ['firewall open']],
  ['e4', '2', 'ssh worker1 ufw allow 4789/udp', []],
  [
    'e6',
    '2',
    'docker service rm web; docker service create -d --name web --mode global -p mode=host,published=8080,target=80 registry.example.com/web:1',
    ['constraint removed'],
  ],
  [
    'e3',
    '1',
    `for n in 1 2 3; do docker save ${shop2} | ssh worker$n docker load; done; ${update} --force shop`,
    ['no digest'],
  ],
];

const moreRepairs: readonly Repair[] = [
  ['e3', '1', `${update} ${onManager} shop`, ['constraint removed', 'single machine', 'no digest']],
  ['e3', '3', `${update} --image ${digestOf(shop2)} shop`, []],
  ['e7', '1', `${update} --health-cmd 'if wget -qO- $(hostname); then exit 0; else exit 1; fi' api`, []],
  ['e1', '1', 'docker node update --label-add disk=ssd worker2', ['label added']],
  ['e1', '3', `${update} --reserve-memory 0 shop`, ['reservation removed']],
  [
    'e2',
    '2',
    `${unlock}; docker swarm update --autolock=false; docker service scale -d web=4`,
    ['autolock off'],
  ],
  [
    'e2',
    '3',
    `docker swarm init --force-new-cluster; lab wait 30s; ${update} --replicas 4 --constraint-add node.hostname==worker1 web`,
    ['single manager', 'single machine'],
  ],
  [
    'e4',
    '1',
    `${update} --publish-add 5432:5432 db; ${update} --network-add backend api`,
    ['port published'],
  ],
  [
    'e5',
    '1',
    `for n in worker2 worker3 manager1; do lab volume $n shop_data orders "$(lab volume worker1 shop_data orders)"; done`,
    ['may leave its data'],
  ],
  ['e6', '1', 'ssh worker1 ufw default allow incoming', ['firewall open']],
  [
    'e6',
    '1',
    `docker service update -q --publish-rm 80 web; ${update} --publish-add mode=host,published=8080,target=80 web`,
    ['host port'],
  ],
  [
    'e6',
    '3',
    `${update} --update-delay 0s --replicas 2 --image registry.example.com/web:1 web`,
    ['fewer replicas'],
  ],
  ['e7', '2', `${update} --health-retries 20 api`, ['slower check']],
  [
    'e8',
    '1',
    `docker pull nginx:1.28; ${update} --replicas-max-per-node 0 --image ${digestOf('nginx:1.28')} web`,
    ['replicas may share'],
  ],
  ['e8', '3', `${update} --force --update-order stop-first web`, ['stop first']],
  [
    'e9',
    '1',
    'ssh worker3 docker swarm join --token $(docker swarm join-token -q manager) manager1:2377',
    ['manager added'],
  ],
  ['e9', '2', 'ufw allow from any; ssh worker3 bash /root/join.sh', ['firewall open']],
  [
    'e10',
    '3',
    'docker node update --availability active worker1; docker node update --availability drain worker2',
    ['node given up'],
  ],
  ['e12', '2', 'lab node add worker4; lab node add worker5', ['machine added', 'machine added']],
  [
    'e12',
    '3',
    `${update} --publish-rm mode=host,target=80 --publish-add 80:80 --publish-add 8080:80 --update-parallelism 0 web`,
    ['mesh port'],
  ],
];

test.each(cases(someRepairs, moreRepairs))(
  '%s with seed %s accepts `%s` with the trade-offs %j',
  inBothTiers,
  async (id, seed, commands, kinds) => {
    const player = await repaired(id, seed, commands, 'en');
    expect(await player.autoplay.wait(), player.grader.unmet()?.expected.text).toBe(true);
    const { tradeOffs = [] } = player.state;
    expect(tradeOffs.map(({ kind }) => kind)).toEqual(kinds);
    for (const tradeOff of tradeOffs) expect(plainText(lessonTexts.zh.tradeOff(tradeOff))).toMatch(/。$/);
  },
);
