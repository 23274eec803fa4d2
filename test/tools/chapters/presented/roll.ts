import type { Scenario } from 'swarmlab';
export default {
  title: 'A safe rolling update',
  cluster: { managers: 1, workers: 3 },
  script(lab) {
    lab.image('shop:1', { health: { after: '4s' } });
    lab.image('shop:2', { health: { after: '4s' } });
    lab.image('shop:3', { health: { after: '4s', until: '12s' } });
    lab.image('shop:4', { health: 'never' });
    lab.say(
      'shop has three replicas and a health check. Updates start the new task first, and roll back on failure.',
    );
    lab.docker(
      'service create -d --name shop --replicas 3 --constraint node.role==worker --health-cmd "curl -f localhost" --health-interval 3s --health-retries 3 --update-order start-first --update-failure-action rollback --update-monitor 60s --update-delay 2s shop:1',
    );
    lab.untilConverged('shop');

    lab.say('Version 2 is good. Each old task stops only when its replacement is healthy.');
    lab.docker('service update -d --image shop:2 shop');
    lab.untilUpdate('shop', 'completed');

    lab.say('Version 3 is healthy at first, and then fails its health check. Swarm rolls back by itself.');
    lab.docker('service update -d --image shop:3 shop');
    lab.untilUpdate('shop', 'rollback_completed');

    lab.say('Version 4 never becomes healthy. The old tasks keep serving throughout.');
    lab.docker('service update -d --image shop:4 shop');
    lab.wait('1s');
    lab.untilUpdate('shop', 'rollback_completed');
    lab.docker('service ps shop');
  },
} satisfies Scenario;
