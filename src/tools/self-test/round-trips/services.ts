// Round trips through services: their files, commands, placement and the control API.

import { interruption, type RoundTrip } from './round-trip.ts';

const create = '>/dev/null docker service create -q --stop-grace-period 1s --name';
const detached = 'docker service create -d --name';
const onNode = '--constraint node.hostname==$node';
const exec = '@docker exec $(docker ps -qf name=app)';
const remove = 'docker service rm app >/dev/null; sleep 12';
const errors = 'sleep 8; docker service ps --no-trunc --format {{.Error}} app';
const once = `${detached} app --restart-condition none`;
const nodes = 'docker service ps -f desired-state=running --format {{.Node}} app | sort';
const api = 'curl -s --unix-socket /var/run/docker.sock';

/** Sends an object's spec back to the Engine API, edited by a `sed` script. */
function update(kind: string, name: string, edit: string, version = ''): string {
  const read = (field: string): string => `$(docker ${kind} inspect -f "{{json .${field}}}" ${name})`;
  const body = `$(echo "${read('Spec')}" | sed '${edit}')`;
  const url = `localhost/${kind}s/$(docker ${kind} inspect -f {{.ID}} ${name})/update`;
  return `${api} -H "Content-Type: application/json" -d "${body}" "${url}?version=${version || read('Version.Index')}"`;
}

export const serviceTrips: Readonly<Record<string, RoundTrip>> = {
  'secrets and configs': [
    'echo one | docker secret create key -; echo two | docker secret create key2 -',
    'echo three | docker config create conf -',
    'echo one | docker secret create KEY - => *already exists*',
    `${create} app ${onNode} --secret source=key,target=k,uid=7,gid=8,mode=0440 --config source=conf,target=/etc/conf alpine sleep 1d`,
    `${exec} cat /run/secrets/k /etc/conf => one three`,
    `${exec} ls -ln /run/secrets/k => -r--r----- * 7 * 8 *`,
    "docker secret rm key => *secret 'key' is in use by the following service: app",
    "docker config rm conf => *config 'conf' is in use by the following service: app",
    interruption,
    'docker service update -q --secret-rm key --secret-add source=key2,target=k app',
    `${exec} cat /run/secrets/k /etc/conf => two three`,
    '@systemctl restart docker; sleep 30',
    `${exec} cat /run/secrets/k /etc/conf => two three`,
    `${remove}; docker secret rm key key2 && docker config rm conf`,
    'docker secret ls -q; docker config ls -q => ',
  ],
  templates: [
    'echo one | docker secret create key -',
    `echo '{{.Service.Name}} {{env "A"}} {{secret "key"}}' | docker config create --template-driver golang good -`,
    `echo '{{secret "none"}}' | docker config create --template-driver golang bad -`,
    `${create} app ${onNode} -e A=b=c -e 'N={{.Node.Hostname}}' --hostname 'h{{.Task.Slot}}' --secret key --config good alpine sleep 1d`,
    `${exec} cat /good /etc/hostname => app b=c one*h1`,
    `${exec} printenv N => worker?`,
    `${remove}; ${once} --config bad nginx; ${errors} => *secret target none not found*`,
    `${remove}; ${once} --secret source=key,uid=me nginx; ${errors} => *parsing*me*invalid syntax*`,
    `${remove}; docker secret rm key && docker config rm good bad`,
  ],
  'commands and logs': [
    `${once} alpine sh -c 'echo a; printf b; sleep 1; echo c >&2; exit 3'; ${errors} => *non-zero exit (3)*`,
    'docker service logs --raw app 2>/dev/null => a*',
    'docker service logs --raw app 2>&1 >/dev/null => c',
    `${remove}; ${once} alpine curl; ${errors} => *executable file not found*`,
    `${remove}; ${once} --user nobody2 alpine true; ${errors} => *unable to find user nobody2*`,
    `${remove}; ${create} app ${onNode} alpine sh -c 'trap "echo bye; exit" TERM; seq 3; while sleep 1; do :; done'`,
    interruption,
    'docker service logs --raw --tail 2 app => 2 3',
    'docker service logs --raw $(docker service ps -q app) => 1 2 3',
    'lab crash $node; lab restart $node; sleep 30',
    'docker service logs --raw app | grep -c 3 => 2',
    remove,
    '@docker ps -aqf name=app => ',
  ],
  'health checks': [
    `${create} app ${onNode} --health-cmd 'echo probe; test ! -f /tmp/sick' --health-interval 1s --health-retries 2 alpine sleep 1d`,
    '@docker inspect -f "{{.State.Health.Status}} {{(index .State.Health.Log 0).Output}}" $(docker ps -qf name=app) => healthy probe*',
    `${exec} touch /tmp/sick`,
    `${errors} => *unhealthy container*`,
    `${remove}; ${once} --stop-grace-period 1s --health-cmd 'sleep 9' --health-timeout 1s --health-interval 1s --health-retries 1 alpine sleep 1d; ${errors} => *unhealthy container*`,
    `${remove}; ${once} --health-cmd false --health-interval 1s --health-retries 1 --health-start-period 1m alpine sleep 1d`,
    'sleep 20; docker service ps --format {{.CurrentState}} app => Starting*',
    remove,
  ],
  mounts: [
    `${create} app ${onNode} --mount source=data,target=/data --mount type=tmpfs,target=/fast --mount target=/own alpine sleep 1d`,
    `${exec} sh -c 'mkdir /data/d; for d in data/d fast own tmp; do echo $d > /$d/f; done; cat /fast/f /own/f /tmp/f' => fast own tmp`,
    '@docker volume ls -q | wc -l => 2',
    'docker service update -q --force app',
    `${exec} sh -c 'cat /data/d/f; ls /fast/f /own/f /tmp/f 2>/dev/null; rm /data/d/f; ls /data/d' => data/d`,
    `${remove}; ${once} --mount type=bind,source=/srv/none,target=/x nginx; ${errors} => *bind source path does not exist*`,
    `${remove}; ${once} --mount type=volume,source=v,target=x nginx; ${errors} => *must be an absolute path*`,
    remove,
    '@docker volume rm $(docker volume ls -q) => data',
  ],
  placement: [
    `${create} app --replicas 2 --generic-resource fpga=1 nginx && ${nodes} => worker1 worker1`,
    `docker service scale -d app=3; ${errors} => *insufficient resources on*`,
    interruption,
    `docker service scale app=1 >/dev/null; sleep 5; docker service scale app=2 >/dev/null && ${nodes} => worker1 worker1`,
    `${remove}; ${create} app --replicas 2 --generic-resource gpu=1 nginx && ${nodes} => worker2 worker2`,
    `docker service update -q --force app >/dev/null && ${nodes} => worker2 worker2`,
    `${remove}; ${create} app --replicas 2 --constraint engine.labels.disk==ssd nginx && ${nodes} => worker1 worker1`,
    `${remove}; ${create} app --replicas 4 --placement-pref spread=engine.labels.disk nginx && ${nodes} | grep -c worker1 => 2`,
    `${remove}; ${create} app --replicas 2 --log-driver loki nginx && ${nodes} => worker2 worker2`,
    `docker service update -d --constraint-add node.role==manager app; ${errors} => *missing plugin on*`,
    remove,
  ],
  'global services and jobs': [
    'docker node update --label-add run=1 $node',
    `${create} app --mode global --constraint node.labels.run==1 nginx && test $(${nodes}) = $node`,
    `docker node update --label-rm run $node >/dev/null; sleep 10; ${nodes} => `,
    `docker node update --label-add run=1 $other; sleep 10; test $(${nodes}) = $other`,
    interruption,
    `${remove}; docker node ps -q $node $other => `,
    `${detached} app --mode global-job --constraint node.labels.run==1 alpine true; sleep 10`,
    // After a change of leader, a job may run more often than it should (R-O133).
    'docker service ps --format {{.CurrentState}} app | cut -c 1-8 | uniq => Complete',
    `${remove}; ${detached} app --mode replicated-job --replicas 3 --max-concurrent 1 alpine echo done; sleep 10`,
    'docker service logs --raw app => done done done*',
    `${remove}; docker node update --label-rm run $other`,
  ],
  'the Engine API': [
    'echo one | docker secret create -l a=1 key -; echo one | docker config create -l a=1 conf -',
    `${update('secret', 'key', 's/"1"/"2"/')}; docker secret inspect -f {{.Spec.Labels.a}} key => 2`,
    `${update('config', 'conf', 's/"1"/"2"/')}; docker config inspect -f {{.Spec.Labels.a}} conf => 2`,
    `${update('config', 'conf', 's/"conf"/"other"/')} => *only updates to Labels are allowed*`,
    `${update('secret', 'key', 's/"2"/"3"/', '1')} => *update out of sequence*`,
    `${create} app --secret key nginx`,
    `${update('service', 'app', 's/"Name":"app"/"Name":"other"/')} => *renaming services is not supported*`,
    `${update('service', 'app', 's/"Replicated":{"Replicas":1}/"Global":{}/')} => *mode change is not allowed*`,
    `${update('service', 'app', 's/"SecretID":"/&x/')} => *secret not found: key*`,
    `${update('service', 'app', 's/nginx/redis/', '1')} => *update out of sequence*`,
    'docker service rollback app => *does not have a previous spec*',
    `${update('service', 'app', 's/"Placement":{[^F]*},"F/"Placement":{"Platforms":[{"Architecture":"aarch64","OS":"linux"}]},"F/')}`,
    `docker service update -q --force app && ${nodes} => app worker2`,
    `${update('service', 'app', 's/aarch64/s390x/')}; docker service update -d --force app; ${errors} => *unsupported platform on*`,
    `${api} localhost/volumes/none -X PUT -H "Content-Type: application/json" -d {} -o /dev/null -w %{http_code} => 4??`,
    `${detached} app nginx => *name conflicts with an existing object*`,
    'docker node rm $node => *is not down and can*t be removed',
    'docker node rm manager1 => *must be demoted to worker before removal',
    `${remove}; docker secret rm key && docker config rm conf`,
  ],
  registries: [
    "mkdir -p image; printf 'FROM alpine\\nENV V=1 W=1\\nVOLUME /v\\nCMD sleep 1d\\n' > image/Dockerfile",
    'docker build -q --platform linux/amd64,linux/arm64 -t registry.example.com/app:1 image',
    `${once} ${onNode} registry.example.com/app:1; ${errors} => *No such image*`,
    `${remove}; docker push -q registry.example.com/app:1`,
    `${create} app ${onNode} -e W=2 registry.example.com/app:1`,
    `${exec} printenv V W => 1 2`,
    `${remove}; lab image registry.example.com/private --private`,
    `${once} ${onNode} registry.example.com/private; ${errors} => *No such image*`,
    `${remove}; echo secret | docker login -u me --password-stdin registry.example.com`,
    `${create} app ${onNode} --with-registry-auth registry.example.com/private`,
    `${remove}; docker logout registry.example.com`,
    '@docker pull -q redis && docker tag redis mine && docker rmi redis >/dev/null; docker images --format {{.Repository}} mine => *mine',
    '@docker rmi $(docker images -q mine) >/dev/null; docker images -q mine => ',
  ],
  'cluster volumes': [
    'docker volume create -d disks --sharing none --scope single disk; sleep 3',
    `${create} app --mount type=cluster,source=disk,target=/data alpine sleep 1d`,
    `docker service scale -d app=2; ${errors} => *no suitable node*`,
    'docker volume rm disk => *in use*',
    interruption,
    `${remove}; docker volume inspect -f "{{len .ClusterVolume.PublishStatus}}" disk => 0`,
    'docker volume update --availability drain disk; docker volume rm disk; sleep 5',
    'docker volume ls --cluster -q => ',
  ],
};
