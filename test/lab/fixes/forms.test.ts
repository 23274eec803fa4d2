// Each form of a fix makes the change that was tested.

import { expect, test } from 'vitest';
import { edits } from '../../../src/lab/fixes/catalogue.ts';
import { createFlags, fileKeys, typedOptions, updateCommand } from '../../../src/lab/fixes/forms.ts';
import { sessionAfter } from '../shell/run.ts';

async function specAfter(command = '') {
  const { session } = await sessionAfter(`lab cluster --managers 1 --workers 0
    docker service create -d --name web -p 80:80 --constraint 'node.role == manager' --placement-pref spread=node.labels.a --update-order start-first nginx
    ${command.replace(/update|scale/, '$& -d')}`);
  const service = session.swarm.state()?.findByName('service', 'web');
  if (service === undefined) throw new Error('web is missing');
  return service.spec;
}

const spec = await specAfter();

test.each(
  [
    edits.force(),
    edits.replicas(3),
    edits.replicasPerNode(1),
    edits.hostname('a'),
    edits.label('a', 'b c'),
    edits.correctConstraint('node.role == manager', 'node.role != worker'),
    edits.correctPreference('node.labels.a', 'node.labels.b'),
    edits.reservations({ nanoCpus: 5e8, memoryBytes: 2 ** 30, generic: [] }),
    edits.memoryLimit(2 ** 30 + 1),
    edits.restart({ delay: 1_500_000, maxAttempts: 2 }),
    edits.update({ monitor: 120e6, failureAction: 'rollback' }),
    edits.stopFirst(),
    edits.healthCheck({ test: ['CMD-SHELL', "test 'a b'"], interval: 2e6 }),
    edits.ports((port) => ({ ...port, publishMode: 'host' })),
    edits.volume('data', '/data'),
  ].map((edit) => [updateCommand(spec, edit), edit] as const),
)('%s', async (command, edit) => {
  const {
    task: { unsent: _, ...task },
    ...rest
  } = edit(spec);
  expect(await specAfter(command)).toMatchObject({ ...rest, task });
});

test('a changed list has the form of each front end', () => {
  const edit = edits.addConstraints('node.hostname==a');
  expect([createFlags, fileKeys, typedOptions].map((form) => form(spec, edit))).toEqual([
    '--constraint node.hostname==a',
    'deploy: { placement: { constraints: [..., node.hostname==a] } }',
    "constraints: [..., 'node.hostname==a']",
  ]);
});
