import { expect, test } from 'vitest';
import { FileTree } from '../../../src/lab/bash/files.ts';
import { placeBelow } from '../../../src/tools/run/script-place.ts';

const tree = new FileTree(() => 0);
for (const folder of ['/scripts', '/test', '/infra']) tree.makeFolder(folder);
for (const file of ['/stack.yml', '/.env', '/scripts/.env', '/scripts/own.yml']) tree.write(file, '');
tree.write('/scripts/common.sh', 'ROOT=$(dirname "$0")/..');

const inStartFolder = { folder: '/lab', path: 'scripts/release.sh' };
const inOwnFolder = { folder: '/lab', path: '/lab/scripts/release.sh', cwd: '/lab/scripts' };

test.each([
  ['docker stack deploy -c stack.yml shop', inStartFolder],
  [`docker stack deploy -c "\${FILE:-stack.yml}" shop`, inStartFolder],
  ['. .env; cd infra', inStartFolder],
  ['source ./scripts/.env', inStartFolder],
  ['cat "$(dirname "$0")/own.yml" stack.yml; echo own.yml', inStartFolder],
  ['cd "$(dirname "$0")/.."', inOwnFolder],
  ['. "$(dirname "$0")/common.sh"', inOwnFolder],
  ['cat own.yml ../stack.yml', inOwnFolder],
  ['. .env; docker stack deploy -c own.yml shop', undefined],
  ['cp own.yml stack.yml', undefined],
  ['cat /lab/own.yml; cd ..', undefined],
  ['test {1..3}; echo wait... usage: scripts/release.sh # stack.yml', undefined],
])('the place of `%s`', (script, place) => {
  expect(placeBelow(tree.root, ['scripts', 'release.sh'], script)).toEqual(place);
});

test('a script outside the start folder sees only its own', () => {
  expect(placeBelow(tree.root, ['..', 'release.sh'], 'cat stack.yml')).toBeUndefined();
});
