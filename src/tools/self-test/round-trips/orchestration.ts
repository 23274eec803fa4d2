// Round trips through updates, restarts, drains, spreading and the allocation of addresses.

import { interruption, type RoundTrip } from './round-trip.ts';

const create = '>/dev/null docker service create -q --name app';
const detached = '>/dev/null docker service create -d --name app';
const update = '>/dev/null docker service update';
const remove = 'docker service rm app >/dev/null; sleep 12';
const running = (field: string): string =>
  `docker service ps -f desired-state=running --format {{.${field}}} app | sort`;
const states = 'docker service ps --format {{.CurrentState}} app | cut -d " " -f 1 | sort';
const errors = 'docker service ps --no-trunc --format {{.Error}} app';
const status = 'docker service inspect -f "{{.UpdateStatus.State}}: {{.UpdateStatus.Message}}" app';
const replicas = 'docker service ls --format {{.Replicas}}';
const node = (change: string): string => `docker node update ${change} >/dev/null`;
const everyNode = (change: string): string =>
  `for id in $(docker node ls -q); do ${node(`${change} $id`)}; done`;

export const orchestrationTrips: Readonly<Record<string, RoundTrip>> = {
  'updates and rollbacks': [
    'lab image dies --exit 1 --after 1s',
    `${create} --replicas 3 --update-delay 20s nginx`,
    `${update} -d --image redis app; sleep 12; ${running('Image')} => nginx:latest nginx:latest redis:latest`,
    `${status} => updating: update in progress`,
    interruption,
    `lab wait update app ended >/dev/null; ${running('Image')}; ${status} => redis:latest redis:latest redis:latest completed: update completed`,
    `${update} -d --update-delay 0s --image dies app; sleep 30; ${status} => paused: update paused due to failure or early termination of task *`,
    `docker service rollback -q app >/dev/null; ${status} => *rollback_completed: rollback completed`,
    `${update} -d --update-failure-action rollback --image dies app; sleep 40; ${status} => rollback_completed: *`,
    `${running('Image')} | uniq; ${replicas} => redis:latest 3/3`,
    `docker service ps -q app > before; ${update} -q --label-add a=1 --constraint-add node.hostname!=none app`,
    'docker service ps -q app | diff - before',
    remove,
  ],
  'restart conditions': [
    'docker swarm update --task-history-limit 3',
    `${detached} --restart-max-attempts 1 --restart-delay 1s alpine false; sleep 20; ${states} => Failed Failed`,
    `${remove}; ${detached} --restart-condition on-failure alpine true; sleep 20; ${states} => Complete`,
    `${remove}; ${detached} --restart-delay 40s alpine sh -c 'sleep 5; exit 2'; sleep 30; ${states} => Failed Ready`,
    `${update} -d --restart-delay 1s app; sleep 70; docker service ps -q app | wc -l => [34]`,
    `${remove}; lab image big --out-of-memory --after 1s; ${detached} --restart-condition none big; sleep 9; ${errors} => *non-zero exit (137)*`,
    `${remove}; ${create} --constraint node.hostname==$node nginx`,
    '@docker kill $(docker ps -q)',
    `sleep 15; ${states} => Failed Running`,
    `${remove}; docker swarm update --task-history-limit 5`,
  ],
  'drains and lost nodes': [
    `${create} --replicas 2 --constraint node.role==worker nginx; ${running('Node')} => worker1 worker2`,
    `${node('--availability pause $node')}; docker service scale app=4 >/dev/null; ${running('Node')} | grep -c $node => 1`,
    `${node('--availability drain $node')}; sleep 15; ${running('Node')} | grep -c $other => 4`,
    '@docker ps -q => ',
    interruption,
    `${node('--availability active $node')}; lab crash $other; sleep 45; ${running('Node')} | grep -c $node => 4`,
    'docker node inspect -f "{{.Status.State}}: {{.Status.Message}}" $other => down: heartbeat failure*',
    `lab restart $other; sleep 20; ssh $other docker ps -q; ${replicas} => 4/4`,
    `docker service scale app=6 >/dev/null; docker service scale app=4 >/dev/null; sleep 5; ${running('Node')} | grep -c $other => 2`,
    remove,
  ],
  spreading: [
    `${everyNode('--label-add zone=a')}; ${node('--label-add zone=b $node')}`,
    `${create} --replicas 7 --constraint node.labels.zone!=c --constraint node.hostname!=manager2 --constraint node.hostname!=manager3 --placement-pref spread=node.labels.zone nginx`,
    `${running('Node')} | grep -c $node; ${replicas} => [34] 7/7`,
    `docker service scale app=12 >/dev/null; for name in manager1 $other $node; do ${running('Node')} | grep -c $name; done => 3 3 6`,
    `${node('--label-add zone=c $node')}; sleep 15; ${running('Node')} | grep -c $other => 6`,
    `${remove}; ${detached} --replicas 3 --constraint node.role==worker --replicas-max-per-node 1 nginx; sleep 9`,
    `${errors} | grep . => *no suitable node (*max replicas per node limit exceed*`,
    `${remove}; ${detached} --replicas 3 --constraint node.role==worker --reserve-memory 5g nginx; sleep 9`,
    `${errors} | grep .; ${replicas} => *insufficient resources on 2 nodes* 2/3`,
    `${remove}; ${everyNode('--label-rm zone')}`,
  ],
  'a small subnet': [
    'docker network create -d overlay --subnet 10.50.0.0/29 --gateway 10.50.0.6 small',
    `${create} --replicas 3 --network small --constraint node.hostname==$node nginx`,
    'docker service inspect -f "{{range .Endpoint.VirtualIPs}}{{.Addr}}{{end}}" app => 10.50.0.1/29',
    `docker service scale -d app=4 >/dev/null; sleep 9; ${states} => New Running Running Running`,
    interruption,
    `docker service scale app=0 >/dev/null; sleep 15; ${update} -q --endpoint-mode dnsrr app`,
    'docker service inspect -f "{{json .Endpoint.VirtualIPs}}" app => null',
    `docker service scale app=4 >/dev/null; ${replicas} => 4/4`,
    `${remove}; docker network rm small; sleep 2`,
    'docker network create -d overlay --subnet 10.50.0.0/29 again >/dev/null; sleep 1; docker network inspect -f "{{range .IPAM.Config}}{{.Gateway}}{{end}}" again => 10.50.0.1',
    'docker network rm again',
  ],
  'slow images': [
    'lab image slow --pull 20s --start 5s --stop 4s --log hello',
    `${detached} --replicas 2 --constraint node.hostname==$node slow; sleep 15; ${states} => Preparing Preparing`,
    `sleep 8; ${states}; sleep 5; ${states} => Starting Starting Running Running`,
    `${update} -d --update-parallelism 0 --force app; sleep 2; ${states} | grep -c Running => 2`,
    `sleep 12; ${states} => Running Running Shutdown Shutdown`,
    `lab registry down; ${update} -q --no-resolve-image --force app; lab registry up; ${replicas} => 2/2`,
    `{ timeout 20 docker service logs -f --raw --tail 0 app > followed; } & docker service scale app=3 >/dev/null; wait; cat followed => hello`,
    `${remove}; lab image gone --missing; ${detached} --restart-condition none gone 2>/dev/null; sleep 9; ${states}; ${errors} => Rejected *No such image: gone*`,
    remove,
  ],
};
