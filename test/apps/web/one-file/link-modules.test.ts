import { expect, test } from 'vitest';
import { checkLinkable, linked } from '../../../../src/apps/web/one-file/link-modules.ts';

const [a, b] = ['a-AAAA_-00.js', 'b-BBBBBBBB.js'];
const check = (codeOfB: string) => () =>
  checkLinkable(new Map(Object.entries({ [a]: `import{x}from"./${b}";`, [b]: codeOfB })));

test('an import that a lesson only quotes stays as it is', () => {
  const quoted = 'const text=`import {y} from "./helper.js"`';
  expect(linked(`import"./${b}";${quoted}`, new Map([[b, 'blob:1']]))).toBe(`import"blob:1";${quoted}`);
});

test('the build refuses chunks that could not be loaded from one file', () => {
  expect(check(`import(\`./${a}\`)`)).not.toThrow();
  expect(check(`import"./${a}"`)).toThrow('import each other');
  expect(check(`preload(["./${a}"])`)).toThrow('cannot be linked');
});
