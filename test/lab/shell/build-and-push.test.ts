// docker build and docker push in scripts: where an image exists, and what other nodes pull.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

const files = {
  'app/Dockerfile': 'FROM nginx\nCOPY . /www\nENV V=1\n',
  'app/index.html': 'one',
  'app/.dockerignore': '**/*.log\n',
};

async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(
    `lab cluster --managers 1 --workers 1
    build() { docker build -q "$@" 2>/dev/null; }
    ${script}`,
    files,
  );
  return all
    .replace(/\b([0-9a-f]{64}|[0-9a-f]{12})\b/g, 'ID')
    .trimEnd()
    .split('\n');
}

test('a build prints its steps, and says what it has not run', async () => {
  expect(
    await linesOf(
      'docker build -t app app; docker image inspect app -f "{{index .Config.Env 1}} {{.RepoDigests}}"',
    ),
  ).toEqual([
    'Step 1/3 : FROM nginx',
    'Step 2/3 : COPY . /www',
    'Step 3/3 : ENV V=1',
    'WARNING: swarmlab builds only the metadata of an image. These instructions were not run: COPY (line 2)',
    'Successfully built ID',
    'Successfully tagged app:latest',
    'V=1 []',
  ]);
});

test('the ID changes with the files of the context that are not ignored', async () => {
  const lines = await linesOf(`
    first=$(build app); mkdir app/logs; echo x > app/logs/a.log
    [ "$(build -f - app < app/Dockerfile)" = "$first" ] && echo same
    echo two > app/index.html; [ "$(build app)" != "$first" ] && echo changed`);
  expect(lines).toEqual(['same', 'changed']);
});

test('a failed build creates no image', async () => {
  const lines = await linesOf(`
    docker build nowhere; docker build .; docker build https://example.com/app.git
    lab registry down; echo 'FROM alpine' | docker build -q -t app -; docker images -q`);
  expect(lines).toEqual([
    'unable to prepare context: path "nowhere" not found',
    'unable to prepare context: unable to evaluate symlinks in Dockerfile path: lstat /lab/Dockerfile: no such file or directory',
    'building from a URL is not simulated: give the path of a directory',
    'Get "https://registry-1.docker.io/v2/": dial tcp: connect: connection refused',
  ]);
});

test('a built image is on one node until it is pushed, and then keeps its ID and config', async () => {
  const lines = await linesOf(`
    image=example.com/app:1; id=$(build -t $image app)
    docker service create -d --name a --mode global --restart-condition none $image >/dev/null 2>&1; sleep 10
    docker service ps a --no-trunc --format '{{.Node}} {{.Error}}' | sort
    docker push $image
    docker service create -q --mode global $image >/dev/null
    docker --context worker1 image inspect $id -f '{{index .Config.Env 1}} {{.RepoDigests}}'`);
  expect(lines).toEqual([
    'manager1 ',
    'worker1 "No such image: example.com/app:1"',
    'The push refers to repository [example.com/app]',
    'ID: Preparing',
    'ID: Pushed',
    '1: digest: sha256:ID size: 528',
    'V=1 [example.com/app@sha256:ID]',
  ]);
});

test('a pushed tag moves, and a retagged base image keeps its command', async () => {
  const lines = await linesOf(`
    image=example.com/app; build -t $image app >/dev/null; docker push -q $image >/dev/null
    old=$(docker image inspect $image -f '{{index .RepoDigests 0}}')
    { docker pull alpine; docker tag alpine $image; docker push -a $image; } >/dev/null
    for name in $image $old; do
      docker --context worker1 pull $name >/dev/null; docker --context worker1 image inspect $name | jq -c .[0].Config.Cmd
    done`);
  expect(lines).toEqual(['["/bin/sh"]', '["nginx","-g","daemon off;"]']);
});

test('a push needs the image, the registry and, for Docker Hub or a private image, a login', async () => {
  const lines = await linesOf(`
    build -t me/app -t example.com/app app >/dev/null; lab image example.com/app --private
    docker push -q me/other; docker push -q me/app:2; docker push -q me/app; docker push -q example.com/app
    echo secret | docker login -u me --password-stdin example.com >/dev/null 2>&1
    lab registry down; docker push -q example.com/app; lab registry up; docker push -q example.com/app`);
  expect(lines).toEqual([
    'An image does not exist locally with the tag: me/other',
    'tag does not exist: me/app:2',
    'denied: requested access to the resource is denied',
    'no basic auth credentials',
    'Get "https://example.com/v2/": dial tcp: connect: connection refused',
    'example.com/app:latest',
  ]);
});

test('a registry on the loopback address takes pushes once its service runs', async () => {
  const lines = await linesOf(`
    image=127.0.0.1:5000/app; build -t $image app >/dev/null; docker push -q $image
    docker service create -q --name registry -p 5000:5000 registry:2 >/dev/null; docker push -q $image
    docker service create -q --name app --mode global $image >/dev/null
    docker service ls -f name=app --format '{{.Replicas}}'`);
  expect(lines).toEqual([
    'Get "http://127.0.0.1:5000/v2/": dial tcp 127.0.0.1:5000: connect: connection refused',
    '127.0.0.1:5000/app:latest',
    '2/2',
  ]);
});

test('built and pushed images survive a crash and a saved session', async () => {
  const lines = await linesOf(`
    image=example.com/app; id=$(build -t $image app); docker push -q $image >/dev/null; sleep 1
    lab crash manager1; lab restart manager1; lab save /tmp/s.json &>/dev/null; lab load-world /tmp/s.json >/dev/null
    docker --context worker1 pull $image >/dev/null
    for node in manager1 worker1; do docker --context $node image inspect $id -f '{{index .Config.Env 1}}'; done`);
  expect(lines).toEqual(['V=1', 'V=1']);
});
