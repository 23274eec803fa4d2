// The built-in functions of jq that are written in jq. Each may use the native functions and the definitions above it.

export const prelude = `
def error(message): message | error;
def not: if . then false else true end;
def select(condition): if condition then . else empty end;
def map(f): [.[] | f];
def map_values(f): .[] |= f;
def recurse(f; condition): recurse(f | select(condition));
def recurse: recurse(.[]?);
def while(condition; next): select(condition) | recurse(next; condition);
def until(condition; next): recurse(select(condition | not) | next) | select(condition);
def repeat(f): recurse(f);
def range($end): range(0; $end; 1);
def range($start; $end): range($start; $end; 1);

def values: select(type != "null");
def nulls: select(type == "null");
def booleans: select(type == "boolean");
def numbers: select(type == "number");
def strings: select(type == "string");
def arrays: select(type == "array");
def objects: select(type == "object");
def iterables: arrays, objects;
def scalars: select(type != "array" and type != "object");

def first(f): limit(1; f);
def last(f): reduce f as $item (null; $item);
def nth($n; f): [limit($n + 1; f)] | .[$n:][];
def skip($n; f):
  if $n < 0 then error("skip doesn't support negative count") else foreach f as $item (0; . + 1; select(. > $n) | $item) end;
def first: .[0];
def last: .[-1];
def nth($n): .[$n];
def isempty(f): [first(f)] == [];
def any(source; condition): isempty(source | select(condition)) | not;
def all(source; condition): isempty(source | select(condition | not));
def any(condition): any(.[]; condition);
def all(condition): all(.[]; condition);
def any: any(.);
def all: all(.);
def IN(candidates): . as $item | any(candidates; . == $item);
def IN(source; candidates): [candidates] as $all | any(source; IN($all[]));
def INDEX(source; key): reduce source as $item ({}; . + {($item | key | tostring): $item});
def INDEX(key): INDEX(.[]; key);
def JOIN($index; source; key; combine): source | [., $index[key]] | combine;
def JOIN($index; source; key): JOIN($index; source; key; .);
def JOIN($index; key): [JOIN($index; .[]; key)];
def in(container): . as $key | container | has($key);
def inside(container): . as $part | container | contains($part);
def add(f): reduce f as $item (null; . + $item);
def add: add(.[]);
def abs: if . < 0 then -. else . end;
def isfinite: type == "number" and (isinfinite | not);
def isnormal: isfinite and (isnan | not) and fabs >= 2.2250738585072014e-308;
def fmin($a; $b): if $a < $b then $a else $b end;
def fmax($a; $b): if $a > $b then $a else $b end;
def exp2: pow(2; .);
def exp10: pow(10; .);
def fdim($a; $b): fmax($a - $b; 0);
def fma($a; $b; $c): $a * $b + $c;
def copysign($a; $b): if $b < 0 then -($a | fabs) else $a | fabs end;
def nearbyint: if . - round | fabs == 0.5 then 2 * (. / 2 | round) else round end;
def remainder($a; $b): $a - $b * ($a / $b | nearbyint);
def drem($a; $b): remainder($a; $b);
def modf: [. - trunc, trunc];
def ldexp($a; $exponent): $a * pow(2; $exponent);
def scalbn($a; $exponent): ldexp($a; $exponent);
def scalbln($a; $exponent): ldexp($a; $exponent);
def logb: fabs | (log2 | floor) as $exponent | if pow(2; $exponent) > . then $exponent - 1 else $exponent end;
def significand: if . == 0 then . else . / pow(2; logb) end;
def frexp: if . == 0 then [., 0] else [significand / 2, logb + 1] end;
def toboolean:
  if IN(true, "true") then true elif IN(false, "false") then false else error("\\(tojson) cannot be parsed as a boolean") end;
def trimstr($text): ltrimstr($text) | rtrimstr($text);

def sort_by(f): _sort_by([.[] | [f]]);
def group_by(f): _group_by([.[] | [f]]);
def unique_by(f): group_by(f) | map(first);
def min_by(f): sort_by(f) | first;
def max_by(f): sort_by(f) | last;
def sort: sort_by(.);
def unique: unique_by(.);
def min: min_by(.);
def max: max_by(.);
def flatten: flatten(infinite);
def transpose: . as $rows | [range(map(length) | max // 0) as $column | $rows | map(.[$column])];
def combinations: reduce .[] as $choices ([[]]; [.[] as $chosen | $choices[] | $chosen + [.]]) | .[];
def combinations($n): . as $choices | [range($n) | $choices] | combinations;
def bsearch($item): (map(select(. < $item)) | length) as $at | if $at < length and .[$at] == $item then $at else -1 - $at end;
def index($part): indices($part) | first;
def rindex($part): indices($part) | last;

def to_entries: . as $object | keys_unsorted | map({key: ., value: $object[.]});
def from_entries:
  reduce .[] as $entry ({}; . + {($entry | .key // .Key // .name // .Name): ($entry | if has("value") then .value else .Value end)});
def with_entries(f): to_entries | map(f) | from_entries;
def del(f): delpaths([path(f)]);
def paths: path(..) | select(. != []);
def paths(condition): path(.. | select(condition)) | select(. != []);
def leaf_paths: paths(scalars);
def pick(f): . as $source | reduce path(f) as $path (null; setpath($path; $source | getpath($path)));
def walk(f): if type == "array" then map(walk(f)) elif type == "object" then map_values(walk(f)) else . end | f;
def recurse_down: recurse;
def tostream:
  def events($path):
    [iterables | keys_unsorted[]] as $keys
    | if $keys == [] then [$path, .] else ($keys[] as $key | .[$key] | events($path + [$key])), [$path + $keys[-1:]] end;
  events([]);
def fromstream(events):
  foreach events as $event ({};
    (if .isComplete then null else .value end) as $value | ($event[0] | length) as $depth
    | if $event | length == 2 then {value: ($value | setpath($event[0]; $event[1])), isComplete: ($depth == 0)}
      else {value: $value, isComplete: ($depth == 1)} end;
    select(.isComplete).value);
def truncate_stream(events): . as $depth | null | events | select(.[0] | length > $depth) | .[0] |= .[$depth:];

def match($regex; $flags): _matches($regex; $flags)[];
def match($regex): if $regex | type == "array" then match($regex[0]; $regex[1]) else match($regex; null) end;
def test($regex; $flags): _matches($regex; $flags) != [];
def test($regex): [match($regex)] != [];
def _named: [.captures[] | select(.name) | {(.name): .string}] | add // {};
def capture($regex; $flags): match($regex; $flags) | _named;
def capture($regex): match($regex) | _named;
def scan($regex; $flags): match($regex; "g" + $flags) | if .captures == [] then .string else [.captures[].string] end;
def scan($regex): scan($regex; null);
def _between($matches):
  [0, ($matches[] | .offset, .offset + .length), null] as $cuts | [range(0; $cuts | length; 2) as $i | .[$cuts[$i]:$cuts[$i + 1]]];
def split($regex; $flags): _between(_matches($regex; "g" + $flags));
def splits($regex; $flags): split($regex; $flags)[];
def splits($regex): splits($regex; null);
def sub($regex; replacement; $flags):
  _matches($regex; $flags) as $matches | _between($matches) as $pieces
  | reduce range($matches | length) as $i ($pieces[0]; . + ($matches[$i] | _named | replacement) + $pieces[$i + 1]);
def sub($regex; replacement): sub($regex; replacement; null);
def gsub($regex; replacement; $flags): sub($regex; replacement; "g" + $flags);
def gsub($regex; replacement): gsub($regex; replacement; null);

def todate: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdate: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
def todateiso8601: todate;
def fromdateiso8601: fromdate;
def localtime: _require_utc | gmtime;
def strflocaltime(format): _require_utc | strftime(format);
def halt_error: halt_error(5);
`;
