// Lines of the shell that would take all time or memory end with a result or a message, and the server goes on.

import { expect, test } from 'vitest';
import { inBothTiers, tierItems } from '../../support/tiers.ts';
import { serve } from './served.ts';

const words = 'shop web replica one two three four five six seven eight nine ten eleven!';
const nested = '^([a-z]+ ?)+$';
const letters = 'a'.repeat(60);

test.each([
  [`echo '${words}' | grep -E '${nested}'; echo $?`, '1'],
  [`echo '${words}' | sed -E 's/${nested}//'`, words],
  [`echo '${words}' | awk '{ print /${nested}/ }'`, '0'],
  [`jq -n '"${words}" | test("${nested}")'`, 'false'],
  [`r='${nested}'; [[ '${words}' =~ $r ]]; echo $?`, '1'],
  [
    `x=${letters}; touch $x; echo \${x#${'*a'.repeat(12)}b} \${x//+(+(a))b} ${'*a'.repeat(12)}b`,
    `${letters} ${letters} ${'*a'.repeat(12)}b`,
  ],
  [`docker run -q alpine sh -c 'echo ${letters} | grep -E "(a+)+b"; echo $?'`, '1'],
  [`docker run -qd --name ${letters} nginx > /dev/null; docker ps -qf 'name=(a+)+b' | wc -l`, '0'],
])('%s takes linear time', async (line, output) => {
  expect(await (await serve()).run(line)).toBe(`${output}\n`);
});

/** Sets `x` to 16 MiB, in a moment. */
const large = 'x=0123456789abcdef; for i in {1..20}; do x=$x$x; done';
const memory = 'stopped: variables and arguments grow beyond 128 MiB';
const busy = 'stopped: a busy loop in the container box';

test.each(
  tierItems([
    [`${large}; while :; do a+=("$RANDOM$x"); done`, memory],
    [`r='^(a+)+\\1b'; [[ ${letters} =~ $r ]]`, 'regular expression needs too many steps'],
    [`${large}; while :; do printf -v "v$((i++))" %s "$x"; done`, memory],
    [`${large}; f() { f "$x"; }; f`, memory],
    [`${large}; f() { y=$x; (f); }; f`, memory],
    [`${large}; awk -v x="$x" 'BEGIN { while (1) a[i++] = x }'`, memory],
    [`${large}; echo "$x" > f; for i in {1..20}; do cp f f$i; done`, 'No space left on device'],
    ["jq -n '[1] | until(false; . + .)'", 'holding more than 4000000 elements'],
    ["docker run --name box alpine sh -c 'while :; do :; done'", busy],
  ]),
)('%s is stopped', inBothTiers, async (line, message) => {
  const { swarm, request } = await serve();
  expect((await swarm.run(line)).stderr).toContain(message);
  expect((await request('GET', '/_ping')).status).toBe(200);
});

test('memory that subshells share counts once, and files that are removed make room', async () => {
  const { run } = await serve();
  const pipeline = Array.from({ length: 10 }, () => '{ y=$(printf %5000000s); cat; }').join(' | ');
  expect(await run(`${large}; a=$x; echo done | ${pipeline}`)).toBe('done\n');
  expect(await run(`${large}; echo "$x" > f; for i in {1..20}; do cp f g; rm g; done`)).toBe('');
});

test('requests are served during a busy loop, and the shell survives it', async () => {
  const { swarm, request, run } = await serve();
  const loop = swarm.run('echo kept > note; while :; do :; done');
  expect(await Promise.race([loop, request('GET', '/_ping').then(() => 'ping')])).toBe('ping');
  expect(await loop).toMatchObject({ exitCode: 1, stderr: expect.stringContaining('a busy loop') });
  expect(await run('cat note')).toBe('kept\n');
});
