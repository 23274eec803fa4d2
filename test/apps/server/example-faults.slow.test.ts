import Docker from 'dockerode';
import { holds, plans, type ServedSwarm } from 'swarmlab/testing';
import { expect, test } from 'vitest';

/** The tool. Its flaw: it gives up when the swarm has lost its leader. */
async function scale(docker: Docker, name: string, replicas: number): Promise<void> {
  const service = docker.getService(name);
  const { Spec, Version } = await service.inspect();
  const Mode = { Replicated: { Replicas: replicas } };
  await service.update({ _query: { version: Version.Index }, _body: { ...Spec, Mode } });
}

/** The corrected tool reads the service again, from the next manager. */
async function scaleWithRetries(
  managers: readonly Docker[],
  name: string,
  replicas: number,
  sleep: (milliseconds: number) => Promise<void>,
): Promise<void> {
  for (let round = 0; round < 30; round++) {
    for (const docker of managers) {
      try {
        return await scale(docker, name, replicas);
      } catch {
        await sleep(1_000);
      }
    }
  }
  throw new Error(`no manager could scale ${name}`);
}

function underFaults(client: (swarm: ServedSwarm) => Promise<void>): Promise<void> {
  const swarms = plans({
    managers: [3],
    workers: [1],
    setup: ['docker service create --name web nginx'],
    faults: { kinds: ['crash', 'partition'], targets: ['leader'], rounds: 1 },
    client,
  });
  return holds('eventually web.running = 4').assert(swarms, {
    numRuns: 10,
    seed: 1,
    includeErrorInReport: true,
  });
}

test('the tool fails when the leader is lost', async () => {
  const result = underFaults((swarm) => scale(new Docker(swarm.address('manager2')), 'web', 4));
  await expect(result).rejects.toThrow('fails because of a fault');
}, 120_000);

test('the corrected tool does not', async () => {
  await underFaults((swarm) => {
    const managers = ['manager1', 'manager2', 'manager3'].map((name) => new Docker(swarm.address(name)));
    return scaleWithRetries(managers, 'web', 4, swarm.sleep);
  });
}, 120_000);
