// The modules that use a trimmed library give the same results in the playground's build as with the whole library.

import { readFileSync } from 'node:fs';
import { build } from 'vite';
import { expect, test } from 'vitest';
import { trimmedLibraries } from '../../bundling/trimmed-libraries.ts';
import * as math from '../../src/lab/bash/tools/jq/math.ts';
import * as yq from '../../src/lab/bash/tools/yq/formats.ts';
import * as lessons from '../../src/tools/lessons/parse.ts';

async function trimmed<Module>(entry: string): Promise<Module> {
  const built = await build({
    configFile: false,
    logLevel: 'error',
    plugins: [trimmedLibraries()],
    build: { write: false, lib: { entry, formats: ['es'] } },
  });
  const [code = ''] = [built].flat().flatMap((each) => ('output' in each ? each.output[0].code : []));
  return await import(`data:text/javascript;base64,${Buffer.from(code).toString('base64')}`);
}

test("jq's mathematics", async () => {
  const numbers = [0, -1, 0.5, -2.5, 3, 1e-20, 1e15, Number.POSITIVE_INFINITY];
  const results = ({ mathFunctions }: typeof math) =>
    mathFunctions.map(([name, apply]) =>
      numbers.flatMap((value) => {
        const args = name.endsWith('/2')
          ? [() => [{ value }], () => numbers.map((value) => ({ value }))]
          : [];
        return [...apply({ value }, args)];
      }),
    );
  expect(results(await trimmed('src/lab/bash/tools/jq/math.ts'))).toEqual(results(math));
});

test("yq's XML and CSV", async () => {
  const xml =
    '<?xml version="1.0"?><!DOCTYPE a [<!ENTITY e "x">]><a n="1">&e; &amp;<b>007</b><b><![CDATA[<c>]]></b></a>';
  const csv = 'a;b\n1;"x;""y"" "\n\ntrue;';
  const options: yq.FormatOptions = {
    indent: 2,
    isCompact: false,
    isPretty: true,
    isRaw: false,
    xmlAttributePrefix: '+@',
    xmlContentName: '+content',
    csvDelimiter: '',
    hasCsvHeader: true,
  };
  const rewritten = ({ read, write }: yq.Format, text: string) =>
    read(text, options).map((value) => [value, write(value, options)]);
  const results = ({ formats }: typeof yq) => [rewritten(formats.xml, xml), rewritten(formats.csv, csv)];
  expect(results(await trimmed('src/lab/bash/tools/yq/formats.ts'))).toEqual(results(yq));
});

test('the Markdown of a lesson', async () => {
  const text = readFileSync('docs/lessons/01-first-service/en.md', 'utf8');
  const { parseLesson } = await trimmed<typeof lessons>('src/tools/lessons/parse.ts');
  expect(parseLesson('en.md', text)).toEqual(lessons.parseLesson('en.md', text));
});
