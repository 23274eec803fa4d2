// What `lab image` promises, and what it has to declare.

import { expect, test } from 'vitest';
import { runWith, sessionAfter } from './run.ts';

const cluster = 'lab cluster --managers 1 --workers 0';

test.each([
  ['', '1/1'],
  ['--health-retries 2', '0/1'],
])('an image that is healthy after 30 s, in a service with "%s"', async (flags, replicas) => {
  const script = `${cluster}; lab image slow --healthy-after 30s
    docker service create -d ${flags} slow >/dev/null; sleep 60; docker service ls --format '{{.Replicas}}'`;
  expect((await runWith(script, {}, { invariants: true })).out).toBe(`${replicas}\n`);
});

test.each([
  ['127.0.0.1:5000/app', 'true', 1],
  ['manager1:5000/app', 'true', 1],
  ['127.0.0.1:5000/app', 'docker tag registry:2 $image; docker push $image', 0],
  ['127.0.0.1:5000/app', 'lab image $image', 0],
  ['registry.example/app', 'true', 0],
])('%s after `%s` is listed as never pushed %i times', async (image, before, count) => {
  const { session } = await sessionAfter(`${cluster}; image=${image}
    docker run -d -p 5000:5000 registry:2; sleep 5; ${before}; docker service create -q $image`);
  expect(session.notSimulated.entries.filter(({ what }) => what.includes('never pushed'))).toHaveLength(
    count,
  );
});
