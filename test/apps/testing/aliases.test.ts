// The deprecated names of swarmlab/testing are the same as the current ones.

import {
  type FaultKind,
  type FaultOptions,
  holds,
  keeps,
  type LabPromise,
  type LabProperty,
  type TroubleKind,
  type TroubleOptions,
} from 'swarmlab/testing';
import { expect, expectTypeOf, test } from 'vitest';

test('deprecated exports are aliases', () => {
  expect(keeps).toBe(holds);
  expectTypeOf<LabPromise>().toEqualTypeOf<LabProperty>();
  expectTypeOf<TroubleKind>().toEqualTypeOf<FaultKind>();
  expectTypeOf<TroubleOptions>().toEqualTypeOf<FaultOptions>();
});
