import { expect, test } from 'vitest';
import { generatedValuesIn } from '../../../../src/tools/io/hiding/generated.ts';

const values = [
  'Vt4gH2jKl6zXc9',
  'xKqPzLmWvRtY',
  'S3cr3tP4ssw0rd',
  '9f86d081884c7d659a2feaa0c55ad015',
  'k3x9q2m8z7w1c5v4',
  '550e8400-e29b-41d4-a716-446655440000',
  'sk_test_4eC39HqLyjWD',
];

test.each([
  'VALUE',
  '--login=VALUE',
  '-PVALUE',
  "SELECT login('app','VALUE');",
  'echo VALUE>out;tool',
  'KEY2=VALUE tool',
  'tool "{\\"a\\":\\"VALUE\\"}"',
  '    test: [CMD, tool, VALUE]',
])('finds only the value in %s', (form) => {
  for (const value of values) expect(generatedValuesIn(form.replace('VALUE', value))).toContain(value);
  expect(generatedValuesIn(form.replace('VALUE', 'Vt4gH2jKl6zXc9'))).toEqual(['Vt4gH2jKl6zXc9']);
});

test('finds a value in a URL, and leaves the host', () => {
  expect(generatedValuesIn('https://hooks.example/Vt4gH2jKl6zXc9?a=1')).toEqual(['Vt4gH2jKl6zXc9']);
});

test.each(['https://files.example/data/VALUE/a.txt', '/hooks/VALUE', '/opt/run VALUE a.txt'])(
  'finds the value in %s, which is no file name',
  (form) => {
    expect(generatedValuesIn(form.replace('VALUE', 'Vt4gH2jKl6zXc9'))).toEqual(['Vt4gH2jKl6zXc9']);
  },
);

test.each(['x9#Kp2;vL8@q(Z', 'aB3/kL9+x7Qm/Zt2w=='])('finds %s whole', (value) => {
  expect(generatedValuesIn(value)).toContain(value);
  expect(generatedValuesIn(`tool '${value}' now`)).toContain(value);
});

test.each([
  `mongosh --eval db.adminCommand('ping').ok --wiredTigerCacheSizeGB`,
  'java -Xmx2048m -XX:+UseG1GC -XX:MaxRAMPercentage=75.0 -Dlog4j2.formatMsgNoLookups=true app-1.0.0-SNAPSHOT.jar',
  'mysqld --collation-server=utf8mb4_0900_ai_ci --default-authentication-plugin=caching_sha2_password',
  'traefik --entryPoints.web.forwardedHeaders.trustedIPs=10.0.0.0/8 --entrypoints.websecure.http3',
  'date +%Y%m%dT%H%M%SZ 20240115T103000Z 1h30m15s',
  'curl -fsSL https://example.org/download/v1.2.3-rc1/tool_Linux_x86_64.tar.gz',
  'node -e process.exit(r.statusCode===200?0:1)',
  'openssl -subj /C=US/O=Acme/CN=localhost ECDHE-RSA-AES128-GCM-SHA256 ed25519 sha256sum',
  'sed s/[^a-zA-Z0-9]//g rabbitmqctl MyApp.WebApi.dll {{.Task.Slot}} $S3_BUCKET',
  'dotnet MyApp.V2.Api.dll ./K8s2Consul /opt/S3ToS3/bin/run dist/main.3fa9c1d7e2b4.js com.acme.V2.MyApp',
  'ffmpeg -pix_fmt yuv420p10le -c:v libx264 -profile H.264/Main10 secp384r1 TLSv1.2,TLSv1.3',
  'docker pull registry.example:5000/team/app:3fa9c1d7e2b4 python:3.12-alpine3.19',
  `nginx@sha256:${'4f38f58d'.repeat(8)} web.1.x3k9q2m8z7w1c5v4b6n0l2j8h`,
])('finds nothing in %s', (command) => {
  expect([command, ...command.split(' ')].flatMap(generatedValuesIn)).toEqual([]);
});
