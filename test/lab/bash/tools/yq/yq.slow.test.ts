// The harder work of yq: edits that keep a file's form, merges, and several documents and files.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { fromPlain, toPlain } from '../../../../../src/lab/bash/tools/yq/values.ts';
import { editedText, parseYaml } from '../../../../../src/lab/bash/tools/yq/yaml-documents.ts';
import { inBothTiers } from '../../../../support/tiers.ts';
import { runWith } from '../../../shell/run.ts';
import { files } from './files.ts';

const stack = `# The shop.
version: "3.8"

x-defaults: &defaults
  restart: "no"
  deploy: &deploy
    replicas: 2 # two

services:
  web:
    <<: *defaults
    image: 'nginx:1.25' # pinned
    ports:
      - "22:22" # ssh
      - 80:80 # http
    environment:
      EMPTY:
      VERSION: 1.10
      BIG: 12345678901234567890
    networks: [front, back]
    secrets:
      - source: key
        mode: 0440

  # Holds the orders.
  db:
    image: postgres
    command: postgres -c max_connections=200 -c shared_buffers=256MB -c log_statement=all -c log_destination=stderr
    deploy: *deploy
    labels: {}
`;

const run = (script: string) =>
  runWith(`lab cluster --managers 1 --workers 0 > /dev/null\n${script}`, { ...files, 'shop.yml': stack });

test.each<[filter: string, ...changes: [from: string, to: string][]]>([
  ['.'],
  ['.services.web.image = "nginx:2"', ['nginx:1.25', 'nginx:2']],
  ['.services.web.deploy.replicas += 1', ['0440\n', '0440\n    deploy:\n      replicas: 3\n']],
  ['.services.db.deploy.replicas = 7', [' *deploy', '\n      replicas: 7']],
  ['.["x-defaults"].deploy.replicas = 9', ['2 # two', '9 # two']],
  ['del(.services.web.ports[0])', ['      - "22:22" # ssh\n', '']],
  ['.services.web.ports += ["53:53"]', ['# http\n', '# http\n      - "53:53"\n']],
  ['.services.web.networks += ["side"]', ['back]', 'back, side]']],
  ['.services.db.labels.on = "yes"', [' {}', '\n      on: "yes"']],
  ['.services.web.environment.EMPTY = "1"', ['EMPTY:', 'EMPTY: "1"']],
  [
    '.services.web.environment |= (to_entries | sort_by(.key) | from_entries)',
    ['      BIG: 12345678901234567890\n', ''],
    ['      EMPTY', '      BIG: 12345678901234567890\n      EMPTY'],
  ],
  ['del(.version)', ['version: "3.8"\n', '\n']],
  [
    'del(.services.web.restart)',
    ['    <<: *defaults\n', ''],
    ['0440\n', '0440\n    deploy:\n      replicas: 2\n'],
  ],
  [
    'del(.["x-defaults"].deploy)',
    ['  deploy: &deploy\n    replicas: 2 # two\n', ''],
    [' *deploy', '\n      replicas: 2'],
  ],
])('yq -i %j changes nothing else', async (filter, ...changes) => {
  const { all } = await run(`yq -i '${filter}' shop.yml; cat shop.yml`);
  expect(all).toBe(changes.reduce((text, [from, to]) => text.replace(from, to), stack));
});

test('an edited stack file deploys', async () => {
  const { out } =
    await run(`yq -i 'del(.services.web.secrets, .services.web.networks) | .services.db.deploy.replicas = 1' shop.yml
    docker stack deploy -d -c shop.yml shop > /dev/null
    docker service inspect -f '{{.Spec.Mode.Replicated.Replicas}}' shop_web shop_db`);
  expect(out).toBe('2\n1\n');
});

test('an edited document has the value that it was given', inBothTiers, () => {
  const key = fc.constantFrom('a', 'b', 'c', '1', 'no');
  const { value } = fc.letrec((tie) => ({
    value: fc.oneof(
      { maxDepth: 3 },
      fc.constantFrom(null, true, 0, 1.5, '', '1', 'null', 'a: b', 'a, b', ' a', '#', 'x\ny\n'),
      fc.array(tie('value'), { maxLength: 3 }),
      fc.dictionary(key, tie('value'), { maxKeys: 3, noNullPrototype: true }),
    ),
  }));
  const starts = [
    stack,
    'a: |\n  text\nb: [1, {c: "2"}] # c\nc:\n  - >\n    x\n  - \'y\'\n',
    '- a: 1\n- b\n',
  ];
  fc.assert(
    fc.property(fc.constantFrom(...starts), fc.array(value, { maxLength: 3 }), (start, values) => {
      let text = start;
      for (const wanted of values.map((each) => fromPlain(each))) {
        text = parseYaml(text)
          .map((document) => editedText(document, wanted, 2))
          .join('');
        expect(parse(text)).toEqual(toPlain(wanted));
      }
    }),
    { numRuns: 300 },
  );
});

test.each([
  ['yq .services.web.deploy.replicas shop.yml', '2\n'],
  ['yq -r .version shop.yml', '3.8\n'],
  ['yq eval -o=json -I=0 .services.db.deploy shop.yml', '{"replicas":2}\n'],
  ['yq .a many.yml', '1\n---\n2\n'],
  ['yq -o json .version stack.yml shop.yml', '"3.8"\n"3.8"\n'],
  ["yq -i '.a += 1' many.yml; cat many.yml", 'a: 2\n---\n# second\na: 3\n'],
  ["yq -ic '.n' data.json; cat data.json", '[3,1,3,2]\n'],
  ['yq -fi \'.title = "Hi"\' post.md; cat post.md', '---\ntitle: Hi # greeting\ntags: [a, b]\n---\n# Text\n'],
  ["printf 'a: 1\\r\\n' > f; yq -i '.b = 2' f; cat f", 'a: 1\r\nb: 2\r\n'],
  ['yq -o json .day data.toml', '"2024-01-02"\n'],
  ['yq -i .a=0 many.yml bad.yml 2> /dev/null; echo $?; cat many.yml', `5\n${files['many.yml']}`],
  ["echo 'a: &a [*a]' | yq", 'yq: parse error: the input is nested more than 256 levels deep\n'],
  ['yq . missing.yml', 'yq: missing.yml: No such file or directory\n'],
  ['seq 2 | while read n; do yq .version shop.yml; done', '"3.8"\n"3.8"\n'],
])('%s', async (line, expected) => {
  expect((await run(line)).all).toBe(expected);
});
