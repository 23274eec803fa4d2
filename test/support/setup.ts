// Runs before each test file.

import process from 'node:process';
import fc from 'fast-check';
import './source-maps.ts';
import { afterAll, afterEach } from 'vitest';
import { forgetValues } from '../../src/tools/io/hiding/masks.ts';
import { measureCpuTime } from './cpu-time.ts';
import { recordRenderedEntries } from './rendered-entries.ts';
import { failOnStrayOutput } from './stray-output.ts';
import { firstSeed } from './tiers.ts';

measureCpuTime();
failOnStrayOutput();
afterAll(await recordRenderedEntries());

// Tests share a process, in which the passwords of one test would be masked in the output of the next.
afterEach(forgetValues);

// With this variable, Node.js parses all root certificates when it starts, which triples its start time. No test uses TLS.
Reflect.deleteProperty(process.env, 'NODE_EXTRA_CA_CERTS');

// The commands that tests start need up to two fifths less CPU time with these flags.
process.env.NODE_OPTIONS = `--import=${new URL('compiler-flags.js', import.meta.url)}`;

// Tests expect English, and commands that are quoted for bash. On Windows, both would follow the system.
if (process.platform === 'win32') Object.assign(process.env, { LANG: 'C', MSYSTEM: 'tests' });

fc.configureGlobal({ seed: firstSeed });
