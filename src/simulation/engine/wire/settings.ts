// Keeps a value of an API type in the world as plain data, for fields that only engines read.

import type { Settings } from '../../model/spec.ts';
import { decode, type Schema } from '../api/schema.ts';
import { encodeAs, encodeJson } from '../encoding/json.ts';
import { parseJson } from '../encoding/parse.ts';

export function toSettings<T>(type: Schema<T>, value: NoInfer<T>): Settings {
  return JSON.parse(encodeAs(type, value));
}

/** Absent settings give the type's zero value. */
export function fromSettings<T>(type: Schema<T>, settings: Settings | undefined): T {
  return settings === undefined ? type.zero() : decode(parseJson(encodeJson(settings)) ?? null, type);
}
