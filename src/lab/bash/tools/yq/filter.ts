// The filters of yq: the language of jq, with functions that accept a missing value instead of failing.

import { ToolFailure } from '../../../../simulation/text/failure.ts';
import { createEvaluator } from '../jq/builtins.ts';
import type { JqFunction } from '../jq/evaluate.ts';
import { JqError, type Json } from '../jq/json.ts';
import { unaryMathNames } from '../jq/math.ts';
import { fromValueFunctions } from '../jq/natives.ts';
import { getPath } from '../jq/operators.ts';
import { Parser } from '../jq/parse.ts';
import type { Definition, Filter } from '../jq/syntax.ts';
import type { ToolCall } from '../tool.ts';

/**
 * The functions that only yq has, or that differ from jq's: groups keep their order, and `$1` in a
 * replacement is a group.
 */
const ownFunctions = String.raw`
def isvalid(f): try (isempty(f) | not) catch false;
def ascii: explode | first;
def tojsonstream: tojson;
# Lines are not counted: a document is one input.
def input_line_number: 1;
def parents: [parent(range(1; _depth + 1))];
def parent: parent(1);
def group_by(f): [keys[] as $i | {$i, item: .[$i]}] | _group_by(map(.item | [f])) | sort_by(first.i) | map(map(.item));
def unique: group_by(.) | map(first);
def from_entries:
  reduce (.[] | objects) as $entry ({};
    .[$entry | .key // .Key // .name // .Name // .k | tostring] = ($entry | [.value, .Value, .v | values] | first));
def with_entries(f): to_entries | map(f) | from_entries;
def _with_groups($match):
  gsub("\\$(?<group>\\d+)"; if .group == "0" then $match.string else $match.captures[(.group | tonumber) - 1].string // "" end);
def sub($regex; replacement; $flags):
  _matches($regex; $flags) as $matches | _between($matches) as $pieces
  | reduce range($matches | length) as $i ($pieces[0];
      . + ($matches[$i] as $match | $match | _named | replacement | tostring | _with_groups($match)) + $pieces[$i + 1]);
def sub($regex; replacement): sub($regex; replacement; null);
def gsub($regex; replacement; $flags): sub($regex; replacement; "g" + $flags);
def gsub($regex; replacement): gsub($regex; replacement; null);
`;

/** jq functions that yq makes lenient: if the filter `accepted` rejects the input, they return `otherwise`. */
const fallbacks: readonly (readonly [accepted: string, otherwise: string, functions: string])[] = [
  [
    'iterables',
    'null',
    `keys keys_unsorted to_entries from_entries with_entries(f) map(f) map_values(f) flatten flatten(f) join(f) unique sort min max
    unique_by(f) sort_by(f) group_by(f) min_by(f) max_by(f)`,
  ],
  ['iterables', 'false', 'has(f)'],
  ['arrays', 'null', 'first last'],
  ['arrays, strings', 'null', 'reverse'],
  [
    'strings',
    'null',
    `split(f) sub(f;g) sub(f;g;h) gsub(f;g) gsub(f;g;h) match(f) match(f;g) capture(f) capture(f;g) ascii_downcase ascii_upcase
    ascii explode fromjson`,
  ],
  ['strings', 'false', 'test(f) test(f;g) startswith(f) endswith(f)'],
  ['numbers', 'null', `floor ceil round sqrt abs ${unaryMathNames.join(' ')}`],
  ['select(type == (f | type))', 'false', 'contains(f)'],
];

/**
 * The lenient wrappers. Each calls the original as `_strict_NAME`, because `NAME` would refer to the wrapper itself.
 */
const lenientFunctions = fallbacks.flatMap(([accepted, otherwise, functions]) =>
  functions
    .split(/\s+/)
    .map(
      (call) =>
        `def _strict_${call}: ${call}; def ${call}: if isempty(${accepted}) then ${otherwise} else _strict_${call} end;`,
    ),
);

/** Quotes a field only where needed. `@csv` cannot be defined in jq. */
const csvRow = (value: Json): Json =>
  Array.isArray(value)
    ? value
        .map((field) =>
          String(field ?? '').replace(/^.*[",\r\n].*$/s, (text) => `"${text.replaceAll('"', '""')}"`),
        )
        .join(',')
    : null;

/** Parsed on first use. */
let definitions: readonly Definition[] | undefined;

/** The exit code if the filter fails, or if the filter or an input cannot be parsed. */
export const failedStatus = 5;

/** Compiles a filter to a function that returns the results for one document, or throws JqError. */
export function compileFilter(call: ToolCall, source: string): (document: Json) => readonly Json[] {
  let root: Json = null;
  /** `parent(n)`: the value `n` levels above the input. A negative `n` counts from the root, which is -1. */
  const parent: JqFunction = function* ({ value, path }, [levels = () => []]) {
    if (path === undefined) throw new JqError('a computed value has no parent');
    for (const { value: level } of levels({ value, path })) {
      const length = Number(level) < 0 ? -Number(level) - 1 : path.length - Number(level);
      if (length >= 0) yield { value: getPath(root, path.slice(0, length)), path: path.slice(0, length) };
    }
  };
  const evaluator = createEvaluator(call, 'yq', [
    ...fromValueFunctions({ '@csv/0': csvRow }),
    ['root/0', () => [{ value: root, path: [] }]],
    ['parent/1', parent],
    ['_depth/0', ({ path }) => [{ value: path?.length ?? 0 }]],
  ]);
  definitions ??= new Parser([ownFunctions, ...lenientFunctions].join('\n'), evaluator.names).definitions();
  const program = parse(
    new Parser(withoutUnknownEscapes(source), [...evaluator.names, ...definitions.map(({ name }) => name)]),
  );
  const filter = definitions.reduceRight<Filter>(
    (rest, definition) => ({ kind: 'define', definition, rest }),
    program,
  );
  return (document) => {
    root = document;
    return [...evaluator.results(filter, document)];
  };
}

/** Removes the backslash of an unknown escape such as `"\."`, which yq accepts and jq's parser rejects. */
function withoutUnknownEscapes(source: string): string {
  return source.replace(/\\(.)/gs, (sequence, character: string) =>
    '"\\/bfnrtu('.includes(character) ? sequence : character,
  );
}

function parse(parser: Parser): Filter {
  try {
    return parser.program();
  } catch (error) {
    // An undefined name keeps jq's exit code. Any other error in the filter gets `failedStatus`.
    if (!(error instanceof ToolFailure) || error.message.includes('is not defined')) throw error;
    throw new ToolFailure(error.message, failedStatus, error.omission);
  }
}
