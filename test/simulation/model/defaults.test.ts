import { expect, test } from 'vitest';
import * as defaults from '../../../src/simulation/model/defaults.ts';
import { noLabels } from '../../../src/simulation/model/labels.ts';

test('shared constants are frozen all the way down', () => {
  const check = (value: unknown, name: string) => {
    if (typeof value !== 'object' || value === null) return;
    expect(Object.isFrozen(value), name).toBe(true);
    for (const [key, part] of Object.entries(value)) check(part, `${name}.${key}`);
  };
  check(noLabels, 'noLabels');
  for (const [name, value] of Object.entries(defaults)) check(value, name);
});
