// What the arguments of `swarmlab play --html` name.

import { join } from 'node:path';
import { expect, test } from 'vitest';
import { playSources } from '../../../src/apps/cli/play-sources.ts';
import { folderWith } from '../../tools/project/folders.ts';

const scenario = "export default { title: 'Demo', script() {} };";
const files = {
  'class/README.md': '# Our class',
  'class/week10.md': '# Ten',
  'class/week2.md': '# Two',
  'class/demos/quorum.ts': scenario,
  'class/demos/helper.ts': 'export const size = 3;',
  'class/demos/quorum.test.ts': scenario,
  'class/package.json': '{}',
  'class/saved.json': '{"swarmlab": "plan"}',
  'class/node_modules/other/notes.md': '# Other',
  'other/week2.md': '# Two',
  'other/05-placement/en.md': '# Mine',
  'other/05-placement/zh.md': '# 我的',
  'shop/README.md': '# Shop',
  'shop/deploy.sh': 'docker stack deploy -c stack.yml shop',
  'shop/stack.yml': 'services: { web: { image: nginx } }',
  'class.html': '',
};

function namesOf(...args: string[]): readonly string[] {
  const folder = folderWith(files);
  const paths = args.map((arg) => (arg.startsWith('./') ? join(folder, arg) : arg));
  return playSources(paths, (path) => path.endsWith('class.html')).map(
    ({ name, translation }) => `${name}${translation === undefined ? '' : ' + zh'}`,
  );
}

test.each([
  ['a folder', ['./class'], ['quorum.ts', 'saved.json', 'week2.md', 'week10.md']],
  ['a project', ['./shop'], ['shop']],
  ['a pattern', ['./class/week*.md'], ['week2.md', 'week10.md']],
  ['one file twice', ['./class/week2.md', './class/week?.md'], ['week2.md']],
  ['one name twice', ['./other/week2.md', './class/week2.md'], ['other/week2.md', 'class/week2.md']],
  ['the target', ['./class.html', './class/week2.md'], ['week2.md']],
  ['included names', ['drain', '7'], ['drain.ts', '07-drain + zh']],
  [
    'a lesson that is named like one of the course',
    ['./other/05-placement', 'placement'],
    ['other/05-placement/en.md + zh', '05-placement + zh'],
  ],
])('%s', (_, args, names) => {
  expect(namesOf(...args)).toEqual(names);
});

test.each([
  ['./class/week3.md', /week3\.md: there is no such file$/],
  ['./class/*.txt', /\*\.txt: no file has such a name$/],
])('%s is refused', (arg, message) => {
  expect(() => namesOf('./class/week2.md', arg)).toThrow(message);
});
