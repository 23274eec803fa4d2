// Passwords among the arguments of a container, and values that are hidden in one place and used in another.

import { expect, test } from 'vitest';
import { shown } from './shown.ts';

test.each([
  'nats --auth VALUE',
  'consul agent -encrypt=VALUE',
  'vault server -dev -dev-root-token-id=VALUE',
  "app sh -c 'rabbitmqctl add_user app VALUE; exec app'",
  'app rabbitmqctl change_password app VALUE',
  'app redis-cli -h cache AUTH VALUE',
  'app redis-server --sentinel auth-pass main VALUE',
  "app redis-server --user app on '>VALUE' allkeys",
  'app htpasswd -Bbn app VALUE',
  'app htpasswd -b -c users app VALUE',
  'app mosquitto_passwd -c -b /users app VALUE',
  'app mosquitto_sub -u app -P VALUE',
  'app mc alias set local http://minio:9000 app VALUE',
  'app mc admin user add local app VALUE',
  'app --pwd VALUE',
  "app connect 'Server=db;Uid=sa;Pwd=VALUE;'",
  'app sqlplus scott/VALUE@db',
  'app sqlcmd -U sa -P VALUE',
  'app cypher-shell -u neo4j -p VALUE',
  'app neo4j-admin dbms set-initial-password VALUE',
  'app ldapsearch -x -w VALUE',
  'app etcdctl --user root:VALUE get a',
  'caddy caddy hash-password --plaintext VALUE',
  "app sh -c 'echo root:VALUE | chpasswd'",
])('%s', (line) => {
  for (const value of ['Summer2024', 'tiger'])
    expect(shown(line.replace('VALUE', value))).toBe(line.replace('VALUE', 'redacted'));
});

test.each([
  'mongo mongod --auth --bind_ip all',
  "app sh -c 'mongod --auth && sleep 1'",
  'app rabbitmqctl set_user_tags app administrator',
  'app htpasswd -D users somebody',
  'app mosquitto_sub -p 1883 -t sensors',
  "app sh -c 'echo user app >/tmp/note'",
])('%s has no password', (line) => expect(shown(line)).toBe(line));

test.each([
  ['-e ADMIN_PASSWORD=sunshine', 'login admin sunshine\\nsunshine', 'login admin redacted\\nredacted'],
  ['-e ADMIN_PASSWORD=sunshine', 'sunshines in-sunshine', 'sunshines in-sunshine'],
  ['-e LICENCE=Summer2024', 'activate Summer2024', 'activate redacted'],
  ['-e DB_PASSWORD=secret', 'docker secret ls; DB_PASSWORD=secret', 'docker secret ls; DB_PASSWORD=redacted'],
  ['-e DB_PASSWORD=123456', '123456 events', '123456 events'],
  ['-e POSTGRES_PASSWORD=postgres', 'image postgres', 'image postgres'],
])('after %s, "%s" is shown as "%s"', (flag, text, expected) => {
  expect(shown(`${flag} postgres`, text)).toBe(expected);
});
