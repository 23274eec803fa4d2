// Decodes JSON into typed Go values using an API schema, with zero values for missing fields. Templates can
// then read the result, and it encodes back to JSON in field order.

import type { NamedField, Schema } from '../../engine/api/schema.ts';
import { zeroInstant } from '../../engine/encoding/time.ts';
import { decodeBase64 } from '../../model/encoding/base64.ts';
import { bytesOfText } from '../../model/encoding/bytes.ts';
import { isRecord } from '../../model/is-record.ts';
import { fromJson, type GoField, type GoValue } from '../../model/template/value.ts';
import { timeValue } from './time.ts';

/** @param json the result of `parseResponse`; undefined for a missing field */
export function typed({ type, structure }: Schema<unknown>, json: unknown): GoValue {
  switch (structure.kind) {
    case 'text':
      return { kind: 'string', type, text: textOf(json) };
    case 'bool':
      return { kind: 'bool', type, on: json === true };
    case 'integer':
      return {
        kind: 'integer',
        type,
        value: typeof json === 'number' || typeof json === 'bigint' ? json : 0,
      };
    case 'float':
      return { kind: 'float', type, value: typeof json === 'number' ? json : 0 };
    case 'instant':
      return timeValue(textOf(json) || zeroInstant);
    case 'bytes': {
      const base64 = textOf(json);
      const data = bytesOfText(decodeBase64(base64));
      const items = [...data].map((value): GoValue => ({ kind: 'integer', type: 'uint8', value }));
      return { kind: 'slice', type, items, base64 };
    }
    case 'any':
      return fromJson(json);
    case 'pointer':
      return {
        kind: 'pointer',
        type,
        to: json === undefined || json === null ? undefined : typed(structure.element, json),
      };
    case 'slice':
      return {
        kind: 'slice',
        type,
        items: Array.isArray(json) ? json.map((item) => typed(structure.element, item)) : undefined,
      };
    case 'map': {
      const entries = isRecord(json)
        ? new Map(Object.entries(json).map(([key, item]) => [key, typed(structure.element, item)]))
        : undefined;
      return { kind: 'map', type, entries };
    }
    case 'struct': {
      const members = new Map<string, unknown>(isRecord(json) ? Object.entries(json) : []);
      const fieldOf = ({ name, json: key, presence, schema }: NamedField): GoField => {
        const embedded = presence === 'embedded';
        const value = typed(schema, embedded ? json : members.get(key));
        return { name, json: key, omitEmpty: presence === 'filled', embedded, value };
      };
      return { kind: 'struct', type, fields: structure.fields().map(fieldOf), methods: new Map() };
    }
  }
}

function textOf(json: unknown): string {
  return typeof json === 'string' ? json : '';
}
