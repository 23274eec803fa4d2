// Runs before each test file.

import process from 'node:process';
import fc from 'fast-check';
import './source-maps.ts';
import { afterEach } from 'vitest';
import { reportSteps } from '../../src/tools/diagnosis/report-steps.ts';
import { forgetValues } from '../../src/tools/io/hiding/masks.ts';
import { firstSeed } from './cases.ts';
import { measureCpuTime } from './cpu-time.ts';
import { failOnStrayOutput } from './stray-output.ts';

measureCpuTime();
failOnStrayOutput();

// Tests share a process, in which the passwords of one test would be masked in the output of the next.
afterEach(forgetValues);

// With this variable, Node.js parses all root certificates when it starts, which triples its start time. No test uses TLS.
Reflect.deleteProperty(process.env, 'NODE_EXTRA_CA_CERTS');

// The commands that tests start need up to two fifths less CPU time with these flags.
process.env.NODE_OPTIONS = `--import=${new URL('compiler-flags.js', import.meta.url)}`;

fc.configureGlobal({ seed: firstSeed });

// A report takes up to a million events to find a fix, and dozens of runs for its odds. The test files that are about a
// step turn it on again.
reportSteps.findsFix = false;
reportSteps.triesOtherSeeds = false;
