// Dockerfiles, from text to the configuration of an image.

import { expect, test } from 'vitest';
import { Build, type BuildOptions, type Image } from '../../../src/simulation/engine/build/builder.ts';
import { expandWord } from '../../../src/simulation/engine/build/words.ts';
import { defaultPath, imageConfig } from '../../../src/simulation/model/images/image-config.ts';

function build(dockerfile: string, options: Partial<BuildOptions> = {}): Image {
  const machine = { os: 'linux', architecture: 'x86_64' };
  const defaults = {
    buildArgs: new Map(),
    labels: [],
    target: '',
    contextHash: '',
    machine,
    platforms: [{ os: 'linux', architecture: 'amd64' }],
  };
  const fiber = new Build(dockerfile, { ...defaults, ...options }).run({
    *baseImage(name) {
      yield* [];
      return { digest: name, config: imageConfig({ name }) };
    },
    print: () => {},
  });
  const result = fiber.next();
  if (!result.done) throw new Error('the build waits');
  return result.value;
}

test.each([
  ['alpine:3.20', ['/bin/sh'], 'alpine'],
  [`docker.io/library/busybox@sha256:${'0'.repeat(64)}`, ['sh'], 'busybox'],
  ['python:3.12-alpine', ['python3'], 'unknown'],
  ['php:8-fpm', [], 'unknown'],
  ['example.com/alpine', [], 'unknown'],
])('%s has the command %j', (name, cmd, contents) => {
  expect(imageConfig({ name })).toMatchObject({ cmd, contents, commandKnown: cmd.length > 0 });
});

const dockerfile = `# syntax=docker/dockerfile:1
ARG BASE=alpine PORT=80
FROM golang AS Build
RUN <<EOF
FROM is no instruction here
EOF
from \${BASE}:3 as final
ARG PORT
ENV A="one two" \\
    # a comment
    B=$PORT

ENV C $A three
WORKDIR /srv
WORKDIR app/../www
USER nobody
LABEL "a b"=c
EXPOSE $PORT 53/UDP 90-91
VOLUME ["/data"]
STOPSIGNAL SIGQUIT
HEALTHCHECK --interval=5s --retries=2 CMD test -f /ok || exit 1
CMD echo $A
ENTRYPOINT ["env"]
`;

test.each([
  ['plain', dockerfile],
  ['with CRLF and a BOM', `\uFEFF${dockerfile.replaceAll('\n', '\r\n')}`],
])('a Dockerfile sets the metadata: %s', (_name, text) => {
  expect(build(text).config).toEqual({
    platforms: [{ os: 'linux', architecture: 'amd64' }],
    contents: 'alpine',
    commandKnown: true,
    entrypoint: ['env'],
    cmd: ['/bin/sh', '-c', 'echo $A'],
    env: [defaultPath, 'A=one two', 'B=80', 'C=one two three'],
    workingDir: '/srv/www',
    user: 'nobody',
    labels: [['a b', 'c']],
    exposedPorts: ['53/udp', '80/tcp', '90/tcp', '91/tcp'],
    volumes: ['/data'],
    stopSignal: 'SIGQUIT',
    healthCheck: {
      test: ['CMD-SHELL', 'test -f /ok || exit 1'],
      interval: 5_000_000,
      timeout: 0,
      retries: 2,
      startPeriod: 0,
      startInterval: 0,
    },
  });
});

test('build arguments and the target select the base image', () => {
  expect(build(dockerfile, { buildArgs: new Map([['BASE', 'busybox']]) }).config.contents).toBe('busybox');
  expect(build(dockerfile, { target: 'build' }).config.cmd).toEqual(['bash']);
  expect(() => build(dockerfile, { target: 'test' })).toThrow('target stage "test" could not be found');
});

test.each([
  ['FROM alpine\nRUN apk add curl', { contents: 'unknown', cmd: ['/bin/sh'] }],
  ['FROM alpine\nENTRYPOINT ["top"]', { cmd: [], contents: 'alpine' }],
  ['FROM nginx\nCMD ["x"]', { commandKnown: false }],
  ['FROM nginx\nENTRYPOINT ["x"]', { commandKnown: true }],
  ['FROM alpine AS a\nENV V=1\nFROM a\nENV V=2 W=$V', { env: [defaultPath, 'V=2', 'W=1'] }],
  ['FROM scratch\nSHELL ["sh"]\nCMD [\'a\']', { cmd: ['sh', "['a']"] }],
  ['# escape=`\nFROM scratch\nUSER a\\`\nb', { user: 'a\\b' }],
])('%j gives %j', (text, config) => {
  expect(build(text).config).toMatchObject(config);
});

test('the digest follows the instructions and the copied context, not comments', () => {
  const copies = 'FROM alpine AS a\nCOPY . /a\nFROM scratch\nCOPY --from=a /a /b';
  expect(build(`# why\n${copies}`).digest).toBe(build(copies).digest);
  expect(build(copies, { contextHash: 'changed' }).digest).not.toBe(build(copies).digest);
  expect(build('FROM alpine\nRUN <<E\na\nE').digest).not.toBe(build('FROM alpine\nRUN <<E\nb\nE').digest);
});

test.each([
  ['# nothing', 'file with no instructions'],
  ['\nFORM alpine', 'dockerfile parse error on line 2: unknown instruction: FORM'],
  ['CMD x', 'no build stage in current context'],
  ['FROM a b', 'FROM requires either one or three arguments'],
  ['FROM $BASE', 'base name ($BASE) should not be blank'],
  ['FROM a\nENV A', 'ENV must have two arguments'],
  ['FROM a\nENV A=1 B', `can't find = in "B"`],
  ['FROM a\nENV A="x', 'looking for matching double-quote'],
  ['FROM a\nCOPY x', 'COPY requires at least two arguments'],
  ['FROM a\nRUN <<EOF\nx', 'line 2: unterminated heredoc'],
  ['FROM a\nCMD [1]', 'arrays must be comprised of strings only'],
  ['FROM a\nEXPOSE http', 'invalid containerPort: http'],
  ['FROM a\nSTOPSIGNAL SIGNOPE', 'invalid signal: SIGNOPE'],
  ['FROM a\nHEALTHCHECK curl x', 'Unknown type "CURL" in HEALTHCHECK (try CMD)'],
  ['FROM a\nHEALTHCHECK --every=1s CMD x', 'unknown flag: --every'],
])('%j fails with %s', (text, message) => {
  expect(() => build(text)).toThrow(message);
});

test.each([
  ['{U:-a}', 'a'],
  ['{E-a}', ''],
  ['{V:+b}', 'b'],
  ['{V#*.}', '2.3'],
  ['{V##*.}', '3'],
  ['{V%.*}', '1.2'],
  ['{V%%.*}', '1'],
  ['{V//./_}', '1_2_3'],
  [`V'$V'"\\$V"`, '1.2.3$V$V'],
])('a dollar sign before %s expands to %j', (word, value) => {
  expect(expandWord(`$${word}`, new Map(Object.entries({ V: '1.2.3', E: '' })), '\\')).toBe(value);
});
