// Validates a compose file and reports the one error that docker would: the deepest; among equally deep ones
// a type error, otherwise the first.

import { CommandFailure } from '../../failure.ts';
import { isMapping, isSequence, type Mapping, printValue, sortedEntries, type Value } from '../value.ts';
import { check, type SchemaViolation } from './check.ts';
import { composeFile } from './compose.ts';
import type { TypeName } from './rule.ts';

const newestVersion = '3.13';

/** The file's `version`, unvalidated; the newest version if it is absent or `3`. */
export function declaredVersion(file: Mapping): string {
  const version = file.get('version');
  return version === undefined ? newestVersion : fullVersion(printValue(version));
}

function fullVersion(version: string): string {
  return version === '' || version === '3' ? newestVersion : version;
}

/** @throws CommandFailure */
export function validate(file: Mapping, version: string): void {
  const [, minor] = /^3\.([0-9]|1[0-3])$/.exec(version) ?? [];
  if (minor === undefined) throw new CommandFailure(`unsupported Compose file version: ${version}`);
  requireJsonCompatible(file);
  const violations = check(composeFile, file, Number(minor));
  if (violations.length > 0) throw new CommandFailure(describe(violations));
}

function describe(violations: readonly SchemaViolation[]): string {
  let chosen = 0;
  for (const [index, violation] of violations.entries()) {
    const best = violations[chosen];
    if (best === undefined || depth(violation) > depth(best)) chosen = index;
    else if (depth(violation) === depth(best) && violation.kind === 'type' && best.kind !== 'type')
      chosen = index;
  }
  const violation = violations[chosen];
  if (violation === undefined) return '';
  const fieldPath = violation.path.length === 0 ? '(root)' : violation.path.join('.');
  if (violation.kind === 'type') return `${fieldPath} must be a ${readableTypes(violation.expected ?? [])}`;
  const reason = violation.kind === 'one of' ? violations[chosen + 1] : undefined;
  return `${fieldPath} ${(reason ?? violation).text}`;
}

/** The depth of a violation's path. A key with dots counts as several levels. */
function depth({ path }: SchemaViolation): number {
  return path.length === 0 ? 1 : path.join('.').split('.').length;
}

function readableTypes(types: readonly TypeName[]): string {
  const names = types.map((type) => (type === 'object' ? 'mapping' : type === 'array' ? 'list' : type));
  const last = names.at(-1) ?? '';
  return names.length === 1 ? last : `${names.slice(0, -1).join(', ')} or ${last}`;
}

/** Docker validates the file as JSON, which has no infinity, NaN or non-string keys. */
function requireJsonCompatible(value: Value): void {
  if (isSequence(value)) {
    for (const item of value) requireJsonCompatible(item);
  } else if (isMapping(value)) {
    for (const [, item] of sortedEntries(value)) requireJsonCompatible(item);
  } else if (value !== null && typeof value === 'object') {
    if (value.kind === 'odd mapping') {
      throw new CommandFailure('json: unsupported type: map[interface {}]interface {}');
    }
    if (value.kind === 'float' && !Number.isFinite(value.value)) {
      throw new CommandFailure(`json: unsupported value: ${printValue(value)}`);
    }
  }
}
