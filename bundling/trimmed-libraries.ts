// Removes library code that the playground never runs, but that a bundler must keep: code behind an option that
// swarmlab does not set, and objects that a library creates when it loads. The bundler then drops all that only the
// removed code has used. The build fails if a new version of a library no longer matches a pattern.

import { createRequire } from 'node:module';
import { type MinifyOptions, minify, type Plugin } from 'vite';

type Edit = readonly [pattern: RegExp, replacement: string];

const editsByFile: Readonly<Record<string, readonly Edit[]>> = {
  // yq does not validate XML, leaves entities and numbers as text, and builds XML from plain objects (`yq/formats.ts`).
  'fast-xml-parser/src/xmlparser/XMLParser.js': [[/if \(validationOption\)/, 'if (false)']],
  'fast-xml-parser/src/xmlparser/OrderedObjParser.js': [
    [/if \(this\.options\.entityDecoder\)/, 'if (true)'],
    [/this\.entityDecoder\.(?=reset|setXmlVersion|addInputEntities)/g, 'this.entityDecoder?.'],
    [/if \(shouldParse && typeof val === 'string'\)/, 'if (false)'],
    [/if \(stopNodesOpts && stopNodesOpts\.length > 0\)/, 'if (false)'],
  ],
  'fast-xml-builder/src/fxb.js': [
    [/if \(this\.options\.(?:preserveOrder|stopNodes && .*)\) \{/g, 'if (false) {'],
  ],
  // yq reads CSV from strings, not from files, streams or other workers.
  'papaparse/papaparse.js': [
    [/^\tfunction ((?:Network|File|\w+Stream)Streamer)\(.*?^\t\}$/gms, 'function $1() {}'],
    [/if \(_config\.worker && Papa\.WORKERS_SUPPORTED\)/, 'if (false)'],
  ],
  // Lessons use only the lexer. The end of the file creates the default parser, with its HTML renderer.
  'marked/lib/marked.esm.js': [
    [/var \w+=new \w+;function [^\n]*export\{.*?(\w+ as Lexer).*\}/, 'export{$1}'],
  ],
  // jq converts every result to a number, and calls few static functions (`jq/math.ts`).
  'decimal.js/decimal.mjs': [
    [/^P\.to(?:Binary|Exponential|Fixed|Fraction|Hexadecimal|Nearest|Octal|Precision) = .*?^\};$/gms, ''],
    [/^ {2}Decimal\.(?!atan|clone|hypot|pow)(\w+) = \1;.*$/gm, ''],
  ],
};

/** Libraries in one file that are published with the full names of their private members. The build shortens those. */
const privateMembersByFile: Readonly<Record<string, MinifyOptions['mangleProps']>> = {
  // The fit addon reads the reserved members.
  '@xterm/xterm/lib/xterm.mjs': { include: /^_[a-z]/, reserved: ['_core', '_renderService'] },
  'immer/dist/immer.mjs': { include: /[a-z]_$/ },
};

/** The bundler needs the comments that mark pure calls, and minifies the rest later. */
const keepsTheRest = { compress: false, mangle: false, codegen: { removeWhitespace: false } };

export function trimmedLibraries(): Plugin {
  return {
    name: 'trimmed-libraries',
    enforce: 'pre',
    // The file that papaparse has for browsers is minified, so the patterns need its source.
    resolveId: {
      filter: { id: /^papaparse$/ },
      handler: () =>
        createRequire(import.meta.url)
          .resolve('papaparse')
          .replaceAll('\\', '/'),
    },
    transform: {
      filter: { id: /\/node_modules\// },
      async handler(code, id) {
        const file = id.replace(/^.*\/node_modules\//, '');
        const mangleProps = privateMembersByFile[file];
        if (mangleProps) return (await minify(id, code, { mangleProps, ...keepsTheRest })).code;
        return editsByFile[file]?.reduce((text, [pattern, replacement]) => {
          if (text.search(pattern) < 0) throw new Error(`${file} has nothing that matches ${pattern}`);
          return text.replace(pattern, replacement);
        }, code);
      },
    },
  };
}
