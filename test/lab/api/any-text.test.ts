// Fuzz tests: on any input, each parser quickly returns a result or throws its own error type.

import fc from 'fast-check';
import { expect, test } from 'vitest';
import { ScenarioFailure } from '../../../src/lab/base/failure.ts';
import { parseBash, ShellSyntaxError } from '../../../src/lab/bash/syntax.ts';
import { openSession } from '../../../src/lab/session/saved-session.ts';
import { Session } from '../../../src/lab/session/session.ts';
import { dockerFunctions } from '../../../src/simulation/docker/template/functions.ts';
import { ConstraintError, parseConstraints } from '../../../src/simulation/model/constraint.ts';
import { parseDuration } from '../../../src/simulation/model/duration.ts';
import { ParseFailure } from '../../../src/simulation/model/failure.ts';
import { parseTemplate, TemplateError } from '../../../src/simulation/model/template/parse.ts';
import { ArithmeticError, evaluate } from '../../../src/simulation/text/arithmetic.ts';
import { runDocker } from '../../simulation/docker/compose/process.ts';
import { inBothTiers } from '../../support/tiers.ts';

/** Generates strings from the tokens of a language, and arbitrary strings. */
function textOf(pieces: string): fc.Arbitrary<string> {
  const unit = fc.constantFrom(...pieces.split(' '), ' ', '\n');
  return fc.oneof(fc.string({ unit, maxLength: 60 }), fc.string({ maxLength: 40 }));
}

type ErrorClass = abstract new (...args: never[]) => Error;

function endsWell(
  reader: (text: string) => unknown,
  errorClasses: readonly ErrorClass[],
): (text: string) => void {
  return (text) => {
    try {
      reader(text);
    } catch (error) {
      const isExpected = errorClasses.some((kind) => error instanceof kind);
      if (!isExpected) throw error;
    }
  };
}

const names = { get: () => '3', set: () => {} };

test.each<readonly [name: string, pieces: string, reader: (text: string) => unknown, errorClass: ErrorClass]>(
  [
    [
      'templates',
      '{{ }} {{- . .Name | " ` ( ) if else end range with define template $x := , json 1 -1 0x /* */',
      (text) => parseTemplate(text, dockerFunctions),
      TemplateError,
    ],
    ['durations', '1 0 . - + h m s ms us ns µs 99999999999999999999 e', parseDuration, ParseFailure],
    [
      'constraints',
      'node.role node.labels.a engine.labels.b == != = ! manager node.ip 10.0.0.0/8',
      (text) => parseConstraints([text]),
      ConstraintError,
    ],
    [
      'scripts',
      `if then fi for x in do done { } ( ) (( )) [[ ]] $( $(( $ { } " ' \` ; & | && || < > << <<E E \\ = a=( case esac ;; select # ! function`,
      parseBash,
      ShellSyntaxError,
    ],
    [
      'arithmetic',
      '1 0 x y[ ] + ++ - -- * ** / % << >> < <= == = += ( ) ? : , && || ! ~ 08 0x 16#ff',
      (text) => evaluate(text, names),
      ArithmeticError,
    ],
  ],
)('%s', inBothTiers, (_name, pieces, reader, errorClass) => {
  fc.assert(fc.property(textOf(pieces), endsWell(reader, [errorClass])), { numRuns: 400 });
});

test('stack files', inBothTiers, () => {
  const text = textOf(
    `services: w: image: nginx ports: - 80:80 & * &a *a << : { } [ ] , " ' | > - ? ! # %YAML --- ... \${X} \${X:-y} deploy: replicas: 1 \t \udcff`,
  );
  fc.assert(
    fc.property(text, (file) => {
      const { code, out, err } = runDocker(['stack', 'config', '-c', 'a.yml'], { files: { 'a.yml': file } });
      expect([code, out === '' || err === '' || code === 0]).toEqual([code === 0 ? 0 : 1, true]);
    }),
    { numRuns: 200 },
  );
});

test('command lines', inBothTiers, () => {
  const word = fc.oneof(
    fc.constantFrom(
      ...'service create ls ps update --name -d --replicas=2 -p 80:80 --mount type=bind -- - -e A=1 --format {{.ID}} stack config node --help -h'.split(
        ' ',
      ),
    ),
    fc.string({ maxLength: 12 }),
  );
  fc.assert(
    fc.property(fc.array(word, { maxLength: 8 }), (words) => {
      expect(runDocker(words, { files: {} }).code).toBeTypeOf('number');
    }),
    { numRuns: 200 },
  );
});

test('saved sessions', inBothTiers, () => {
  const session = new Session({ seed: '1', cluster: { managers: 1, workers: 0 }, fresh: true });
  const saved = session.save();
  const damage = fc.record({
    at: fc.nat(saved.length),
    length: fc.nat(200),
    text: fc.oneof(
      fc.constantFrom('', '0', 'null', '[]', '{}', '"', ',', '-0', '1e999'),
      fc.string({ maxLength: 5 }),
    ),
  });
  const damaged = damage.map(({ at, length, text }) => saved.slice(0, at) + text + saved.slice(at + length));
  fc.assert(fc.property(damaged, endsWell(openSession, [ScenarioFailure])), { numRuns: 60 });
  fc.assert(
    fc.property(
      fc.jsonValue().map((value) => JSON.stringify(value)),
      endsWell(openSession, [ScenarioFailure]),
    ),
    {
      numRuns: 60,
    },
  );
});
