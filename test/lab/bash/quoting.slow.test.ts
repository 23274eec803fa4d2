// Generated here-documents and quoted words give the same text as in real bash. CASES sets the number of each.
// Every fragment is complete in itself, so no combination runs anything but echo, printf and cat.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { has } from '../../support/installed.ts';
import { caseCount, inBothTiers } from '../../support/tiers.ts';
import { runInBoth } from './real-bash.ts';

const runs = caseCount(60, 1_000);

/** `%` stands for `$`, and `´` for a backtick. */
function fragments(...lines: readonly string[]): readonly string[] {
  return lines.flatMap((line) => line.replaceAll('%', '$').replaceAll('´', '`').split('  '));
}

const setup = String.raw`HOME=/h; v='a  b'; e=; g='*'; t=$'\tx'; q=\"\'; a=(p 'q r'); set -- 1 '2 3'; : > k`;

const expansions = fragments(
  '%v  %{v}  %e  %g  %t  %q  %1  %#  %*  %@  %{a[1]}  %{a[@]}  %{#v}  %((1+2))  %{v#a}  %{v/a/z}  %{v:1:2}',
  String.raw`%{u:-d}  %{u:-"d e"}  %{u:-'d'}  %{u:-%v}  %{u:-\%v}  %{v:+[%1]}  %{v//[ab]/.}  %{v#"a"}`,
  String.raw`%(echo c)  %(echo "c)")  %(echo ']')  %(echo "%v")  %(echo \")  ´echo c´  ´echo \%v´  ´echo "%v"´`,
);
const escapes = fragments(
  String.raw`\%v  \%{v}  \\  \´  \"  \'  \n  \.  \*  \[  \]  \(  \{  \}  \~  \#  \+  \!`,
);
const plain = fragments('a  k  =  :  /  ,  .  -  [  ]  *  ?  ~  ~/  x=~  {  }  {a,b}  [a-k]  @  +  é');
/** Only text, where they are quoted. */
const operators = [' ', '\t', '\n', '\n\t', '#', ';', '&', '|', '<', '(', ')', '@(', '!(', '<(', '[ ', ' ]'];

function textOf(...kinds: readonly (readonly string[])[]): fc.Arbitrary<string> {
  const fragment = fc.oneof(...kinds.map((kind) => fc.constantFrom(...kind)));
  return fc.array(fragment, { maxLength: 6 }).map((parts) => parts.join(''));
}

const body = textOf(expansions, escapes, plain, operators, [
  '"',
  "'",
  '"a"',
  "$'\\t'",
  '$"a"',
  '$.',
  '\\\n ',
  ' E ',
]);
const heredoc = fc
  .tuple(
    fc.constantFrom('<<END', '<<END', '<< END', '<<-END', "<<'END'", '<<-"END"', '<<\\END'),
    body,
    fc.constantFrom(
      (start: string, rest: string) => `cat ${start}${rest}`,
      (start: string, rest: string) => `cat ${start} | cat${rest}`,
      (start: string, rest: string) => `f() {\ncat ${start}${rest}\n}; f 4 '5 6'`,
      (start: string, rest: string) => `cat ${start}; cat <<'TWO'${rest}\n$v <<END\nTWO`,
      (start: string, rest: string) => `x=$(cat ${start}${rest}\n); echo "$x"`,
      (start: string, rest: string) => `bash <<'OUTER'\n${setup}\ncat ${start}${rest}\nOUTER`,
    ),
  )
  .map(([start, text, place]) => place(start, `\n${text}\nEND`));

const word = fc
  .array(
    fc.oneof(
      textOf(expansions, escapes, plain),
      textOf(expansions, escapes, plain, operators, ["'", '\\\n']).map((text) => `"${text}"`),
      textOf(plain, operators, ['"', '$v', '\\', '`', '\\\n']).map((text) => `'${text}'`),
      textOf(plain, fragments(String.raw`\t  \\  \'  \"  \x41  \101  %v  "`)).map((text) => `$'${text}'`),
    ),
    { minLength: 1, maxLength: 3 },
  )
  .map((parts) => parts.join('') || "''");
/** Words that are known to differ from bash. */
const knownDifferences = [
  /^echo.*\$#/s,
  /^echo.*\$'(?:[^'\\]|\\[^'"])*(?:"|\\['"])/s,
  /\$[a-z]\w*\{a,b/,
  /^cat.*[:=]~/s,
  /^echo.*"c\)"/s,
  /' \w+=.*\{a,b/s,
];
const quoting = fc
  .tuple(
    word,
    fc.constantFrom(
      (text: string) => `printf '<%s>' ${text}`,
      (text: string) => `x=${text}; printf '<%s>' "$x"`,
      (text: string) => `cat <<< ${text}`,
      (text: string) => `echo "$(printf '<%s>' ${text})"`,
    ),
  )
  .map(([text, place]) => place(text))
  .filter((piece) => !knownDifferences.some((pattern) => pattern.test(piece)));

test.skipIf(!has('gnu')).each([
  ['here-documents', heredoc],
  ['quoted words', quoting],
])('%s are the same as in the real bash', inBothTiers, async (_name, snippet) => {
  const pieces = fc.sample(fc.noBias(snippet), runs);
  const { expected, found } = await runInBoth(pieces.map((piece) => `${setup}\n${piece}\n`));
  expect(expected).toHaveLength(runs);
  const different = pieces
    .flatMap((piece, i) => (found[i] === expected[i] ? [] : { piece, bash: expected[i], ours: found[i] }))
    .sort((a, b) => a.piece.length - b.piece.length);
  expect(
    different.slice(0, 30).map((each) => JSON.stringify(each)),
    `${different.length} differ`,
  ).toEqual([]);
});
