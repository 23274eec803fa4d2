#!/usr/bin/env node

// The `swarmlab` command.

import process from 'node:process';
import { runProgram } from './apps/cli/program.ts';

await runProgram(process.argv.slice(2));
