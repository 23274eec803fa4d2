// The commands of Docker's Swarm tutorial and of its guides to secrets and configs, with the outcomes that they state.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

/** Runs a script and returns the lines of both streams. `quiet` hides the output of a command that succeeds. */
async function linesOf(cluster: string, script: string): Promise<readonly string[]> {
  const { all } = await runWith(
    `lab cluster ${cluster} > /dev/null; cd /root
    quiet() { "$@" > /tmp/output 2>&1 || { echo "failed: $*"; cat /tmp/output; }; }
    inside() { docker container exec $(docker ps --filter name=$1 -q) "\${@:2}"; }
    replicas() { docker service ls --format '{{.Name}} {{.Replicas}}'; }
    running() { echo $(docker service ps $1 -f desired-state=running --format "{{.$2}}" | sort -u); }
    ${script}`,
    {},
    { invariants: true },
  );
  return all.trimEnd().split('\n');
}

const singleNode = '--managers 1 --workers 0';
const tlsWarning = 'swarmlab: TLS is not simulated, so no certificate was verified; -k hides this message';

test('the Swarm tutorial', async () => {
  expect(
    await linesOf(
      '--fresh --managers 1 --workers 2',
      `address=$(hostname -I | cut -d' ' -f1)
      quiet docker swarm init --advertise-addr $address; docker info | grep 'Swarm:'
      for node in worker1 worker2; do
        ssh $node docker swarm join --token $(docker swarm join-token -q worker) $address:2377
      done
      docker node ls --format '{{.Hostname}} {{.Status}} {{.Availability}}'
      quiet docker service create --replicas 1 --name helloworld alpine ping docker.com; replicas
      docker service inspect --pretty helloworld | grep -o 'ping docker.com'
      ssh $(running helloworld Node) "docker ps --format '{{.Command}}'"
      quiet docker service scale helloworld=5; replicas; running helloworld Node
      docker service rm helloworld; docker service inspect helloworld 2> /dev/null
      sleep 15; docker ps -q | wc -l

      quiet docker service create --replicas 3 --name redis --update-delay 10s redis:7.4.0
      docker service inspect --pretty redis | grep Delay | tr -d ' \\t'
      quiet docker service update --image redis:7.4.1 redis; running redis Image
      docker node update --availability drain worker1; sleep 10; running redis Node; replicas
      docker node inspect --pretty worker1 | grep Availability | tr -d ' \\t'
      docker node update --availability active worker1; sleep 10; running redis Node

      quiet docker service create --name my-web --publish published=8080,target=80 --replicas 2 nginx
      for node in manager1 worker1 worker2; do curl -s $node:8080 | cut -d. -f1; done`,
    ),
  ).toEqual([
    ' Swarm: active',
    ...Array(2).fill('This node joined a swarm as a worker.'),
    ...['manager1 Ready Active', 'worker1 Ready Active', 'worker2 Ready Active'],
    ...['helloworld 1/1', 'ping docker.com', '"ping docker.com"'],
    ...['helloworld 5/5', 'manager1 worker1 worker2'],
    ...['helloworld', '[]', '0'],
    ...['Delay:10s', 'redis:7.4.1'],
    ...['worker1', 'manager1 worker2', 'redis 3/3', 'Availability:Drain'],
    ...['worker1', 'manager1 worker2'],
    ...Array(3).fill('my-web'),
  ]);
});

test('the guide to secrets', async () => {
  const missing = "cat: can't open '/run/secrets/my_secret_data': No such file or directory";
  expect(
    await linesOf(
      singleNode,
      `echo hidden | quiet docker secret create my_secret_data -
      quiet docker service create --name redis --secret my_secret_data redis:alpine
      inside redis ls -l /run/secrets | grep -o '^-[rw-]*'; inside redis cat /run/secrets/my_secret_data
      quiet docker commit $(docker ps --filter name=redis -q) committed_redis
      docker run --rm committed_redis cat /run/secrets/my_secret_data
      docker secret rm my_secret_data 2>&1 | grep -o 'is in use.*'
      quiet docker service update --secret-rm my_secret_data redis; inside redis cat /run/secrets/my_secret_data
      docker service rm redis; docker secret rm my_secret_data

      echo '{{ env "DB_PASSWORD" }}' > db-password.tmpl
      quiet docker secret create --template-driver golang db-password db-password.tmpl
      quiet docker service create --name db --env DB_PASSWORD=s3cret --secret source=db-password,target=db_password redis:alpine
      inside db cat /run/secrets/db_password; quiet docker service rm db

      echo placeholder > root-ca.crt
      for file in site.key site.crt site.conf; do echo "text of $file" > $file; quiet docker secret create $file $file; done
      nginx() {
        quiet docker service create --name nginx --secret site.key --secret site.crt --secret $1 \\
          --publish published=3000,target=443 nginx:latest sh -c "$2 exec nginx -g 'daemon off;'"
        replicas; curl --cacert root-ca.crt https://localhost:3000
      }
      nginx site.conf 'ln -s /run/secrets/site.conf /etc/nginx/conf.d/site.conf &&'
      quiet docker service rm nginx; sleep 15
      nginx source=site.conf,target=/etc/nginx/conf.d/site.conf; inside nginx cat /etc/nginx/conf.d/site.conf
      quiet docker service rm nginx; quiet docker secret rm site.crt site.key site.conf

      for name in mysql_password mysql_root_password mysql_password_v2; do
        openssl rand -base64 20 | tee $name | quiet docker secret create $name -
      done
      quiet docker network create -d overlay mysql_private
      quiet docker service create --name mysql --replicas 1 --network mysql_private \\
        --mount type=volume,source=mydata,destination=/var/lib/mysql \\
        --secret source=mysql_root_password,target=mysql_root_password --secret source=mysql_password,target=mysql_password \\
        -e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/mysql_root_password -e MYSQL_PASSWORD_FILE=/run/secrets/mysql_password mysql:latest
      quiet docker service create --name wordpress --replicas 1 --network mysql_private --publish published=30000,target=80 \\
        --mount type=volume,source=wpdata,destination=/var/www/html --secret source=mysql_password,target=wp_db_password \\
        -e WORDPRESS_DB_HOST=mysql:3306 wordpress:latest
      replicas; curl http://localhost:30000/
      # The guide waits for this update, but today's entrypoint exits until the secret is back.
      quiet docker service update -d --secret-rm mysql_password mysql
      quiet docker service update --secret-add source=mysql_password,target=old_mysql_password \\
        --secret-add source=mysql_password_v2,target=mysql_password mysql
      quiet docker service update --secret-rm mysql_password --secret-add source=mysql_password_v2,target=wp_db_password wordpress
      same() { [ -s $3 ] && [ "$(inside $1 cat /run/secrets/$2)" = "$(cat $3)" ] && echo "$2 is $3"; }
      same mysql old_mysql_password mysql_password; same wordpress wp_db_password mysql_password_v2
      quiet docker service update --secret-rm mysql_password mysql; docker secret rm mysql_password
      quiet docker service rm wordpress mysql; sleep 15; docker volume rm mydata wpdata`,
    ),
  ).toEqual([
    ...['-r--r--r--', 'hidden', missing, 'is in use by the following service: redis', missing],
    ...['redis', 'my_secret_data', 's3cret'],
    ...['nginx 1/1', tlsWarning, 'nginx.1 on manager1'],
    ...['nginx 1/1', tlsWarning, 'nginx.1 on manager1', 'text of site.conf'],
    ...['mysql 1/1', 'wordpress 1/1', 'wordpress.1 on manager1'],
    ...['old_mysql_password is mysql_password', 'wp_db_password is mysql_password_v2'],
    ...['mysql_password', 'mydata', 'wpdata'],
  ]);
});

test('the guide to configs', async () => {
  expect(
    await linesOf(
      singleNode,
      `echo settings | quiet docker config create my-config -
      quiet docker service create --name redis --config my-config redis:alpine
      inside redis ls -l /my-config | cut -c1-10; inside redis cat /my-config
      docker config rm my-config 2>&1 | grep -o 'is in use.*'
      quiet docker service update --config-rm my-config redis; inside redis cat /my-config
      docker service rm redis; docker config rm my-config

      echo '{{ env "HELLO" }} from {{ .Service.Name }}' > index.html.tmpl
      quiet docker config create --template-driver golang homepage index.html.tmpl
      quiet docker service create --name hello-template --env HELLO=Docker \\
        --config source=homepage,target=/usr/share/nginx/html/index.html --publish published=3000,target=80 nginx:alpine
      curl http://0.0.0.0:3000; inside hello-template cat /usr/share/nginx/html/index.html
      quiet docker service rm hello-template; sleep 15

      for file in site.key site.crt; do echo placeholder > $file; quiet docker secret create $file $file; done
      echo first > site.conf; quiet docker config create site.conf site.conf
      target=/etc/nginx/conf.d/site.conf
      quiet docker service create --name nginx --secret site.key --secret site.crt --config source=site.conf,target=$target,mode=0440 \\
        --publish published=3000,target=443 nginx:latest sh -c "exec nginx -g 'daemon off;'"
      inside nginx ls -l $target | cut -c1-10; curl -k https://0.0.0.0:3000
      echo second > site.conf; quiet docker config create site-v2.conf site.conf
      quiet docker service update --config-rm site.conf --config-add source=site-v2.conf,target=$target,mode=0440 nginx
      inside nginx cat $target; docker config rm site.conf`,
    ),
  ).toEqual([
    ...['-r--r--r--', 'settings', 'is in use by the following service: redis'],
    ...["cat: can't open '/my-config': No such file or directory", 'redis', 'my-config'],
    ...['hello-template.1 on manager1', 'Docker from hello-template'],
    ...['-r--r-----', 'nginx.1 on manager1', 'second', 'site.conf'],
  ]);
});
