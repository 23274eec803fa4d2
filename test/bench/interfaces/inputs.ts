// Inputs of any size, which the jobs of several interfaces share.

/** The numbers from 1 to `count`. */
export const upTo = (count: number): number[] => Array.from({ length: count }, (_, i) => i + 1);

export const linesOf = (count: number, line: (i: number) => string): string =>
  `${upTo(count).map(line).join('\n')}\n`;

/** A stack of queue consumers. Its network is large, so that no size runs out of addresses. */
export function consumerStack(services: number, lastLine = ''): string {
  const consumer = (i: number): string => `  consumer${i}:
    image: jobs/consumer${i}:2.1
    environment: { QUEUE: topic${i}, REDIS_HOST: queue }
    healthcheck: { test: [CMD, 'true'], interval: 10s }
    deploy: { resources: { limits: { memory: 64M } }, labels: { team: t${i % 7} } }`;
  return `networks:
  default: { ipam: { config: [{ subnet: 10.40.0.0/18 }] } }
services:
  queue: { image: 'redis:7' }
${linesOf(services, consumer)}${lastLine}\n`;
}

/** The first lines of a script: a small swarm with the service `api`. */
export const apiSetup = `lab cluster --managers 3 --workers 2
docker service create -q --name api --replicas 2 -p 8080:80 api:0
`;

/** A script that updates `api` to one version after the other. */
export const releases = (count: number): string =>
  apiSetup + linesOf(count, (i) => `docker service update -q --image api:${i} api`);

/** A lesson of three steps, each of which sets the replicas of `api`. */
export function scalingLesson(setup = ''): string {
  const step = (i: number): string => `## Scale up again

\`\`\`sh
docker service scale -d api=${i + 1}
\`\`\`
\`\`\`sh until
lab expect 'api.running = ${i + 1}'
\`\`\`

The service has one more task.
`;
  return `# Scaling up

A service runs as many tasks as you ask for.

\`\`\`sh
lab cluster --managers 1 --workers 2
docker service create -d --name api nginx
${setup}lab wait converged api
\`\`\`

${linesOf(3, step)}
> [!IMPORTANT]
> The managers start the missing tasks.
`;
}
