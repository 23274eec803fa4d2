// Errors of `lab` commands: each is one sentence that names the command, and leaves the world unchanged.

import { beforeAll, describe, expect, test } from 'vitest';
import { CommandHarness } from './harness.ts';

describe('a usage error exits with 2', () => {
  const stage = new CommandHarness(1, 1);

  test.each([
    ['frobnicate', "lab: unknown command: lab frobnicate; run 'lab --help' for a list"],
    ['--version', 'lab: unknown command: lab --version'],
    ['node frobnicate', "lab: unknown command: lab node frobnicate; run 'lab node --help' for a list"],
    ['crash', 'lab crash: expected at least 1 argument, got 0'],
    ['repair now', 'lab repair: expected 0 arguments, got 1'],
    ['seed a b', 'lab seed: expected at most 1 argument, got 2'],
    ['node add', 'lab node add: expected 1 argument, got 0'],
    ['volume worker1', 'lab volume: expected at least 2 arguments, got 1'],
    ['cluster --nodes 3', 'lab cluster: unknown flag: --nodes'],
    ['wait leader --timeout', 'lab wait: flag needs an argument: --timeout'],
    ['cluster --managers 0', 'must be an integer from 1 to 100'],
    ['cluster --managers -1', 'must be an integer from 1 to 100'],
    ['cluster --managers 1e9', 'must be an integer from 1 to 100'],
    ['cluster --managers x', 'must be an integer from 1 to 100'],
    ['cluster --managers 3.5', 'must be an integer from 1 to 100'],
    ['cluster --managers 03', 'must be an integer from 1 to 100'],
    ['cluster --workers -1', 'must be an integer from 0 to 10000'],
    ['cluster --workers 1000000', 'must be an integer from 0 to 10000'],
    ["cluster --seed ''", 'the seed must not be empty'],
    ['load worker1:80 --rate 0', 'must be an integer from 1 to 10000'],
    ['load worker1:80 --rate 1e9', 'must be an integer from 1 to 10000'],
    ['load worker1:80 --for 0s', 'must be positive'],
    ['load worker1:80 --for -5s', 'must be positive'],
    ['load worker1:80 --for 5', 'must be a duration such as'],
    ['load worker1:80 --timeout 0s', 'must be positive'],
    ['load worker1:80 --max-failed -1', 'must be an integer from 0'],
    ['link manager1 worker1 --loss -5', 'must be a number from 0 to 100'],
    ['link manager1 worker1 --loss 100.1', 'must be a number from 0 to 100'],
    ['link manager1 worker1 --loss 0.01', 'with at most one decimal place'],
    ['link manager1 worker1 --latency -5ms', 'must not be negative'],
    ['link manager1 worker1 --jitter 99999h', 'must be at most 24000h'],
    ['clock worker1 --percent -5', 'must be a number from 1 to 5000'],
    ['clock worker1 --percent 0', 'must be a number from 1 to 5000'],
    ['clock worker1 --percent 1e300', 'must be a number from 1 to 5000'],
    ['clock worker1 --offset -99999h', 'must be at most 24000h'],
    ['story --last -1', 'must be an integer from 0'],
    ['log manager1 manager2', 'lab log: expected at most 1 argument, got 2'],
    ['log --last x', 'must be an integer from 0'],
    ['wait leader --timeout -1s', 'must not be negative'],
    ['image nginx --exit 256', 'must be an integer from 0 to 255'],
    ['image nginx --pull -3s', 'must not be negative'],
    ['image nginx --stop never', 'must be a duration such as'],
    ['image nginx --error-percent 200', 'must be a number from 0 to 100'],
    ['balancer front worker1:80 --port 0', 'must be an integer from 1 to 65535'],
    ['balancer front worker1:80 --health-interval 0s', 'must be positive'],
    ['balancer front worker1:80 --retries twice', 'must be same, next or none'],
    ['balancer front worker1:80 --rise 0', 'must be an integer from 1 to 1000'],
  ])('%s', (line, why) => {
    const before = stage.digest;
    const { exitCode, out, err } = stage.lab(line);
    expect(err).toContain(why);
    expect(err.split('\n').length, 'one sentence, plus the usage line').toBeLessThanOrEqual(3);
    expect([exitCode, out]).toEqual([2, '']);
    expect(stage.digest).toBe(before);
  });
});

describe('a failed command exits with 1', () => {
  let stage: CommandHarness;
  beforeAll(() => {
    stage = new CommandHarness(1, 2);
    stage.docker('service create -d --name web --replicas 2 -p 8080:80 nginx');
    stage.lab('wait converged web');
    stage.lab('crash worker2');
  });

  const nosuch = 'there is no machine nosuch; there are ';
  test.each([
    ['crash nosuch', nosuch],
    ['crash worker1 nosuch', nosuch],
    ['isolate worker1 nosuch', nosuch],
    ['pause worker2', 'worker2 is off: `lab restart worker2` turns it on'],
    ['pause worker1 worker2', 'worker2 is off: `lab restart worker2` turns it on'],
    ['resume worker2', 'worker2 is off: `lab restart worker2` turns it on'],
    ['wipe worker2 worker1', 'worker1 is on: `lab crash worker1` turns it off first'],
    ['partition manager1 nosuch', nosuch],
    ['partition worker1 worker1,worker2', 'worker1 is in two groups: list it in only one'],
    ['partition worker1, worker2', 'expected a comma-separated list of machines'],
    ['cut worker1 nosuch', nosuch],
    ['link worker1 worker2', 'specify at least one setting'],
    ['link worker1 worker1 --loss 1', 'worker1 has no link to itself'],
    ['link , worker1 --loss 1', 'expected a comma-separated list of machines'],
    ['close-port worker1 99999', 'a port must be a number from 1 to 65535, not 99999'],
    ['close-port worker1 http', 'a port must be like 4789/udp or 7946, not "http"'],
    ['open-port nosuch 80', nosuch],
    ['clock nosuch --percent 200', nosuch],
    ['cluster --cpus worker1=-4', '--cpus must be like worker1=8, at most 1024, not "worker1=-4"'],
    ['cluster --memory worker1=much', "invalid size: 'much'"],
    ['cluster --label zone', '--label must be like worker1:zone=a, not "zone"'],
    ['cluster --label worker9:zone=a', 'names worker9, but the machines of this cluster are'],
    ['cluster --platform worker1=arm', 'must be like linux/x86_64, not "arm"'],
    ['node add Worker9', 'is lower-case letters, digits and dashes, not "Worker9"'],
    ['node add worker1', '`lab restart worker1` turns it on if it is off'],
    ['node add worker9 --role boss', '--role must be worker, manager or none, not "boss"'],
    ['node remove nosuch', nosuch],
    ['image BAD::name', '"BAD::name" is not a valid image name, such as nginx:1.27'],
    ['image nginx --on nosuch', nosuch],
    ['image nginx --missing --pull 3s', '--missing and --pull cannot be combined'],
    ['image nginx --start 1s --start-error no', '--start and --start-error cannot be combined'],
    ['image nginx --unhealthy --healthy-after 3s', '--unhealthy and --healthy-after cannot be combined'],
    ['cluster --from swarm.json --workers 2', '--from already defines the machines: remove --workers'],
    ['image nginx --after 2s', '--after requires --exit or --out-of-memory'],
    ['image nginx --if-unavailable waits', '--if-unavailable requires --needs'],
    ['image nginx --needs db:x', 'a service that an image needs must be like db:5432, not "db:x"'],
    [
      'image nginx --healthy-after 5s --unhealthy-after 3s',
      '--unhealthy-after must be later than --healthy-after',
    ],
    ['registry sideways', 'the registry state must be up or down, not "sideways"'],
    ['volume nosuch data', nosuch],
    ['volume worker1 data', 'worker1 has no volume data'],
    ['volume worker2 data', 'worker2 is down, so its volumes cannot be accessed'],
    ['balancer front worker1', 'a backend must be like worker1:8080, not "worker1"'],
    ['balancer front worker1:99999', 'a port must be a number from 1 to 65535'],
    ['balancer front nosuch:80', 'there is no machine nosuch'],
    ['balancer worker1 worker1:80', 'there is a machine worker1 already'],
    [
      'load nosuch:80',
      'there is no machine nosuch: service names resolve only inside containers, so use --from',
    ],
    ['load worker1:99999', 'a port must be a number from 1 to 65535'],
    ['load ftp://worker1', 'requests go to something like worker2:8080 or db'],
    ['load worker1:8080 --from nosuch', 'no machine and no container is called nosuch'],
    ['wait 5', 'missing unit in duration "5"'],
    ['wait soon', '"soon" is not a condition'],
    ['wait 5s more', 'unexpected "more"'],
    ['wait leader manager1 now', 'unexpected "now"'],
    ['wait node nosuch ready', nosuch],
    ['wait node worker1 sleepy', 'a state is one of ready, down, unknown, disconnected, not "sleepy"'],
    ['wait node worker1', 'STATE is missing'],
    ['wait node worker1 ready now', 'unexpected "now"'],
    ['wait converged nosuch', 'there is no service nosuch; there is web'],
    ['wait update nosuch completed', 'there is no service nosuch'],
    ['wait update web done', 'a state is one of updating, paused, completed'],
    ['expect peace', '"peace" is not a condition'],
    ['expect leader nosuch', nosuch],
    ['expect node worker1 sleepy', 'a state is one of'],
    ['expect tasks web many', 'a count is a whole number, not "many"'],
    ['expect tasks web 2 nosuch', nosuch],
    ['expect tasks nosuch 2', 'there is no service nosuch'],
    ['expect update nosuch completed', 'there is no service nosuch'],
    ['expect converged web now', 'unexpected "now"'],
    ['random x', 'BOUND must be a positive integer, not "x"'],
    ['random 0', 'BOUND must be a positive integer, not "0"'],
    ["seed ''", 'the seed must not be empty'],
    ['explain nosuch', 'there is nothing named "nosuch" to explain; choose from leader, election'],
    ['explain discarded', 'no manager has discarded a Raft entry yet'],
    ['explain entry', 'no manager has a Raft entry that it does not know to be committed'],
    ['explain request route', 'no request has been sent yet'],
    ['why-not worker1', 'say what is not on worker1: `lab why-not worker1 web.1`'],
    ['why-not nosuch web.1', nosuch],
    ['why-not worker1 nosuch', 'there is nothing named'],
    ['load-world nosuch', 'open nosuch: no such file or directory'],
    ['save /nowhere/world', 'open /nowhere/world: no such file or directory'],
  ])('%s', (line, why) => {
    const { digest: before } = stage;
    const { swarm } = stage.session;
    const { exitCode, out, err } = stage.lab(line);
    expect(err).toContain(why);
    expect(err).toMatch(/^lab [a-z-]+.*: .*\n$/);
    expect([exitCode, out]).toEqual([1, '']);
    expect(stage.session.swarm, 'the world is the same').toBe(swarm);
    expect(stage.digest).toBe(before);
    expect(swarm.machines.map(({ name }) => name)).toEqual(['manager1', 'worker1', 'worker2']);
  });

  test('node add changes nothing when there is no leader to join', () => {
    const headless = new CommandHarness(1, 0);
    headless.lab('crash manager1');
    const before = headless.digest;
    expect(headless.lab('node add worker1')).toEqual({
      exitCode: 1,
      out: '',
      err: 'lab node add: worker1 cannot join because the swarm has no leader: `lab node add --role none worker1` adds it without joining\n',
    });
    expect(headless.digest).toBe(before);
    expect(headless.lab('node add --role none worker1').exitCode).toBe(0);
  });

  test('a load balancer with the name of another one replaces it', () => {
    const balanced = new CommandHarness(1, 0);
    balanced.docker('service create -d --name web -p 8080:80 nginx');
    balanced.lab('wait converged web');
    balanced.lab('balancer lb manager1:80 manager1:81');
    expect(balanced.lab('load --for 1s --max-failed 0 lb:80').exitCode).toBe(1);
    expect(balanced.lab('balancer lb manager1:8080').exitCode).toBe(0);
    expect(balanced.lab('load --for 5s --max-failed 0 lb:80').exitCode).toBe(0);
  });

  test('a frozen machine cannot be restarted', () => {
    const frozen = new CommandHarness(1, 1);
    frozen.lab('pause worker1');
    expect(frozen.lab('restart worker1').err).toBe(
      'lab restart: worker1 is frozen: `lab resume worker1` resumes it\n',
    );
  });
});
