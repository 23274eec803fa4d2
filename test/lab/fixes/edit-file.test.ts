// A fixed file differs from the original only in the fixed lines.

import { expect, test } from 'vitest';
import { encodeLike, fileText } from '../../../src/lab/base/file-text.ts';
import type { Change } from '../../../src/lab/fixes/change.ts';
import { applyChanges } from '../../../src/lab/fixes/edit-file.ts';

const at = (path: string) => ['services', 'db', ...path.split('.')];
const order: Change = { at: at('deploy.update_config.order'), value: 'stop-first' };
const pin: Change = { at: at('deploy.placement.constraints'), value: 'a == b', adds: true };
const unmount: Change = { at: at('volumes'), value: '/a.conf', removes: true };

/** Each case is a diff: `-` marks a line of the original only, and `+` one of the result only. */
const cases: Record<string, readonly [readonly Change[], string]> = {
  'comments, numbers, variables and indentation': [
    [order, { at: ['volumes', 'rows'], value: {} }],
    `# shop
services:
    db:
        image:   "postgres:\${TAG}"   # not 17

        environment: {ID: 987654321987654321}
        secrets:
        - source: token
          mode: 0440  # group
+        deploy:
+            update_config:
+                order: stop-first

    # next
    web: {image: nginx}
+volumes:
+    rows: {}
# end`,
  ],
  'a value with a comment, and a block list': [
    [order, pin],
    `services:
  db:
    deploy:
      update_config:
-        order: 'start-first' # why
+        order: stop-first # why
      placement:
        constraints:
        - c == d # old
+        - a == b`,
  ],
  'flow collections': [
    [order, pin],
    `services:
-  db: {deploy: {placement: {constraints: ['c == d',]}, update_config: {}}}
+  db: {deploy: {placement: {constraints: ['c == d', a == b,]}, update_config: {order: stop-first}}}`,
  ],
  'a block scalar and an empty value': [
    [order, { at: ['networks', 'back', 'ipam', 'config'], value: [{ subnet: '10.0.0.0/20' }] }],
    `services:
  db:
    command: |
      run
+    deploy:
+      update_config:
+        order: stop-first
networks:
  back: # private
+    ipam:
+      config:
+        - { subnet: "10.0.0.0/20" }
  front:`,
  ],
  'an alias': [
    [order],
    `x-deploy: &deploy
  update_config: { delay: 10s, max_failure_ratio: 0.10 }
services:
  db:
-    deploy: *deploy # usual
+    deploy: # usual
+      <<: *deploy
+      update_config:
+        delay: 10s
+        max_failure_ratio: 0.10
+        order: stop-first`,
  ],
  'a nested merge key': [
    [pin],
    `x-a: &a { deploy: { placement: { constraints: &zone [c == d] } } }
x-b: &b { <<: [*a] }
services:
  db:
    <<: *b
+    deploy:
+      placement:
+        constraints:
+          - c == d
+          - a == b`,
  ],
  'an anchor that another service uses': [
    [order],
    `services:
  db:
-    deploy: &deploy
+    deploy:
+     <<: &deploy
      replicas: 1
+     update_config:
+       order: stop-first
  web:
    deploy: *deploy`,
  ],
  'a removed mount': [
    [unmount],
    `services:
  db:
    volumes:
-      - type: bind
-        target: /a.conf
      - ./b:/a.conf.d`,
  ],
  'the last mount': [
    [unmount],
    `services:
  db:
-    volumes:
-      - ./a:/a.conf:ro
+    volumes: []
    image: x`,
  ],
};

test.each(Object.entries(cases))('%s', (_, [changes, diff]) => {
  for (const newline of ['\n', '\r\n']) {
    for (const end of ['', newline]) {
      const [original = '', fixed] = ['+', '-'].map((other) => {
        const lines = diff.split('\n').filter((line) => !line.startsWith(other));
        return `\ufeff${lines.map((line) => line.replace(/^[+-]/, '')).join(newline)}${end}`;
      });
      if (original.includes(newline)) expect(applyChanges(original, changes)).toBe(fixed);
    }
  }
});

test('a list that another service uses is not changed', () => {
  const text = `services:
  db: { deploy: { placement: { constraints: &zone [c == d] } } }
  web: { deploy: { placement: { constraints: *zone } } }`;
  expect(() => applyChanges(text, [pin])).toThrow('without changing the aliases');
});

test.each([
  ['UTF-8 with a mark', Buffer.from('\ufeffa: é\r\n')],
  ['UTF-16', Buffer.from('\ufeffa: é\n', 'utf16le')],
  ['UTF-16, big-endian', Buffer.from('\ufeffa: é\n', 'utf16le').swap16()],
  ['Latin-1 with CR', Buffer.from('a: é\r', 'latin1')],
])('a file in %s is written as it was read', (_, bytes) => {
  expect(Buffer.from(encodeLike(bytes, fileText(bytes)))).toEqual(bytes);
});
