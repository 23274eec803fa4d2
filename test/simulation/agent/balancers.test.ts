// A node's load balancers: which task gets a new connection, and the two bugs of engines 28.x.

import { describe, expect, test } from 'vitest';
import {
  balancerOfAddress,
  balancerOfPort,
  nextTask,
  rebind,
} from '../../../src/simulation/agent/network/balancers.ts';
import { createNetworkState, type NetworkState } from '../../../src/simulation/agent/network/state.ts';
import type { ServiceEndpoint } from '../../../src/simulation/model/networking/traffic.ts';

function endpoint(number: number, changes: Partial<ServiceEndpoint> = {}): ServiceEndpoint {
  return {
    taskId: `task${number}`,
    taskName: `web.${number}`,
    serviceId: 'web',
    serviceName: 'web',
    networkId: 'ingress',
    networkName: 'ingress',
    address: `10.0.0.${number}`,
    names: [],
    disabled: false,
    virtualIp: '10.0.0.100',
    aliases: [],
    ports: [{ protocol: 'tcp', publishedPort: 8001, targetPort: 80 }],
    ...changes,
  };
}

/** The tasks that the next connections to a port get; none when it is closed. */
function tasksOf(network: NetworkState, port: number, connections: number): readonly (string | undefined)[] {
  const balancer = balancerOfPort(network, port, 'tcp');
  return balancer === undefined ? [] : Array.from({ length: connections }, () => nextTask(network, balancer));
}

describe('new connections', () => {
  // Linux 6.1: net/netfilter/ipvs/ip_vs_ctl.c, `__ip_vs_update_dest` puts a new destination first;
  // ip_vs_rr.c, `ip_vs_rr_del_dest` keeps the place.
  test('go round robin, newest task first', () => {
    const network = createNetworkState();
    const [one, two, three] = [endpoint(1), endpoint(2), endpoint(3)];
    rebind(network, 'a', [], [one, two]);
    expect(tasksOf(network, 8001, 1)).toEqual(['task2']);
    rebind(network, 'b', [], [three]);
    expect(tasksOf(network, 8001, 5)).toEqual(['task1', 'task3', 'task2', 'task1', 'task3']);
    rebind(network, 'b', [three], []);
    expect(tasksOf(network, 8001, 1)).toEqual(['task2']);
    rebind(network, 'b', [], [three]);
    rebind(network, 'a', [one, two], [one]);
    expect(tasksOf(network, 8001, 3)).toEqual(['task1', 'task3', 'task1']);
  });

  test('skip a stopping task, and are refused when all tasks are stopping', () => {
    const network = createNetworkState();
    const [one, two] = [endpoint(1), endpoint(2)];
    const stopping = { ...one, disabled: true };
    rebind(network, 'a', [], [one, two]);
    rebind(network, 'a', [one, two], [stopping, two]);
    expect(tasksOf(network, 8001, 2)).toEqual(['task2', 'task2']);
    rebind(network, 'a', [stopping, two], [stopping]);
    expect(tasksOf(network, 8001, 1)).toEqual([undefined]);
    rebind(network, 'a', [stopping], []);
    expect(network.balancers.size).toBe(0);
  });
});

describe('R-N8: published ports that change on a running service', () => {
  const ports = [...endpoint(1).ports, { protocol: 'tcp', publishedPort: 8002, targetPort: 80 }] as const;

  test('close all ports when the new task starts before the old one has gone', () => {
    const network = createNetworkState();
    const [old, next] = [endpoint(1), endpoint(2, { ports })];
    rebind(network, 'a', [], [old]);
    rebind(network, 'b', [], [next]);
    expect(tasksOf(network, 8001, 1)).toEqual(['task1']);
    rebind(network, 'a', [old], []);
    expect([tasksOf(network, 8001, 1), tasksOf(network, 8002, 1)]).toEqual([[], []]);
    // Any other new task, as `docker service update --force` starts it, opens them again.
    rebind(network, 'a', [], [endpoint(3, { ports })]);
    expect(tasksOf(network, 8002, 2)).toEqual(['task3', 'task3']);
  });

  test('are harmless when the old task has stopped first', () => {
    const network = createNetworkState();
    const old = endpoint(1);
    rebind(network, 'a', [], [old]);
    rebind(network, 'a', [old], [endpoint(2, { ports })]);
    expect(tasksOf(network, 8002, 1)).toEqual(['task2']);
  });
});

test('R-N9: aliases added by an update do not resolve until no old task is left', () => {
  const network = createNetworkState();
  const old = endpoint(1, { networkId: 'back', ports: [], aliases: ['db'] });
  const next = endpoint(2, { networkId: 'back', ports: [], aliases: ['database'] });
  rebind(network, 'a', [], [old]);
  rebind(network, 'b', [], [next]);
  rebind(network, 'a', [old], []);
  expect(balancerOfAddress(network, 'back', '10.0.0.100')?.aliases).toEqual(['db']);
  rebind(network, 'b', [next], []);
  rebind(network, 'b', [], [next]);
  expect([...network.balancers.values()][0]?.aliases).toEqual(['database']);
});

test('a change among many endpoints reaches the balancer and keeps the order of the others', () => {
  const network = createNetworkState();
  const before = [1, 2, 3, 4, 5].map((number) => endpoint(number));
  const after = [endpoint(1), endpoint(6), endpoint(3), endpoint(4, { disabled: true }), endpoint(5)];
  rebind(network, 'a', [], before);
  rebind(network, 'a', before, after);
  expect(tasksOf(network, 8001, 5)).toEqual(['task6', 'task5', 'task3', 'task1', 'task6']);
});
