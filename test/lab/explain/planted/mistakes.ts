// The mistakes that a session plants, and the harmless actions around them.

import type { Lab } from '../../../../src/index.ts';

/** `line` is set if the action is a docker command on the leader. */
export type Action = ((lab: Lab) => unknown) & { readonly line?: string };

/** `trigger` exposes a mistake that does no harm by itself. */
type Mistake = readonly [
  name: string,
  subject: string,
  symptom: (lab: Lab) => boolean,
  mistake: Action,
  trigger?: Action,
];

export interface Sample {
  readonly setUp: Action;
  readonly mistakes: readonly Mistake[];
}

const docker = (line: string): Action => Object.assign((lab: Lab) => lab.atLeader().docker(line), { line });
const short = (service: string, wanted: number) => (lab: Lab) => lab.alive(service).length < wanted;
const outdated = (lab: Lab) => lab.alive('web').some((task) => task.image !== 'web:2');
const noLeader = (lab: Lab) => lab.leader() === undefined;
const nodeDown = (name: string) => (lab: Lab) =>
  lab.nodes().some((node) => node.name === name && node.status !== 'ready');
const crash = (name: string) => (lab: Lab) => lab.crash(name);
const release = docker('service update -d --image web:2 web');
const leave = (name: string) => (lab: Lab) => lab.at(name).swarm.leave({ force: true });
const killDb = (lab: Lab) => lab.kill('db', 'worker1');

export const harmless: readonly Action[] = [
  docker('service scale -d other=4'),
  docker('service update -d --image other:2 other'),
  docker('service update -d --label-add team=shop db'),
  docker('service update -d --label-add team=shop web'),
  docker('node update --label-add rack=7 worker1'),
  docker('service update -d --force db'),
  docker('service update -d --env-add DEBUG=1 agent'),
  (lab) => lab.daemonRestart('worker3'),
  (lab) => lab.daemonRestart(lab.untilLeader()),
];

function createServices(lab: Lab): void {
  lab.image('web:typo', { pull: 'missing' });
  lab.docker('node update --label-add disk=ssd worker1');
  lab.docker('service create -d --name db --constraint node.labels.disk==ssd db:1');
  lab.docker('service create -d --name web --replicas 3 --constraint node.role==worker web:1');
  lab.docker('service create -d --name agent --mode global --constraint node.role==worker agent:1');
  lab.docker('service create -d --name other --replicas 2 other:1');
}

export const basic: Sample = {
  setUp(lab) {
    createServices(lab);
    lab.untilConverged();
  },
  mistakes: [
    ['label removed', 'db', short('db', 1), docker('node update --label-rm disk worker1')],
    ['pinned node drained', 'db', short('db', 1), docker('node update --availability drain worker1')],
    ['pinned node lost', 'db', short('db', 1), crash('worker1')],
    ['pinned node left', 'db', short('db', 1), leave('worker1')],
    ['reservation too large', 'db', short('db', 1), docker('service update -d --reserve-memory 900G db')],
    [
      'misspelt constraint',
      'web',
      short('web', 3),
      docker('service update -d --constraint-add node.labels.dsik==ssd web'),
    ],
    ['missing image', 'web', short('web', 3), docker('service update -d --image web:typo web')],
    ['global node drained', 'agent', short('agent', 3), docker('node update --availability drain worker2')],
    ['global node promoted', 'agent', short('agent', 3), docker('node promote worker2')],
    ['worker isolated', 'worker2', nodeDown('worker2'), (lab) => lab.isolate('worker2')],
    ['worker left', 'worker2', nodeDown('worker2'), leave('worker2')],
    ['two managers lost', 'leader', noLeader, (lab) => lab.crash('manager2', 'manager3')],
    [
      'restarts turned off',
      'db',
      short('db', 1),
      docker('service update -d --restart-condition none db'),
      killDb,
    ],
    ['long restart delay', 'db', short('db', 1), docker('service update -d --restart-delay 2h db'), killDb],
    ['pinned node paused', 'db', short('db', 1), docker('node update --availability pause worker1'), killDb],
    [
      'limit for each node',
      'web',
      short('web', 5),
      docker('service update -d --replicas-max-per-node 1 web'),
      docker('service scale -d web=5'),
    ],
    ['long update delay', 'web', outdated, docker('service update -d --update-delay 2h web'), release],
    ['registry down', 'web', outdated, (lab) => lab.registry('down'), release],
    ['manager left', 'leader', noLeader, leave('manager3'), crash('manager2')],
    ['manager demoted', 'leader', noLeader, docker('node demote manager3'), crash('manager2')],
  ],
};

function setUpMore(lab: Lab): void {
  createServices(lab);
  lab.image('web:crash', { exits: { after: '1s', code: 1 }, health: { after: '5s' } });
  lab.image('web:sick', { health: 'never' });
  lab.image('corp/db:2', { pull: 'private' });
  lab.image('cache:1', { usage: { memory: '300m' } });
  lab.image('api:2', { needs: ['cache:6379'] });
  lab.image('api:3', { exits: { after: '1s', code: 1 } });
  lab.image('queue:arm64', { pull: 'no matching manifest for linux/amd64 in the manifest list entries' });
  lab.image('search:1', { serves: { after: '25s' }, health: { after: '25s' } });
  lab.program('auth', { requires: ['AUTH_KEY'] });
  lab.docker('network create -d overlay backend');
  lab.docker('node update --label-add mail=yes worker2');
  lab.docker('service create -d --name cache --network backend --constraint node.hostname==worker1 cache:1');
  lab.docker(
    'service create -d --name api --replicas 2 --network backend --constraint node.role==worker api:1',
  );
  lab.docker(
    'service create -d --name search --constraint node.hostname==worker2 --reserve-memory 2G --health-interval 5s --health-start-period 1m search:1',
  );
  lab.docker(
    'service create -d --name dashboard --constraint node.role==manager --constraint node.hostname==manager2 dashboard:1',
  );
  lab.docker(
    'service create -d --name edge --constraint node.hostname==worker1 --publish mode=host,published=443,target=443 edge:1',
  );
  lab.docker('service create -d --name queue --constraint node.hostname==worker1 queue:1');
  lab.docker('service create -d --name auth --env AUTH_KEY=example auth:1');
  lab.docker('service create -d --name mail --constraint node.labels.mail==yes mail:1');
  lab.untilConverged();
  lab.docker('node update --label-add mail=yes manager3');
  lab.docker('service update -d --image api:2 api');
  lab.untilUpdate('api', 'completed');
  lab.untilConverged();
}

/** A language model wrote these from the manual, without the source. */
export const further: readonly Sample[] = [
  {
    setUp: setUpMore,
    mistakes: [
      ['release crashes at start', 'web', short('web', 3), docker('service update -d --image web:crash web')],
      [
        'memory limit too low',
        'cache',
        short('cache', 1),
        docker('service update -d --limit-memory 64M cache'),
      ],
      ['wrong service scaled to zero', 'web', short('web', 3), docker('service scale -d web=0')],
      [
        'host port limits scaling',
        'web',
        short('web', 5),
        docker('service update -d --publish-add mode=host,published=8080,target=80 web'),
        docker('service scale -d web=5'),
      ],
      [
        'autolock without the key at hand',
        'manager2',
        nodeDown('manager2'),
        docker('swarm update --autolock=true'),
        (lab) => lab.daemonRestart('manager2'),
      ],
      [
        'dependency removed',
        'api',
        short('api', 2),
        docker('service rm cache'),
        docker('service update -d --force api'),
      ],
      ['live node removed', 'agent', short('agent', 3), docker('node rm --force worker2')],
      [
        'private image without credentials',
        'db',
        short('db', 1),
        docker('service update -d --image corp/db:2 db'),
      ],
      [
        'start-first without room',
        'edge',
        (lab) => lab.alive('edge').some((task) => task.image !== 'edge:2'),
        docker('service update -d --update-order start-first edge'),
        docker('service update -d --image edge:2 edge'),
      ],
      [
        'managers split three ways',
        'leader',
        noLeader,
        (lab) => lab.partition(['manager1', 'worker1'], ['manager2', 'worker2'], ['manager3', 'worker3']),
      ],
      [
        'health check too impatient',
        'search',
        short('search', 1),
        docker('service update -d --health-start-period 1s --health-retries 1 search'),
      ],
      [
        'update goes on after failures',
        'web',
        short('web', 1),
        docker('service update -d --update-failure-action continue web'),
        docker('service update -d --image web:crash web'),
      ],
      [
        'too few restart attempts',
        'db',
        short('db', 1),
        docker('service update -d --restart-max-attempts 1 db'),
        (lab) => {
          killDb(lab);
          lab.wait('30s');
          killDb(lab);
        },
      ],
      [
        'spare node left drained',
        'mail',
        short('mail', 1),
        docker('node update --availability drain manager3'),
        crash('worker2'),
      ],
      [
        'manager frozen for a snapshot',
        'leader',
        noLeader,
        (lab) => lab.pause('manager3'),
        crash('manager2'),
      ],
    ],
  },
  {
    setUp: setUpMore,
    mistakes: [
      ['release never healthy', 'web', short('web', 3), docker('service update -d --image web:sick web')],
      [
        'bind source missing',
        'db',
        short('db', 1),
        docker('service update -d --mount-add type=bind,source=/srv/dbdata,target=/data db'),
      ],
      [
        'wrong service rolled back',
        'api',
        (lab) => lab.alive('api').some((task) => task.image !== 'api:2'),
        docker('service rollback -d api'),
      ],
      [
        'neighbour reserves the memory',
        'search',
        short('search', 2),
        docker(
          'service create -d --name report --constraint node.hostname==worker2 --reserve-memory 5G report:1',
        ),
        docker('service scale -d search=2'),
      ],
      [
        'firewall closes the manager port',
        'leader',
        noLeader,
        (lab) => lab.closePort('manager3', '2377/tcp'),
        crash('manager2'),
      ],
      ['network detached', 'api', short('api', 2), docker('service update -d --network-rm backend api')],
      [
        'manager with a dashboard demoted',
        'dashboard',
        short('dashboard', 1),
        docker('node demote manager2'),
      ],
      [
        'command that ends at once',
        'web',
        short('web', 3),
        docker('service update -d --args "echo migrated" web'),
      ],
      [
        'tag of another platform only',
        'queue',
        short('queue', 1),
        docker('service update -d --image queue:arm64 queue'),
      ],
      ['virtual machine suspended', 'worker2', nodeDown('worker2'), (lab) => lab.pause('worker2')],
      [
        'required variable removed',
        'auth',
        short('auth', 1),
        docker('service update -d --env-rm AUTH_KEY auth'),
      ],
      [
        'all replicas updated at once',
        'web',
        short('web', 1),
        docker('service update -d --update-parallelism 0 web'),
        docker('service update -d --image web:crash web'),
      ],
      [
        'long heartbeat hides a dead node',
        'web',
        short('web', 3),
        docker('swarm update --dispatcher-heartbeat 30m'),
        crash('worker2'),
      ],
      [
        'fourth manager in the same rack',
        'leader',
        noLeader,
        docker('node promote worker2'),
        (lab) => lab.crash('manager2', 'worker2'),
      ],
      [
        'faulty release rolls itself back',
        'api',
        (lab) => lab.updateStatus('api')?.state === 'rollback_completed',
        docker('service update -d --update-failure-action rollback --image api:3 api'),
      ],
    ],
  },
];
