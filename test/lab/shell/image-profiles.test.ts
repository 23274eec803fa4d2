// What `lab image` promises, and what it has to declare.

import { expect, test } from 'vitest';
import { explainerAfter } from '../explain/explainer.ts';
import { runWith } from './run.ts';

const cluster = 'lab cluster --managers 1 --workers 0';

test.each([
  ['', '1/1'],
  ['--health-retries 2', '0/1'],
])('an image that is healthy after 30 s, in a service with "%s"', async (flags, replicas) => {
  const script = `${cluster}; lab image slow --healthy-after 30s
    docker service create -d ${flags} slow >/dev/null; sleep 60; docker service ls --format '{{.Replicas}}'`;
  expect((await runWith(script, {}, { invariants: true })).out).toBe(`${replicas}\n`);
});

const push = (image: string) => `docker pull nginx; docker tag nginx ${image}; docker push ${image}`;

test.each([
  ['127.0.0.1:5000/app', 'true', 0],
  ['manager1:5000/app', 'true', 0],
  ['localhost:5000/app:2', push('localhost:5000/app:1'), 0],
  ['localhost:5001/app', push('localhost:5000/app'), 0],
  ['127.0.0.1:5000/app', push('$image'), 1],
  ['manager1:5000/app', push('localhost:5000/app'), 1],
  ['127.0.0.1:5000/app', 'lab image $image', 1],
  ['registry.example/app', 'true', 1],
])('%s after `%s` runs %i tasks on a machine that has to pull it', async (image, before, count) => {
  const { out } = await runWith(`lab cluster --managers 1 --workers 1; image=${image}
    { docker service create -q -p 5000:5000 registry:2; ${before}
      docker service create -d --name app --restart-delay 1m --constraint node.role==worker $image; } >/dev/null
    sleep 20; docker service ls -f name=app --format '{{.Replicas}}'; lab explain app`);
  expect(out).toMatch(new RegExp(`^${count}/1\n`));
  expect(/was never pushed to its registry.*`lab image /s.test(out)).toBe(count === 0);
});

const replace = 'docker service update -q --force registry';
const pinned = 'docker service create -q --name registry -p 5000:5000 --constraint node.role==manager';

test.each([
  [`${pinned} registry:2`, 'true', 'pulled'],
  [`${pinned} registry:2`, replace, 'manifest unknown'],
  [`${pinned} registry:2`, 'docker service rm registry; sleep 10', 'connection refused'],
  [`${pinned} --mount src=images,dst=/var/lib/registry registry:2`, replace, 'pulled'],
  [`${pinned} -e REGISTRY_STORAGE=s3 registry:2`, replace, 'pulled'],
  [`${pinned} own/registry`, replace, 'pulled'],
  ['docker run -d -p 5000:5000 registry:2', 'true', 'connection refused'],
])('a pull depends on the container of `%s`: after `%s`, %s', async (start, change, result) => {
  const script = `lab cluster --managers 1 --workers 1; image=localhost:5000/app
    { ${start}; ${push('$image')}; ${change}; } >/dev/null 2>&1
    ssh worker1 docker pull -q $image 2>&1 && echo pulled`;
  expect((await runWith(script, {}, { invariants: true })).out).toMatch(new RegExp(`${result}\n$`));
});

const build = (image: string) => `printf 'FROM nginx\\nHEALTHCHECK --interval=7s CMD true\\n' >Dockerfile
  docker build -q -t ${image} . >/dev/null`;
const deployEverywhere = (image: string) =>
  `docker service create -d --name web --mode global --with-registry-auth ${image} >/dev/null 2>&1; sleep 40`;

test.each([
  [`${build('site')}; lab image site --listens-after 1s`, 1],
  [`lab image site --stop 1s; ${build('site')}`, 1],
  [`${build('site')}; lab image site --pull 1s --platform linux/amd64 --healthy-after 1s`, 1],
  [`${build('site')}; lab image site --private; docker login -u a -p b >/dev/null`, 1],
  [`${build('site')}; lab image site; docker pull -q site:other >/dev/null || echo missing`, 2],
])('a built image keeps its configuration, and only a declaration pushes it: %#', async (before, running) => {
  const { out } = await runWith(`lab cluster --managers 1 --workers 1; ${before}; ${deployEverywhere('site')}
    docker service ps web | grep -c ' Running  *Running'; docker inspect -f '{{.Config.Healthcheck.Interval}}' $(docker ps -q)`);
  expect(out).toBe(`${running}\n7s\n`);
});

test.each([
  ['site:1', 'Tag the image for a registry'],
  ['registry.example/site:1', 'docker push registry.example/site:1'],
])('the explanation of %s on one machine advises a push', async (image, advice) => {
  const text = (await explainerAfter(`${build(image)}; ${deployEverywhere(image)}`))('web').replace(
    /\s+/g,
    ' ',
  );
  expect(text).toContain(`${image} was built on manager1, and never pushed`);
  expect(text).toContain(advice);
});

test('an image is built for the platform of its machine, and runs on no other', async () => {
  const { out } = await runWith(`lab cluster --managers 1 --workers 1 --platform worker1=linux/arm64
    { ${build('registry.example/site')}; docker push registry.example/site; } >/dev/null
    ${deployEverywhere('registry.example/site')}; docker service ps web --format '{{.Node}} {{.CurrentState}}' | grep Running`);
  expect(out).toMatch(/^manager1 Running[^\n]*\n$/);
});
