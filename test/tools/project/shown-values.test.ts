import { expect, test } from 'vitest';
import { quoted } from '../../../src/lab/base/shell-words.ts';
import { addProjectMasks, masked } from '../../../src/tools/io/hiding/masks.ts';
import { ShownValues } from '../../../src/tools/project/load/shown-values.ts';
import { openStack } from '../../../src/tools/project/load/stack-file.ts';

function shownValues(name: string, value: string, use = `environment: [${name}=$${name}]`) {
  const text = `services:\n  db:\n    image: postgres\n    ${use}\n`;
  return new ShownValues([openStack({ stack: 'shop', text, env: new Map([[name, value]]) })]);
}

test.each([
  ['PGDATA', '/var/lib/pg_data'],
  ['PEER', 'tasks.shop_db'],
  ['SMTP_HOST', 'mail.example.com'],
  ['JAVA_OPTS', '-Xms2g -XX:+AlwaysPreTouch'],
  ['FLAGS', '--appendonly yes --port=6380'],
  ['TLS_KEY', '/run/secrets/tls.key'],
  ['STORE', 'sqlite:///data/app.db'],
])('%s=%s is shown', (name, value) => {
  expect(shownValues(name, value).of('shop').get(name)).toBe(value);
});

test.each([
  ['DB_PASSWORD', 'postgres', 'redacted'],
  ['DB_PASSWORD', '1234', 'redacted'],
  ['ANYTHING', 'hunter2', 'redacted'],
  ['ANYTHING', '/Zm9vQmFy==', '/redacted=='],
  ['URL', 'postgres://shop:a@1/2@db:5432/shop', 'postgres://shop:redacted@db:5432/shop'],
  ['HOOK', 'https://chat.example/abcdef', 'https://chat.example/redacted'],
  ['FLAGS', '--requirepass 1234 -pword', '--requirepass redacted redacted-2'],
  ['LOGIN', 'admin:12345678', 'redacted:redacted-2'],
])('%s=%s is shown as %s', (name, value, shown) => {
  expect(shownValues(name, value).of('shop').get(name)).toBe(shown);
});

test('a password that reports use as a word is masked only after its key', () => {
  addProjectMasks(shownValues('SHOP_PW', 'worker1').masks, '');
  expect(masked('worker1 SHOP_PW=worker1 SHOP_PW=worker10')).toBe(
    'worker1 SHOP_PW=redacted SHOP_PW=worker10',
  );
});

test.each([
  ['MOUNT', 'password=abc,vers=3.0', 'password=redacted,vers=3.0'],
  ['URL', 'postgres://shop:admin@db', 'postgres://shop:redacted@db'],
  ['API_TOKEN', 'qzFneCEtAW', 'redacted'],
])('the credential in %s=%s is masked without its key', (name, value, shown) => {
  addProjectMasks(shownValues(name, value).masks, '');
  expect(masked(`["o","${value}"] abc admin`)).toBe(`["o","${shown}"] abc admin`);
});

test('a value that is partly shown leaves JSON and XML valid', () => {
  const value = '["one",\n"a=1&b=2"]';
  addProjectMasks([...shownValues('LIST', value).masks, ...shownValues('QUERY', 'a=one&b=2').masks], '');
  expect(JSON.parse(masked(JSON.stringify(`LIST=${value}`)))).toBe('LIST=["redacted",\n"a=1&b=2"]');
  expect(masked('QUERY=a=one&amp;b=2')).toBe('QUERY=a=redacted&amp;b=2');
});

test.each(['[PGDATA, TOKEN, UNSET, DOCKER_HOST]', '{ PGDATA: , TOKEN: "", UNSET: , DOCKER_HOST: }'])(
  'the environment %s gets the values of variables, and hides them as usual',
  (environment) => {
    const text = `services: { db: { image: postgres, environment: ${environment} } }`;
    const env = new Map(Object.entries({ PGDATA: '/rows', TOKEN: 'abc', DOCKER_HOST: 'ssh://host.example' }));
    const stack = openStack({ stack: 'shop', text, env });
    expect(stack.unset).toEqual([]);
    expect(Object.fromEntries(stack.variables)).toEqual({ PGDATA: '/rows', TOKEN: 'abc' });
    expect(Object.fromEntries(new ShownValues([stack]).of('shop'))).toEqual({
      PGDATA: '/rows',
      TOKEN: 'redacted',
    });
  },
);

test('a file that docker rejects is reported without its secret', () => {
  expect(() => shownValues('TOKEN', 'Qz7-4711', 'deploy: { replicas: $TOKEN }')).toThrow(
    /^(?!.*Qz7).*\$TOKEN/s,
  );
});

test('a mask finds its text in JSON, HTML, a shell word and wrapped lines', () => {
  const text = `Qz7"a\\b'c <d`;
  addProjectMasks([{ text, replacement: 'redacted' }], '');
  const forms = [JSON.stringify(quoted(text)), 'Qz7&quot;a\\b&#39;c &lt;d', text.replace(' ', '\n   ')];
  expect(forms.map((each) => masked(each))).toEqual([`"'redacted'"`, 'redacted', 'redacted']);
});
