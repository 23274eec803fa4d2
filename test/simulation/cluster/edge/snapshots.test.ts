// When a manager takes snapshots, and how many log entries it retains.

import { expect, it } from 'vitest';
import { makeLabels } from '../../../../src/simulation/model/labels.ts';
import { Client } from '../client.ts';
import { managerAt, swarmWithoutInvariants } from './helpers.ts';

it('E-85: exactly the 10 000th entry triggers a snapshot, and 500 entries are retained', () => {
  const swarm = swarmWithoutInvariants(1, 0);
  const client = new Client(swarm, 'manager1');
  const { log } = managerAt(swarm, 'manager1').raft;
  const write = () => {
    const labels = makeLabels([['round', String(log.applied)]]);
    client.updateNode('manager1', (spec) => ({ ...spec, labels }));
  };
  while (log.applied < 9_999) write();
  expect(log.applied).toBe(9_999);
  expect(log.newestSnapshot).toBeNull();
  expect(log.baseIndex).toBe(0);
  write();
  expect(log.newestSnapshot?.index).toBe(10_000);
  expect(log.baseIndex).toBe(9_500);
  expect(log.entries.at(0)?.index).toBe(9_501);
});
