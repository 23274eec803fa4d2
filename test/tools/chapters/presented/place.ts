import type { Scenario } from 'swarmlab';
export default {
  title: 'Placement',
  cluster: {
    managers: 1,
    workers: 5,
    nodes: {
      worker1: { labels: { zone: 'east', disk: 'ssd' } },
      worker2: { labels: { zone: 'east', disk: 'hdd' } },
      worker3: { labels: { zone: 'east', disk: 'hdd' } },
      worker4: { labels: { zone: 'east', disk: 'hdd' } },
      worker5: { labels: { zone: 'west', disk: 'ssd' } },
    },
  },
  script(lab) {
    lab.say('A constraint is a hard rule: db may run only on an SSD.');
    lab.docker(
      'service create -d --name db --replicas 2 --constraint node.labels.disk==ssd -e POSTGRES_PASSWORD=example postgres:16',
    );
    lab.untilConverged('db');

    lab.say('A preference is soft: web is spread evenly over the zones, not over the nodes.');
    lab.docker(
      'service create -d --name web --replicas 6 --constraint node.role==worker --placement-pref spread=node.labels.zone nginx:1.27',
    );
    lab.untilConverged('web');

    lab.say('We drain worker5, the only node in the west.');
    lab.docker('node update --availability drain worker5');
    lab.wait('20s');

    lab.say('We drain worker1 too. Now db has nowhere to go.');
    lab.docker('node update --availability drain worker1');
    lab.wait('20s');

    lab.say('worker5 is active again. db returns, but web is not rebalanced.');
    lab.docker('node update --availability active worker5');
    lab.untilConverged();
  },
} satisfies Scenario;
