// A swarm of the size of Swarm3K, the largest public Swarm experiment: 4,700 workers and 70,000 tasks. It is deployed,
// loses its leader, and rolls out a new image a tenth at a time.
//
// The run takes several minutes and up to 2 GB of memory. For another size, import `workload` and export its result.

import type { Scenario } from 'swarmlab';

export interface Size {
  readonly workers: number;
  /** The total of all services. A multiple of `services`. */
  readonly tasks: number;
  readonly services: number;
  /** Attaches every service to one overlay network. Default: false. */
  readonly overlay?: boolean;
  /** How long to wait after the leader has crashed. Default: `90s`. */
  readonly wait?: string;
}

export function workload({ workers, tasks, services, overlay = false, wait = '90s' }: Size): Scenario {
  const names = Array.from({ length: services }, (_, i) => `web${i + 1}`);
  const replicas = tasks / services;
  return {
    title: `${workers} workers and ${tasks} tasks: deployment, leader failover and rolling update`,
    cluster: { managers: 3, workers },

    script(lab) {
      const running = (image: string) =>
        names.flatMap((name) => lab.running(name)).filter((task) => task.image === image).length;

      lab.say(`${services} services start ${tasks} tasks in all.`);
      if (overlay) lab.network.create('mesh', { subnet: '10.128.0.0/14' });
      for (const name of names) {
        lab.service.create(name, {
          image: 'nginx:1.27',
          replicas,
          update: { parallelism: Math.ceil(replicas / 10) },
          ...(overlay && { networks: ['mesh'] }),
        });
      }
      lab.untilConverged(undefined, '30m');
      lab.expectEqual('tasks that run nginx:1.27', running('nginx:1.27'), tasks);

      lab.say('The leader crashes, and another manager takes over.');
      const crashed = lab.untilLeader();
      lab.crash(crashed);
      lab.wait(wait);
      const leader = lab.untilLeader();
      lab.expect('another manager leads', leader !== crashed);

      lab.say('Each service replaces a tenth of its tasks at a time.');
      for (const name of names) lab.at(leader).service.update(name, { image: 'nginx:1.28' });
      lab.untilConverged(undefined, '30m');
      lab.expectEqual('tasks that run nginx:1.28', running('nginx:1.28'), tasks);
    },
  };
}

export default workload({ workers: 4_700, tasks: 70_000, services: 7 });
