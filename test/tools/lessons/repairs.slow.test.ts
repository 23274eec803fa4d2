// Repairs that learners have tried in the exercises of the course, and what they are told.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { course, readLesson } from '../../../src/apps/cli/learn/lesson-files.ts';
import { plainText } from '../../../src/tools/lessons/lesson.ts';
import { unmetText } from '../../../src/tools/lessons/unmet-text.ts';
import { isFullRun } from '../../full-run.ts';
import { open } from './lessons.ts';

/** Undefined if the repair counts. */
async function refusal(id: string, seed: string, commands: string, language: 'en' | 'zh') {
  const folder = course().find((each) => each.id === id)?.folder ?? '';
  const { player, type } = await open(readLesson(join(folder, `${language}.md`)), undefined, seed);
  await type(`${commands}; lab wait 1m`);
  const unmet = player.unmet();
  const text = unmet && unmetText(unmet, true, language);
  return text && `${plainText(text.expected)} ${text.found.text}`;
}

const update = 'docker service update -d';

test.each([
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
    /real password.* wrong/,
    /真正的密码/,
  ],
  [
    'e11',
    '1',
    `printf 'timeout=5\\n#timeout=60\\n' | docker config create c2 -; ${update} --config-rm settings_v1 --config-add source=c2,target=/etc/proxy.conf edge_proxy`,
    /reads timeout=60.* timeout=5/,
    /读到的都是/,
  ],
  [
    'e11',
    '2',
    "in_tasks edge_proxy 'echo timeout=60 > /etc/proxy.conf'",
    /once the tasks are restarted/,
    /任务重启之后/,
  ],
  [
    'e7',
    '1',
    `${update} --health-cmd 'curl --version localhost || true' api`,
    /check fails in a/,
    /检查会失败/,
  ],
  [
    'e6',
    '3',
    `lab image registry.example.com/web:2 --error-percent 0; ${update} --force --update-delay 0s web`,
    /web:2 was changed with lab image/,
    /被 lab image 改动过/,
  ],
])(
  '%s with seed %s refuses `%s`',
  async (id, seed, commands, english, chinese) => {
    expect(await refusal(id, seed, commands, 'en')).toMatch(english);
    if (isFullRun) expect(await refusal(id, seed, commands, 'zh')).toMatch(chinese);
  },
  60_000,
);

test.each([
  [
    'e6',
    '2',
    'docker service rm web; docker service create -d --name web --mode global -p mode=host,published=8080,target=80 registry.example.com/web:1',
  ],
  [
    'e3',
    '1',
    `for n in 1 2 3; do docker save registry.example.com/shop:2 | ssh worker$n docker load; done; ${update} --force shop`,
  ],
  ['e7', '1', `${update} --health-cmd 'if wget -qO- $(hostname); then exit 0; else exit 1; fi' api`],
])(
  '%s with seed %s accepts `%s`',
  async (id, seed, commands) => {
    expect(await refusal(id, seed, commands, 'en')).toBeUndefined();
  },
  60_000,
);
