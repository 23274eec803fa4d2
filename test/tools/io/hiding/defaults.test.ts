// Passwords that are the defaults of variables. `@{` stands for `${`, which the linter rejects in a plain string.

import { expect, test } from 'vitest';
import { masked, separateValues } from '../../../../src/tools/io/hiding/masks.ts';
import { hideValuesInFile } from '../../../../src/tools/io/hiding/watch.ts';

const textOf = (form: string, value: string) => form.replaceAll('@{', '${').replaceAll('VALUE', value);

function shown(file: string, text = file) {
  return separateValues()(() => {
    hideValuesInFile(file);
    return masked(text);
  });
}

test.each([
  'POSTGRES_PASSWORD: @{X:-VALUE}',
  'POSTGRES_PASSWORD: "@{X-VALUE}"',
  'POSTGRES_PASSWORD: @{X:=VALUE}',
  'POSTGRES_PASSWORD: @{X:VALUE}',
  'POSTGRES_PASSWORD: @{X:-@{Y:-VALUE}}',
  'environment: { PASSWORD_ADMIN: "@{X:-VALUE}", USER: "@{U:-admin}" }',
  '- POSTGRES_PASSWORD=@{X:-VALUE}',
  'URL: postgres://@{U:-app}:@{X:-VALUE}@@{HOST:-db}:5432/shop',
  'URL: postgres://@{U:-app}:VALUE@db/shop',
  'URL: @{URL:-postgres://app:VALUE@db/shop}',
  'command: redis-server --requirepass @{X:-VALUE}',
  'test: mysqladmin ping -p@{X:-VALUE}',
  'command: ./api @{DB_PASSWORD:-VALUE}',
  'command: ./api @{DB_PASSWORD:-@{X:-VALUE}}',
  'PASSWORD="@{1:-"VALUE"}"',
])('%s', (form) => {
  for (const value of ['blueberry', 'admin', '20242024', 'Vt4gH2jKl6']) {
    const [file, expected] = [textOf(form, value), textOf(form, 'redacted')];
    expect(shown(file)).toBe(expected);
    expect(shown(file, JSON.stringify(file))).toBe(JSON.stringify(expected));
  }
});

test.each([
  'POSTGRES_PASSWORD_FILE: @{FILE:-/run/secrets/db}',
  'POSTGRES_PASSWORD: @{X:?required}',
  'POSTGRES_PASSWORD: @{X:-@{Y}}',
  'echo @{TOKEN:0:12}',
  'TOKEN_TTL: @{TOKEN_TTL:-3600}',
  'test: redis-cli -a @{X:-} ping',
  'key: @{X:-region}',
  'source: @{API_KEY:-api_key_v1}',
  'secrets: ["@{API_KEY:-api_key_v1}"]\nsecrets:\n  api_key_v1: { external: true }',
  'env_file: @{SECRET:-prod.env}',
  '- node.labels.@{ZONE_KEY:-region} == a',
])('%s has no password', (form) => expect(shown(textOf(form, ''))).toBe(textOf(form, '')));

test('a password that is found elsewhere is hidden as the default of any variable', () => {
  const form = '@{A:-VALUE} @{B-VALUE}';
  expect(shown('PASSWORD: blueberry', textOf(form, 'blueberry'))).toBe(textOf(form, 'redacted'));
});
