// Changes of a stack file by somebody who did not write it.

import { expect, test } from 'vitest';
import { changed } from '../../src/stack-check/edit-file.ts';

const at = (...keys: readonly string[]) => ['services', 'db', ...keys];

test('what somebody wrote stays, with its comments', () => {
  const text = `# our shop
services:
  # Ask Ann.
  db:
    image: "postgres:16"   # not 17
    ports: ['5432:5432']
`;
  expect(changed(text, [{ at: at('deploy', 'replicas'), value: 2 }])).toBe(`# our shop
services:
  # Ask Ann.
  db:
    image: "postgres:16" # not 17
    ports: [ '5432:5432' ]
    deploy:
      replicas: 2
`);
});

test('a list gets one item more, or begins', () => {
  const change = {
    at: at('deploy', 'placement', 'constraints'),
    value: 'node.role == worker',
    adds: true,
  } as const;
  const [once, twice] = [
    changed('services: {db: {image: postgres}}', [change]),
    changed('services: {db: {image: postgres}}', [change, { ...change, value: 'b == c' }]),
  ];
  expect(once).toContain('constraints: [ node.role == worker ]');
  expect(twice).toContain('constraints: [ node.role == worker, b == c ]');
});

const shared = `x-all: &all
  deploy: &deploy
    replicas: 2
    restart_policy: { max_attempts: 3 }
services:
  db:
    <<: *all
    image: postgres
  web:
    <<: *all
    image: nginx
  api:
    image: shop/api
    deploy: *deploy
`;

/** The lines of a service. */
function service(name: string, text: string): string {
  return new RegExp(`^  ${name}:\\n((?:    .*\\n)*)`, 'm').exec(text)?.[1] ?? '';
}

test('what others share stays as it is for them', () => {
  const text = changed(shared, [
    { at: at('deploy', 'replicas'), value: 5 },
    { at: ['services', 'api', 'deploy', 'replicas'], value: 7 },
  ]);
  expect(service('db', text)).toBe(`    <<: *all
    image: postgres
    deploy:
      replicas: 5
      restart_policy: { max_attempts: 3 }
`);
  expect(service('api', text)).toBe(`    image: shop/api
    deploy:
      replicas: 7
      restart_policy: { max_attempts: 3 }
`);
  for (const part of ['web', 'x-all']) expect(service(part, text)).toBe(service(part, shared));
  expect(text.slice(0, text.indexOf('services:'))).toBe(shared.slice(0, shared.indexOf('services:')));
});

test('what comes from elsewhere can be left out', () => {
  const tries = changed(shared, [{ at: at('deploy', 'restart_policy', 'max_attempts') }]);
  expect(service('db', tries)).toContain('restart_policy: {}');
  expect(service('db', changed(shared, [{ at: at('deploy') }]))).toBe('    image: postgres\n');
});
