// Jobs of scripts. They run in this process, so that its startup does not count.

import { equal, match } from 'node:assert/strict';
import { scriptWorkload } from '../../../src/tools/run/script-workload.ts';
import { runAndPrint } from '../../support/run-script.ts';
import { apiSetup, consumerStack, linesOf } from './inputs.ts';
import type { Job } from './job.ts';

/** @param script returns its text, and what its output must end with */
function scriptJob(name: string, size: number, script: (n: number) => [text: string, end: string]): Job {
  return {
    name,
    size,
    async run(n) {
      const [text, end] = script(n);
      const { output } = await runText(text);
      equal(output.trimEnd().slice(-end.length), end, output.slice(-1_000));
    },
  };
}

/** The script must fail, and print the message. */
function failingJob(name: string, size: number, script: (n: number) => string, message: RegExp): Job {
  return {
    name,
    size,
    async run(n) {
      const { output, passed } = await runText(script(n));
      match(output.slice(-5_000), message);
      equal(passed, false);
    },
  };
}

async function runText(text: string): Promise<{ readonly output: string; readonly passed: boolean }> {
  let output = '';
  const print = (more: string): void => {
    output += more;
  };
  const workload = scriptWorkload({ file: 'job.sh', text }, () => {});
  const { passed } = await runAndPrint({ workload, seed: '1' }, { seed: '1', out: print, err: print });
  return { output, passed };
}

const repeat = (n: number, body: string): string => `for i in $(seq ${n}); do ${body}; done\n`;
const services = (n: number): string => repeat(n, 'docker service create -dq --name job$i worker:1');

const language: readonly Job[] = [
  scriptJob('append to a string and an array N times', 2_000, (n) => [
    `${repeat(n, `text+="$i,"; list+=("$i"); last=\${list[-1]}; count=\${#list[@]}`)}echo $count $last`,
    `${n} ${n}`,
  ]),
  scriptJob('count N keys in an associative array', 2_000, (n) => [
    `declare -A seen\n${repeat(n, 'seen[host$i]=$((i % 7))')}for key in "\${!seen[@]}"; do ((++count)); done; echo $count`,
    `${n}`,
  ]),
  scriptJob('append N lines to a file, and read them in a loop', 2_000, (n) => [
    `${repeat(n, 'echo "host$i 10.0.0.1 up" >> hosts')}while read -r name rest; do last=$name; done < hosts; echo $last`,
    `host${n}`,
  ]),
  scriptJob('N command substitutions, each into a variable', 300, (n) => [
    `${linesOf(n, (i) => `name${i}=$(echo "web-${i}" | cut -d- -f2)`)}echo $name${n}`,
    `${n}`,
  ]),
  scriptJob('append the output of a command to an array N times', 500, (n) => [
    `${repeat(n, `list+=("$(echo "\${#list[@]}" | tr -d x)")`)}echo \${list[-1]}`,
    `${n - 1}`,
  ]),
  scriptJob('with_entries and map_values of N keys with jq', 1_000, (n) => [
    `seq ${n} | jq -s 'INDEX(.) | with_entries(.key |= "k" + .) | map_values(. + 1) | length'`,
    `${n}`,
  ]),
  scriptJob('N lines through sed, grep, sort, uniq and awk', 10_000, (n) => [
    `seq ${n} | sed 's/$/ GET/' | grep GET | sort -rn | uniq -c | awk '{ sum += $1 } END { print sum }'`,
    `${n}`,
  ]),
  scriptJob('group N objects with jq', 1_000, (n) => [
    `seq ${n} | jq -s 'map({ id: ., team: (. % 7) }) | group_by(.team) | add | reduce .[] as $o ({}; .["k\\($o.id)"] = $o) | length'`,
    `${n}`,
  ]),
  scriptJob('N background jobs', 200, (n) => [
    `${repeat(n, '{ sleep $((i % 20)); echo $i >> ended; } & true')}wait; wc -l < ended`,
    `${n}`,
  ]),
];

const docker: readonly Job[] = [
  scriptJob('create, list and inspect N services', 60, (n) => [
    `${services(n)}lab wait converged; docker service ls -q | xargs docker service inspect | jq length`,
    `${n}`,
  ]),
  scriptJob('docker service ps for each of N services', 50, (n) => [
    `${services(n)}lab wait converged\n${repeat(n, 'docker service ps job$i')} docker service ls -q | wc -l`,
    `${n}`,
  ]),
  scriptJob('label and list N nodes', 40, (n) => [
    `lab cluster --managers 1 --workers ${n}\n${repeat(n, 'docker node update --label-add rack=r$i worker$i')}docker node ls -q -f node.label=rack | wc -l`,
    `${n}`,
  ]),
  scriptJob('docker events after each of N updates', 20, (n) => [
    `${apiSetup}${repeat(n, 'start=$(date +%s); docker service update -q --label-add v=$i api; sleep 2; docker events --since $start --until 0s -f type=service')}docker service inspect -f '{{.Spec.Labels.v}}' api`,
    `${n}`,
  ]),
  scriptJob('read N lines of logs', 100, (n) => [
    `docker service create -q --name clock alpine sh -c 'while true; do echo tick; sleep 1; done'\nsleep ${n}\ndocker service logs --tail ${n} clock | grep -c tick`,
    `${n}`,
  ]),
  scriptJob('run and remove N containers', 60, (n) => [
    `${repeat(n, 'docker run -d --name c$i nginx')}docker rm -f $(docker ps -q) | wc -l`,
    `${n}`,
  ]),
  scriptJob('N calls of docker exec and ssh', 100, (n) => [
    `docker run -d --name box nginx\n${repeat(n, 'docker exec box sh -c "echo $i >> /tmp/calls"; ssh worker1 docker ps -q')}docker exec box tail -n 1 /tmp/calls`,
    `${n}`,
  ]),
  scriptJob('N networks, each with a service', 15, (n) => [
    `${repeat(n, 'docker network create -d overlay net$i; docker service create -dq --name job$i --network net$i worker:1')}lab wait converged; docker service ls | grep -c 1/1`,
    `${n}`,
  ]),
  scriptJob('a job of N completions', 100, (n) => [
    `docker service create -q --name batch --mode replicated-job --replicas ${n} --max-concurrent 5 alpine true\ndocker service ls --format '{{.Replicas}}'`,
    `(${n}/${n} completed)`,
  ]),
  scriptJob('wait for a stack of N services', 20, (n) => [
    `docker stack deploy --detach=false -c - jobs <<'EOF'\n${consumerStack(n)}EOF\ndocker stack services jobs | grep -c 1/1`,
    `${n + 1}`,
  ]),
  scriptJob('N calls of curl', 400, (n) => [
    `${apiSetup}${repeat(n, 'curl -fsS -o /dev/null worker1:8080 && ((++answered)); sleep 1')}echo $answered`,
    `${n}`,
  ]),
  scriptJob('lab expect, status, story and log after each of N faults', 15, (n) => [
    `${apiSetup}${repeat(n, 'lab isolate worker1; sleep 30; lab heal; sleep 30; lab expect api responds; lab status; lab story; lab log')}echo $i`,
    `${n}`,
  ]),
];

const mistakes: readonly Job[] = [
  scriptJob('N typos in commands and flags', 150, (n) => [
    `${repeat(n, 'docker servcie ls || ((++errors)); docker service ls --qiuet || ((++errors)); lab crsah worker1 || ((++errors))')}echo $errors`,
    `${3 * n}`,
  ]),
  scriptJob('poll N times for a task that never runs', 200, (n) => [
    `docker service create -dq --name api --reserve-memory 900g api:0\n${repeat(n, 'docker service ps --format {{.CurrentState}} api | grep -q Running && break; sleep 2')}echo $i`,
    `${n}`,
  ]),
  scriptJob('N commands without a quorum', 30, (n) => [
    `${apiSetup}lab crash manager2 manager3\n${repeat(n, 'docker service scale -d api=$i || ((++errors))')}echo $errors`,
    `${n}`,
  ]),
  failingJob(
    'lab wait until, for N minutes of a crash loop',
    4,
    (n) => `lab image api:0 --exit 1 --after 2s
docker service create -dq --name api --replicas 2 api:0
lab wait --timeout ${n}m until 'docker service ls | grep 3/3'`,
    /3\/3/,
  ),
  failingJob(
    'a syntax error after N lines',
    3_000,
    (n) => `${linesOf(n, (i) => `if [ -n "$HOME" ]; then name=web${i}; fi`)}if true; then echo; done`,
    /syntax error/,
  ),
];

export const bashJobs: readonly Job[] = [...language, ...docker, ...mistakes];
