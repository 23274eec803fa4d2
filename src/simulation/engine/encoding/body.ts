// Decodes JSON request bodies.

import { ParseFailure } from '../../model/failure.ts';
import { decode, type Schema } from '../api/schema.ts';
import { invalid } from '../failure.ts';
import type { Request } from '../http.ts';
import { parseJson, trailingContent } from './parse.ts';

/**
 * Decodes the body as an API type. An empty body gives the type's zero value.
 * @throws RequestFailure 400
 */
export function readBody<T>({ headers, body }: Request, schema: Schema<T>): T {
  const type = headers.get('content-type') ?? '';
  if (type === '' && body === '') return schema.zero();
  checkType(type);
  if (body === '') return schema.zero();
  try {
    const value = parseJson(body);
    if (value === undefined) throw invalid('invalid JSON: got EOF while reading request body');
    return decode(value, schema);
  } catch (error) {
    if (!(error instanceof ParseFailure)) throw error;
    const { message } = error;
    throw invalid(message === trailingContent ? message : `invalid JSON: ${message}`);
  }
}

function checkType(type: string): void {
  const [media = ''] = type.split(';');
  const name = media.trim().toLowerCase();
  if (name === 'application/json') return;
  if (/^[^\s/]+\/[^\s/]+$/.test(name)) {
    throw invalid(`unsupported Content-Type header (${type}): must be 'application/json'`);
  }
  const reason = name === '' ? 'no media type' : 'expected slash in media type';
  throw invalid(`malformed Content-Type header (${type}): mime: ${reason}`);
}
