// One way to translate: Chinese texts are in typed catalogues, which get data and never search English.

import { expect, test } from 'vitest';
import { readSources, type Source } from './source.ts';

const sources = readSources('src');

const isChineseCatalogue = (path: string): boolean =>
  /^src\/(?!simulation\/).*\/(?:catalogue|texts)\/(?:zh\/|zh\.ts$|chinese\.ts$)/.test(path);

/** A pattern that reads what a user or a lesson's author wrote, and the name of the language on its button. */
const untranslated = /(?<=[ (])\/[^/'"`]+\/|'中文'/g;

const hasChinese = (line: string): boolean => /\p{Script=Han}/u.test(line.replace(untranslated, ''));
const searchesText = (line: string): boolean =>
  /\.(?:replace|replaceAll|test|exec|match|matchAll|search|startsWith|endsWith)\(/.test(line);

function places(files: readonly Source[], isBanned: (line: string) => boolean): string[] {
  return files.flatMap(({ path, text }) =>
    text.split('\n').flatMap((line, i) => (isBanned(line) ? `${path}:${i + 1}` : [])),
  );
}

test('Chinese texts are in catalogues only', () => {
  const others = sources.filter(({ path }) => !isChineseCatalogue(path));
  expect(places(others, hasChinese)).toEqual([]);
});

test('no catalogue translates by searching a text', () => {
  const searchChinese = /\/zh\/(?:spacing|term-names)\.ts$/;
  const catalogues = sources.filter(({ path }) => isChineseCatalogue(path) && !searchChinese.test(path));
  expect(catalogues).not.toEqual([]);
  expect(places(catalogues, searchesText)).toEqual([]);
});

test.each([
  ["{ en: 'service', zh: '服务' }", true],
  ["[/^there is no leader$/, '没有领导者']", true],
  ["done / total + ' 个 ' + left / total", true],
  ["['raft', /Raft view|Raft 视图/]", false],
])('whether %s has a Chinese text', (line, expected) => {
  expect(hasChinese(line)).toBe(expected);
});
