// Service discovery with a virtual IP and with DNS round robin.
//
// A virtual IP stays the same for the life of the service, so a client can cache it. In dnsrr mode, the name
// resolves to the current tasks. After an update, every cached address is dead, although docker shows a healthy
// service.
//
// A virtual IP spreads requests evenly, and DNS spreads them at random. A dnsrr service cannot publish a port in
// ingress mode.

import type { Lab, Scenario } from 'swarmlab';

const env = ['POSTGRES_PASSWORD=secret'];

function deploy(lab: Lab, endpointMode: 'vip' | 'dnsrr'): void {
  lab.network.create('back');
  lab.service.create('db', { image: 'postgres:17', env, replicas: 3, networks: ['back'], endpointMode });
  lab.service.create('api', { image: 'api:1', networks: ['back'] });
  lab.untilConverged();
  lab.wait('1s');
}

/** Sends 300 requests. Checks whether the tasks of db serve equal shares. */
function expectSpread(lab: Lab, isEven: boolean): void {
  const traffic = lab.traffic({ from: 'api.1', to: 'db:5432', every: '10ms' });
  lab.wait('2990ms');
  traffic.stop();
  lab.expectEqual('failed requests', traffic.failed, 0);
  const counts = [...traffic.byTask.values()];
  const gap = Math.max(...counts) - Math.min(...counts);
  lab.expect(`the tasks of db served ${counts.join(', ')} requests`, isEven ? gap <= 1 : gap > 1);
}

export default [
  {
    title: 'A virtual IP: one address for the life of a service',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      lab.say('The name db resolves to one virtual IP, which spreads requests evenly over three tasks.');
      deploy(lab, 'vip');
      const kept = lab.resolve('db', { from: 'api.1' });
      lab.expect(`db resolves to ${kept.join(', ')}`, kept.length === 1);
      lab.expectEqual(
        'the number of addresses of tasks.db',
        lab.resolve('tasks.db', { from: 'api.1' }).length,
        3,
      );
      expectSpread(lab, true);

      lab.say(
        'An update replaces every task while a client uses the cached address. The virtual IP stays, so no request fails.',
      );
      const tasks = lab.resolve('tasks.db', { from: 'api.1' });
      const traffic = lab.traffic({ from: 'api.1', to: `${kept[0]}:5432`, perSecond: 50 });
      lab.service.update('db', { image: 'postgres:18' });
      lab.untilUpdate('db', 'completed');
      lab.wait('1s');
      traffic.stop();
      lab.expectEqual('failed requests', traffic.failed, 0);
      lab.expectEqual('addresses of db', lab.resolve('db', { from: 'api.1' }), kept);
      lab.expect(
        'every task has a new address',
        lab.resolve('tasks.db', { from: 'api.1' }).every((address) => !tasks.includes(address)),
      );
      lab.say('Names are scoped to networks. A container that is not on the network cannot resolve db.');
      lab.service.create('stranger', { image: 'api:1' });
      lab.untilConverged('stranger');
      lab.expectEqual(
        'the error from curl',
        lab.request('db:5432', { from: 'stranger.1' }).error,
        'curl: (6) Could not resolve host: db',
      );
    },
  },
  {
    title: 'DNS round robin: the name resolves to the current tasks',
    cluster: { managers: 1, workers: 2 },

    script(lab) {
      lab.say(
        'In dnsrr mode, the name db resolves to the addresses of its three tasks. Requests are spread at random.',
      );
      deploy(lab, 'dnsrr');
      const kept = lab.resolve('db', { from: 'api.1' });
      lab.expect(`db resolves to ${kept.join(', ')}`, kept.length === 3);
      expectSpread(lab, false);

      lab.say(
        'An update replaces every task. A client that resolves the name for each request is not affected.',
      );
      const asking = lab.traffic({ from: 'api.1', to: 'db:5432', perSecond: 50 });
      lab.service.update('db', { image: 'postgres:18' });
      lab.untilUpdate('db', 'completed');
      lab.wait('1s');
      asking.stop();
      lab.expectEqual('failed requests', asking.failed, 0);

      lab.say('A client that cached the addresses now has three dead ones.');
      lab.expectEqual('running tasks of db, at new addresses', lab.running('db').length, 3);
      for (const address of kept) {
        const { error } = lab.request(`${address}:5432`, { from: 'api.1' });
        lab.expect(`${address} is dead`, error.startsWith('curl: (28) Connection timed out'));
      }

      lab.say(
        'The routing mesh needs a virtual IP, so a dnsrr service cannot publish a port in ingress mode.',
      );
      const answer = lab.rejection(() =>
        lab.service.create('front', { image: 'nginx:1.27', endpointMode: 'dnsrr', publish: ['8080:80'] }),
      );
      lab.expect(
        'the routing mesh needs a virtual IP',
        answer?.includes("port published with ingress mode can't be used with dnsrr mode") === true,
      );
    },
  },
] satisfies Scenario[];
