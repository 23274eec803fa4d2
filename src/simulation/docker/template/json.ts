// What Go's encoding/json makes of a value: fields in declaration order, `omitempty`, sorted map keys.

import { encodeJsonEscapingHtml, RawJson } from '../../engine/encoding/json.ts';
import { type GoStruct, type GoValue, isTrue } from '../../model/template/value.ts';

type Member = readonly [key: string, value: GoValue];

/** The value as plain data for `encodeJson`. */
export function toJson(value: GoValue): unknown {
  switch (value.kind) {
    case 'invalid':
    case 'interface':
      return null;
    case 'string':
    case 'time':
      return value.type === 'json.Number' ? new RawJson(value.text) : value.text;
    case 'bool':
      return value.on;
    case 'integer':
    case 'float':
      return value.value;
    case 'slice':
      return value.base64 ?? value.items?.map(toJson) ?? null;
    case 'map':
      return value.entries === undefined ? null : toObject([...value.entries].sort(byKey));
    case 'struct':
      if (value.methods.size === 0) return toObject(members(value));
      // A list row has its own MarshalJSON, whose output always has HTML escapes.
      return new RawJson(encodeJsonEscapingHtml(toObject(results(value).sort(byKey))));
    case 'pointer':
      return value.to === undefined ? null : toJson(value.to);
  }
}

function toObject(entries: readonly Member[]): object {
  return Object.fromEntries(entries.map(([key, value]) => [key, toJson(value)]));
}

function byKey([a]: Member, [b]: Member): number {
  return a < b ? -1 : 1;
}

/** The results of all methods without parameters. */
function results({ methods }: GoStruct): Member[] {
  return [...methods]
    .filter(([, { parameters }]) => parameters.length === 0)
    .map(([name, { call }]) => [name, call([])]);
}

/** `omitempty` omits exactly the values that `if` takes for false. */
function members({ fields }: GoStruct): Member[] {
  return fields.flatMap(({ json, omitEmpty, embedded, value }): Member[] => {
    if (embedded && value.kind === 'struct') return members(value);
    return json === undefined || (omitEmpty && !isTrue(value)) ? [] : [[json, value]];
  });
}
