import Docker from 'dockerode';
import { startSwarm } from 'swarmlab/server';
import { expect, test } from 'vitest';

/** The tool under test. */
async function scale(docker: Docker, name: string, replicas: number): Promise<void> {
  const service = docker.getService(name);
  const { Spec, Version } = await service.inspect();
  const Mode = { Replicated: { Replicas: replicas } };
  await service.update({ _query: { version: Version.Index }, _body: { ...Spec, Mode } });
}

test('the tool scales a service', async () => {
  await using swarm = await startSwarm({ managers: 3, workers: 2, seed: '5' });
  await swarm.run('docker service create --name web nginx');
  await scale(new Docker(swarm.address()), 'web', 4);
  await swarm.sleep('30s');
  expect((await swarm.run("docker service ls --format '{{.Replicas}}'")).output).toBe('4/4\n');
});
