// docker save and docker load. The messages are those of docker/cli 28 and of its reference.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(
    `lab cluster --managers 1 --workers 1 > /dev/null
    mkdir app; printf 'FROM alpine\\nENV VERSION=二\\n' > app/Dockerfile
    id=$(docker build -q -t app:1 -t app:2 app)
    ${script}`,
    {},
    { invariants: true },
  );
  return all.trimEnd().split('\n');
}

test('an image reaches another machine through a pipe or a file, with its ID and configuration', async () => {
  expect(
    await linesOf(`
      docker save app:1 | ssh worker1 docker load
      ssh worker1 docker run --rm app:1 env | grep VERSION
      test "$(ssh worker1 docker image inspect -f {{.Id}} app:1)" = $id && echo same
      docker pull -q nginx > /dev/null
      docker image save -o all.tar app nginx app:1; docker --context worker1 image load -i all.tar
      docker save $id | gzip | docker load | cut -c1-24`),
  ).toEqual([
    'Loaded image: app:1',
    'VERSION=二',
    'same',
    'Loaded image: app:1',
    'Loaded image: app:2',
    'Loaded image: nginx:latest',
    'Loaded image ID: sha256:',
  ]);
});

test('a missing image, a missing file and an archive from elsewhere are refused', async () => {
  expect(
    await linesOf(`
      docker save app:3 > a.tar; docker save -o /nowhere/a.tar app:1; docker load -i none.tar
      tar cf - app | docker load; docker save app:1 | sed s/app:1/app:9/ | docker load`),
  ).toEqual([
    'Error response from daemon: No such image: app:3',
    'failed to save image: invalid output path: directory "/nowhere" does not exist',
    'open none.tar: no such file or directory',
    expect.stringContaining('image content is not simulated'),
    expect.stringContaining('image content is not simulated'),
    expect.stringContaining('the script stopped at'),
    expect.stringContaining("--stand-in 'docker load'"),
  ]);
});

test('an archive is not loaded for another platform', async () => {
  expect(await linesOf('docker save app:1 | docker load --platform linux/arm64')).toEqual([
    expect.stringMatching(/images for linux\/arm64 .*not simulated/),
    expect.stringContaining('the script stopped at'),
    expect.stringContaining("--stand-in 'docker load'"),
  ]);
});
