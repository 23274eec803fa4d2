// Runs before each test file.

import process from 'node:process';
import fc from 'fast-check';
import './source-maps.ts';
import { afterEach } from 'vitest';
import { forgetValues } from '../src/tools/io/hiding/masks.ts';
import { failOnStrayOutput } from './stray-output.ts';

failOnStrayOutput();

// Tests share a process, in which the passwords of one test would be masked in the output of the next.
afterEach(forgetValues);

// With this variable, Node.js parses all root certificates when it starts, which triples its start time. No test uses TLS.
Reflect.deleteProperty(process.env, 'NODE_EXTRA_CA_CERTS');

// One seed for all properties, so that the same commit has the same tests everywhere. PROPERTY_SEED explores others.
fc.configureGlobal({ seed: Number(process.env.PROPERTY_SEED ?? 1) });
