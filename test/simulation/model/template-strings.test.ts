import { expect, test } from 'vitest';
import { parseTemplate } from '../../../src/simulation/model/template/syntax.ts';

test('braces in a string do not end an action, which is how stack files escape them', () => {
  expect(parseTemplate('a{{"{{x}}"}}b', new Set())).toEqual(['a', { kind: 'literal', value: '{{x}}' }, 'b']);
});
