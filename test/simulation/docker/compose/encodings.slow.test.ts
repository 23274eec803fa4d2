// Stack files and env files in the encodings that editors produce, and files that would exhaust memory.

import { describe, expect, test } from 'vitest';
import { textOfBytes } from '../../../../src/simulation/model/encoding/bytes.ts';
import { inFullRun } from '../../../support/tiers.ts';
import { runDocker } from './process.ts';

const stack = 'services:\n  w:\n    image: nginx:1.27\n    environment:\n      NAME: Grüße\n';

function config(file: string) {
  return runDocker(['stack', 'config', '-c', 'a.yml'], { files: { 'a.yml': file } });
}

function utf16(text: string, isLittle: boolean): string {
  const bytes = Buffer.from(`\ufeff${text}`, 'utf16le');
  return textOfBytes(isLittle ? bytes : bytes.swap16());
}

describe('a stack file', () => {
  test.each([
    ['with a byte order mark', `\ufeff${stack}`],
    ['with CRLF line endings', stack.replaceAll('\n', '\r\n')],
    ['in UTF-16, as Notepad saves it', utf16(stack, true)],
    ['in big-endian UTF-16', utf16(stack, false)],
  ])('gives the same config %s', (_how, file) => {
    expect(config(file)).toEqual(config(stack));
    expect(config(file).out).toContain('NAME: Grüße');
  });

  test.each([
    ['\xfc', 'invalid leading UTF-8 octet'],
    ['\xe9t', 'invalid trailing UTF-8 octet'],
    ['\xc0\x80', 'invalid length of a UTF-8 sequence'],
  ])('is rejected in a legacy code page', (letters, why) => {
    const file = textOfBytes(Buffer.from(`services:\n  w:\n    image: ${letters} x\n`, 'latin1'));
    expect(config(file)).toEqual({ out: '', err: `yaml: ${why}\n`, code: 1 });
  });

  test('is rejected for excessive aliasing', () => {
    const levels = Array.from({ length: 12 }, (_, i) => {
      const items = Array.from({ length: 9 }, () => (i === 0 ? 'x' : `*a${i - 1}`));
      return `x-a${i}: &a${i} [${items.join(', ')}]\n`;
    });
    expect(config(levels.join('') + stack).err).toBe('yaml: document contains excessive aliasing\n');
  });

  test('is rejected if nested too deeply, but not at an ordinary depth', () => {
    const nested = (depth: number) => config(`x-a: ${'['.repeat(depth)}${']'.repeat(depth)}\n${stack}`);
    expect(nested(20_000).err).toBe('yaml: exceeded max depth of 200\n');
    expect(nested(150).code).toBe(0);
  });

  test('is read with 50000 variables', inFullRun, () => {
    const variables = Array.from({ length: 50_000 }, (_, i) => `      V${i}: "${i}"\n`).join('');
    const { out, code } = config(stack + variables);
    expect(code).toBe(0);
    expect(out).toContain('V49999: "49999"');
  });

  test('gets an error for each duplicate key', () => {
    const twice = 'a: 1\nb: 1\na: 2\nb: 2\na: 3\n';
    expect(config(twice).err.match(/line \d.*/g)).toEqual([
      'line 3: mapping key "a" already defined at line 1',
      'line 5: mapping key "a" already defined at line 1',
      'line 4: mapping key "b" already defined at line 2',
      'line 5: mapping key "a" already defined at line 3',
    ]);
  });
});
