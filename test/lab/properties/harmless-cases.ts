// Generates scripts in which a sound design meets operations that cannot cost a request. The tasks run only on
// worker1 to worker3, so the managers and the other workers are idle.

import { Dice } from '../../conformance/real-swarm/generator/dice.ts';

interface Design {
  readonly setup: readonly string[];
  /** The services that may be updated, drained and scaled. They have health checks. */
  readonly checked: readonly { readonly name: string; readonly isGlobal: boolean }[];
}

const busy = ['worker1', 'worker2', 'worker3'];
const create = 'docker service create -q --constraint node.labels.app==yes';
const healthCheck = "--health-cmd 'curl -f localhost' --health-interval 3s --health-start-period 30s";

function designOf(dice: Dice): Design {
  const kind = dice.pick(['replicas', 'replicas', 'global', 'host mode', 'two tiers', 'two tiers']);
  const isChecked = dice.chance(75);
  const start = isChecked ? `--listens-after ${dice.pick(['0s', '2s', '8s'])}` : '';
  const health = isChecked ? healthCheck : '';
  const replicas = () =>
    `--replicas ${dice.between(3, 6)} --update-order ${dice.pick(['stop-first', 'start-first'])}`;
  const isGlobal = kind === 'global' || kind === 'host mode';
  const port = kind === 'host mode' ? 'mode=host,published=80,target=80' : '80:80';
  const web = `${create} --name web ${isGlobal ? '--mode global' : replicas()} ${health} -p ${port}`;
  const checked = isChecked ? [{ name: 'web', isGlobal }] : [];
  if (kind !== 'two tiers') return { setup: [`lab image shop ${start}`, `${web} shop`], checked };
  return {
    setup: [
      'docker network create -d overlay back',
      `lab image api ${start}`,
      `${create} --name api ${replicas()} ${health} --endpoint-mode ${dice.pick(['vip', 'dnsrr'])} --network back api`,
      `lab image shop --needs api:80 ${start}`,
      `${web} --network back shop`,
    ],
    checked: isChecked ? [...checked, { name: 'api', isGlobal: false }] : [],
  };
}

/** After each operation, the earlier machines run and have their earlier roles. */
function idleOperation(dice: Dice, managers: readonly string[], step: number): string {
  const machine = dice.pick([dice.pick(managers), 'worker4']);
  const pause = `sleep ${dice.pick([2, 10, 30, 70])}`;
  const join = (name: string, role: string) =>
    `ssh ${name} docker swarm join --token "$(docker swarm join-token -q ${role})" manager1:2377`;
  const majority = managers.slice(managers.length >> 1).join(' ');
  return dice.pick([
    `lab crash ${machine}; ${pause}; lab restart ${machine}`,
    `lab isolate ${machine}; ${pause}; lab heal`,
    `lab pause ${machine}; ${pause}; lab resume ${machine}`,
    `ssh ${machine} reboot || true`,
    `ssh ${machine} systemctl restart docker`,
    `ssh ${machine} systemctl stop docker; ${pause}; ssh ${machine} systemctl start docker`,
    `lab crash ${majority}; ${pause}; lab restart ${majority}`,
    `lab node add new${step} --role none; sleep 3; ${join(`new${step}`, 'worker')}`,
    `docker node promote worker4; ${pause}; docker node demote worker4`,
    `ssh worker4 docker swarm leave; ${pause}; docker node rm -f worker4; ${join('worker4', 'worker')}`,
    `docker node update --availability drain ${machine}`,
  ]);
}

function serviceOperation(dice: Dice, { checked }: Design): string {
  const { name, isGlobal } = dice.pick(checked);
  const availability = (value: string, machine: string) =>
    `docker node update --availability ${value} ${machine}; sleep 40`;
  const machine = dice.pick(busy);
  return dice.pick([
    `docker service update -q --force ${name}`,
    `docker service update -q --env-add RELEASE=${dice.between(1, 1000)} ${name}`,
    `${availability('drain', machine)}; ${availability('active', machine)}`,
    ...(isGlobal ? [] : [`docker service scale ${name}=${dice.between(3, 8)} > /dev/null`]),
  ]);
}

export function harmlessScript(seed: number): string {
  const dice = new Dice(String(seed));
  const managers = Array.from({ length: dice.pick([1, 3, 3, 5]) }, (_, i) => `manager${i + 1}`);
  const design = designOf(dice);
  const operations = Array.from({ length: dice.between(1, 3) }, (_, step) =>
    design.checked.length > 0 && dice.chance(40)
      ? serviceOperation(dice, design)
      : idleOperation(dice, managers, step),
  );
  const labels = busy.map((name) => `--label ${name}:app=yes`).join(' ');
  return [
    'set -e',
    `lab cluster --managers ${managers.length} --workers 4 ${labels}`,
    // A leaked dispatcher stops the tasks of healthy nodes on real engines too (R-R246).
    'lab race leaked-dispatcher never',
    ...design.setup,
    'sleep 10',
    "lab property 'web.success = 100%'",
    ...operations.flatMap((operation) => [
      `sleep ${dice.between(1, 4)}`,
      operation,
      // A demoted manager can stay a member of Raft, as in Docker. The swarm then never settles.
      "sleep 5; lab wait 'all settled' --timeout 3m || true",
    ]),
    'sleep 10',
  ].join('\n');
}
