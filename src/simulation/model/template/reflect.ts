// Reflection on Go values: pointers, fields and iteration.

import { type GoField, type GoStruct, type GoValue, integer, string } from './value.ts';

/** Dereferences pointers. A nil pointer is returned unchanged. */
export function indirect(value: GoValue): GoValue {
  return value.kind === 'pointer' && value.to !== undefined ? indirect(value.to) : value;
}

/** Finds a field by name, including in embedded structs. */
export function findField({ fields }: GoStruct, name: string): GoField | undefined {
  const own = fields.find((field) => field.name === name);
  if (own !== undefined) return own;
  for (const { embedded, value } of fields) {
    const inner = embedded && value.kind === 'struct' ? findField(value, name) : undefined;
    if (inner !== undefined) return inner;
  }
  return undefined;
}

/** The keys and values that `range` yields; undefined if the value is not iterable. */
export function itemsOf(value: GoValue): ReadonlyArray<readonly [key: GoValue, value: GoValue]> | undefined {
  switch (value.kind) {
    case 'invalid':
      return [];
    case 'slice':
      return (value.items ?? []).map((item, index) => [integer(index), item]);
    case 'map':
      return [...(value.entries ?? [])]
        .sort(([a], [b]) => (a < b ? -1 : 1))
        .map(([key, item]) => [string(key), item]);
    case 'integer':
      return Array.from({ length: Math.max(0, Number(value.value)) }, (_, index) => [
        integer(index),
        integer(index),
      ]);
    default:
      return undefined;
  }
}
