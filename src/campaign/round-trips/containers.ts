// Round trips through standalone containers, and through the swarm's own settings.

import { interruption, type RoundTrip } from './round-trip.ts';

const state = 'docker inspect -f "{{.State.Status}} {{.State.ExitCode}} {{.RestartCount}}"';
const run = '@docker run -d --name';
const token = '$(ssh manager1 docker swarm join-token -q worker)';

export const containerTrips: Readonly<Record<string, RoundTrip>> = {
  'the life cycle of a container': [
    `@docker create --name box alpine sleep 1d >/dev/null 2>&1; ${state} box => created 0 0`,
    `@docker start box; docker pause box; ${state} box => box box paused 0 0`,
    '@docker exec box true => *is paused*',
    `@docker unpause box; docker stop -t 1 box; ${state} box => box box exited 137 0`,
    `@docker restart box; docker kill box; ${state} box => box box exited 137 0`,
    `${run} polite alpine sh -c 'trap "echo hup" HUP; trap "exit 5" TERM; while sleep 1; do :; done'; sleep 1`,
    `@docker kill -s HUP polite; sleep 2; docker stop polite; docker logs polite; ${state} polite => polite polite hup exited 5 0`,
    `${run} web nginx; sleep 1; docker stop web; ${state} web => * web exited 0 0`,
    `${run} timer alpine sleep 3; docker pause timer; sleep 9; docker unpause timer; docker wait timer => * timer timer 0`,
    '@docker run --name box alpine true => *already in use*',
    '@docker rm box polite web timer',
    '@docker run --rm alpine sh -c "exit 4"; echo $?; docker ps -aq => 4',
    '@docker run alpine true; docker ps -a --format {{.Names}}; docker rm $(docker ps -aq) => [a-z]*_[a-z]* *',
  ],
  'restart policies': [
    `${run} twice --restart on-failure:2 alpine false; sleep 5`,
    `@${state} twice => exited 1 2`,
    `${run} fine --restart on-failure alpine true; sleep 3; ${state} fine => * exited 0 0`,
    `${run} always --restart always nginx; docker run -d --name unless --restart unless-stopped nginx`,
    `${run} never nginx; docker stop always unless; sleep 3; docker ps --format {{.Names}} => * never`,
    'ssh $node systemctl restart docker; sleep 15',
    '@docker ps --format {{.Names}} | grep -v twice => always',
    '@docker start unless never; sleep 1',
    'lab crash $node; lab restart $node; sleep 30',
    '@docker ps --format {{.Names}} | grep -v twice | sort => always unless',
    `@${state} never => exited 255 0`,
    '@docker rm -f twice fine always unless never',
  ],
  'files of a container': [
    '@mkdir -p /srv/shared; echo host > /srv/shared/f',
    `${run} box --restart always --stop-timeout 1 -v data:/data -v /srv/shared:/shared:ro --tmpfs /fast alpine sh -c 'echo up; sleep 1d'`,
    `@docker exec box sh -c 'for d in tmp data fast; do echo $d > /$d/f; done; cat /shared/f; touch /shared/g' => host *Read-only file system`,
    "@echo typed | docker exec -i -e A=1 -w /tmp -u 7 box sh -c 'cat; echo $A; pwd; id -u' => typed 1 /tmp 7",
    '@docker exec box nothing => *executable file not found*',
    '@docker exec box sh -c "exit 6"; echo $? => 6',
    'ssh $node systemctl restart docker; sleep 30',
    '@docker exec box cat /tmp/f /data/f /fast/f => tmp data *No such file*',
    '@docker logs box => up up',
    '@docker volume rm data => *volume is in use*',
    '@docker rm -f box; docker run --rm -v data:/data alpine cat /data/f; docker volume rm data => box data data',
    '@docker volume create -o type=tmpfs -o device=tmpfs fast; docker run --rm -v fast:/f alpine touch /f/a',
    '@docker run --rm -v fast:/f alpine ls /f; docker volume rm fast => fast',
    '@docker volume create -o type=none -o o=bind -o device=/srv/none bad; docker run --rm -v bad:/b alpine true => *failed to mount local volume*no such file*',
    '@docker volume rm bad',
  ],
  'joining and leaving': [
    `${run} box nginx; docker swarm leave; docker ps --format {{.Names}} => * Node left the swarm. box`,
    `@echo ${token} > old`,
    'docker swarm join-token -q --rotate worker',
    interruption,
    '@docker swarm join --token $(cat old) manager1:2377 => Error*',
    'sleep 20; docker node rm $node',
    `@docker swarm join --token ${token} manager1:2377; docker rm -f box => *joined a swarm as a worker. box`,
    'sleep 3; docker node promote $node; sleep 15; docker node inspect -f {{.ManagerStatus.Reachability}} $node => * reachable',
    'docker node demote $node; sleep 15; docker node inspect -f "{{.Spec.Role}} {{.Status.State}}" $node => * worker ready',
    '@docker node ls => *not a swarm manager*',
  ],
  autolock: [
    'docker node promote $node $other; sleep 15; docker swarm update --autolock=true; sleep 2',
    'docker swarm unlock-key -q > old; docker swarm unlock-key -q --rotate > new; sleep 2',
    'ssh $node systemctl restart docker; sleep 5',
    '@docker node ls => *Swarm is encrypted and needs to be unlocked*',
    'ssh $node docker swarm unlock < old => *invalid key*',
    'ssh $node docker swarm unlock < new; sleep 30',
    '@docker swarm update --autolock=false',
    'docker node demote $node; sleep 15; docker node demote $other; sleep 15',
  ],
};
