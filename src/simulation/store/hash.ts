// Hashes of records and tables: they make it cheap to check after every applied entry that equal indexes have
// equal states. A hash is an integer below 2^52, so that the sum of two is exact. It is not cryptographic.

import { assert } from '../sim/assert.ts';

const modulus = 2 ** 52;
const laneSize = 2 ** 32;

/**
 * The sum of the fields' hashes, of records and specs. They are frozen and shared between replicas, so each is
 * hashed once.
 */
const fieldSums = new WeakMap<object, number>();

/**
 * A one-entry cache for a field name: its last primitive content, and the hash of name and content. Records that are
 * written together have mostly equal fields.
 */
interface Field {
  readonly name: number;
  content: unknown;
  hash: number;
}

/** There are few names, and each occurs often. */
const fields = new Map<string, Field>();

/**
 * Hashes a record. The order of an object's keys does not count; a key whose value is undefined is ignored.
 */
export function hashRecord(record: object): number {
  let sum = fieldSums.get(record);
  if (sum === undefined) {
    sum = sumOfFields(record);
    fieldSums.set(record, sum);
  }
  return hashOfFields(sum);
}

/** Hashes a record that leaves its table. */
export function hashRemoval(record: object): number {
  return hashOfFields(takeFieldSum(record));
}

/**
 * What an update adds to the hash of its table. Only the fields that have changed are hashed.
 */
export function hashUpdate<R extends object>(before: R, after: R): number {
  const old = takeFieldSum(before);
  let sum = old;
  for (const key in before) {
    if (before[key] !== after[key]) sum = subtractHash(sum, hashMember(key, before[key]));
  }
  for (const key in after) {
    if (after[key] !== before[key]) sum = addHash(sum, hashMember(key, after[key]));
  }
  fieldSums.set(after, sum);
  return subtractHash(hashOfFields(sum), hashOfFields(old));
}

/** Evicts the record from the cache: Raft logs keep it alive, and every entry slows garbage collection. */
function takeFieldSum(record: object): number {
  const sum = fieldSums.get(record) ?? sumOfFields(record);
  fieldSums.delete(record);
  return sum;
}

/** The contribution of one field to the hash of an object. */
export function hashField(key: string, content: unknown): number {
  return mix(fieldOf(key).name, hashValue(content));
}

/** The hash of an object, from the sum of its fields' contributions. */
export function hashOfFields(sum: number): number {
  return mix(2, sum);
}

function sumOfFields<Data extends object>(value: Data): number {
  let sum = 0;
  for (const key in value) sum = addHash(sum, hashMember(key, value[key]));
  return sum;
}

/** Like `hashField`, but 0 for a field that is undefined, and cached where that is worthwhile. */
function hashMember(key: string, content: unknown): number {
  if (content === undefined) return 0;
  const field = fieldOf(key);
  if (typeof content === 'object' && content !== null) {
    // The tasks of a service share their spec.
    const isShared = key === 'spec' && Object.isFrozen(content);
    return mix(field.name, isShared ? hashRecord(content) : hashData(content));
  }
  if (content !== field.content) {
    field.content = content;
    field.hash = mix(field.name, hashValue(content));
  }
  return field.hash;
}

/** Hashes plain data without Maps and Sets. */
function hashData(value: object): number {
  if (!Array.isArray(value)) return hashOfFields(sumOfFields(value));
  let hash = mix(1, value.length);
  for (const element of value) hash = mix(hash, hashValue(element));
  return hash;
}

/** A table's hash is the sum of its records' hashes, so it is incremental and independent of their order. */
export function addHash(table: number, record: number): number {
  const sum = table + record;
  return sum < modulus ? sum : sum - modulus;
}

export function subtractHash(table: number, record: number): number {
  return table < record ? table - record + modulus : table - record;
}

function hashValue(value: unknown): number {
  switch (typeof value) {
    case 'string':
      return hashString(value);
    case 'number':
      return hashNumber(value);
    case 'boolean':
      return mix(5, value ? 1 : 0);
    case 'object':
      return value === null ? mix(6, 0) : hashData(value);
    default:
      assert(false, 'a record is plain data');
      return 0;
  }
}

function hashNumber(value: number): number {
  if (!Number.isSafeInteger(value)) return mix(3, hashString(String(value)));
  const size = Math.abs(value);
  return mix(value < 0 ? 7 : 3, mix(size >>> 0, Math.floor(size / laneSize)));
}

function fieldOf(key: string): Field {
  let field = fields.get(key);
  if (field === undefined) {
    field = { name: hashString(key), content: undefined, hash: 0 };
    fields.set(key, field);
  }
  return field;
}

function hashString(value: string): number {
  let low = 0x811c9dc5;
  let high = 0x9e3779b9;
  for (let i = 0; i < value.length; i++) {
    const unit = value.charCodeAt(i);
    low = Math.imul(low ^ unit, 0x01000193);
    high = Math.imul(high ^ unit, 0x85ebca6b) + i;
    high ^= high >>> 15;
  }
  return mix(join(high, low), value.length);
}

/** Combines two hashes; their order counts. Two 32-bit lanes are mixed as in MurmurHash3. */
function mix(left: number, right: number): number {
  let low = Math.imul((left >>> 0) ^ 0x2545f491, 0xcc9e2d51) ^ (right >>> 0);
  let high = Math.imul(Math.floor(left / laneSize) ^ 0x1b873593, 0x85ebca6b) ^ Math.floor(right / laneSize);
  low = Math.imul(low ^ (low >>> 16), 0x85ebca6b);
  high = Math.imul(high ^ (high >>> 13) ^ low, 0xc2b2ae35);
  low = Math.imul(low ^ (low >>> 13) ^ high, 0xc2b2ae35);
  high ^= high >>> 16;
  low ^= low >>> 16;
  return join(high, low);
}

/** 20 bits of one lane above 32 of the other. */
function join(high: number, low: number): number {
  return (high & 0xfffff) * laneSize + (low >>> 0);
}
