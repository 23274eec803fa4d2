// Stack files of any size, with findings, for the benchmarks of the stack check.

/**
 * Each service has a finding, so the search for fixes is part of the cost. They are behind a proxy, on a large
 * network: 100 of them would fill the ingress network, and then no trial would run.
 */
export function webServices(count: number): string {
  const deploy = 'deploy: { replicas: 2, labels: [traefik.http.services.s.loadbalancer.server.port=80] }';
  const lines = Array.from(
    { length: count },
    (_, i) => `  s${i}: { image: 'shop/s${i}:1-alpine', ${deploy} }`,
  );
  const network = 'default: { ipam: { config: [{ subnet: 10.20.0.0/20 }] } }';
  return `services:\n${lines.join('\n')}\nnetworks:\n  ${network}\n`;
}

/** Each site is an address behind Traefik, with a database of its own and a finding. */
export function sitesBehindTraefik(count: number): string {
  const lines = Array.from(
    { length: count },
    (_, i) => `
  db${i}: { image: 'redis:7' }
  s${i}:
    image: nginx
    environment: [DB_HOST=db${i}]
    deploy:
      replicas: 2
      labels: ['traefik.http.routers.s${i}.rule=Host("s${i}.test")', traefik.http.services.s${i}.loadbalancer.server.port=80]`,
  );
  return `services:
  edge:
    image: traefik:v3.7
    command: [--providers.swarm]
    ports: ['80:80']
    volumes: [/var/run/docker.sock:/var/run/docker.sock]
    deploy: { placement: { constraints: [node.role == manager] } }${lines.join('')}
networks:
  default: { ipam: { config: [{ subnet: 10.20.0.0/20 }] } }
`;
}
