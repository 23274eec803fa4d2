// What the loader learns from the deploy commands of a folder.

import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { disk } from '../../../src/tools/project/load/files.ts';
import { loadProject } from '../../../src/tools/project/load/load-project.ts';
import { noSettings } from '../../../src/tools/project/load/settings.ts';
import { openProject, stackFilesOf } from '../../../src/tools/project/project.ts';
import { needs } from '../../support/installed.ts';
import { folderWith } from './folders.ts';
import { type Files, loaded, site } from './in-memory.ts';

const one = { 'apps/a.yml': site('a'), 'vars/prod.env': 'SITE=x.example\n' };
const deploy = 'docker stack deploy -c apps/a.yml shop';
const exported = 'export SITE=x.example';

test.each<[string, Files]>([
  ['export', { 'go.sh': `${exported}\n${deploy}` }],
  ['a no-break space', { 'go.sh': `${exported}\n${deploy.replace(' -c', '\u00a0-c')}` }],
  ['source', { 'go.sh': `set -a; . vars/prod.env; set +a\nsudo -E ${deploy} --with-registry-auth` }],
  ['env', { 'go.sh': `env $(grep -v '^#' vars/prod.env | xargs) ${deploy}` }],
  ['its own folder', { 'apps/go.sh': `${exported}\ndocker --context prod stack up -c=a.yml shop` }],
  [
    'the top folder',
    { 'bin/go': `#!/bin/sh\n${exported}\nfor f in apps/*; do docker stack deploy -c $f shop; done` },
  ],
  ['a path of the server', { 'go.sh': `cd /opt/infra/apps\n${exported}\ndocker stack deploy -c a.yml shop` }],
  ['ssh', { 'go.sh': `ssh -i key me@host "cd /opt/infra && SITE=x.example ${deploy}"` }],
  ['docker exec', { 'go.sh': `${exported}\ndocker container exec -it manager ${deploy}` }],
  ['envsubst', { 'go.sh': 'SITE=x.example envsubst < apps/a.yml | docker stack deploy -c - shop' }],
  [
    'a temporary file',
    { 'go.sh': `${exported}\nsed s/nginx/httpd/ apps/a.yml > /tmp/x\ndocker stack deploy -c /tmp/x shop` },
  ],
  [
    'Compose',
    {
      'go.sh': 'docker stack deploy -c <(docker compose --env-file vars/prod.env -f apps/a.yml config) shop',
    },
  ],
  [
    'a caller',
    { 'go.sh': `${exported}\n./inner.sh shop`, 'inner.sh': 'docker stack deploy -c apps/a.yml "$1"' },
  ],
  [
    'the .env file, if the script only requires them',
    { 'go.sh': `export SITE="\${SITE:?set it first}"\n${deploy}`, '.env': 'SITE=x.example\n' },
  ],
  ['a subcommand', { 'go.sh': `${exported}\ncase $1 in up) ${deploy};; *) exit 1;; esac` }],
  [
    'checks, waits and questions',
    {
      'go.sh': `#!/bin/bash -eu
        : \${TOKEN:?}; echo $UNSET; false; git pull; command -v pass || exit 1
        until docker service ls | grep -q db; do sleep 1; done
        read -p 'Deploy? (y/n) ' answer; [ "$answer" = y ] || exit 0
        ${exported}; ${deploy}`,
    },
  ],
  [
    'an endless script beside it',
    { 'a.sh': `while :; do :; done; ${deploy}`, 'go.sh': `${exported}\n${deploy}` },
  ],
  ['a variant for development', { 'dev.sh': `SITE=localhost ${deploy}`, 'go.sh': `${exported}\n${deploy}` }],
  ['a test beside it', { 'a.sh': `SITE=no ${deploy}; lab wait`, 'go.sh': `${exported}\n${deploy}` }],
  ['Windows', { 'go.sh': `\ufeff${exported}\r\ndocker stack deploy \\\r\n -c apps/a.yml shop\r\n` }],
  [
    'make',
    {
      Makefile: `include vars/prod.env
export
ifeq ($(STAGE),test)
NAME := other
else
NAME := $(shell echo shop) # a comment
endif
FILES += $(wildcard apps/*.yml)
all: deploy-$(NAME)
deploy-%:
\t@docker stack deploy \\
\t  $(addprefix -c ,$(FILES)) $*
`,
    },
  ],
  [
    'a Taskfile',
    {
      'Taskfile.yml':
        'dotenv: [vars/prod.env]\nvars: { NAME: shop }\ntasks:\n  up:\n    dir: apps\n    cmds: ["docker stack deploy -c a.yml {{.NAME}}"]',
    },
  ],
  [
    'a workflow',
    { '.github/workflows/ci.yml': `env: { SITE: x.example }\njobs:\n  up:\n    steps: [{ run: ${deploy} }]` },
  ],
  ['a pasted README', { 'README.md': `SITE=x.example ${deploy}`.replaceAll(' ', '\u00a0') }],
  ['a README', { 'README.md': `Run:\n\n    $ ${exported}\n\nThen run \`${deploy}\`.` }],
])('the name and the variables come from %s', (_, files) => {
  expect(loaded({ ...one, ...files }).stacks).toEqual(['shop apps/a.yml SITE=x.example']);
});

const three = { 'a.yml': site('a'), 'b.yml': site('b'), 'c.yml': site('c') };

test('a loop gives the order, and each stack its own value, also after the list is pasted', () => {
  const script =
    'up() { SITE=$1.example docker stack deploy -c $1.yml s$1; }\nfor s in c a b; do up $s; sleep 5; done';
  const files = { ...three, 'go.sh': script };
  const { stacks, printed } = loaded(files);
  expect(stacks).toEqual(['sc c.yml SITE=c.example', 'sa a.yml SITE=a.example', 'sb b.yml SITE=b.example']);
  expect(loaded({ ...files, 'swarmlab.yml': printed }).stacks).toEqual(stacks);
  expect(loaded(files, {}, { ignoresCommands: true }).stacks[0]).toBe('a a.yml SITE=a-site');
});

test('a script that takes the name of a stack is run for each', () => {
  const { stacks } = loaded({ ...three, 'go.sh': 'SITE=$1.example docker stack deploy -c $1.yml $1' });
  expect(stacks).toEqual(['a a.yml SITE=a.example', 'b b.yml SITE=b.example', 'c c.yml SITE=c.example']);
});

test('files are merged as the command says, and those of another script are an alternative', () => {
  const { stacks, skipped } = loaded({
    ...three,
    'go.sh': 'SITE=x docker stack deploy -c a.yml -c b.yml club',
    'more.sh': 'docker stack deploy -c a.yml -c c.yml club',
  });
  expect(stacks).toEqual(['club a.yml b.yml SITE=x']);
  expect(skipped).toEqual([
    expect.stringContaining('unused club: the stack club is a.yml and b.yml, without c.yml'),
  ]);
});

test('what a script does not deploy is named if it deploys most files, and checked otherwise', () => {
  const most = loaded({ ...three, 'go.sh': 'for s in a b; do docker stack deploy -c $s.yml $s; done' });
  expect(most.stacks).toHaveLength(2);
  expect(most.skipped).toEqual([expect.stringContaining('unused c: no command deploys c.yml')]);
  const few = loaded({
    ...three,
    'c.yml': `${site('c')}    port: 1`,
    'go.sh': 'docker stack deploy -c a.yml a',
  });
  expect(few.project.stacks.map(({ doubt }) => doubt)).toEqual([undefined, 'undeployed']);
  expect(few.skipped).toEqual([expect.stringMatching(/^unused c: .*c\.yml:6/)]);
});

test('the swarm gets the labels and subnets of a script, and not those of an example', () => {
  const { project } = loaded({
    'a.yml': 'services: { a: { image: nginx, networks: [front] } }\nnetworks: { front: { external: true } }',
    'go.sh': `docker network inspect front || docker network create -d overlay --subnet 10.9.0.0/16 front
      for node in n1 n2; do docker node update --label-add zone=a $node; done`,
    'README.md': 'docker node update --label-add disk=ssd n1',
  });
  const { settings, setup } = openProject(stackFilesOf(project), noSettings);
  expect([...settings.labels]).toEqual([['zone=a', 2]]);
  expect(setup.lines).toEqual([expect.stringContaining('--subnet 10.9.0.0/16 front')]);
});

test('nothing outside of the folder is read, and nothing is written', () => {
  needs('symlinks');
  const outer = folderWith({
    'private.env': 'SITE=private.example\n',
    'other.yml': site('b'),
    'in/a.yml': site('a'),
    'in/go.sh': 'set -a; . ../private.env; . ./.env; touch made; rm a.yml; docker stack deploy -c a.yml shop',
  });
  const root = join(outer, 'in');
  symlinkSync(join(outer, 'private.env'), join(root, '.env'));
  symlinkSync(join(outer, 'other.yml'), join(root, 'b.yml'));
  const { stacks } = loadProject(disk, [root], {}, { onChoice: () => {} });
  expect(stacks.map(({ stack, env }) => [stack, env])).toEqual([['shop', []]]);
  expect(['made', 'a.yml'].map((name) => existsSync(join(root, name)))).toEqual([false, true]);
});

const onFront = (name: string) =>
  `services: { ${name}: { image: nginx, networks: [${name}] } }\nnetworks: { ${name}: { external: true } }`;

test.each([
  ['host bits', '10.154.6.1/24', '--subnet 10.154.6.0/24 b'],
  ['the addresses of ingress', '10.0.0.0/16', '--attachable b'],
  ['no valid address', '10.0.300.0/24', '--attachable b'],
])('a subnet with %s does not keep its network from being created', (_, subnet, end) => {
  const script = `docker network create -d overlay --subnet ${subnet} b`;
  const { project } = loaded({ 'b.yml': onFront('b'), 'README.md': script });
  expect(openProject(stackFilesOf(project), noSettings).setup.lines).toEqual([expect.stringContaining(end)]);
});

test('a network with a subnet is created before one that could get that subnet', () => {
  const script = 'docker network create -d overlay --subnet 10.0.1.0/24 b';
  const { project } = loaded({ 'a.yml': onFront('a'), 'b.yml': onFront('b'), 'go.sh': script });
  expect(openProject(stackFilesOf(project), noSettings).setup.lines[0]).toMatch(/ b$/);
});

test('a document may enter one folder after another', () => {
  const steps = ['a', 'b'].map((name) => `cd ${name}\ndocker stack deploy -c stack.yml my_${name}`);
  const files = { 'x/a/stack.yml': site('a'), 'x/b/stack.yml': site('b'), 'x/README': steps.join('\n') };
  expect(loaded(files).project.stacks.map(({ stack }) => stack)).toEqual(['my_a', 'my_b']);
});

test('a name from the folder of a git hook gives way to one that a script states', () => {
  const hook = '#!/bin/bash\nNAME=$(basename $PWD)\ndocker stack deploy -c ../apps/a.yml "$NAME"';
  const { project } = loaded({ ...one, 'hooks/post-receive': hook, 'scripts/go.sh': deploy });
  expect(project.stacks.map(({ stack }) => stack)).toEqual(['shop']);
});

test.each([
  ['this node', "$(docker info -f '{{.Swarm.NodeID}}')", 1],
  ['one named node', 'pi4', 1],
  ['a placeholder', 'NODE_ID', 6],
])('the labels that documents give to %s', (_, node, machines) => {
  const stack = (name: string, role = '') =>
    `services: { ${name}: { image: nginx, deploy: { placement: { constraints: [node.labels.${name} == 1, ${role}] } } } }`;
  const { project } = loaded({
    'a.yml': stack('a'),
    'b.yml': stack('b', 'node.role == manager'),
    'a.md': `docker node update --label-add a=1 ${node}`,
    'b.md': `docker node update --label-add b=1 ${node}`,
  });
  const { cluster } = openProject(stackFilesOf(project), noSettings).setup;
  expect(Object.keys(cluster.nodes ?? {})).toHaveLength(machines);
});

test('of several environments for development, the most complete is taken, and the others are offered', () => {
  const up = (name: string) => `docker stack deploy -c ${name}.yml ${name}`;
  const { project } = loaded({
    'dev/a.yml': site('a'),
    'dev/up.sh': up('a'),
    'local/a.yml': site('a'),
    'local/a.sh': up('a'),
    'local/b.yml': site('b'),
    'local/b.sh': up('b'),
    'stg/a.yml': site('a'),
    'stg/up.sh': up('a'),
  });
  expect(project.stacks.map(({ path }) => path)).toEqual(['local/a.yml', 'local/b.yml']);
  expect(project.skipped?.[0]?.alternatives?.flatMap(({ paths }) => paths)).toEqual([
    'dev/a.yml',
    'stg/a.yml',
  ]);
});
