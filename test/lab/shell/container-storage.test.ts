// Anonymous volumes, bind mounts and commits.

import { expect, test } from 'vitest';
import { runWith } from './run.ts';

async function linesOf(script: string): Promise<readonly string[]> {
  const { all } = await runWith(
    `lab cluster --managers 1 --workers 0 > /dev/null
    quiet() { "$@" > /dev/null; }
    quiet docker pull alpine
    ${script}`,
    {},
    { invariants: true },
  );
  return all.trimEnd().split('\n');
}

test('an anonymous volume is removed with a task, by --rm and by rm -v, unless another container uses it', async () => {
  expect(
    await linesOf(`
      count() { echo "$1: $(docker volume ls -q | wc -l)"; }
      docker run --rm -v /x alpine true; count --rm
      quiet docker service create -q --name s --mount dst=/x alpine sleep 999; count task
      quiet docker service rm s; sleep 15; count 'no task'
      docker run --name box-a -v /x alpine sh -c 'echo kept > /x/f'; sleep 1
      lab crash manager1 > /dev/null; lab restart manager1 > /dev/null; sleep 5
      volume=$(docker inspect box-a -f '{{(index .Mounts 0).Name}}')
      docker run --name box-b -v $volume:/y alpine cat /y/f
      quiet docker rm -v box-a box-b; count shared
      docker run --name box-c -v /x alpine true; quiet docker rm box-c; count rm
      quiet docker volume prune -f; count prune`),
  ).toEqual(['--rm: 0', 'task: 1', 'no task: 0', 'kept', 'shared: 1', 'rm: 2', 'prune: 0']);
});

test('a bind mount shares writes and deletions with the shell of its machine', async () => {
  expect(
    await linesOf(`
      mkdir -p /srv/app/empty; echo one > /srv/app/a; echo file > /srv/single
      quiet docker service create -q --name s --mount type=bind,src=/srv/app,dst=/app alpine sleep 999
      inside() { docker exec $(docker ps -q) sh -c "$1"; }
      inside 'cat /app/a; ls /app'
      echo two > /srv/app/b; rm /srv/app/a
      inside 'cat /app/b; ls /app; rm /app/b; mkdir /app/new; echo three > /app/empty/c'
      ls /srv/app; cat /srv/app/empty/c
      docker run --rm -v /srv/single:/f alpine sh -c 'echo more >> /f'; cat /srv/single`),
  ).toEqual(['one', 'a', 'empty', 'two', 'b', 'empty', 'empty', 'new', 'three', 'file', 'more']);
});

test('a commit keeps the configuration of a container, its files, a message and an author', async () => {
  expect(
    await linesOf(`
      docker run --name box-a -e A=1 -w /tmp alpine sh -c 'echo $A $PWD | tee -a seen'
      docker commit -m hello -a ada box-a copy:1 | cut -c1-7; docker run --rm -e A=2 copy:1
      docker run --rm copy:1 cat seen; docker image inspect -f '{{.Comment}} {{.Author}}' copy:1
      docker commit nosuch; docker commit -c 'CMD true' box-a`),
  ).toEqual([
    '1 /tmp',
    'sha256:',
    '2 /tmp',
    '1 /tmp',
    'hello ada',
    'Error response from daemon: No such container: nosuch',
    expect.stringContaining('changes in a commit are not simulated'),
    expect.stringContaining('the script stopped at'),
    expect.stringContaining("--stand-in 'docker commit'"),
  ]);
});
