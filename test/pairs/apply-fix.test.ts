import { expect, test } from 'vitest';
import { withFix } from './apply-fix.ts';

const cluster = 'lab cluster --managers 1';
const create = 'docker service create --name web';

test.each(['--stop-grace-period 10s', '--update-max-failure-ratio 0.2', '--update-monitor 5s'])(
  'a fix with a price adds %s',
  (flag) => {
    const fix = `Change web (${flag}), also in the update of web, which costs something. Tested in the same test.`;
    expect(withFix(`${create} web:1\ndocker service update --force web`, fix)).toBe(
      `${create} ${flag} web:1\ndocker service update --force ${flag} web`,
    );
  },
);

test('a heartbeat period is set for the swarm, and replaces that of the script', () => {
  const command = 'docker swarm update --dispatcher-heartbeat';
  const fix = `Shorten the heartbeat period (${command} 5s), which costs something, and shorten the restart delay of web (--restart-delay 5s). Tested in the same test.`;
  expect(withFix(`${cluster}\n${command} 2m\n${create} web:1`, fix)).toBe(
    `${cluster}\n${command} 5s\n${command} 5s\n${create} --restart-delay 5s web:1`,
  );
});
