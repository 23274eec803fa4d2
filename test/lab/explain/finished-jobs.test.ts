// Before Docker 29.6, the constraint enforcer checks the completed tasks of jobs too (O-E59).

import { expect, test } from 'vitest';
import { runWith } from '../shell/run.ts';

const run = (script: string) => runWith(script, {}, { invariants: true });

const losesLabel = (
  engine: string,
) => `lab cluster --engine ${engine} --managers 1 --workers 2 --label worker1:role=batch
  docker service create -q --name migrate --mode replicated-job --constraint node.labels.role==batch alpine true
  docker node update --label-add role=batch worker2; docker node update --label-rm role worker1; sleep 20
  docker service ps migrate --format '{{.Node}} {{.CurrentState}}'; lab explain migrate`;

test('a completed job runs again when its node loses a label', async () => {
  const { out, failure } = await run(losesLabel('28'));
  expect(failure).toBeUndefined();
  expect(out).toMatch(/worker2 Complete.*\nworker1 Rejected/);
  expect(out).toContain('The task had completed, but Docker before 29.6.0 checks completed tasks too.');
});

test('Docker 29.6 leaves that job alone', async () => {
  const { out } = await run(losesLabel('29.6.0'));
  expect(out).toContain('worker1 Complete');
  expect(out).not.toContain('Rejected');
});

test('the reservations of a completed job evict a running task, and the explanation names the job', async () => {
  const { out, failure } = await run(`lab cluster --managers 1 --workers 0 --memory manager1=1g
    docker service create -q --name seed --mode replicated-job --replicas 8 --max-concurrent 1 --reserve-memory 500m alpine true
    docker service create -q --name web --replicas 4 --reserve-memory 200m nginx
    docker node update --label-add a=b manager1; sleep 1; lab explain web`);
  expect(failure).toBeUndefined();
  expect(out).toContain('counts the reservations of the completed tasks of seed.');
});

test('a task that breaks a constraint is not blamed on a completed job', async () => {
  const { out } = await run(`lab cluster --managers 1 --workers 0 --memory manager1=1g --label manager1:a=b
    docker service create -q --name seed --mode replicated-job --reserve-memory 900m alpine true
    docker service create -q --name web --constraint node.labels.a==b --reserve-memory 200m nginx
    docker node update --label-rm a manager1; sleep 1; lab explain web`);
  expect(out).toContain('The constraint enforcer rejects web.1');
  expect(out).not.toContain('completed tasks');
});
