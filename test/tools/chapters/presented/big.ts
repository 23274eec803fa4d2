import type { Scenario } from 'swarmlab';
export default {
  title: 'Thirty nodes',
  cluster: { managers: 3, workers: 27 },
  script(lab) {
    lab.say('One hundred replicas are spread over the 27 workers.');
    lab.docker(
      'service create -d --name web --replicas 100 --constraint node.role==worker --update-parallelism 20 --update-delay 3s nginx:1.27',
    );
    lab.untilConverged('web');

    lab.say('A rack with five workers loses power.');
    lab.crash('worker1', 'worker2', 'worker3', 'worker4', 'worker5');
    lab.untilNode('worker1', 'down');
    lab.wait('5s');
    lab.untilConverged('web');

    lab.say('A rolling update replaces twenty tasks at a time.');
    lab.docker('service update -d --image nginx:1.28 web');
    lab.untilUpdate('web', 'completed');
  },
} satisfies Scenario;
