import { expect, test } from 'vitest';
import { isCredential } from '../../../../src/tools/io/hiding/names.ts';
import { shown } from './shown.ts';

test.each([
  'PASSWORD_ADMIN',
  'DB_PASS_PROD',
  'API_TOKEN_V2',
  'dbPasswordProd',
  'PGPASSWORD_OLD',
  'PASSWORD2',
  'DB_PASSWORD_REPLICA',
  'NO_REPLY_PASSWORD_PROD',
  'SECRET_KEY_BASE',
  'TOKEN_URL_PASSWORD_PROD',
])('the value of %s is hidden', (name) => {
  for (const value of ['blueberry', 'admin', '2024'])
    for (const form of [`-e ${name}=VALUE app`, `app --${name}=VALUE`, `app ${name}: VALUE`])
      expect(shown(form.replace('VALUE', value))).toBe(form.replace('VALUE', 'redacted'));
});

test.each([
  ['POSTGRES_PASSWORD_FILE', 'db.txt'],
  ['PASSWORD_MIN_LENGTH', '8'],
  ['PASSWORD_HISTORY', '12'],
  ['PASSWORD_HASH_ALGORITHM', 'argon2'],
  ['PASSWORD_RESET', 'true'],
  ['PASSWORD_ADMIN', '/run/secrets/admin'],
  ['TOKEN_TTL', '3600'],
  ['TOKEN_REFRESH', '3600s'],
  ['TOKEN_URL', 'auth'],
  ['TOKEN_SERVICE', 'http://auth:8080'],
  ['BYPASS_CACHE', 'always'],
  ['PASSENGER_APP_ENV', 'production'],
  ['KEYCLOAK_ADMIN', 'admin'],
  ['SECRET_NAME', 'orders'],
  ['AUTH_MODE', 'ldap'],
  ['--skip-password-check', 'app'],
  ['--password-stdin', 'registry.example'],
  ['--secret-rm', 'orders'],
])('%s=%s is no credential', (name, value) => expect(isCredential(name, value)).toBe(false));

test('the path in a _FILE variable is shown, but a key in its place is not', () => {
  const path = '-e POSTGRES_PASSWORD_FILE=/run/secrets/shop_db_root_password_v2 postgres';
  expect(shown(path)).toBe(path);
  expect(shown('-e API_KEY_FILE=Vt4gH2jKl6zXc9 app')).toBe('-e API_KEY_FILE=redacted app');
});

test('the name of an environment is hidden only where it is a password', () => {
  expect(shown('-e DB_PASS_PROD=production app', 'DB_PASS_PROD=production MODE=production')).toBe(
    'DB_PASS_PROD=redacted MODE=production',
  );
});
